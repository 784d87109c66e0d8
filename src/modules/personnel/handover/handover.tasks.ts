import type {Recorded, Tx} from '#core'
import {readJson} from '#lib'
import {planJob} from '#services/jobs'
import type {ReadTasks, Task} from '#services/tasks'
import {fullName} from '#thai'
import {anyMovingOrder, openNotices} from './handover.store.ts'
import {handoverJob, handoverPath, type Step} from './handover.ts'

export const handoverTasks: ReadTasks = async ({db, clock}, {actor: {accountId}}) =>
  (await openNotices(db))
    .filter(({steps}) => steps.includes(accountId))
    .map(({officialId, departsOn, steps, ...name}): Task => {
      const step = readJson<Record<string, Step>>(steps)[accountId]
      const isAhead = departsOn !== null && departsOn > clock.today()
      return {
        label: {key: `succession.task.${step}`},
        about: {
          key: isAhead ? 'succession.task.ahead' : 'succession.task.about',
          values: {name: fullName(name), day: departsOn ?? ''},
        },
        href: handoverPath(officialId),
        // The task is unlisted because a secret responsibility may be its only cause.
        unlisted: true,
        ...(step === 'waiting' && {tone: 'info'}),
      }
    })

/**
 * Schedules the handover job after relevant events: an order can change who leaves, and a role grant can change who is
 * notified.
 */
export async function planHandovers({db}: Tx, events: readonly Recorded[]): Promise<void> {
  const orders = [...new Set(events.flatMap(({subject, subjectId}) => (subject === 'Order' ? subjectId : [])))]
  const isDue = orders.length > 0 ? await anyMovingOrder(db, orders) : (await openNotices(db)).length > 0
  if (isDue) await planJob(db, {kind: handoverJob, slot: handoverJob})
}
