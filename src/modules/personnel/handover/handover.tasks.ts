import type {RecordedEvent, Tx} from '#core'
import {readJson} from '#lib'
import {scheduleJob} from '#services/jobs'
import type {Task, TaskLoader} from '#services/tasks'
import {fullName} from '#thai'
import {findIssuedNonSalaryOrder, listOpenHandoverNotices} from './handover.store.ts'
import {type HandoverStep, handoverJob, handoverPath} from './handover.ts'

export const handoverTasks: TaskLoader = async ({db, clock}, {actor: {accountId}}) =>
  (await listOpenHandoverNotices(db))
    .filter(({steps}) => steps.includes(accountId))
    .map(({officialId, departsOn, steps, ...name}): Task => {
      const step = readJson<Record<string, HandoverStep>>(steps)[accountId]
      const isAhead = departsOn !== null && departsOn > clock.today()
      return {
        label: {key: `succession.task.${step}`},
        about: {
          key: isAhead ? 'succession.task.ahead' : 'succession.task.about',
          values: {name: fullName(name), day: departsOn ?? ''},
        },
        href: handoverPath(officialId),
        // Hide this task's notification email from the administrator's pages. The task may exist only because the
        // departing official has a secret responsibility.
        unlisted: true,
        ...(step === 'waiting' && {tone: 'info'}),
      }
    })

/**
 * Schedules the handover job after relevant events: an order can change who leaves, and a role grant can change who is
 * notified.
 */
export async function scheduleHandoverJob({db}: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const orders = [...new Set(events.flatMap(({subject, subjectId}) => (subject === 'Order' ? subjectId : [])))]
  const isDue =
    orders.length > 0 ? await findIssuedNonSalaryOrder(db, orders) : (await listOpenHandoverNotices(db)).length > 0
  if (isDue) await scheduleJob(db, {kind: handoverJob, slot: handoverJob})
}
