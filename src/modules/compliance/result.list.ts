// The list of the results of the checks, the most urgent first.
import type {Ability, Actor, Deps} from '#core'
import {pluckIds} from '#lib'
import {defineList, isColumnFilterParameter, type ListRequest, type OpenedList} from '#services/lists'
import {exportResultsJob} from './abilities.ts'
import {compliancePaths} from './addresses.ts'
import {hasRoleBeyondSingleRecord} from './compliance-roles.ts'
import {canListExceptions} from './follow-up/exception.tasks.ts'
import {findingFromResultsHref} from './follow-up/finding.store.ts'
import {breachCoveredByExceptionCondition, loadFollowUpStatusLookup} from './follow-up/follow-up.store.ts'
import {canManageFollowUp, exceptionsPath, resultSubject} from './follow-up/follow-up.ts'
import {actionableOutcomes} from './result.ts'
import {countVisibleResults, sumResultCounts} from './result-counts.store.ts'
import {
  buildResultColumns,
  datedColumns,
  followUpColumns,
  isWholeResult,
  type ListedResult,
  summaryColumns,
} from './result-list.columns.ts'
import {loadResultFilters} from './result-list.filters.ts'
import {
  countResults,
  listDatedResults,
  listResultSummaries,
  listResults,
  listResultsByIds,
  type ResultListQuery,
} from './result-list.store.ts'
import {
  encodeResultCursor,
  isCountLimited,
  maxCountedResults,
  parseResultCursor,
  parseResultFilter,
  type ResultFilter,
  toFilterParams,
  toResultListQuery,
} from './result-list.ts'
import {buildResultViewContext} from './result-view.ts'
import {openToTokensCondition, secretResultCondition} from './statement/secrecy.store.ts'
import {countVisibleUrgentResults, subtractRepeatedRounds} from './urgent-counts.store.ts'
import {buildVisibleCurrentResultsCondition, narrowVisibleResults} from './visible-results.store.ts'

/** Counts the results of a filter. Those of all years are read only if the list can show results that ask for no action. */
async function countForList(deps: Deps, ability: Ability, query: ResultListQuery): Promise<number> {
  const {db} = deps
  const progress = query.progress === 'late' ? undefined : query.progress
  const outcomes = query.outcome ? [query.outcome] : actionableOutcomes
  const isUrgent = query.outcome ? actionableOutcomes.includes(query.outcome) : progress !== undefined
  if (progress && !isUrgent) return 0
  const counts = isUrgent
    ? await countVisibleUrgentResults(db, deps, ability, {outcomes, progress})
    : await countVisibleResults(db, deps, ability)
  const all = {counts, filter: []}
  const listed = query.oncePerRecord ? await subtractRepeatedRounds(db, deps, ability, all, progress) : all
  return sumResultCounts(listed.counts, query)
}

async function buildSource({deps, ability, query, today, purpose}: ListRequest, filter: ResultFilter) {
  const {db} = deps
  const readable = await buildVisibleCurrentResultsCondition(db, deps, ability)
  const known = purpose === 'api' ? narrowVisibleResults(readable, openToTokensCondition(db, deps)) : readable
  const applyExcepted = (among: typeof known) =>
    filter.excepted ? breachCoveredByExceptionCondition(among, today) : among
  const visible = applyExcepted(known)
  const params = toResultListQuery(filter, deps)

  async function countAllPages(): Promise<number | null> {
    // The stored totals include the secret results, which a token does not get.
    if (!isCountLimited(filter) && purpose !== 'api') return countForList(deps, ability, params)
    const limit = isCountLimited(filter) ? maxCountedResults + 1 : Number.MAX_SAFE_INTEGER
    const count = await countResults(db, visible, params, limit)
    return count < limit ? count : null
  }

  async function loadWholeRows(rows: readonly ListedResult[]) {
    const found = await listResultsByIds(db, pluckIds(rows.filter((row) => !isWholeResult(row))))
    return new Map(found.map((row) => [row.id, row]))
  }

  /** The deadline of a breach is read from its grounds. */
  async function readDatedRows(needsDeadline: boolean) {
    const rows = await listDatedResults(db, visible, params)
    const whole = await loadWholeRows(
      needsDeadline ? rows.filter((row) => row.outcome === 'breached' && row.dueOn) : [],
    )
    return rows.map((row) => whole.get(row.id) ?? row)
  }

  async function withDetails(rows: readonly ListedResult[]) {
    const byId = await loadWholeRows(rows)
    const whole = rows.flatMap((row) => (isWholeResult(row) ? row : (byId.get(row.id) ?? [])))
    const statusOf = await loadFollowUpStatusLookup(db, whole, today)
    return whole.map((row) => ({...row, ...statusOf(row)}))
  }

  // The search for a secret result can read all results, so the usual page goes without it.
  const leavesMukda = purpose === 'export' || Boolean(query.print || query.chart)
  const secret = leavesMukda && applyExcepted(narrowVisibleResults(known, secretResultCondition(db, deps)))

  return {
    isSecret: secret && (await countResults(db, secret, params, 1)) > 0,
    withDetails,
    async readPage(position, limit) {
      const from = parseResultCursor(position)
      const found = await listResults(db, visible, params, {from, limit: limit + 1})
      const last = found.length > limit ? found[limit - 1] : undefined
      const isCounted = purpose === 'page' || (purpose === 'api' && !from)
      return {
        rows: found.slice(0, limit),
        next: last ? {after: encodeResultCursor(last)} : null,
        total: from || last ? (isCounted ? await countAllPages() : null) : found.length,
      }
    },
    async readAll(columnNames) {
      const further = columnNames.filter((name) => !summaryColumns.includes(name))
      if (further.length === 0) return listResultSummaries(db, visible, params)
      if (further.every((name) => datedColumns.includes(name))) return readDatedRows(further.includes('dueOn'))
      const rows = await listResults(db, visible, params, {from: null, limit: Number.MAX_SAFE_INTEGER})
      return columnNames.some((name) => followUpColumns.includes(name)) ? withDetails(rows) : rows
    },
  } satisfies Omit<OpenedList<ListedResult>, 'columns'>
}

