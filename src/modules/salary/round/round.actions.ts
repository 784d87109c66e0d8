import {assertUnchanged, type Deps, differs, type Reasoned, type Recorded, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {appraisalsEndingOn, screenAppraisals, screeningCommittees} from '#modules/performance'
import {lockProvince} from '#modules/personnel'
import type {Day} from '#thai'
import {allEditions, changeLines, dropLines, lines} from '../line/line.store.ts'
import {judged} from '../line/line.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {type Changes, changesOf, judgingOf} from './changes.ts'
import {figuresMark} from './read-round.ts'
import {dropRoundContent, ordersOfRound, pools, poolsOf, roundKeys, rounds} from './round.store.ts'
import {daysOf, type RoundKey} from './round.ts'

/**
 * Locks an open round. Every change to a round takes this lock first, so concurrent changes are serialised.
 * @throws Refusal conflict: the round is no longer open
 */
export async function openRound(tx: Tx, id: string, version: number | null = null): Promise<SalaryRoundTable> {
  const round = await rounds.lockForUpdate(tx, id, 'edit', null)
  assertOpen(round)
  if (version !== null) assertUnchanged(round, version)
  return round
}

export function assertOpen({state}: SalaryRoundTable): void {
  if (state !== 'open') throw conflict('salaryRound.problem.settled')
}

/**
 * Creates a salary round and freezes its payroll. The lateness limit, the committee and its screening are copied from
 * the appraisal round.
 */
export async function beginRound(
  tx: Tx,
  deps: Deps,
  unitId: string,
  key: RoundKey,
  stated = {postsDeclared: false, conductDeclared: false},
): Promise<string> {
  await lockProvince(tx.db, unitId)
  const there = rounds.all(tx.db, tx.ability).where(({and}) => and({unitId, ...key}))
  if (await there.executeTakeFirst()) throw invalidField('round', 'salaryRound.problem.begun')
  const {main, grades} = await appraisalsEndingOn(tx.db, unitId, key.staffKind, daysOf(key).to)
  const lateTimesLimit = main?.announcedOn ? main.lateLimit : null
  const id = await rounds.add(tx, 'edit', {
    unitId,
    ...key,
    state: 'open',
    grades: JSON.stringify(grades),
    lateTimesLimit,
    limitsWrittenOn: lateTimesLimit === null ? null : (main?.announcedOn ?? null),
    committeeId: main?.committeeId ?? null,
    screenedOn: main?.screenedOn ?? null,
    screening: main?.screening ?? null,
    postsDeclared: stated.postsDeclared ? 1 : 0,
    conductDeclared: stated.conductDeclared ? 1 : 0,
  })
  if ((await takeOverChanges(tx, deps, id)) === 0) throw invalidField('round', 'salaryRound.problem.nobody')
  return id
}

/**
 * Updates a round's lines from the current records, keeping HR's answers, the pools and the percentages.
 * @returns the number of officials affected
 */
export async function takeOverChanges(tx: Tx, deps: Deps, id: string): Promise<number> {
  const round = await openRound(tx, id)
  const {grades, added, changed, gone, count} = await changesOf(deps, tx.db, round)
  await addLines(tx, id, added)
  await changeLines(
    tx.db,
    changed.map(({line, next}) => [line, next]),
  )
  await dropLines(
    tx.db,
    gone.map((line) => line.id),
  )
  await rounds.change(tx, round, {grades}, 'records-taken', {after: {count}})
  return count
}

const undecided = {reservePercent: 0, rates: '{}'}

/** Adds people to a locked round, each in the pool of his department. */
export async function addLines(tx: Tx, id: string, added: Changes['added']): Promise<void> {
  const poolIds = new Map((await poolsOf(tx.db, id)).map((pool) => [pool.name, pool.id]))
  for (const name of new Set(added.map(({pool}) => pool)))
    if (!poolIds.has(name)) poolIds.set(name, (await pools.insert(tx, {roundId: id, name, ...undecided})).id)
  await lines.insertAll(
    tx,
    added.map(({pool, line}) => ({...line, roundId: id, poolId: poolIds.get(pool) ?? '', edition: 1, state: 'open'})),
  )
}

type Conditions = Pick<
  SalaryRoundTable,
  'limitsWrittenOn' | 'leaveTimesLimit' | 'lateTimesLimit' | 'postsDeclared' | 'conductDeclared' | 'committeeId'
>

export async function setConditions(tx: Tx, deps: Deps, id: string, input: Conditions, version: number) {
  const round = await openRound(tx, id, version)
  const {committeeId} = input
  if (committeeId !== null && committeeId !== round.committeeId) {
    const committees = await screeningCommittees(tx.db, tx.ability)
    if (!committees.some((each) => each.id === committeeId)) throw invalidField('committeeId', 'form.choiceUnknown')
  }
  await rounds.change(tx, round, input)
  const judging = await judgingOf(deps, tx.db, {...round, ...input})
  const anew = (await allEditions(tx.db, id))
    .filter(({state}) => state === 'open')
    .map((line) => [line, judged(line, judging)] as const)
  await changeLines(
    tx.db,
    anew.flatMap(([line, next]) => (differs(line, next) ? [[line, next]] : [])),
  )
}

type Screening = {screenedOn: Day; screening: string}

/**
 * Records the screening committee's date and opinion. Once the orders are drafted, this only corrects the entry, and
 * the screened figures are not updated.
 */
export async function recordScreening(tx: Tx, deps: Deps, id: string, input: Screening, version: number | null) {
  const round = await rounds.lockForUpdate(tx, id, 'edit', version)
  assertBetween(tx, 'screenedOn', input.screenedOn, daysOf(round).frozenOn)
  const screenedFigures = round.state === 'open' ? await figuresMark(deps, tx.db, round) : round.screenedFigures
  await rounds.change(tx, round, {...input, screenedFigures}, 'screened')
  const {ids, main} = await appraisalsEndingOn(tx.db, round.unitId, round.staffKind, daysOf(round).to)
  await screenAppraisals(tx, ids, main?.id, input)
}

/**
 * Returns the hash of the figures that the committee screened. It is null if no percentages were set, because the
 * committee then saw only scores; the first draft of the orders sets the hash instead.
 */
async function screenedFiguresOf(tx: Tx, deps: Deps, round: SalaryRoundTable, screenedOn: Day | null) {
  if (round.state !== 'open') return round.screenedFigures
  const hasAmounts = (await poolsOf(tx.db, round.id)).some(({rates}) => rates !== undecided.rates)
  return screenedOn && hasAmounts ? figuresMark(deps, tx.db, round) : null
}

/** Keeps the screening that the orders print equal to that of the appraisal round, when it is recorded there. */
export const followScreening = (deps: Deps) => async (tx: Tx, events: readonly Recorded[]) => {
  const ids = events.flatMap(({type, subjectId}) => (type.endsWith('.screening-recorded') ? subjectId : []))
  if (ids.length === 0) return
  for (const {id, ...key} of await roundKeys(tx.db)) {
    const {main} = await appraisalsEndingOn(tx.db, key.unitId, key.staffKind, daysOf(key).to)
    if (!main || !ids.includes(main.id)) continue
    const round = await rounds.locked(tx, id, null)
    const next = {screenedOn: main.screenedOn ?? null, screening: main.screening ?? null}
    // Drafted orders cite their screening, so it can be corrected but not removed.
    if (!differs(round, next) || (!next.screenedOn && round.state !== 'open')) continue
    const screenedFigures = await screenedFiguresOf(tx, deps, round, next.screenedOn)
    await rounds.change(tx, round, {...next, screenedFigures}, 'screened')
  }
  await tx.flush()
}

/** @throws Refusal invalid for a day before `earliest` or after today */
export function assertBetween({today}: Tx, field: string, day: Day, earliest: Day): void {
  if (day > today) throw invalidField(field, 'salaryRound.problem.notYet')
  if (day < earliest) throw invalidField(field, 'salaryRound.problem.tooEarly', {day: earliest})
}

/** Deletes a round that was begun by mistake. A round that has ever had an order cannot be deleted. */
export const roundWithdrawal = rounds.withdrawal({
  action: 'edit',
  version: 'none',
  guard: (_, round) => assertOpen(round),
  async apply(tx, round, {reason}: Reasoned) {
    if ((await ordersOfRound(tx.db, round.id)).length > 0) throw conflict('salaryRound.problem.hasOrders')
    await dropRoundContent(tx.db, round.id)
    await rounds.remove(tx, round, 'removed', {reason})
  },
})
