// Logs the mail server's result for each dispatch, in the trail and in the record's own list.

import {transact} from '#core'
import {type JobRunner, planJob} from '#services/jobs'
import {settle, stateOf, unsettled} from './dispatch.store.ts'
import {followJob} from './dispatch.ts'
import {dispatchingOf} from './outgoing.ts'

const soonestMs = 5000
const latestMs = 15 * 60_000

export const followDispatches: JobRunner = async (deps, {caller}) => {
  const links = await unsettled(deps.db)
  const ended = links.filter((link) => stateOf(link) !== 'waiting')
  const alike = Map.groupBy(ended, (link) =>
    [link.subjectId, link.paper, link.label, link.edition, stateOf(link)].join(),
  )
  for (const some of alike.values())
    await transact(deps, caller, async (tx) => {
      const settled = []
      for (const link of some) if (await settle(tx.db, link, stateOf(link))) settled.push(link)
      const [first] = settled
      if (!first) return
      const {subject, subjectId, unitId, paper, label, edition} = first
      const recipients = settled.map(({recipient}) => recipient)
      const after = {mailedPaper: label, edition, mailedTo: recipients}
      tx.record({type: `dispatch.mail.${stateOf(first)}`, subject, subjectId, unitId, after})
      if (stateOf(first) === 'sent')
        await (await dispatchingOf(deps, subject))?.taken?.(tx, {id: subjectId, paper, recipients, on: tx.today})
    })
  const latest = links.findLast((link) => stateOf(link) === 'waiting')
  if (latest) {
    const now = Date.parse(deps.clock.now())
    const pause = Math.min(latestMs, Math.max(soonestMs, (now - Date.parse(latest.recordedAt)) / 2))
    await planJob(deps.db, {kind: followJob, slot: followJob, runAt: new Date(now + pause).toISOString()})
  }
  return {}
}
