// The Monday page by mail: its four numbers and a link.
import {can} from '../access/ability.ts'
import {accountById} from '../identity/account.store.ts'
import {actorOfAccount} from '../identity/account-actor.ts'
import {planJob} from '../jobs/job.store.ts'
import type {JobRunner} from '../jobs/job.ts'
import {addressesOf, hasMail, mailLink, queueMail} from '../mail/index.ts'
import {translator} from '../messages/index.ts'
import type {Panel, Parts} from '../slice.ts'
import {weekdayOf} from '../thai/day.ts'
import {inWork} from '../work.ts'
import {mondayPage} from './monday.page.ts'
import {wishers} from './monday.store.ts'

export async function wishPanel({db}: Parts, accountId: string): Promise<Panel> {
  const [all, addresses] = await Promise.all([wishers(db), addressesOf(db, [accountId])])
  return {view: 'monday/_wish', model: {wanted: all.includes(accountId), hasAddress: addresses.size > 0}}
}

/** Runs each night; on a Monday it waits for seven o'clock, which is midnight in UTC. */
export const mailMonday: JobRunner = async (parts, run) => {
  const day = parts.clock.today()
  if (!hasMail(parts) || weekdayOf(day) !== 1) return {}
  const runAt = `${day}T00:00:00.000Z`
  if (parts.clock.now() < runAt) {
    await planJob(parts.db, {kind: 'monday.mail', slot: 'monday morning', runAt})
    return {}
  }
  for (const accountId of await wishers(parts.db)) {
    const actor = await actorOfAccount(parts.db, accountId, day)
    const ability = actor && (await parts.abilityOf(actor))
    if (!actor || !ability || !can(ability, 'read', 'Monday', {})) continue
    const t = translator((await accountById(parts.db, accountId))?.lang === 'en' ? 'en' : 'th')
    const page = await mondayPage(parts, {...run.caller, actor, ability}, t)
    const numbers = page.parts.map(({heading}) => heading).join('\n')
    const text = `${page.week}\n\n${numbers}\n\n${t('monday.mail.open')}\n${mailLink(parts, '/monday')}`
    const mail = {to: {accountId}, subject: t('monday.mail.subject', {day}), text, once: `monday ${day}`}
    await inWork(parts, run.caller, (work) => queueMail(work, parts, mail))
  }
  return {}
}
