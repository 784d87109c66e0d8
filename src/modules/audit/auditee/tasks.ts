// What the auditors ask of an agency, each with its day.
import {type Caller, canSome, type Deps} from '#core'
import type {Task} from '#services/tasks'
import {owedRequests} from '../request/document-request.store.ts'
import {openFindingsOf} from './notice.store.ts'
import {agencyFindingPath, agencyFindingState, agencyRequestPath} from './notice.ts'

const most = 200

export async function agencyTasks({db}: Deps, {actor, ability}: Caller): Promise<Task[]> {
  if (actor.kind !== 'account' || !canSome(ability, 'read', 'AuditNotice')) return []
  const [requests, findings] = await Promise.all([owedRequests(db, ability, most), openFindingsOf(db, ability, most)])
  const task = (what: string, title: string, href: string, dueOn: string | null): Task => ({
    label: {key: `auditee.task.${what}`},
    about: {key: 'myWork.within', values: {title}},
    href,
    dueOn,
    notice: what === 'returned' ? what : 'asked',
  })
  return [
    ...requests.map(({id, what, dueOn}) => task('request', what, agencyRequestPath(id), dueOn)),
    ...findings.flatMap((row) => {
      const state = agencyFindingState(row, row.waitingId === null ? null : {returnedOn: row.waitingReturnedOn})
      const isOwed = state === 'to-answer' || state === 'returned' || state === 'to-act'
      return isOwed ? task(state, row.title, agencyFindingPath(row.id), row.nextDueOn) : []
    }),
  ]
}
