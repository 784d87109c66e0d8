// The tasks for consumer disputes and permit applications on the Today page. They show case numbers and steps, never
// names.
import type {Caller, Deps} from '#core'
import type {Task} from '#services/tasks'
import {listActiveDisputes} from '../consumer/consumer.store.ts'
import {listDisputeDeadlines} from '../consumer/consumer.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {readPermitRecordsStartDate} from '../permission/explanations.ts'
import {listOpenPermitRequests} from '../permission/permission.store.ts'
import {listPermitDeadlines, permitRequestPath} from '../permission/permission.ts'
import {loadServiceCounterDeadlines, type PendingActionWithDueDate, pickSoonestTasks} from './law.ts'

export async function loadDisputeAndPermitTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const {db} = deps
  const today = deps.clock.today()
  const [disputes, requests, law] = await Promise.all([
    listActiveDisputes(db, ability),
    listOpenPermitRequests(db, ability),
    loadServiceCounterDeadlines(deps, db),
  ])
  const recordsBeginOn = await readPermitRecordsStartDate(
    deps,
    db,
    requests.map(({request}) => request),
  )
  const tasks = (dues: PendingActionWithDueDate[], key: string, number: string, href: string) =>
    dues.map(({what, dueOn}) => ({label: {key: what}, about: {key, values: {number}}, href, dueOn}))
  return pickSoonestTasks([
    ...disputes.flatMap((it) =>
      tasks(listDisputeDeadlines({...it, law}), 'matter.title', matterNumber(it.matter), matterPath(it.matter.id)),
    ),
    ...requests.flatMap((it) =>
      tasks(
        listPermitDeadlines({...it, law, today, recordsBeginOn}),
        'permission.title',
        matterNumber(it.request),
        permitRequestPath(it.request.id),
      ),
    ),
  ])
}
