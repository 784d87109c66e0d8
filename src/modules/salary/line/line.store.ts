import {sql} from 'kysely'
import {
  type Ability,
  entity,
  inBatches,
  type Reader,
  readInBatches,
  searchKeyMatchesWords,
  updateManyRows,
  visible,
  type Writer,
} from '#core'
import {buildDraftCondition} from '#services/history'
import {fullName} from '#thai'
import {formatHundredthsAsDecimal} from '../increase.ts'
import {salaryLinePath} from '../round/round.ts'
import type {EligibilityVerdict, SalaryLineTable} from '../tables.ts'

export const selectLinesWithNames = (db: Reader) =>
  db
    .selectFrom('salaryLine')
    .innerJoin('official', 'official.id', 'salaryLine.officialId')
    .selectAll('salaryLine')
    .select(['official.title', 'official.firstName', 'official.surname', 'official.nationalIdSealed'])

export type SalaryLineWithNames = Awaited<
  ReturnType<ReturnType<typeof selectLinesWithNames>['executeTakeFirstOrThrow']>
>

export const salaryLines = entity('salaryLine', {
  subject: 'SalaryLine',
  event: 'salary.salaryLine',
  own: ['version'],
  name: async (db, ids) =>
    new Map(
      (await selectLinesWithNames(db).where('salaryLine.id', 'in', ids).execute()).map((row) => [
        row.id,
        fullName(row),
      ]),
    ),
  page: {
    label: 'salaryLine.one',
    messages: 'salaryLine',
    href: salaryLinePath,
    // Every change of a line prepares an order or its amendment, so the official reads none of them.
    draftEvents: ({ability}) =>
      buildDraftCondition('salaryLine', visible(ability, 'inspect', 'SalaryLine', 'salaryLine'), sql`1 = 1`),
  },
  say: {ownPercent: formatHundredthsAsDecimal},
  unlogged: [
    ...(['roundId', 'poolId', 'officialId', 'edition', 'state', 'recorded', 'reasons', 'payroll', 'salary'] as const),
    ...(['positionType', 'grade', 'base', 'ceiling', 'retires', 'percent', 'calculated', 'raised'] as const),
    ...(['specialPay', 'orderId', 'answers', 'toAmend'] as const),
  ],
})

export const findSalaryLineWithNames = (db: Reader, id: string) =>
  selectLinesWithNames(db).where('salaryLine.id', '=', id).executeTakeFirst()

const activeStates = ['open', 'drafted', 'ordered'] as const

/**
 * Lists the officials' entries (lines) in a round of salary increases, sorted by budget pool and then by name. Replaced
 * and dropped entries are left out.
 */
export const linesOfRound = (db: Reader, roundId: string): Promise<SalaryLineWithNames[]> =>
  selectLinesWithNames(db)
    .innerJoin('salaryPool', 'salaryPool.id', 'salaryLine.poolId')
    .where('salaryLine.roundId', '=', roundId)
    .where('salaryLine.state', 'in', activeStates)
    .orderBy('salaryPool.name')
    .orderBy('official.sortKey')
    .orderBy('salaryLine.id')
    .execute()

/**
 * Lists the salary increase rows (lines) of these officials in a salary round, except replaced and dropped rows. An
 * original row comes before its amended versions.
 */
export async function listSalaryLinesOfOfficials(
  db: Reader,
  roundId: string,
  officialIds: string[],
): Promise<SalaryLineWithNames[]> {
  const ofRound = selectLinesWithNames(db)
    .where('salaryLine.roundId', '=', roundId)
    .where('salaryLine.state', 'in', activeStates)
  const rows: SalaryLineWithNames[] = await readInBatches(new Set(officialIds), (batch) =>
    ofRound.where('salaryLine.officialId', 'in', batch),
  )
  return rows.sort((one, other) => one.edition - other.edition)
}

export const listSalaryLinesInOrders = (db: Reader, orderIds: string[]) =>
  db.selectFrom('salaryLine').selectAll().where('orderId', 'in', orderIds).execute()

/**
 * Lists the salary increases in an issued order, sorted by the officials' names. Increases that an amendment has
 * replaced are left out.
 */
