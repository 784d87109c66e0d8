import {
  type Ability,
  assertVersionUnchanged,
  type Deps,
  hasChangedFields,
  type Reader,
  type ReasonOnlyInput,
  type RecordedEvent,
  type Tx,
} from '#core'
import {conflict, invalidField} from '#lib'
import {
  copyScreeningToAppraisalRounds,
  listScreeningCommittees,
  loadAppraisalRoundsEndingOn,
} from '#modules/performance'
import {lockProvince} from '#modules/personnel'
import type {Day} from '#thai'
import {deleteSalaryLines, listSalaryLineVersionsInRound, salaryLines, updateSalaryLines} from '../line/line.store.ts'
import {deriveLineColumns} from '../line/line.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {findRoundChanges, loadEligibilityContext, type RoundChanges} from './changes.ts'
import {hashRoundFigures} from './read-round.ts'
import {roundDateOrder} from './round.invariants.ts'
import {
  deleteRoundLinesAndPools,
  listRoundPools,
  listSalaryRoundKeys,
  ordersOfRound,
  salaryPools,
  salaryRoundEntity,
} from './round.store.ts'
import {type RoundKey, salaryRoundDates} from './round.ts'

/**
 * Locks an open round. Every change to a round takes this lock first, so concurrent changes are serialised.
 * @throws Refusal conflict: the round is no longer open
 */
export async function lockOpenSalaryRound(
  tx: Tx,
  id: string,
  version: number | null = null,
): Promise<SalaryRoundTable> {
  const round = await salaryRoundEntity.lockForUpdate(tx, id, 'edit', null)
  assertSalaryRoundOpen(round)
  if (version !== null) assertVersionUnchanged(round, version)
  return round
}

export function assertSalaryRoundOpen({state}: SalaryRoundTable): void {
  if (state !== 'open') throw conflict('salaryRound.problem.settled')
}

/**
 * Creates a round of salary increases and takes a snapshot of the payroll. Three things are copied from the matching
 * appraisal round: the allowed number of late arrivals, the screening committee, and that committee's opinion.
 */
export async function beginSalaryRound(
  tx: Tx,
  deps: Deps,
  unitId: string,
  key: RoundKey,
  stated = {postsDeclared: false, conductDeclared: false},
): Promise<string> {
  await lockProvince(tx.db, unitId)
  if (await hasSalaryRound(tx.db, tx.ability, unitId, key)) throw invalidField('round', 'salaryRound.problem.begun')
  const {main, grades} = await loadAppraisalRoundsEndingOn(tx.db, unitId, key.staffKind, salaryRoundDates(key).to)
  const lateTimesLimit = main?.announcedOn ? main.lateLimit : null
  const isScreeningValid = roundDateOrder.check({...key, screenedOn: main?.screenedOn ?? null}, tx.today).length === 0
  const screened = isScreeningValid ? main : undefined
  const id = await salaryRoundEntity.add(tx, 'edit', {
    unitId,
    ...key,
    state: 'open',
    grades: JSON.stringify(grades),
    lateTimesLimit,
    limitsWrittenOn: lateTimesLimit === null ? null : (main?.announcedOn ?? null),
    committeeId: main?.committeeId ?? null,
    screenedOn: screened?.screenedOn ?? null,
    screening: screened?.screening ?? null,
    postsDeclared: stated.postsDeclared ? 1 : 0,
    conductDeclared: stated.conductDeclared ? 1 : 0,
  })
  if ((await refreshLinesFromRecords(tx, deps, id)) === 0) throw invalidField('round', 'salaryRound.problem.nobody')
  return id
}

/**
 * Updates a round's lines from the current records, keeping HR's answers, the pools and the percentages.
 * @returns the number of officials affected
 */
export async function refreshLinesFromRecords(tx: Tx, deps: Deps, id: string): Promise<number> {
  const round = await lockOpenSalaryRound(tx, id)
  const {grades, added, changed, gone, count} = await findRoundChanges(deps, tx.db, round)
  await addSalaryLines(tx, id, added)
  await updateSalaryLines(
    tx.db,
    changed.map(({line, next}) => [line, next]),
  )
  await deleteSalaryLines(
    tx.db,
    gone.map((line) => line.id),
  )
  await salaryRoundEntity.change(tx, round, {grades}, 'records-taken', {after: {count}})
  return count
}

const emptyPoolTerms = {reservePercent: 0, rates: '{}'}

/**
 * Adds officials to a salary round that the caller has locked. Each official goes into their department's budget pool,
 * which is created if it is missing.
 */
export async function addSalaryLines(tx: Tx, id: string, added: RoundChanges['added']): Promise<void> {
  const poolIds = new Map((await listRoundPools(tx.db, id)).map((pool) => [pool.name, pool.id]))
  for (const name of new Set(added.map(({pool}) => pool)))
    if (!poolIds.has(name)) poolIds.set(name, (await salaryPools.insert(tx, {roundId: id, name, ...emptyPoolTerms})).id)
  await salaryLines.insertAll(
    tx,
    added.map(({pool, line}) => ({...line, roundId: id, poolId: poolIds.get(pool) ?? '', edition: 1, state: 'open'})),
  )
}

