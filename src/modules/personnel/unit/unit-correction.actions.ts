// Puts right the latest change of a unit. Earlier ones are reached by taking back one after the other.
import {differs, type Tx} from '#core'
import {conflict, invalid, invalidField} from '#lib'
import {renewAbilities} from '#services/accounts'
import type {Day} from '#thai'
import type {LatestChangeInput} from '../latest-change.ts'
import type {UnitStateTable} from '../tables.ts'
import {
  allUnits,
  insertState,
  latestState,
  lockProvince,
  provinceOfUnit,
  stateOf,
  statesOf,
  supersedeState,
  unitRows,
} from './unit.store.ts'
import {dayProblem, nameTaken, placeProblems, type Unit} from './unit.ts'
import {requirePlace, unlessAbbreviationTaken} from './unit-change.actions.ts'

export const latestChangeCorrection = unitRows.correction({
  async lock(tx, id, version) {
    await lockProvince(tx.db, await provinceOfUnit(tx.db, id))
    const unit = await unitRows.locked(tx, id, version)
    tx.require('move', 'Unit', unit)
    return unit
  },
  async apply(tx, unit, {manner, since, reason}: LatestChangeInput) {
    const last = await latestState(tx.db, unit.id)
    const [, previous] = await statesOf(tx.db, unit.id)
    const isRedated = manner === 'redate' && since !== null
    const changes = isRedated ? await redate(tx, last, previous, since) : await takeBack(tx, unit, last, previous)
    const more = {unitId: unit.id, reason, before: {since: last.validFrom}, after: {since: isRedated ? since : null}}
    await unlessAbbreviationTaken(unitRows.change(tx, unit, changes, isRedated ? 'redated' : 'taken-back', more))
    await renewAbilities(tx)
  },
})

async function redate(tx: Tx, last: UnitStateTable, previous: UnitStateTable | undefined, since: Day) {
  // its people and posts were moved on that day, each in its own record
  if (last.mergedIntoId) throw invalidField('manner', 'personnel.mistake.merged')
  const problem = dayProblem(since, previous?.validFrom ?? null, tx.today)
  if (problem) throw invalid([problem])
  await insertState(tx.db, last.unitId, {
    state: {...stateOf(last), closed: last.closed},
    from: since,
    replaces: last.id,
    now: tx.now,
  })
  return {...(!previous && {openedOn: since}), ...(last.closed === 1 && {closedOn: since})}
}

async function takeBack(tx: Tx, unit: Unit, last: UnitStateTable, previous: UnitStateTable | undefined) {
  // a closing has replaced any other change of its day, which has to stay
  const source = last.closed === 1 ? last : previous
  if (!source) throw invalidField('manner', 'personnel.mistake.first')
  const state = stateOf(source)
  const {closed: _, mergedIntoId: __, ...columns} = state
  const units = await allUnits(tx.db)
  const isMisplaced = unit.kind !== 'province' && placeProblems(units, unit, state).length > 0
  if (isMisplaced || nameTaken(units, {...unit, ...columns})) throw conflict('personnel.mistake.placeGone')
  requirePlace(tx, units, state.parentId)
  requirePlace(tx, units, state.reportsToId)
  if (previous && !differs(previous, state)) await supersedeState(tx.db, last.id, tx.now)
  else await insertState(tx.db, unit.id, {state, from: last.validFrom, replaces: last.id, now: tx.now})
  return {...columns, closedOn: null}
}