export const listCurrentSalaryLinesInOrder = (db: Reader, orderId: string) =>
  selectLinesWithNames(db)
    .innerJoin('salaryPool', 'salaryPool.id', 'salaryLine.poolId')
    .select('salaryPool.name as poolName')
    .where('salaryLine.orderId', '=', orderId)
    .where('salaryLine.state', '=', 'ordered')
    .orderBy('official.sortKey')
    .execute()

/**
 * Loads the officials' salary lines for a salary round or for one of its budget pools. Only the columns needed to
 * calculate increases are read, because the whole pool is recalculated each time a user types a percentage.
 */
export const loadSalaryLineFigures = (db: Reader, column: 'roundId' | 'poolId', id: string) =>
  db
    .selectFrom('salaryLine')
    .select(['id', 'poolId', 'officialId', 'edition', 'verdict', 'payroll', 'salary', 'positionType', 'grade'])
    .select(['base', 'ceiling', 'retires', 'ownPercent', 'percent', 'calculated', 'raised', 'specialPay'])
    .where(column, '=', id)
    .where('state', 'in', activeStates)
    .execute()

export type SalaryLineFigures = Awaited<ReturnType<typeof loadSalaryLineFigures>>[number]

export type SalaryLinesQuery = {text: string; verdict: EligibilityVerdict | null; offset: number; limit: number}

/**
 * Loads one page of a pool's lines. The IDs are paged first, because sorting a large pool's full rows takes as long as
 * calculating all its increases.
 */
export async function listSalaryPoolLines(
  db: Reader,
  poolId: string,
  {text, verdict, offset, limit}: SalaryLinesQuery,
) {
  const page = await db
    .selectFrom('salaryLine')
    .innerJoin('official', 'official.id', 'salaryLine.officialId')
    .select('salaryLine.id')
    .where('poolId', '=', poolId)
    .where('salaryLine.state', 'in', activeStates)
    .$if(verdict !== null, (query) => query.where('verdict', '=', verdict ?? 'eligible'))
    .$if(text !== '', (query) => query.where(searchKeyMatchesWords('official.searchText', text)))
    .orderBy('official.sortKey')
    .orderBy('salaryLine.id')
    .limit(limit)
    .offset(offset)
    .execute()
  return selectLinesWithNames(db)
    .where('salaryLine.id', 'in', ['', ...page.map(({id}) => id)])
    .orderBy('official.sortKey')
    .orderBy('salaryLine.id')
    .execute()
}

/**
 * Counts the officials in a salary round whose eligibility is undecided, grouped by the information that is missing.
 */
export const countUndecidedEligibilityByReason = (db: Reader, roundId: string) =>
  db
    .selectFrom('salaryLine')
    .select(({fn}) => ['reasons', fn.countAll<number>().as('count')])
    .where('roundId', '=', roundId)
    .where('verdict', '=', 'unanswered')
    .where('state', 'in', activeStates)
    .groupBy('reasons')
    .execute()

export const listSalaryLineVersions = (
  db: Reader,
  {roundId, officialId}: Pick<SalaryLineTable, 'roundId' | 'officialId'>,
) =>
  db
    .selectFrom('salaryLine')
    .selectAll()
    .where(({and}) => and({roundId, officialId}))
    .orderBy('edition')
    .execute()

/** Updates many lines without recording an event for each. The caller records one event on the round. */
export async function updateSalaryLines(db: Writer, changes: readonly [SalaryLineTable, Partial<SalaryLineTable>][]) {
  const columns = [...new Set(changes.flatMap(([, change]) => Object.keys(change)))] as (keyof SalaryLineTable)[]
  const some = (line: SalaryLineTable, version: number) =>
    ({id: line.id, ...Object.fromEntries(columns.map((name) => [name, line[name]])), version}) as SalaryLineTable
  await updateManyRows(
    db,
    'salaryLine',
    changes.map(([line, change]) => ({
      row: some(line, line.version),
      next: some({...line, ...change}, line.version + 1),
    })),
  )
}

export const deleteSalaryLines = (db: Writer, ids: string[]) =>
  inBatches(ids, (batch) => db.deleteFrom('salaryLine').where('id', 'in', batch).execute())

export const listSalaryLineVersionsInRound = (db: Reader, roundId: string) =>
  db.selectFrom('salaryLine').selectAll().where('roundId', '=', roundId).orderBy('edition').execute()

