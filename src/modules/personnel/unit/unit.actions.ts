// Opens, changes, merges and closes units.
import {type Action, assertVersionUnchanged, hasChangedFields, isDuplicateKeyError, type Tx} from '#core'
import {conflict, invalid, invalidField, newId, orNotFound} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {rewriteLetterhead} from '#services/settings'
import type {Day} from '#thai'
import type {LatestChangeInput} from '../latest-change.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {moveMergedUnitPositions} from '../position/position.actions.ts'
import type {UnitStateTable} from '../tables.ts'
import type {NewUnit, UnitMoveInput, UnitRenameInput} from './unit.fields.ts'
import {unitTree} from './unit.invariants.ts'
import {
  allUnits,
  findVisibleUnit,
  insertUnitState,
  insertUnits,
  listUnitStates,
  loadLatestUnitState,
  lockProvince,
  provinceOfUnit,
  supersedeUnitState,
  toOpenUnitState,
  unitRows,
} from './unit.store.ts'
import {
  collectUnitSubtree,
  isUnitNameTaken,
  type Unit,
  type UnitState,
  validateUnitChangeDate,
  validateUnitPlacement,
} from './unit.ts'
import {moveMergedUnitStaff} from './unit-merger.store.ts'

/**
 * Loads a unit to be changed, with all other units. Locks the trees of the province.
 * @throws Refusal not-found, forbidden; conflict when the unit is closed or has another version than `seen`
 */
async function loadUnit(tx: Tx, id: string, seen: number, action: Action<'Unit'>) {
  const unit = orNotFound(await findVisibleUnit(tx.db, tx.ability, id))
  tx.require(action, 'Unit', unit)
  await lockProvince(tx.db, unit.provinceId)
  const units = await allUnits(tx.db)
  const current = units.find((each) => each.id === id) ?? unit
  if (current.closedOn !== null) throw conflict('personnel.unit.isClosed')
  assertVersionUnchanged(current, seen)
  return {unit: current, units}
}

/**
 * Checks that a user who moves a unit also has permission on its new parent.
 * @throws Refusal forbidden
 */
function requireParentPermission(tx: Tx, units: readonly Unit[], id: string | null): void {
  const place = units.find((each) => each.id === id)
  if (place) tx.require('open', 'Unit', place)
}

type Change = {since: Day | null; verb: string; mergedIntoId?: string}

/**
 * Saves a change to a unit, effective from the date `since`. If `since` is null, the change corrects a mistake in the
 * unit's latest details instead.
 * @throws Refusal invalid at `since`, or at `abbreviation` when another unit has it; conflict
 */
async function changeUnit(tx: Tx, unit: Unit, changes: Partial<Unit>, {since, verb, mergedIntoId}: Change) {
  const last = await loadLatestUnitState(tx.db, unit.id)
  const wrong = since === null ? null : validateUnitChangeDate(since, last.validFrom, tx.today)
  if (wrong) throw invalid([wrong])
  const changed = {...unit, ...changes}
  const closed = changed.closedOn === null ? 0 : 1
  const state: UnitState = {...toOpenUnitState(changed), closed, mergedIntoId: mergedIntoId ?? null}
  const replaces = since === null || since === last.validFrom ? last.id : null
  await insertUnitState(tx.db, unit.id, {state, from: since ?? last.validFrom, replaces, now: tx.now})
  const after = {...(since && {since}), ...(mergedIntoId && {mergedIntoId})}
  await rejectDuplicateAbbreviation(unitRows.change(tx, unit, changes, verb, {unitId: unit.id, after}))
  await invalidateAllAbilities(tx)
}

/**
 * Converts a duplicate key error from a write into a validation problem.
 * @throws Refusal `invalid` at `abbreviation`
 */
export async function rejectDuplicateAbbreviation<T>(write: Promise<T>): Promise<T> {
  try {
    return await write
  } catch (error) {
    if (isDuplicateKeyError(error)) throw invalidField('abbreviation', 'personnel.unit.abbreviationTaken')
    throw error
  }
}

/**
 * Creates a unit under a parent unit.
 * @returns The new unit's ID.
 * @throws Refusal forbidden; invalid with all validation errors.
 */
