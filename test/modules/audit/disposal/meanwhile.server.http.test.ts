import {setTimeout as pause} from 'node:timers/promises'
import test from 'ava'
import {transact} from '#core'
import {runJobs, scheduleJob} from '#services/jobs'
import {onServer} from '../../../support/database.ts'
import {auditRetentionExpiredOn, setUpAuditDisposals} from '../../../support/modules/audit/audit-disposals.ts'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../../../support/modules/audit/engagement-walk.ts'
import {startTestMailServer} from '../../../support/services/smtp.ts'

onServer(test)(
  'destroying an audit removes its emails and search entries, even if users send and read its documents at the same time',
  async (t) => {
    t.timeout(60_000)
    const office = await setUpEngagementWithUsers(t)
    const {deps, people, made} = office
    for (const {come} of engagementLifecycleStages) await come(t, office)
    await startTestMailServer(t, deps)
    const send = (paper: string) =>
      people.chief.client.post(`/dispatch/Engagement/${idFromPath(office.engagement)}/${paper}`, {
        addresses: 'a@example.go.th',
      })
    const read = {type: 'files.file.downloaded', subject: 'Finding', subjectId: made.finding ?? ''}
    t.is((await send('notice')).status, 303)

    let meanwhile: Promise<[{status: number}, unknown]> | undefined
    deps.listeners.push({
      hears: ['Engagement'],
      async listen(_, events) {
        if (meanwhile || !events.some(({type}) => type === 'trail.record.destroyed')) return
        meanwhile = Promise.all([send('report'), transact(deps, people.chief.caller, async (tx) => tx.record(read))])
        await pause(1000)
      },
    })
    const {on, destroyed} = await setUpAuditDisposals(t, office)
    on(auditRetentionExpiredOn)
    t.deepEqual(await destroyed(), ['destroyed'])
    const [sent] = (await meanwhile) ?? []
    await scheduleJob(deps.db, {kind: 'search.index'})
    await runJobs(deps)
    const left = []
    for (const table of ['dispatch', 'mail', 'mailPiece', 'searchEntry'] as const)
      if (await deps.db.selectFrom(table).selectAll().executeTakeFirst()) left.push(table)
    t.deepEqual([sent?.status, left], [404, []])
  },
)