/** Lists the IDs of a round's issued results in the order in which their letters are printed: by pool and name. */
export const listLetterLineIds = (db: Reader, roundId: string, {poolId, isUnsent}: LetterSelection) =>
  db
    .selectFrom('salaryLine')
    .innerJoin('official', 'official.id', 'salaryLine.officialId')
    .innerJoin('salaryPool', 'salaryPool.id', 'salaryLine.poolId')
    .select('salaryLine.id')
    .where('salaryLine.roundId', '=', roundId)
    .where('salaryLine.state', '=', 'ordered')
    .$if(poolId !== null, (query) => query.where('salaryLine.poolId', '=', poolId ?? ''))
    .$if(isUnsent, (query) => query.where('salaryLine.letterSentOn', 'is', null))
    .orderBy('salaryPool.name')
    .orderBy('official.sortKey')
    .orderBy('salaryLine.id')
    .execute()

export type LetterSelection = {poolId: string | null; isUnsent: boolean}

/** Loads the issued results with these IDs, in the same order. */
export async function loadLetterLines(db: Reader, ids: string[]): Promise<SalaryLineWithNames[]> {
  const rows = await readInBatches(ids, (batch) => selectLinesWithNames(db).where('salaryLine.id', 'in', batch))
  const byId = new Map(rows.filter(({state}) => state === 'ordered').map((row) => [row.id, row]))
  return ids.flatMap((id) => byId.get(id) ?? [])
}

export async function hasSentLetters(db: Reader, roundId: string): Promise<boolean> {
  const sent = db
    .selectFrom('salaryLine')
    .select('id')
    .where('roundId', '=', roundId)
    .where('letterSentOn', 'is not', null)
  return (await sent.limit(1).executeTakeFirst()) !== undefined
}

export async function countUnsentLetters(db: Reader, roundId: string): Promise<number> {
  const {count} = await db
    .selectFrom('salaryLine')
    .select(({fn}) => fn.countAll().as('count'))
    .where('roundId', '=', roundId)
    .where('state', '=', 'ordered')
    .where('letterSentOn', 'is', null)
    .executeTakeFirstOrThrow()
  return Number(count)
}

/**
 * Lists the letters that tell officials their result in a salary round, each with the date of its salary order. If a
 * result was amended, the original comes before the amendment.
 */
export const listIssuedSalaryLetters = (db: Reader, roundId: string) =>
  db
    .selectFrom('salaryLine as line')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
    .select(['line.id', 'line.officialId', 'line.letterSentOn', 'personnelOrder.orderedOn'])
    .where('line.roundId', '=', roundId)
    .where('line.state', 'in', ['ordered', 'replaced'])
    .orderBy('line.edition')
    .execute()

export type IssuedLetter = Awaited<ReturnType<typeof listIssuedSalaryLetters>>[number]

/**
 * Each salary increase letter is based on a personnel order. Returns the dates of those orders without duplicates,
 * earliest first.
 */
export const distinctOrderDates = (letters: readonly IssuedLetter[]): string[] =>
  [...new Set(letters.flatMap(({orderedOn}) => orderedOn ?? []))].sort()

export const listOfficialSalaryResults = (db: Reader, ability: Ability, officialId: string) =>
  db
    .selectFrom('salaryLine')
    .innerJoin('salaryRound', 'salaryRound.id', 'salaryLine.roundId')
    .select(['salaryLine.id', 'percent', 'raised', 'specialPay', 'staffKind', 'effectiveOn'])
    .where('officialId', '=', officialId)
    .where('salaryLine.state', '=', 'ordered')
    .where(visible(ability, 'read', 'SalaryLine', 'salaryLine'))
    .orderBy('effectiveOn', 'desc')
    .execute()

/**
 * Lists the IDs of the orders in which a round's salary increases are drafted but not yet issued. If such an order is
 * abandoned, the round must be reopened so that those increases can be drafted again.
 */
export const listPendingSalaryOrderIds = (db: Reader, roundId: string) =>
  db
    .selectFrom('salaryLine')
    .select('orderId')
    .distinct()
    .where('roundId', '=', roundId)
    .where('state', '=', 'drafted')
    .execute()
