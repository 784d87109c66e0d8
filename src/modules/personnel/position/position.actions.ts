import {assertVersionUnchanged, can, hasChangedFields, isDuplicateKeyError, type Tx} from '#core'
import {conflict, invalid, invalidField, type Problem} from '#lib'
import type {Day} from '#thai'
import type {LatestChangeInput} from '../latest-change.ts'
import {findVisibleUnit} from '../unit/unit.store.ts'
import type {PositionChange, PositionInput, PositionStatusChangeInput} from './position.fields.ts'
import {
  insertInitialPositionStates,
  insertPositionState,
  linkPositionHolders,
  listPositionHistoryRows,
  loadLatestPositionState,
  positions,
  supersedePositionState,
} from './position.store.ts'
import {
  buildNewPositionRow,
  derivePositionColumns,
  type NewPosition,
  pickPositionColumns,
  validatePositionChangeDate,
} from './position.ts'
import {listPositionsByNumber} from './position-link.store.ts'
import {lockUnitPositions, reassignPositionsToUnit} from './position-merger.store.ts'
import type {PositionColumns, PositionTable} from './tables.ts'

/**
 * Adds positions to the register. `since` is the date from which they all exist, or null if it is unknown.
 * @returns their ids
 */
export async function addPositions(tx: Tx, rows: readonly NewPosition[], since: Day | null): Promise<string[]> {
  const ids = await positions.addAll(tx, rows, 'created', since ? {after: {since}} : {})
  const posts = rows.map((row, at) => ({...row, id: String(ids[at])}))
  await insertInitialPositionStates(tx.db, posts, {from: since, reason: null, now: tx.now, by: tx.actor.name})
  return ids
}

/** Adds a post. @returns its id @throws Refusal forbidden; invalid at `unitId`, `since`, `number` */
export async function createPosition(tx: Tx, {since, ...input}: PositionInput & {since: Day | null}): Promise<string> {
  const wrong = [
    ...(await unitProblems(tx, input.unitId, null)),
    since && validatePositionChangeDate(since, null, tx.today),
  ]
  assertNoProblems([...wrong, await numberProblem(tx, input, null)])
  const [id] = await rejectDuplicateNumber(addPositions(tx, [buildNewPositionRow(input, tx.now)], since))
  return String(id)
}

/**
 * Checks that a position number is unused in any spelling, because the unique index catches only exact matches. A
 * position may keep its current number.
 */
async function numberProblem(
  {db}: Tx,
  {kind, department, number}: Pick<PositionTable, 'kind' | 'department' | 'number'>,
  stored: PositionTable | null,
): Promise<Problem | null> {
  if (stored?.number === number && stored.department === department) return null
  const posts = await listPositionsByNumber(db, [number])
  const isTaken = posts.some((post) => post.id !== stored?.id && post.kind === kind && post.department === department)
  return isTaken ? {field: 'number', message: {key: 'position.problem.numberTaken'}} : null
}

/**
 * Validates that a position's unit is not closed and that the user may edit its positions. The position's current unit
 * is always accepted.
 */
async function unitProblems(tx: Tx, unitId: string, stored: string | null): Promise<Problem[]> {
  if (unitId === stored) return []
  const unit = await findVisibleUnit(tx.db, tx.ability, unitId)
  if (!unit) return [{field: 'unitId', message: {key: 'form.choiceUnknown'}}]
  if (!can(tx.ability, 'edit', 'Position', {unitId}))
    return [{field: 'unitId', message: {key: 'official.form.outOfReach', values: {unit: unit.name}}}]
  return unit.closedOn === null ? [] : [{field: 'unitId', message: {key: 'official.form.unitClosed'}}]
}

function assertNoProblems(problems: readonly (Problem | null | '')[]): void {
  const wrong = problems.filter((each): each is Problem => Boolean(each))
  if (wrong.length > 0) throw invalid(wrong)
}

/**
 * Loads and locks a position for editing.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if the position is abolished or its version differs from
 * `seen`
 */
async function lockForUpdate(tx: Tx, id: string, seen: number): Promise<PositionTable> {
  const row = await positions.lockForUpdate(tx, id, 'edit', null)
  if (row.abolishedOn !== null) throw conflict('position.problem.isAbolished')
  assertVersionUnchanged(row, seen)
  return row
}

/**
 * Edits a position in the register, either as a change effective from `since` or as the correction of a mistake. The
 * position's staff category cannot be changed.
 */
export async function changePosition(tx: Tx, id: string, change: PositionChange): Promise<void> {
  const {kind, manner, since, reason, version, ...input} = change
  const row = await lockForUpdate(tx, id, version)
  const wrong = [
    ...(await unitProblems(tx, input.unitId, row.unitId)),
    await numberProblem(tx, change, row),
    kind === row.kind ? null : {field: 'kind', message: {key: 'position.problem.kindStays'}},
  ]
  const next = pickPositionColumns({...input, frozen: row.frozen})
  const verb = manner === 'change' ? 'changed' : 'corrected'
  await saveState(tx, row, next, {since: manner === 'change' ? since : null, reason, verb, wrong})
  await linkPositionHolders(tx.db, [next.number])
}

