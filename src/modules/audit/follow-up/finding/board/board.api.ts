// The list of findings for programs. The audit unit and the governor get the rows of the board. An agency gets the
// findings that were issued to it, with only what its own pages show.
import {z} from 'zod'
import {canSome, translator, visible} from '#core'
import {invalid} from '#lib'
import {type ApiRequest, apiPageSize, input, listOperation, output} from '#services/api'

import {agenciesById, listAuditableAgencies} from '../../../agencies.ts'
import {loadOwnAuditUnitId} from '../../../load-own-unit.ts'
import {agencyFindingPath} from '../../auditee/notice.ts'
import {calculateFindingBalance} from '../balance.ts'
import {listCurrentAndUsedCategories} from '../category/category.store.ts'
import {buildOfficeDefinedOptions} from '../finding.fields.ts'
import {findingData, presentFindingData} from '../finding.shapes.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {loadSeverityLevels} from '../severity.ts'
import {type FindingsReader, listChangedFindingIds} from './board.changes.store.ts'
import {countOpenFindings} from './board.counts.store.ts'
import {loadFindingReplyAndTortLookup} from './board.obligations.ts'
import {buildFindingListItem, formatStateFilter} from './board.page.ts'
import {buildFindingsListSource} from './board.source.ts'
import {
  type FindingsBoardRow,
  listBoardFindingsAmong,
  listInspectableAuditUnitIds,
  listUsedSeverities,
  selectFindingsOfUnits,
} from './board.store.ts'
import {
  type BoardFilter,
  boardQueryParams,
  boardQuickFilters,
  boardSortOrders,
  findingDueSoonDays,
  findingsBoardFilterStates,
  parseBoardCursor,
  readBoardFilter,
} from './board.ts'

const {text, date, badge} = output

const query = {
  what: input.choice(boardQuickFilters).optional().describe('What they wait for.'),
  agency: input.id.optional().describe('The audited agency.'),
  severity: input.text(60).optional().describe('As `severity.label` of an item.'),
  category: input.text(120).optional().describe('As `category` of an item.'),
  state: input
    .choice(findingsBoardFilterStates)
    .optional()
    .describe('Without it, the open findings; with `changedSince`, the closed ones too.'),
  origin: input
    .choice(['own', 'others'], 'followUp.origin')
    .optional()
    .describe('Found by the audit unit, or by other bodies.'),
  order: input.choice(boardSortOrders, 'followUp.order').optional().describe('The default is by deadline.'),
  after: input.cursor(parseBoardCursor),
}

const late = z.boolean().describe('Its deadline has passed.')

const item = findingData
  .extend({
    severity: badge.nullable().describe('How grave it is, in the office’s own words; null for an agency.'),
    badge,
    from: text.describe('The engagement, or the body that found it.'),
    reply: badge.extend({late}).nullable().describe('The reply owed or last sent to that body; else null.'),
    tort: z
      .object({
        words: text.describe('Its next step, or that it is closed.'),
        money: text.nullable().describe('The amount assessed and outstanding, in words; null if none is.'),
        late,
        next: text.nullable().describe('The code of its next stage, such as `report` or `payment`; null once closed.'),
        dueOn: date.nullable().describe('The deadline of its next step; null without one.'),
      })
      .nullable()
      .describe('Its case of tort liability; null if the reader sees none.'),
    late: late.describe('It waits for the agency, and `dueOn` has passed.'),
    money: text.nullable().describe('The damage and what was returned, in words; null without amounts.'),
    owed: text.nullable().describe('The money that is still to be returned, in words; null if there is none.'),
    age: text.nullable().describe('The days from issue until today or its closing, in words; null without `issuedOn`.'),
    left: text
      .nullable()
      .describe('The days to or past `dueOn`, in words; null unless the agency has that deadline to meet.'),
    percent: text.nullable().describe('The progress reported, in words; null if none was.'),
    extension: text.nullable().describe('A note while a request for more time waits; else null.'),
  })
  .meta({id: 'FindingItem'})

/** @throws Refusal forbidden: the caller neither oversees an audit unit nor answers for an agency */
async function requireFindingsReader({ctx, deps, ability, today}: ApiRequest) {
  const units = await listInspectableAuditUnitIds(deps.db, ability)
  const isAgency = units.length === 0 && canSome(ability, 'answer', 'Finding')
  if (!isAgency) await loadOwnAuditUnitId(deps, 'inspect', 'Finding')(ctx)
  const permitted = isAgency ? visible(ability, 'answer', 'Finding', 'finding') : selectFindingsOfUnits(units)
  return {ability, today, units, isAgency, permitted} satisfies FindingsReader & {units: string[]}
}

