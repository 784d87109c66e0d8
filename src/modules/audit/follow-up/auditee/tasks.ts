// The audited agency's tasks: its pending document requests and open findings, each with its due date.
import {canSome} from '#core'
import {buildSummaryTask, type Task, type TaskLoader} from '#services/tasks'
import {countUndeliveredRequests, listUndeliveredRequests} from '../../fieldwork/request/document-request.store.ts'
import {countAgencyPendingFindings, listAgencyOpenFindings} from './notice.store.ts'
import {agencyAuditsPath, agencyFindingPath, agencyFindingState, agencyRequestPath} from './notice.ts'

const maxTasks = 200

export const agencyTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const [requests, rows, owed, counts] = await Promise.all([
    listUndeliveredRequests(db, ability, maxTasks),
    listAgencyOpenFindings(db, ability, maxTasks),
    countUndeliveredRequests(db, ability, 'deliver'),
    countAgencyPendingFindings(db, ability, clock.today(), canSome(ability, 'confirm', 'Finding')),
  ])
  const findings = rows.map((row) => ({
    ...row,
    state: agencyFindingState(row, row.waitingId === null ? null : {returnedOn: row.waitingReturnedOn}),
  }))
  const within = (title: string) => ({key: 'myWork.within', values: {title}})
  const task = (what: string, title: string, href: string, dueOn: string | null): Task => ({
    label: {key: `auditee.task.${what}`},
    about: within(title),
    href,
    dueOn,
    hasCalendarEntry: true,
    notice: what === 'returned' ? what : 'asked',
  })
  const list = `${agencyAuditsPath}#findings`
  const repeated = (name: string, count: number, href = list) =>
    buildSummaryTask(`auditee.tile.${name}`, count, href, {notice: 'none'})
  const toConfirm = (name: string, count: number, state: string) => {
    const items = findings
      .filter((row) => row.state === state)
      .map(({id, title}) => ({about: within(title), form: agencyFindingPath(id)}))
    const named = items.length === count && {items}
    return buildSummaryTask(`auditee.tile.${name}`, count, list, {notice: 'decide', kind: 'signature', ...named})
  }
  return [
    ...repeated('requests', owed.count, `${agencyAuditsPath}#requests`),
    ...repeated('toAnswer', counts.toAnswer),
    ...toConfirm('toConfirm', counts.toConfirm, 'to-confirm'),
    ...toConfirm('doneToConfirm', counts.doneToConfirm, 'done-to-confirm'),
    ...repeated('overdue', counts.overdue),
    ...requests.map(({id, what, dueOn}) => task('request', what, agencyRequestPath(id), dueOn)),
    ...findings.flatMap(({id, title, state, nextDueOn}) => {
      if (state !== 'to-answer' && state !== 'returned' && state !== 'to-act') return []
      const href = agencyFindingPath(id)
      // A returned response links to the finding's page, which shows the comment of the agency's head.
      const form = {'to-answer': `${href}/response`, 'to-act': `${href}/progress`, returned: href}[state]
      return {...task(state, title, href, nextDueOn), form}
    }),
  ]
}
