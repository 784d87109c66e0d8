import {sql} from 'kysely'
import {
  type Ability,
  cached,
  cachedQuery,
  canSome,
  entity,
  type Reader,
  type RecordKind,
  SqlCondition,
  visible,
  withEvents,
} from '#core'
import {readSettings} from '#services/settings'
import type {Day} from '#thai'
import {openFindingStates} from '../finding/follow-up/follow-up.ts'
import type {FindingTable} from '../finding/tables.ts'
import type {TortCaseTable, TortStepTable} from './tables.ts'
import {calculateTortStatus, type TortStatus, type TortTimeLimits, tortsPath, tortTimeLimitNames} from './tort.ts'

declare module '#core' {
  interface ActorLinkedRecordIds {
    'audit.barred-torts': string[]
    'audit.torts-to-hand-over': string[]
  }
}

/** Loads the display name of each tort case, which is the title of its finding. */
async function caseNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('tortCase')
    .innerJoin('finding', 'finding.id', 'tortCase.findingId')
    .select(['tortCase.id', 'finding.title'])
    .where('tortCase.id', 'in', ids)
    .execute()
  return new Map(rows.map(({id, title}) => [id, title]))
}

/**
 * The keys of two lists of finding IDs that permissions depend on. `inaccessibleTortCasesKey` lists the tort cases that an
 * auditor may not access, and `tortHandoverAccessListKey` the cases whose auditor in charge has impaired independence.
 */
export const inaccessibleTortCasesKey = 'audit.barred-torts'
export const tortHandoverAccessListKey = 'audit.torts-to-hand-over'

/**
 * The tort case entity and its permissions. The audit unit and the governor can read each case's status and amounts.
 * The `confide` permission also shows who may be liable, the notes, the files and the history. The governor, the chief
 * audit executive and the auditor in charge have it. The `settle` permission allows handing a case over and closing it
 * early. The audited agency has no access, because its own head or contact may be liable. Nor does an auditor who is
 * not independent of that agency.
 */
export const tortCases = entity('tortCase', {
  subject: 'TortCase',
  event: 'audit.tort',
  historyReadBy: 'confide',
  name: caseNames,
  page: {
    label: 'tort.one',
    messages: 'tort',
    href: (id) => `${tortsPath}/${id}`,
    routine: ['audit.tort.viewed'],
    abilities({actor, allow, forbid, has, tied, units}) {
      if (actor.kind !== 'account') return
      const of = (...roles: Parameters<typeof units>) => ({unitId: {$in: units(...roles)}})
      if (has('governor')) allow(['read', 'confide'], 'TortCase', of('governor'))
      if (has('chief-auditor')) allow(['read', 'confide', 'edit', 'settle'], 'TortCase', of('chief-auditor'))
      if (has('auditor')) allow('read', 'TortCase', of('auditor'))
      if (has('auditor') && actor.officialId !== null)
        allow(['confide', 'edit'], 'TortCase', {...of('auditor'), auditorId: actor.officialId})
      allow('reassign', 'TortCase', {...of('chief-auditor'), findingId: {$in: tied(tortHandoverAccessListKey)}})
      if (tied(inaccessibleTortCasesKey).length > 0)
        forbid(['read', 'confide', 'edit'], 'TortCase', {findingId: {$in: tied(inaccessibleTortCasesKey)}})
    },
  },
})

export const tortSteps = withEvents('tortStep', {
  subject: 'TortCase',
  of: 'caseId',
  event: 'audit.tort',
  own: ['recordedAt', 'recordedByName'],
  known: ['kind'],
  // The event already stores this value as its reason.
  unlogged: ['withdrawnReason'],
})

export const tortStepFileSubject = 'TortStep'

export const tortRecords: Record<string, RecordKind> = {
  ...tortCases.record,
  [tortStepFileSubject]: {
    label: 'tort.stepRecord',
    confidential: true,
    isSecret: async () => true,
    readable: (db, ability) =>
      canSome(ability, 'confide', 'TortCase')
        ? db
            .selectFrom('tortStep')
            .innerJoin('tortCase', 'tortCase.id', 'tortStep.caseId')
            .select('tortStep.id')
            .where(visible(ability, 'confide', 'TortCase', 'tortCase'))
        : null,
  },
}

