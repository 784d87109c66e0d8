// What the auditors ask of an agency, each with its day.
import {type Caller, canSome, type Deps} from '#core'
import {countTask, type ReadTasks, type Task} from '#services/tasks'
import {countOwed, owedRequests} from '../../fieldwork/request/document-request.store.ts'
import {agencyCounts, openFindingsOf} from './notice.store.ts'
import {agencyFindingPath, agencyFindingState, agencyRequestPath, noticesPath} from './notice.ts'

const most = 200

export async function agencyTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  const [requests, findings] = await Promise.all([owedRequests(db, ability, most), openFindingsOf(db, ability, most)])
  const task = (what: string, title: string, href: string, dueOn: string | null): Task => ({
    label: {key: `auditee.task.${what}`},
    about: {key: 'myWork.within', values: {title}},
    href,
    dueOn,
    hasCalendarEntry: true,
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

export const agencyCountTasks: ReadTasks = async ({db, clock}, {ability}) => {
  const [owed, counts] = await Promise.all([
    countOwed(db, ability, 'deliver'),
    agencyCounts(db, ability, clock.today(), canSome(ability, 'confirm', 'Finding')),
  ])
  const findings = `${noticesPath}#findings`
  const task = (name: string, count: number, href: string, notice: 'none' | 'decide') =>
    countTask(`auditee.tile.${name}`, count, href, {notice})
  return [
    ...task('requests', owed.count, `${noticesPath}#requests`, 'none'),
    ...task('toAnswer', counts.toAnswer, findings, 'none'),
    ...task('toConfirm', counts.toConfirm, findings, 'decide'),
    ...task('doneToConfirm', counts.doneToConfirm, findings, 'decide'),
    ...task('overdue', counts.overdue, findings, 'none'),
  ]
}
