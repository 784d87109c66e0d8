// Queries for the findings board. To stay fast with many findings, they run one index scan per status, limit each scan
// to a page, and merge the results.
import {
  type Ability,
  buildConcatenatedQuery,
  cachedConcatenatedQuery,
  forceIndexHint,
  isDatabaseServer,
  type Reader,
  runConcatenatedQuery,
  SqlCondition,
} from '#core'
import {addDays, type Day} from '#thai'
import {listOwnAuditUnits} from '../../../own-unit.ts'
import {sumTortPaymentsSql} from '../finding.store.ts'
import {correctiveActionIncompleteSql, openFindingStates} from '../follow-up/follow-up.ts'
import {externalReplyOwedSql} from '../others/others.ts'
import type {FindingState, FindingTable} from '../tables.ts'
import {
  type BoardCursor,
  type BoardFilter,
  type BoardQuickFilter,
  type BoardSortOrder,
  boardFindingStates,
  findingDueSoonDays,
} from './board.ts'

const listColumns = {
  id: 'id',
  agencyId: 'agency_id',
  engagementId: 'engagement_id',
  source: 'source',
  title: 'title',
  severity: 'severity',
  category: 'category',
  state: 'state',
  issuedOn: 'issued_on',
  dueOn: 'due_on',
  closedOn: 'closed_on',
  percent: 'percent',
  doneReportedOn: 'done_reported_on',
  extensionAskedOn: 'extension_asked_on',
  verifiedOn: 'verified_on',
  sourceLetter: 'source_letter',
  replyDueOn: 'reply_due_on',
  damage: 'damage',
  toReturn: 'to_return',
  returned: 'returned',
} as const
const exportColumns = {
  ...listColumns,
  receivedOn: 'received_on',
  respondedOn: 'responded_on',
  lastFollowedUpOn: 'last_followed_up_on',
  conditionFound: 'condition_found',
  ownCondition: 'own_condition',
  recommendation: 'recommendation',
} as const

type Columns = Readonly<Partial<Record<keyof FindingTable, string>>>

/**
 * A board row with the columns `C`. `place` is the rank of its severity when the board is sorted by severity, and
 * otherwise 0.
 */
type RowOf<C> = Pick<FindingTable, keyof C & keyof FindingTable> & {place: number; engagementTitle: string | null}

export type FindingsBoardRow = RowOf<typeof listColumns>
export type ExportedFinding = RowOf<typeof exportColumns>

const numbers = ['place', 'percent', 'damage', 'toReturn', 'returned'] as const

/** The audit units whose findings the reader oversees. */
export const listInspectableAuditUnitIds = async (db: Reader, ability: Ability): Promise<string[]> =>
  (await listOwnAuditUnits(db, ability, 'inspect', 'Finding')).map(({id}) => id)

/** Builds the condition on `finding` for these audit units, of which there is at least one. */
export const selectFindingsOfUnits = (units: readonly string[]): SqlCondition =>
  new SqlCondition(`finding.unit_id in (${units.map(() => '?').join(', ')})`, units)

type SqlFragment = {text: string; values: unknown[]}

const quickFilterConditions: Record<BoardQuickFilter, (today: Day) => SqlFragment> = {
  overdue: (today) => ({text: `due_on < ? and ${correctiveActionIncompleteSql}`, values: [today]}),
  soon: (today) => ({
    text: `due_on >= ? and due_on <= ? and ${correctiveActionIncompleteSql}`,
    values: [today, addDays(today, findingDueSoonDays)],
  }),
  response: () => ({text: "state = 'issued'", values: []}),
  verification: () => ({text: 'done_reported_on is not null and verified_on is null', values: []}),
  extension: () => ({text: 'extension_asked_on is not null', values: []}),
  closure: () => ({text: 'verified_on is not null', values: []}),
  reply: () => ({text: externalReplyOwedSql, values: []}),
}

const orderedBy = {due: 'due_on', severity: 'due_on', age: 'issued_on'} as const satisfies Record<
  BoardSortOrder,
  string
>

/**
 * Chooses the database index that matches the board's sort order. One agency's findings are few enough to sort without
 * such an index.
 */