export const findTortCaseByFinding = (
  db: Reader,
  ability: Ability,
  findingId: string,
): Promise<TortCaseTable | undefined> =>
  tortCases.all(db, ability).where('findingId', '=', findingId).executeTakeFirst()

/** Lists the steps of a tort case in recording order, including withdrawn steps. */
export const listTortSteps = (db: Reader, caseId: string): Promise<TortStepTable[]> =>
  db.selectFrom('tortStep').selectAll().where('caseId', '=', caseId).orderBy('id').execute()

/** Loads the steps of each case that are not withdrawn, without their confidential columns. */
export async function loadActiveStepsOfCases(db: Reader, ids: string[]) {
  const rows = await db
    .selectFrom('tortStep')
    .select(['id', 'caseId', 'kind', 'onDay', 'outcome', 'amount', 'occurredOn', 'nextDueOn'])
    .where('caseId', 'in', ids)
    .where('withdrawnReason', 'is', null)
    .orderBy('id')
    .execute()
  return [...Map.groupBy(rows, ({caseId}) => caseId)].map(([id, steps]) => ({id, steps}))
}

export async function loadTortTimeLimits(db: Reader, day: Day): Promise<TortTimeLimits> {
  const keyOf = (name: keyof TortTimeLimits) => `audit.tort.${name}` as const
  const setting = await readSettings(db, tortTimeLimitNames.map(keyOf), day)
  return Object.fromEntries(tortTimeLimitNames.map((name) => [name, setting(keyOf(name))])) as TortTimeLimits
}

const findingColumns = [
  'finding.id',
  'finding.unitId',
  'finding.title',
  'finding.agencyId',
  'finding.engagementId',
  'finding.state',
  'finding.damage',
  'finding.issuedOn',
  'finding.receivedOn',
] as const

/** Selects the open tort cases, the closed cases, or the cases of the given finding IDs. */
export type TortCaseFilter = 'open' | 'closed' | readonly string[]

type CaseFilter = {rows: SqlCondition; ids: readonly string[] | undefined}
type PendingCaseFilter = CaseFilter & {findings: SqlCondition}

function buildCaseFilter(ability: Ability, which: TortCaseFilter): CaseFilter {
  const rows = visible(ability, 'read', 'TortCase', 'tortCase')
  if (typeof which !== 'string') return {rows, ids: which}
  const closed = `tort_case.closed_on ${which === 'open' ? 'is' : 'is not'} null`
  return {rows: new SqlCondition(`(${rows.text} and ${closed})`, rows.values), ids: undefined}
}

const buildPendingCaseFilter = (ability: Ability, which: TortCaseFilter): PendingCaseFilter => ({
  rows: visible(ability, 'read', 'TortCase', 'coming'),
  findings: visible(ability, 'inspect', 'Finding', 'finding'),
  ids: typeof which === 'string' ? undefined : which,
})

const selectCases = (db: Reader, {rows, ids}: CaseFilter) =>
  db
    .selectFrom('tortCase')
    .where(rows)
    .$if(ids !== undefined, (query) => query.where('tortCase.findingId', 'in', ids ?? []))

/**
 * Builds a query for open findings that state damage but have no tort case yet. The damage is tracked from the
 * finding's issue, before any step is recorded.
 */
const selectFindingsWithoutCase = (db: Reader, {rows, findings, ids}: PendingCaseFilter) =>
  db
    .selectFrom('finding')
    .innerJoin(
      db.selectFrom('finding').select(['id as findingId', 'unitId']).as('coming'),
      'coming.findingId',
      'finding.id',
    )
    .where(findings)
    .where(rows)
    .$if(ids !== undefined, (query) => query.where('finding.id', 'in', ids ?? []))
    .where('finding.state', 'in', openFindingStates)
    .where('finding.damage', '>', sql.lit(0))
    .where(({not, exists, selectFrom}) =>
      not(exists(selectFrom('tortCase').select('tortCase.id').whereRef('tortCase.findingId', '=', 'finding.id'))),
    )

