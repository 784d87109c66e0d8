import {sql} from 'kysely'
import {
  type Ability,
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
import {openStates} from '../finding/follow-up/follow-up.ts'
import type {FindingTable} from '../finding/tables.ts'
import type {TortCaseTable, TortStepTable} from './tables.ts'
import {type Limits, limitNames, type Standing, standingOf, tortsPath} from './tort.ts'

declare module '#core' {
  interface TieLists {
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
 * The keys of two lists of finding IDs that permissions depend on. `barredTortsKey` lists the tort cases that an
 * auditor may not access, and `tortsToHandOverKey` the cases whose auditor in charge has impaired independence.
 */
export const barredTorts = 'audit.barred-torts'
export const tortsToHandOver = 'audit.torts-to-hand-over'

/**
 * The tort case entity and its permissions. The audit unit and the governor can read each case's status and amounts.
 * `confide` covers who may be liable, the notes, the files and the history. It is for the governor, the chief audit
 * executive and the auditor in charge.
 * `settle` covers handing a case over and closing it early.
 * The agency has no access, because its own head or contact may be liable. An auditor who is not independent of the
 * agency has no access to its cases either.
 */
export const cases = entity('tortCase', {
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
      allow('reassign', 'TortCase', {...of('chief-auditor'), findingId: {$in: tied(tortsToHandOver)}})
      if (tied(barredTorts).length > 0)
        forbid(['read', 'confide', 'edit'], 'TortCase', {findingId: {$in: tied(barredTorts)}})
    },
  },
})

export const steps = withEvents('tortStep', {
  subject: 'TortCase',
  of: 'caseId',
  event: 'audit.tort',
  own: ['recordedAt', 'recordedByName'],
  known: ['kind'],
  // The event already stores this value as its reason.
  unlogged: ['withdrawnReason'],
})

export const stepFiles = 'TortStep'

export const tortRecords: Record<string, RecordKind> = {
  ...cases.record,
  [stepFiles]: {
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

export const caseOf = (db: Reader, ability: Ability, findingId: string): Promise<TortCaseTable | undefined> =>
  cases.all(db, ability).where('findingId', '=', findingId).executeTakeFirst()

/** Lists the steps of a tort case in recording order, including withdrawn steps. */
export const stepsOf = (db: Reader, caseId: string): Promise<TortStepTable[]> =>
  db.selectFrom('tortStep').selectAll().where('caseId', '=', caseId).orderBy('id').execute()

export async function limitsOn(db: Reader, day: Day): Promise<Limits> {
  const keyOf = (name: keyof Limits) => `audit.tort.${name}` as const
  const setting = await readSettings(db, limitNames.map(keyOf), day)
  return Object.fromEntries(limitNames.map((name) => [name, setting(keyOf(name))])) as Limits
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
export type Which = 'open' | 'closed' | readonly string[]

type Begun = {rows: SqlCondition; ids: readonly string[] | undefined}
type NotBegun = Begun & {findings: SqlCondition}

function begunOf(ability: Ability, which: Which): Begun {
  const rows = visible(ability, 'read', 'TortCase', 'tortCase')
  if (typeof which !== 'string') return {rows, ids: which}
  const closed = `tort_case.closed_on ${which === 'open' ? 'is' : 'is not'} null`
  return {rows: new SqlCondition(`(${rows.text} and ${closed})`, rows.values), ids: undefined}
}

const notBegunOf = (ability: Ability, which: Which): NotBegun => ({
  rows: visible(ability, 'read', 'TortCase', 'coming'),
  findings: visible(ability, 'inspect', 'Finding', 'finding'),
  ids: typeof which === 'string' ? undefined : which,
})

const begun = (db: Reader, {rows, ids}: Begun) =>
  db
    .selectFrom('tortCase')
    .where(rows)
    .$if(ids !== undefined, (query) => query.where('tortCase.findingId', 'in', ids ?? []))

/**
 * Builds a query for open findings that state damage but have no tort case yet. The damage is tracked from the
 * finding's issue, before any step is recorded.
 */
const notBegun = (db: Reader, {rows, findings, ids}: NotBegun) =>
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
    .where('finding.state', 'in', openStates)
    .where('finding.damage', '>', sql.lit(0))
    .where(({not, exists, selectFrom}) =>
      not(exists(selectFrom('tortCase').select('tortCase.id').whereRef('tortCase.findingId', '=', 'finding.id'))),
    )

/** Builds a query for all findings that have a tort case or state damage. Does not check permissions. */
export const findingsInTort = (db: Reader) =>
  db
    .selectFrom('finding')
    .leftJoin('tortCase', 'tortCase.findingId', 'finding.id')
    .select(['finding.id', 'finding.unitId', 'finding.agencyId', 'finding.engagementId'])
    .select(['tortCase.auditorId', 'tortCase.closedOn'])
    .where((eb) => eb.or([eb('finding.damage', '>', sql.lit(0)), eb('tortCase.id', 'is not', null)]))

export async function countOpenTorts(db: Reader, ability: Ability): Promise<number> {
  const count = sql<number>`count(*)`.as('count')
  const open = await begun(db, begunOf(ability, 'open')).select(count).executeTakeFirstOrThrow()
  const waiting = await notBegun(db, notBegunOf(ability, 'open')).select(count).executeTakeFirstOrThrow()
  return Number(open.count) + Number(waiting.count)
}

/**
 * A tort case's status for lists and panels. `id` is the finding's ID, and `caseId` is null until the case is opened.
 */
export type Tort = Standing &
  Pick<FindingTable, 'state' | 'damage'> & {
    id: string
    unitId: string
    title: string
    agencyId: string
    engagementId: string | null
    caseId: string | null
    auditorId: string | null
    closedOn: string | null
  }

const caseRows = cachedQuery((db: Reader, which: Begun) =>
  begun(db, which)
    .innerJoin('finding', 'finding.id', 'tortCase.findingId')
    .select([...findingColumns, 'tortCase.id as caseId', 'tortCase.auditorId', 'tortCase.closedOn']),
)

const stepRows = cachedQuery((db: Reader, which: Begun) =>
  begun(db, which)
    .innerJoin('tortStep', 'tortStep.caseId', 'tortCase.id')
    .select(['caseId', 'kind', 'onDay', 'outcome', 'amount', 'occurredOn', 'nextDueOn'])
    .where('withdrawnReason', 'is', null)
    .orderBy('tortStep.id'),
)

const waitingRows = cachedQuery((db: Reader, which: NotBegun) => notBegun(db, which).select(findingColumns))

/**
 * Lists the statuses of the tort cases that the user may read, without confidential details. The queries run
 * concurrently.
 */
export async function tortsOf(db: Reader, ability: Ability, which: Which, today: Day): Promise<Tort[]> {
  if (which.length === 0) return []
  const begun = begunOf(ability, which)
  const [limits, rows, taken, waiting] = await Promise.all([
    limitsOn(db, today),
    caseRows(db, begun),
    stepRows(db, begun),
    which === 'closed' ? [] : waitingRows(db, notBegunOf(ability, which)),
  ])
  const byCase = Map.groupBy(taken, ({caseId}) => caseId)
  return [...rows, ...waiting.map((row) => ({...row, caseId: null, auditorId: null, closedOn: null}))].map((row) => ({
    ...row,
    ...standingOf(row, byCase.get(row.caseId ?? '') ?? [], limits),
  }))
}