export async function createUnit(tx: Tx, {since, ...input}: NewUnit): Promise<string> {
  const parent = await findVisibleUnit(tx.db, tx.ability, input.parentId)
  if (!parent) throw invalidField('parentId', 'form.choiceUnknown')
  tx.require('open', 'Unit', parent)
  await lockProvince(tx.db, parent.provinceId)
  const units = await allUnits(tx.db)
  const unit: Unit = {
    ...input,
    id: newId(),
    reportsToId: input.reportsToId ?? input.parentId,
    provinceId: parent.provinceId,
    openedOn: since,
    closedOn: null,
    version: 1,
  }
  const dayWrong = validateUnitChangeDate(since, parent.openedOn, tx.today)
  const problems = [...validateUnitPlacement(units, unit, unit), ...(dayWrong ? [dayWrong] : [])]
  problems.push(...unitTree.listProblems(tx.today, {...unit, units}))
  if (problems.length > 0) throw invalid(problems)
  requireParentPermission(tx, units, unit.reportsToId)
  await rejectDuplicateAbbreviation(insertUnits(tx.db, [unit], tx.now))
  await invalidateAllAbilities(tx)
  unitRows.tell(tx, unit, 'opened', {unitId: unit.id, after: {...unitRows.fieldsOf(unit), since}})
  return unit.id
}

/** Renames a unit from a day on, or corrects a mistake in its name. @throws Refusal as `changeUnit` */
export async function renameUnit(tx: Tx, id: string, input: UnitRenameInput): Promise<void> {
  const {name, abbreviation, ministry, manner, since, version} = input
  const {unit} = await loadUnit(tx, id, version, 'rename')
  const isChange = manner === 'change'
  const when = {since: isChange ? since : null, verb: isChange ? 'renamed' : 'corrected'}
  await changeUnit(tx, unit, {name, abbreviation, ministry}, when)
  await spreadProvinceName(tx, unit, name, when)
}

/**
 * Carries a province's new name into the letterhead and into the names of its units, such as สำนักงานคลังจังหวัด… and
 * อำเภอเมือง…, from which letters take their addressees and signers' titles. Does nothing for any other kind of unit.
 */
async function spreadProvinceName(tx: Tx, province: Unit, newName: string, when: Change): Promise<void> {
  const before = province.name.replace(/^จังหวัด\s*/, '')
  const after = newName.replace(/^จังหวัด\s*/, '')
  if (province.kind !== 'province' || before === after || before === '') return
  // The name must end there, or correcting ยโส would also change a unit that is already called …ยโสธร.
  const rewrite = (text: string) =>
    text.replace(/(?<=จังหวัด|เมือง|จ\.)[^\s,)]+/g, (word) => {
      const start = word.slice(0, -before.length)
      return word.endsWith(before) && /(?:^|จังหวัด|เมือง)$/.test(start) ? start + after : word
    })
  const units = await allUnits(tx.db)
  for (const unit of units) {
    const name = rewrite(unit.name)
    const isOwn = unit.provinceId === province.id && unit.id !== province.id && unit.closedOn === null
    if (isOwn && name !== unit.name && !isUnitNameTaken(units, {...unit, name}))
      await changeUnit(tx, unit, {name}, when)
  }
  await rewriteLetterhead(tx, rewrite, `${province.name} → ${newName}`)
}

/**
 * Changes the unit that a unit belongs to, or the one that it reports to, effective from `since`.
 * @throws Refusal as `changeUnit`; forbidden
 */
export async function moveUnit(tx: Tx, id: string, {since, version, ...input}: UnitMoveInput): Promise<void> {
  const {unit, units} = await loadUnit(tx, id, version, 'move')
  if (unit.kind === 'province') throw conflict('personnel.unit.provinceStays')
  const place = {parentId: input.parentId, reportsToId: input.reportsToId ?? input.parentId}
  const problems = validateUnitPlacement(units, unit, place)
  for (const {message} of unitTree.listProblems(tx.today, {...unit, ...place, units}, {...unit, units}))
    problems.push({field: 'parentId', message})
  if (problems.length > 0) throw invalid(problems)
  requireParentPermission(tx, units, place.parentId)
  requireParentPermission(tx, units, place.reportsToId)
  await changeUnit(tx, unit, place, {since, verb: 'moved'})
}

/** Closes an empty unit on a day. @throws Refusal conflict with the number of people, posts and units in it */
export async function closeUnit(tx: Tx, id: string, {since, version}: {since: Day; version: number}): Promise<void> {
  const {unit} = await loadUnit(tx, id, version, 'close')
  if (unit.kind === 'province') throw conflict('personnel.unit.provinceStays')
  await changeUnit(tx, unit, {closedOn: since}, {since, verb: 'closed'})
}

/**
 * Merges a unit into another from a day on: its people and posts move there, so does everything that belonged or
 * reported to it, and the unit is closed.
 * @throws Refusal forbidden; invalid at `intoId` or `since`; conflict
 */
