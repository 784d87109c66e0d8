// Emails the Monday briefing as the counts of its four sections and a link.
import {can, type Deps, transact, translator} from '#core'
import {accountById, findAccountActor} from '#services/accounts'
import {type JobRunner, scheduleJob} from '#services/jobs'
import {buildAbsoluteMailUrl, isMailEnabled, loadMailAddresses, queueMail} from '#services/mail'
import {weekdayOf} from '#thai'
import type {Panel} from '#web'
import {briefingPage} from './briefing.page.ts'
import {listBriefingSubscribers} from './briefing.store.ts'

export async function briefingSubscriptionPanel({db}: Deps, accountId: string): Promise<Panel> {
  const [all, addresses] = await Promise.all([listBriefingSubscribers(db), loadMailAddresses(db, [accountId])])
  return {view: 'monday/_wish', model: {wanted: all.includes(accountId), hasAddress: addresses.size > 0}}
}

/**
 * Emails the briefing to its subscribers. The job runs every night but sends only on Mondays, rescheduling itself for
 * 07:00 Bangkok time (midnight UTC).
 */
export const mailBriefing: JobRunner = async (deps, run) => {
  const day = deps.clock.today()
  if (!isMailEnabled(deps) || weekdayOf(day) !== 1) return {}
  const runAt = `${day}T00:00:00.000Z`
  if (deps.clock.now() < runAt) {
    await scheduleJob(deps.db, {kind: 'monday.mail', slot: 'monday morning', runAt})
    return {}
  }
  for (const accountId of await listBriefingSubscribers(deps.db)) {
    const actor = await findAccountActor(deps.db, accountId, day)
    const ability = actor && (await deps.abilityOf(actor))
    if (!actor || !ability || !can(ability, 'read', 'Monday', {})) continue
    const t = translator((await accountById(deps.db, accountId))?.lang === 'en' ? 'en' : 'th')
    const page = await briefingPage(deps, {...run.caller, actor, ability}, t)
    const numbers = page.parts.map(({heading}) => heading).join('\n')
    const text = `${page.week}\n\n${numbers}\n\n${t('monday.mail.open')}\n${buildAbsoluteMailUrl(deps, '/monday')}`
    const mail = {to: {accountId}, subject: t('monday.mail.subject', {day}), text, once: `monday ${day}`}
    await transact(deps, run.caller, (tx) => queueMail(tx, deps, mail))
  }
  return {}
}