function buildPageParts(
  {ability, query, t}: ListRequest,
  filter: ResultFilter,
  rows: readonly ListedResult[],
  total: number | null,
) {
  // A finding takes the breaches of the list's own filters, which are more than a filter by a column shows.
  const mayRaise =
    rows.some(({outcome}) => outcome === 'breached') &&
    !Object.keys(query).some((name) => query[name] && isColumnFilterParameter(name))
  const findingHref = mayRaise && findingFromResultsHref(ability, toFilterParams(filter))
  return {
    above: [{label: t('compliance.title'), href: compliancePaths.overview}],
    lead:
      total === null
        ? t('compliance.result.list.moreThan', {count: maxCountedResults})
        : t('compliance.result.list.count', {count: total}),
    links: [
      canListExceptions(ability) && {label: t('resultFollowUp.list.many'), href: exceptionsPath},
      findingHref && {label: t('resultFollowUp.makeFinding'), href: findingHref},
    ],
    empty: {why: t('compliance.result.list.noneYet'), todo: t('compliance.result.list.whenChecked')},
  }
}

const allows = (_: Ability, actor: Actor) => hasRoleBeyondSingleRecord(actor)

/** Breaches of the law, counted as on the overview. */
const breaches = {outcome: 'breached', missed: 'no', rounds: 'once'}

export const resultList = defineList<ListedResult>({
  path: compliancePaths.results,
  title: 'compliance.result.list.title',
  allows: () => true,
  isGrouped: true,
  exports: {job: exportResultsJob},
  area: 'governance',
  reports: [
    {
      title: 'compliance.reports.byRuleAndAgency',
      query: {...breaches, countBy: 'rule,agency'},
      keywords: 'ผิดระเบียบ ฝ่าฝืน กฎหมาย violation',
      allows,
    },
    {
      title: 'compliance.reports.openByAgency',
      query: {...breaches, progress: 'open', countBy: 'agency,severity'},
      keywords: 'ผิดระเบียบ ค้าง ส่วนราชการ violation outstanding',
      allows,
    },
    {
      title: 'compliance.reports.openByAge',
      query: {...breaches, progress: 'open', countBy: 'severity,daysOpen:band'},
      keywords: 'ผิดระเบียบ ค้าง อายุ ร้ายแรง aging',
      allows,
    },
    {
      title: 'compliance.reports.undecided',
      query: {outcome: 'undecided', countBy: 'rule'},
      keywords: 'ข้อมูลไม่ครบ ขาดข้อมูล missing undecided',
      allows,
    },
  ],
  async open(request) {
    const {deps, ability, query, today, lang, t} = request
    const reading = buildResultViewContext(deps, ability, lang)
    const filter = parseResultFilter(query, reading.catalogue)
    return {
      ...(await buildSource(request, filter)),
      columns: await buildResultColumns(deps.db, reading, today),
      shown: ['record', 'unit', 'outcome', 'heading', 'found', 'dueOn', 'since'],
      href: ({id}) => compliancePaths.result(id),
      ticks: {
        kind: resultSubject,
        idOf: (row) => (isWholeResult(row) && !canManageFollowUp(deps.modules, ability, row) ? null : row.id),
      },
      search: {hint: 'compliance.result.list.search', isOwn: true},
      filters: () => loadResultFilters(request, reading, filter),
      notes: [t('list.covers.readable')],
      page: ({rows, total}) => buildPageParts(request, filter, rows, total),
      exportEventOf: (count) => ({
        type: 'compliance.results.exported',
        subject: 'Check',
        subjectId: 'all',
        after: {count, filter: Object.fromEntries(toFilterParams(filter))},
      }),
    }
  },
})