function chooseIndex({agency, severity, order}: BoardFilter): string {
  if (agency !== undefined) return 'finding_by_agency'
  if (order === 'age') return 'finding_by_age'
  return severity !== undefined ? 'finding_by_severity' : 'finding_by_state'
}

/**
 * The severity level that one index scan reads, or all levels if `severity` is null. Old findings may have levels that
 * the office no longer uses; `between` finds those by scanning the alphabetical range between two current level names.
 */
type SeverityRange = {
  severity: string | null
  rank: number
  between?: {above?: string | undefined; below?: string | undefined}
}

const gradeIndex = (db: Reader, filter: BoardFilter, {severity, between}: SeverityRange): string => {
  if (filter.what === 'reply') return forceIndexHint(db, 'finding_by_reply')
  return forceIndexHint(
    db,
    filter.agency === undefined && (severity !== null || between) ? 'finding_by_severity' : chooseIndex(filter),
  )
}

/**
 * Lists the severity levels whose findings are queried separately, in the order that the office has configured.
 * Findings may still have a level that the office no longer uses. The ranges at the end of the result cover those.
 */
function listSeverityRanges({order, severity}: BoardFilter, severities: readonly string[]): SeverityRange[] {
  if (severity !== undefined) return [{severity, rank: 0}]
  if (order !== 'severity') return [{severity: null, rank: 0}]
  const known = severities.slice(0, 9).map((each, rank) => ({severity: each, rank}))
  const sortedSeverities = [...severities].sort()
  const gaps = Array.from({length: sortedSeverities.length + 1}, (_, at) => ({
    above: sortedSeverities[at - 1],
    below: sortedSeverities[at],
  }))
  return [...known, ...gaps.map((between) => ({severity: null, rank: known.length, between}))]
}

const equal = (column: string, value: string | null | undefined): SqlFragment[] =>
  value === null || value === undefined ? [] : [{text: `${column} = ?`, values: [value]}]

/** Lists the conditions of a filter, except those on status and severity, by which the scans are divided. */
const listFilterConditions = ({agency, category, what, origin}: BoardFilter, today: Day): SqlFragment[] => [
  ...equal('agency_id', agency),
  ...equal('category', category),
  ...(what ? [quickFilterConditions[what](today)] : []),
  ...(origin
    ? [{text: `${origin === 'own' ? '' : 'not '}(engagement_id is not null or source = 'own')`, values: []}]
    : []),
]

/**
 * Lists the statuses that a filter covers. By default only open findings are listed. The findings that need a reply
 * include closed ones, because a reply can still be due after closure. The other quick filters ask for work that only
 * an open finding can have.
 */
function listFilterStates({what, state}: BoardFilter): readonly FindingState[] {
  if (state && state !== 'all') return [state]
  return (what ? what === 'reply' : state === 'all') ? boardFindingStates : openFindingStates
}

function buildIndexScan(
  db: Reader,
  filter: BoardFilter,
  {unitId, state, grade}: {unitId: string; state: string; grade: SeverityRange},
  {today, from, limit}: Omit<BoardQuery, 'severities'>,
): SqlFragment {
  const {severity, rank, between} = grade
  const day = orderedBy[filter.order]
  const conditions: SqlFragment[] = [
    ...equal('unit_id', unitId),
    ...equal('state', state),
    ...equal('severity', severity),
    ...(between?.above === undefined ? [] : [{text: 'severity > ?', values: [between.above]}]),
    ...(between?.below === undefined ? [] : [{text: 'severity < ?', values: [between.below]}]),
    ...listFilterConditions(filter, today),
    ...(from && from.rank === rank ? [afterCursor(day, from)] : []),
  ]
  return {
    text: `select id, ${day} as day, ${rank} as place from finding${gradeIndex(db, filter, grade)} where ${conditions.map(({text}) => text).join(' and ')} order by ${day}, id limit ${limit}`,
    values: conditions.flatMap(({values}) => values),
  }
}

/** Builds the SQL condition for rows after a cursor. Findings without a date sort first in both databases. */
const afterCursor = (day: string, {day: since, id}: BoardCursor): SqlFragment =>
  since === null
    ? {text: `(${day} is not null or id > ?)`, values: [id]}
    : {text: `${day} >= ? and (${day} > ? or id > ?)`, values: [since, since, id]}