async function presentItems({deps: {db}, t}: ApiRequest, reader: FindingsReader, rows: readonly FindingsBoardRow[]) {
  const {ability, today, isAgency} = reader
  const read = {
    agencies: await agenciesById(db),
    severities: await loadSeverityLevels(db, today),
    owed: await loadFindingReplyAndTortLookup(db, ability, isAgency ? [] : rows, today),
  }
  return rows.map((row): z.output<typeof item> => {
    const words = buildFindingListItem(row, read, today, t)
    const {agency, badge, from, reply, late, money, owed, age, left, percent, extension} = words
    const {tort} = read.owed(row.id)
    const shown = isAgency
      ? {href: agencyFindingPath(row.id), agency, category: null}
      : {href: findingPath(row.id), agency, category: row.category}
    return {
      ...presentFindingData({...row, recovered: tort?.recovered ?? null}, shown),
      severity: isAgency ? null : words.severity,
      tort: words.tort && {...words.tort, next: tort?.next ?? null, dueOn: tort?.due?.on ?? null},
      ...{badge, from, reply, late, money, owed, age, left, percent, extension},
    }
  })
}

const columnsHiddenFromAgency = ['severity', 'category', 'repeat']

/** @throws Refusal invalid if the filter would reveal a column that an agency does not see */
function requireAgencyFilter(filter: BoardFilter): void {
  const problems = boardQueryParams(filter).flatMap(([field, value]) => {
    const column = field === 'order' ? value : field
    return columnsHiddenFromAgency.includes(column)
      ? {field, message: {key: 'api.columnUnavailable', values: {column}}}
      : []
  })
  if (problems.length > 0) throw invalid(problems)
}

async function openFindings(request: ApiRequest<typeof query>) {
  const {db} = request.deps
  const reader = await requireFindingsReader(request)
  const {today, units, permitted} = reader
  const filter = readBoardFilter({...('changedSince' in request.query && {state: 'all'}), ...request.query})
  const source = await buildFindingsListSource(request, units, filter)
  const readRows = (ids?: string[]) => listBoardFindingsAmong(db, {permitted, ids}, filter, today)
  const present = async (rows: readonly FindingsBoardRow[]) => ({items: await presentItems(request, reader, rows)})

  // An agency's balance includes the payments in a tort case, but does not tell them from its own repayments.
  const readAgencyRows = async (ids?: string[]) =>
    (await readRows(ids)).map((row) => ({...row, ...calculateFindingBalance(row)}))

  async function readPage() {
    const {after} = request.query
    const page = await source.readPage(after ? {after} : {}, apiPageSize)
    const isNarrowed = boardQueryParams(filter, 'order').length > 0
    const narrowedTotal = after || page.next ? null : page.rows.length
    return {...page, total: isNarrowed ? narrowedTotal : (await countOpenFindings(db, units, today)).all}
  }

  if (!reader.isAgency) return {source, readPage, readRows, present}
  requireAgencyFilter(filter)
  const columns = source.columns.filter(({name}) => !columnsHiddenFromAgency.includes(name))
  return {source: {columns, readAll: () => readAgencyRows()}, readRows: readAgencyRows, present}
}

/** Builds a loader of the office's own words. A refusal lists them, so the caller's permission is checked first. */
const loadOfficeWords = (list: (request: ApiRequest) => Promise<string[]>) => async (request: ApiRequest) => {
  await requireFindingsReader(request)
  return buildOfficeDefinedOptions([...new Set(await list(request))])
}

const english = translator('en')

const countColumns = ['agency', 'severity', 'category', 'issuedOn', 'dueOn', 'state', 'from']

export const listFindings = listOperation<FindingsBoardRow, typeof item, typeof query>({
  path: findingsPath,
  summary: 'Issued findings: the open ones, unless a state is asked for',
  title: 'engagement.tab.findings',
  query,
  choices: {
    what: () =>
      boardQuickFilters.map((value) => ({value, label: english(`followUp.what.${value}`, {days: findingDueSoonDays})})),
    state: () => findingsBoardFilterStates.map((value) => ({value, label: formatStateFilter(value, english)})),
    async agency(request) {
      await requireFindingsReader(request)
      return (await listAuditableAgencies(request.deps.db)).map(({id, name}) => ({value: id, label: name}))
    },
    severity: loadOfficeWords(async ({deps: {db}, today}) => [
      ...(await loadSeverityLevels(db, today)),
      ...(await listUsedSeverities(db)),
    ]),
    category: loadOfficeWords(({deps, today}) => listCurrentAndUsedCategories(deps.db, today)),
  },
  cursors: ['after'],
  columns: {
    sort: ['title', ...countColumns, 'outstanding'],
    count: countColumns,
    dates: ['issuedOn', 'dueOn'],
    cells: ['daysOpen', 'daysOverdue', 'daysToClose', 'repeat'],
  },
  item,
  changes: {
    permissions: ['Finding', 'TortCase'],
    listIds: async (request, since) =>
      listChangedFindingIds(request.deps.db, await requireFindingsReader(request), since),
  },
  open: openFindings,
})
