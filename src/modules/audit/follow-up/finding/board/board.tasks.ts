// Tasks about findings and document requests: for the auditors, and as figures for the governor.
import {can} from '#core'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {agenciesById} from '../../../agencies.ts'
import {countUndeliveredRequests} from '../../../fieldwork/request/document-request.store.ts'
import {documentRequestsPath} from '../../../fieldwork/request/document-request.ts'
import {findingPath} from '../finding.ts'
import {countExternalRepliesDue} from '../others/others.store.ts'
import {countOpenFindings, earliestFindingDueDate, listFindingsAwaitingAuditors} from './board.counts.store.ts'
import {listInspectableAuditUnitIds} from './board.store.ts'
import {type BoardFilter, boardQueryParams, findingsBoardPath} from './board.ts'

/** The user's task list shows a separate task for each agency with overdue findings, up to this many agencies. */
const maxAgencies = 5

/**
 * The maximum number of findings awaiting the same decision that are listed individually. Above it, a single row links
 * to their list.
 */
const maxNamed = 5

/** The permission that the form of each decision needs. */
const decisionActions = {verification: 'verify', extension: 'extend', closure: 'close'} as const

export const followUpTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const units = await listInspectableAuditUnitIds(db, ability)
  if (units.length === 0) return []
  const today = clock.today()
  const [counts, dueOn, replies, late] = await Promise.all([
    countOpenFindings(db, units, today),
    earliestFindingDueDate(db, units, today),
    countExternalRepliesDue(db, ability, today),
    countUndeliveredRequests(db, ability, 'ask', today),
  ])
  const board = (more: Omit<BoardFilter, 'order'>) => findingsBoardPath(boardQueryParams({order: 'due', ...more}))
  const works = units.some((unitId) => can(ability, 'follow-up', 'Finding', {unitId}))
  if (!works) {
    const agencies = await agenciesById(db)
    // Also count the overdue findings of each agency. These tasks are included in the Today page's JSON, but are not
    // displayed in its HTML.
    const overdue = counts.overdueOf.slice(0, maxAgencies).flatMap(({agencyId, count}) =>
      buildSummaryTask('followUp.tile.overdueOf', count, board({what: 'overdue', agency: agencyId}), {
        label: {key: 'followUp.tile.overdueOf', values: {agency: agencies.get(agencyId)?.name ?? ''}},
        notice: 'none',
      }),
    )
    return [
      ...buildSummaryTask('followUp.tile.overdueAll', counts.overdue, board({what: 'overdue'}), {tone: 'info'}),
      ...buildSummaryTask('others.tile.late', replies.late, board({what: 'reply'}), {tone: 'info'}),
      ...overdue,
    ]
  }
  const isFew = (count: number) => count > 0 && count <= maxNamed
  const waiting = [counts.verification, counts.extension, counts.closure].some(isFew)
    ? await listFindingsAwaitingAuditors(db)
    : []
  const readable = waiting.filter((row) => units.includes(row.unitId) && can(ability, 'follow-up', 'Finding', row))
  /**
   * Builds the task for the findings that await one kind of decision, such as verification or closure. The findings are
   * listed individually only if the user may follow up all of them; otherwise the task shows just their number.
   */
  const toDecide = (what: keyof typeof decisionActions, rows: typeof waiting) => {
    const items = rows.map((row) => ({
      about: {key: 'myWork.within', values: {title: row.title}},
      form: findingPath(row.id) + (can(ability, decisionActions[what], 'Finding', row) ? `/${what}` : '#follow-up'),
      ...(what === 'extension' && row.extensionAskedOn && {cameOn: row.extensionAskedOn}),
    }))
    const [cameOn] = items.flatMap((item) => item.cameOn ?? []).sort()
    return buildSummaryTask(`followUp.tile.${what}`, counts[what], board({what}), {
      ...(items.length === counts[what] && {items}),
      ...(what === 'extension' && {kind: 'request'}),
      ...(cameOn && {cameOn}),
    })
  }
  const reported = readable.filter(({doneReportedOn, verifiedOn}) => doneReportedOn && !verifiedOn)
  const extensionRequests = readable.filter(({extensionAskedOn}) => extensionAskedOn)
  const verified = readable.filter(({verifiedOn}) => verifiedOn)
  return [
    ...toDecide('verification', reported),
    ...(units.some((unitId) => can(ability, 'extend', 'Finding', {unitId}))
      ? toDecide('extension', extensionRequests)
      : []),
    ...toDecide('closure', verified),
    ...buildSummaryTask('followUp.tile.answered', counts.answered, board({state: 'responded'}), {tone: 'info'}),
    ...late.byEngagement.flatMap(({engagementId, title, count, firstDueOn}) =>
      buildSummaryTask('followUp.tile.requestsLate', Number(count), documentRequestsPath(engagementId), {
        about: {key: 'myWork.within', values: {title}},
        dueOn: firstDueOn,
      }),
    ),
    ...buildSummaryTask('followUp.tile.overdue', counts.overdue, board({what: 'overdue'}), {dueOn}),
  ]
}
