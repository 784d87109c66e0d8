// The tasks for consumer disputes and permit applications on the Today page. They show case numbers and steps, never
// names.
import type {Caller, Deps} from '#core'
import type {Task} from '#services/tasks'
import {disputesUnderWay} from '../consumer/consumer.store.ts'
import {duesOfDispute} from '../consumer/consumer.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {readRecordsBegin} from '../permission/explanations.ts'
import {requestsUnderWay} from '../permission/permission.store.ts'
import {duesOfRequest, requestPath} from '../permission/permission.ts'
import {type Due, firstTasks, lawOf} from './law.ts'

export async function counterTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const {db} = deps
  const today = deps.clock.today()
  const [disputes, requests, law] = await Promise.all([
    disputesUnderWay(db, ability),
    requestsUnderWay(db, ability),
    lawOf(deps, db),
  ])
  const recordsBeginOn = await readRecordsBegin(
    deps,
    db,
    requests.map(({request}) => request),
  )
  const tasks = (dues: Due[], key: string, number: string, href: string) =>
    dues.map(({what, dueOn}) => ({label: {key: what}, about: {key, values: {number}}, href, dueOn}))
  return firstTasks([
    ...disputes.flatMap((it) =>
      tasks(duesOfDispute({...it, law}), 'matter.title', matterNumber(it.matter), matterPath(it.matter.id)),
    ),
    ...requests.flatMap((it) =>
      tasks(
        duesOfRequest({...it, law, today, recordsBeginOn}),
        'permission.title',
        matterNumber(it.request),
        requestPath(it.request.id),
      ),
    ),
  ])
}