export const freezePosition = (tx: Tx, id: string, input: PositionStatusChangeInput) => setFrozen(tx, id, 1, input)
export const unfreezePosition = (tx: Tx, id: string, input: PositionStatusChangeInput) => setFrozen(tx, id, 0, input)

async function setFrozen(tx: Tx, id: string, frozen: 0 | 1, {since, reason, version}: PositionStatusChangeInput) {
  const row = await lockForUpdate(tx, id, version)
  if (row.frozen === frozen) throw conflict(frozen ? 'position.problem.frozenAlready' : 'position.problem.notFrozen')
  await saveState(tx, row, {frozen}, {since, reason, verb: frozen ? 'frozen' : 'released', wrong: []})
}

/** Abolishes a position from the date `since`. */
export async function abolishPosition(
  tx: Tx,
  id: string,
  {since, reason, version}: PositionStatusChangeInput,
): Promise<void> {
  const row = await lockForUpdate(tx, id, version)
  await saveState(tx, row, {abolishedOn: since}, {since, reason, verb: 'abolished', wrong: []})
}

/**
 * Corrects the date of a position's latest change, or withdraws that change. Earlier changes are reached by withdrawing
 * later ones first.
 */
export const positionChangeCorrection = positions.correction({
  action: 'edit',
  async apply(tx, row, {manner, since, reason}: LatestChangeInput) {
    const last = await loadLatestPositionState(tx.db, row.id)
    const [, previous] = await listPositionHistoryRows(tx.db, row.id)
    const recorded = {reason, now: tx.now, by: tx.actor.name, replaces: last.id}
    const more = {reason, before: {since: last.validFrom}}
    if (manner === 'redate' && since !== null) {
      assertNoProblems([validatePositionChangeDate(since, previous?.validFrom ?? null, tx.today)])
      await insertPositionState(tx.db, row, {...recorded, from: since})
      return positions.change(tx, row, {abolishedOn: row.abolishedOn && since, changedAt: tx.now}, 'redated', {
        ...more,
        after: {since},
      })
    }
    // To undo an abolition, take the values from the abolition's own history row instead of the previous row. The
    // abolition replaced any other change made on the same date, which would otherwise be lost.
    const source = row.abolishedOn ? last : previous
    if (!source) throw invalidField('manner', 'personnel.mistake.first')
    const changes = {
      ...pickPositionColumns(source),
      ...derivePositionColumns(source),
      abolishedOn: null,
      changedAt: tx.now,
    }
    const restored = {...row, ...changes}
    if ((await unitProblems(tx, source.unitId, null)).length > 0 || (await numberProblem(tx, restored, row)))
      throw conflict('personnel.mistake.placeGone')
    if (previous && !hasChangedFields(previous, pickPositionColumns(source)))
      await supersedePositionState(tx.db, last.id, tx.now)
    else await insertPositionState(tx.db, restored, {...recorded, from: last.validFrom})
    await rejectDuplicateNumber(positions.change(tx, row, changes, 'taken-back', more))
    await linkPositionHolders(tx.db, [source.number])
  },
})

type Changes = Partial<PositionColumns & Pick<PositionTable, 'abolishedOn'>>
type Change = {since: Day | null; reason: string; verb: string; wrong: (Problem | null)[]}

/** Saves a new dated state of a position. A null `since` corrects the latest state and keeps its start date. */
async function saveState(tx: Tx, row: PositionTable, changes: Changes, {since, reason, verb, wrong}: Change) {
  const last = await loadLatestPositionState(tx.db, row.id)
  assertNoProblems([...wrong, since === null ? null : validatePositionChangeDate(since, last.validFrom, tx.today)])
  if (!hasChangedFields(row, changes)) throw invalidField('', 'official.form.nothingChanged')
  const next = {...row, ...changes}
  const replaces = since === null || since === last.validFrom ? last.id : null
  const recorded = {from: since ?? last.validFrom, reason, now: tx.now, by: tx.actor.name, replaces}
  await insertPositionState(tx.db, next, recorded)
  const all = {...changes, ...derivePositionColumns(next), changedAt: tx.now}
  await rejectDuplicateNumber(positions.change(tx, row, all, verb, {reason, ...(since && {after: {since}})}))
}

/**
 * Converts a duplicate key error from a write into a validation problem.
 * @throws Refusal `invalid` at `number`
 */
async function rejectDuplicateNumber<T>(done: Promise<T>): Promise<T> {
  try {
    return await done
  } catch (error) {
    if (isDuplicateKeyError(error)) throw invalidField('number', 'position.problem.numberTaken')
    throw error
  }
}

/** Moves the posts of a merged unit to the other unit. */
export async function moveMergedUnitPositions(
  tx: Tx,
  {from, to, since}: {from: string; to: string; since: Day},
): Promise<void> {
  const posts = await lockUnitPositions(tx.db, from)
  await reassignPositionsToUnit(tx.db, posts, {to, since, now: tx.now, by: tx.actor.name})
  for (const {id} of posts)
    positions.tell(tx, {id, unitId: to}, 'changed', {before: {unitId: from}, after: {unitId: to, since}})
}