type Conditions = Pick<
  SalaryRoundTable,
  'limitsWrittenOn' | 'leaveTimesLimit' | 'lateTimesLimit' | 'postsDeclared' | 'conductDeclared' | 'committeeId'
>

export async function setRoundConditions(tx: Tx, deps: Deps, id: string, input: Conditions, version: number) {
  const round = await lockOpenSalaryRound(tx, id, version)
  const {committeeId} = input
  if (committeeId !== null && committeeId !== round.committeeId) {
    const committees = await listScreeningCommittees(tx.db, tx.ability)
    if (!committees.some((each) => each.id === committeeId)) throw invalidField('committeeId', 'form.choiceUnknown')
  }
  await salaryRoundEntity.change(tx, round, input)
  const judging = await loadEligibilityContext(deps, tx.db, {...round, ...input})
  const anew = (await listSalaryLineVersionsInRound(tx.db, id))
    .filter(({state}) => state === 'open')
    .map((line) => [line, deriveLineColumns(line, judging)] as const)
  await updateSalaryLines(
    tx.db,
    anew.flatMap(([line, next]) => (hasChangedFields(line, next) ? [[line, next]] : [])),
  )
}

type Screening = {screenedOn: Day; screening: string}

/**
 * Records the screening committee's date and opinion. Once the orders are drafted, this only corrects the entry, and
 * the screened figures are not updated.
 */
export async function recordScreening(tx: Tx, deps: Deps, id: string, input: Screening, version: number | null) {
  const round = await salaryRoundEntity.lockForUpdate(tx, id, 'edit', version)
  const screenedFigures = round.state === 'open' ? await hashRoundFigures(deps, tx.db, round) : round.screenedFigures
  await salaryRoundEntity.change(tx, round, {...input, screenedFigures}, 'screened')
  const {ids, main} = await loadAppraisalRoundsEndingOn(
    tx.db,
    round.unitId,
    round.staffKind,
    salaryRoundDates(round).to,
  )
  await copyScreeningToAppraisalRounds(tx, ids, main?.id, input)
}

/**
 * Returns a hash of the salary round's figures as the screening committee reviewed them. Returns null if no increase
 * percentages are set yet, because the committee then saw only scores. In that case, the hash is stored when the orders
 * are first drafted.
 */
async function hashScreenedFigures(tx: Tx, deps: Deps, round: SalaryRoundTable, screenedOn: Day | null) {
  if (round.state !== 'open') return round.screenedFigures
  const hasAmounts = (await listRoundPools(tx.db, round.id)).some(({rates}) => rates !== emptyPoolTerms.rates)
  return screenedOn && hasAmounts ? hashRoundFigures(deps, tx.db, round) : null
}

/**
 * Creates an event listener that copies the screening committee's date and opinion from an appraisal round to the
 * matching salary round, whose orders print them.
 */
export const syncSalaryScreening = (deps: Deps) => async (tx: Tx, events: readonly RecordedEvent[]) => {
  const ids = events.flatMap(({type, subjectId}) => (type.endsWith('.screening-recorded') ? subjectId : []))
  if (ids.length === 0) return
  for (const {id, ...key} of await listSalaryRoundKeys(tx.db)) {
    const {main} = await loadAppraisalRoundsEndingOn(tx.db, key.unitId, key.staffKind, salaryRoundDates(key).to)
    if (!main || !ids.includes(main.id)) continue
    const round = await salaryRoundEntity.locked(tx, id, null)
    const next = {screenedOn: main.screenedOn ?? null, screening: main.screening ?? null}
    // Salary orders cite the screening committee's review. Once the orders are drafted, the review's details can still
    // be corrected, but not cleared.
    if (!hasChangedFields(round, next) || (!next.screenedOn && round.state !== 'open')) continue
    const screenedFigures = await hashScreenedFigures(tx, deps, round, next.screenedOn)
    await salaryRoundEntity.change(tx, round, {...next, screenedFigures}, 'screened')
  }
  await tx.flush()
}

/** @throws Refusal invalid for a day before `earliest` or after today */
export function assertDateUpToToday({today}: Tx, field: string, day: Day, earliest: Day): void {
  if (day > today) throw invalidField(field, 'salaryRound.problem.notYet')
  if (day < earliest) throw invalidField(field, 'salaryRound.problem.tooEarly', {day: earliest})
}

/** Deletes a round that was begun by mistake. A round that has ever had an order cannot be deleted. */
export const roundWithdrawal = salaryRoundEntity.withdrawal({
  action: 'edit',
  version: 'none',
  guard: (_, round) => assertSalaryRoundOpen(round),
  async apply(tx, round, {reason}: ReasonOnlyInput) {
    if ((await ordersOfRound(tx.db, round.id)).length > 0) throw conflict('salaryRound.problem.hasOrders')
    await deleteRoundLinesAndPools(tx.db, round.id)
    await salaryRoundEntity.remove(tx, round, 'removed', {reason})
  },
})

export async function hasSalaryRound(db: Reader, ability: Ability, unitId: string, key: RoundKey): Promise<boolean> {
  const rounds = salaryRoundEntity.all(db, ability).where(({and}) => and({unitId, ...key}))
  return (await rounds.executeTakeFirst()) !== undefined
}
