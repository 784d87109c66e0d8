// What all changes of units share: the permission, the lock on the trees, the dated state, and the abilities that
// must be renewed.

import {type Action, assertUnchanged, isDuplicate, type Tx} from '#core'
import {conflict, invalid, invalidField, orNotFound} from '#lib'
import {renewAbilities} from '#services/accounts'
import type {Day} from '#thai'
import {allUnits, insertState, latestState, lockProvince, stateOf, unitRows, visibleUnit} from './unit.store.ts'
import {dayProblem, type Unit, type UnitState} from './unit.ts'

/**
 * Loads a unit to be changed, with all other units. Locks the trees of the province.
 * @throws Refusal not-found, forbidden; conflict when the unit is closed or has another version than `seen`
 */
export async function loadUnit(tx: Tx, id: string, seen: number, action: Action<'Unit'>) {
  const unit = orNotFound(await visibleUnit(tx.db, tx.ability, id))
  tx.require(action, 'Unit', unit)
  await lockProvince(tx.db, unit.provinceId)
  const units = await allUnits(tx.db)
  const current = units.find((each) => each.id === id) ?? unit
  if (current.closedOn !== null) throw conflict('personnel.unit.isClosed')
  assertUnchanged(current, seen)
  return {unit: current, units}
}

/** Whoever moves a unit must also have the permission at its new place. @throws Refusal forbidden */
export function requirePlace(tx: Tx, units: readonly Unit[], id: string | null): void {
  const place = units.find((each) => each.id === id)
  if (place) tx.require('open', 'Unit', place)
}

type Change = {since: Day | null; verb: string; mergedIntoId?: string}

/**
 * Writes a change of a unit that counts from a day, or with `since` null, corrects a mistake.
 * @throws Refusal invalid at `since`, or at `abbreviation` when another unit has it; conflict
 */
export async function changeUnit(tx: Tx, unit: Unit, changes: Partial<Unit>, {since, verb, mergedIntoId}: Change) {
  const last = await latestState(tx.db, unit.id)
  const wrong = since === null ? null : dayProblem(since, last.validFrom, tx.today)
  if (wrong) throw invalid([wrong])
  const changed = {...unit, ...changes}
  const closed = changed.closedOn === null ? 0 : 1
  const state: UnitState = {...stateOf(changed), closed, mergedIntoId: mergedIntoId ?? null}
  const replaces = since === null || since === last.validFrom ? last.id : null
  await insertState(tx.db, unit.id, {state, from: since ?? last.validFrom, replaces, now: tx.now})
  const after = {...(since && {since}), ...(mergedIntoId && {mergedIntoId})}
  await unlessAbbreviationTaken(unitRows.change(tx, unit, changes, verb, {unitId: unit.id, after}))
  await renewAbilities(tx)
}

/** @throws Refusal invalid at `abbreviation` */
export async function unlessAbbreviationTaken<T>(write: Promise<T>): Promise<T> {
  try {
    return await write
  } catch (error) {
    if (isDuplicate(error)) throw invalidField('abbreviation', 'personnel.unit.abbreviationTaken')
    throw error
  }
}