/** Builds a query for all findings that have a tort case or state damage. Does not check permissions. */
export const selectTortFindings = (db: Reader) =>
  db
    .selectFrom('finding')
    .leftJoin('tortCase', 'tortCase.findingId', 'finding.id')
    .select(['finding.id', 'finding.unitId', 'finding.agencyId', 'finding.engagementId'])
    .select(['tortCase.auditorId', 'tortCase.closedOn'])
    .where((eb) => eb.or([eb('finding.damage', '>', sql.lit(0)), eb('tortCase.id', 'is not', null)]))

export async function countOpenTorts(db: Reader, ability: Ability): Promise<number> {
  const count = sql<number>`count(*)`.as('count')
  const open = await selectCases(db, buildCaseFilter(ability, 'open')).select(count).executeTakeFirstOrThrow()
  const waiting = await selectFindingsWithoutCase(db, buildPendingCaseFilter(ability, 'open'))
    .select(count)
    .executeTakeFirstOrThrow()
  return Number(open.count) + Number(waiting.count)
}

/**
 * A tort case's status for lists and panels. `id` is the finding's ID, and `caseId` is null until the case is opened.
 */
export type TortSummary = TortStatus &
  Pick<FindingTable, 'state' | 'damage' | 'issuedOn'> & {
    id: string
    unitId: string
    title: string
    agencyId: string
    engagementId: string | null
    caseId: string | null
    auditorId: string | null
    closedOn: string | null
  }

const caseRows = cachedQuery((db: Reader, which: CaseFilter) =>
  selectCases(db, which)
    .innerJoin('finding', 'finding.id', 'tortCase.findingId')
    .select([...findingColumns, 'tortCase.id as caseId', 'tortCase.auditorId', 'tortCase.closedOn']),
)

const stepRows = cachedQuery((db: Reader, which: CaseFilter) =>
  selectCases(db, which)
    .innerJoin('tortStep', 'tortStep.caseId', 'tortCase.id')
    .select(['caseId', 'kind', 'onDay', 'outcome', 'amount', 'occurredOn', 'nextDueOn'])
    .where('withdrawnReason', 'is', null)
    .orderBy('tortStep.id'),
)

const waitingRows = cachedQuery((db: Reader, which: PendingCaseFilter) =>
  selectFindingsWithoutCase(db, which).select(findingColumns),
)

/**
 * Lists the statuses of the tort cases that the user may read, without confidential details. The queries run
 * concurrently.
 */
export async function listTortSummaries(
  db: Reader,
  ability: Ability,
  which: TortCaseFilter,
  today: Day,
): Promise<TortSummary[]> {
  if (which.length === 0) return []
  return readTortSummaries(
    db,
    buildCaseFilter(ability, which),
    which === 'closed' ? null : buildPendingCaseFilter(ability, which),
    today,
  )
}

/** Lists the open tort cases of the whole office, each with the due date of its next step. Does not check permissions. */
export const listAllOpenTorts = cached(async (db: Reader, today: Day) => {
  const begun = {rows: new SqlCondition('tort_case.closed_on is null'), ids: undefined}
  // Every finding belongs to a unit. Saying so lets the database use the indexes that begin with the unit.
  const findings = new SqlCondition('finding.unit_id in (select id from unit)')
  const pending = {rows: new SqlCondition('1 = 1'), findings, ids: undefined}
  const torts = await readTortSummaries(db, begun, pending, today)
  return torts.map((tort) => ({...tort, dueOn: tort.due?.on ?? null}))
})

async function readTortSummaries(
  db: Reader,
  begun: CaseFilter,
  pending: PendingCaseFilter | null,
  today: Day,
): Promise<TortSummary[]> {
  const [limits, rows, taken, waiting] = await Promise.all([
    loadTortTimeLimits(db, today),
    caseRows(db, begun),
    stepRows(db, begun),
    pending ? waitingRows(db, pending) : [],
  ])
  const byCase = Map.groupBy(taken, ({caseId}) => caseId)
  return [...rows, ...waiting.map((row) => ({...row, caseId: null, auditorId: null, closedOn: null}))].map((row) => ({
    ...row,
    ...calculateTortStatus(row, byCase.get(row.caseId ?? '') ?? [], limits),
  }))
}