/** The paging options of a board query. `severities` lists the office's severity levels, most severe first. */
type BoardQuery = {today: Day; from: BoardCursor | null; limit: number; severities: readonly string[]}

/** Lists one page of findings in the requested order, after the cursor `query.from`. */
export const listBoardFindings = (
  db: Reader,
  units: readonly string[],
  filter: BoardFilter,
  query: BoardQuery,
): Promise<FindingsBoardRow[]> => runMergedScans(db, units, filter, {...query, columns: listColumns})

/** Lists one page of findings with the extra columns that the exported workbook needs. */
export const listBoardFindingsForExport = (
  db: Reader,
  units: readonly string[],
  filter: BoardFilter,
  query: BoardQuery,
): Promise<ExportedFinding[]> => runMergedScans(db, units, filter, {...query, columns: exportColumns})

async function runMergedScans<R extends FindingsBoardRow>(
  db: Reader,
  units: readonly string[],
  filter: BoardFilter,
  {columns, severities, ...params}: BoardQuery & {columns: Columns},
): Promise<R[]> {
  const states = listFilterStates(filter)
  const grades = listSeverityRanges(filter, severities).filter(
    ({rank}) => params.from === null || rank >= params.from.rank,
  )
  const pieces = units.flatMap((unitId) =>
    states.flatMap((state) => grades.map((grade) => buildIndexScan(db, filter, {unitId, state, grade}, params))),
  )
  if (pieces.length === 0) return []
  const merged = pieces.map(({text}, at) => `select * from (${text}) as walk${at}`).join(' union all ')
  const {limit} = params
  const day = filter.order === 'age' ? 'issuedOn' : 'dueOn'
  const query = cachedConcatenatedQuery(`board|${isDatabaseServer(db)}|${'respondedOn' in columns}|${merged}`, () => {
    const names = Object.entries(columns).map(([name, column]) => [name, `finding.${column}`])
    const selected = {
      ...Object.fromEntries(names),
      place: 'shown.place',
      engagementTitle: 'engagement.title',
    } as {[name in keyof R & string]: string}
    return buildConcatenatedQuery<R>(
      db,
      {
        columns: selected,
        order: ['place', day, 'id'],
        numbers: numbers.filter((name): name is keyof R & (typeof numbers)[number] => name in selected),
      },
      (text) => `select ${text} from (${merged} order by place, day, id limit ${limit}) as shown
        join finding on finding.id = shown.id left join engagement on engagement.id = finding.engagement_id
        order by shown.place, shown.day, shown.id limit ${limit}`,
    )
  })
  return runConcatenatedQuery(
    db,
    query,
    pieces.flatMap(({values}) => values),
  )
}

/**
 * Lists all findings that pass a filter among a few: those with given ids, or those of an agency. It does not sort by
 * severity. `recovered` is the amount paid in the tort case, whoever may read that case.
 */
export function listBoardFindingsAmong(
  db: Reader,
  among: {permitted: SqlCondition; ids?: readonly string[] | undefined},
  filter: BoardFilter,
  today: Day,
): Promise<(FindingsBoardRow & {recovered: number | null})[]> {
  const conditions = [...equal('severity', filter.severity), ...listFilterConditions(filter, today)]
  return db
    .selectFrom('finding')
    .select(Object.keys(listColumns) as (keyof typeof listColumns)[])
    .select(({lit, selectFrom}) => [
      lit(0).as('place'),
      selectFrom('engagement')
        .select('title')
        .whereRef('engagement.id', '=', 'finding.engagementId')
        .as('engagementTitle'),
      sumTortPaymentsSql(today).as('recovered'),
    ])
    .where(({and}) => and([among.permitted, ...conditions.map(({text, values}) => new SqlCondition(text, values))]))
    .where('state', 'in', listFilterStates(filter))
    .$if(among.ids !== undefined, (query) => query.where('id', 'in', among.ids ?? []))
    .orderBy(filter.order === 'age' ? 'issuedOn' : 'dueOn')
    .orderBy('id')
    .execute()
}

/** Lists the severity levels that findings have, including those that the office no longer uses. */
export const listUsedSeverities = async (db: Reader): Promise<string[]> =>
  (await db.selectFrom('finding').select('severity').distinct().execute()).map(({severity}) => severity)
