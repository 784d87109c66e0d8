// A job that records whether the mail server accepted each emailed document. The result goes into the audit trail and
// into the record's delivery history.

import {transact} from '#core'
import {type JobRunner, scheduleJob} from '#services/jobs'
import {getDeliveryStatus, listPendingDispatches, updateDispatchStatus} from './dispatch.store.ts'
import {dispatchTrackingJob} from './dispatch.ts'
import {loadDispatchSource} from './outgoing.ts'

const minPollMs = 5000
const maxPollMs = 15 * 60_000

export const trackDispatches: JobRunner = async (deps, {caller}) => {
  const deliveries = await listPendingDispatches(deps.db)
  const ended = deliveries.filter((delivery) => getDeliveryStatus(delivery) !== 'waiting')
  const alike = Map.groupBy(ended, (delivery) =>
    [delivery.subjectId, delivery.paper, delivery.label, delivery.edition, getDeliveryStatus(delivery)].join(),
  )
  for (const some of alike.values())
    await transact(deps, caller, async (tx) => {
      const settled = []
      for (const delivery of some)
        if (await updateDispatchStatus(tx.db, delivery, getDeliveryStatus(delivery))) settled.push(delivery)
      const [first] = settled
      if (!first) return
      const {subject, subjectId, unitId, paper, label, edition} = first
      const recipients = settled.map(({recipient}) => recipient)
      const after = {mailedPaper: label, edition, mailedTo: recipients}
      tx.record({type: `dispatch.mail.${getDeliveryStatus(first)}`, subject, subjectId, unitId, after})
      if (getDeliveryStatus(first) === 'sent')
        await (await loadDispatchSource(deps, subject))?.taken?.(tx, {id: subjectId, paper, recipients, on: tx.today})
    })
  const latest = deliveries.findLast((delivery) => getDeliveryStatus(delivery) === 'waiting')
  if (latest) {
    const now = Date.parse(deps.clock.now())
    const pause = Math.min(maxPollMs, Math.max(minPollMs, (now - Date.parse(latest.recordedAt)) / 2))
    await scheduleJob(deps.db, {
      kind: dispatchTrackingJob,
      slot: dispatchTrackingJob,
      runAt: new Date(now + pause).toISOString(),
    })
  }
  return {}
}