export async function mergeUnit(
  tx: Tx,
  id: string,
  {intoId, since, version}: {intoId: string; since: Day; version: number},
): Promise<void> {
  const {unit, units} = await loadUnit(tx, id, version, 'merge')
  if (unit.kind === 'province') throw conflict('personnel.unit.provinceStays')
  const into = requireMergeTarget(units, unit, intoId)
  requireParentPermission(tx, units, into.id)
  for (const below of units) {
    if (below.closedOn !== null || below.id === unit.id) continue
    const change = {
      ...(below.parentId === unit.id ? {parentId: into.id} : {}),
      ...(below.reportsToId === unit.id ? {reportsToId: into.id} : {}),
    }
    if (Object.keys(change).length > 0) await changeUnit(tx, below, change, {since, verb: 'moved'})
  }
  await moveMergedUnitPositions(tx, {from: unit.id, to: into.id, since})
  const moved = await moveMergedUnitStaff(tx, {from: unit.id, to: into.id, since, left: leftServiceStatus})
  for (const official of moved)
    tx.record({
      type: 'personnel.official.moved',
      subject: 'Official',
      subjectId: official.id,
      unitId: into.id,
      before: {unitId: unit.id},
      after: {unitId: into.id, postingSince: official.since},
    })
  await changeUnit(tx, unit, {closedOn: since}, {since, verb: 'merged', mergedIntoId: into.id})
}

/**
 * Finds and validates the target of a merger, which must be another open unit of the province and not one of the unit's
 * own subunits.
 */
function requireMergeTarget(units: readonly Unit[], unit: Unit, intoId: string): Unit {
  const into = units.find((each) => each.id === intoId)
  if (!into || into.closedOn !== null || into.provinceId !== unit.provinceId || into.id === unit.id)
    throw invalidField('intoId', 'form.choiceUnknown')
  const inside =
    collectUnitSubtree(units, unit.id, 'belongs-to').has(into.id) ||
    collectUnitSubtree(units, unit.id, 'reports-to').has(into.id)
  if (inside) throw invalidField('intoId', 'personnel.unit.mergeIntoPart')
  return into
}

/**
 * Corrects the date of a unit's latest change, or withdraws that change. Earlier changes are reached by withdrawing
 * later ones first.
 */
export const unitChangeCorrection = unitRows.correction({
  async lock(tx, id, version) {
    await lockProvince(tx.db, await provinceOfUnit(tx.db, id))
    const unit = await unitRows.locked(tx, id, version)
    tx.require('move', 'Unit', unit)
    return unit
  },
  async apply(tx, unit, {manner, since, reason}: LatestChangeInput) {
    const last = await loadLatestUnitState(tx.db, unit.id)
    const [, previous] = await listUnitStates(tx.db, unit.id)
    const isRedated = manner === 'redate' && since !== null
    const changes = isRedated ? await redate(tx, last, previous, since) : await withdrawChange(tx, unit, last, previous)
    const more = {unitId: unit.id, reason, before: {since: last.validFrom}, after: {since: isRedated ? since : null}}
    await rejectDuplicateAbbreviation(unitRows.change(tx, unit, changes, isRedated ? 'redated' : 'taken-back', more))
    if ('name' in changes) await spreadProvinceName(tx, unit, changes.name, {since: null, verb: 'corrected'})
    await invalidateAllAbilities(tx)
  },
})

async function redate(tx: Tx, last: UnitStateTable, previous: UnitStateTable | undefined, since: Day) {
  // A merger cannot be redated, because its date is also stored in the record of every person and position that moved.
  if (last.mergedIntoId) throw invalidField('manner', 'personnel.mistake.merged')
  const problem = validateUnitChangeDate(since, previous?.validFrom ?? null, tx.today)
  if (problem) throw invalid([problem])
  await insertUnitState(tx.db, last.unitId, {
    state: {...toOpenUnitState(last), closed: last.closed},
    from: since,
    replaces: last.id,
    now: tx.now,
  })
  return {...(!previous && {openedOn: since}), ...(last.closed === 1 && {closedOn: since})}
}

async function withdrawChange(tx: Tx, unit: Unit, last: UnitStateTable, previous: UnitStateTable | undefined) {
  // To undo a unit's closure, restore the values in the closure's own history row, not those in the row before it. If
  // the unit was also changed on the closing date, only the closure's row holds that change.
  const source = last.closed === 1 ? last : previous
  if (!source) throw invalidField('manner', 'personnel.mistake.first')
  const state = toOpenUnitState(source)
  const {closed: _, mergedIntoId: __, ...columns} = state
  const units = await allUnits(tx.db)
  const isMisplaced = unit.kind !== 'province' && validateUnitPlacement(units, unit, state).length > 0
  if (isMisplaced) throw conflict('personnel.mistake.placeGone')
  requireParentPermission(tx, units, state.parentId)
  requireParentPermission(tx, units, state.reportsToId)
  if (previous && !hasChangedFields(previous, state)) await supersedeUnitState(tx.db, last.id, tx.now)
  else await insertUnitState(tx.db, unit.id, {state, from: last.validFrom, replaces: last.id, now: tx.now})
  return {...columns, closedOn: null}
}
