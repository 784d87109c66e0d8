import type {Reader, Tx} from '#core'
import {conflict, invalid, invalidField, newId, Refusal} from '#lib'
import {renewAbilities} from '#services/accounts'
import type {Day} from '#thai'
import {leftService} from '../official/official-status.ts'
import {countPostsIn} from '../position/position-merger.store.ts'
import type {NewUnit, UnitNaming, UnitPlacing} from './unit.fields.ts'
import {allUnits, insertUnits, lockProvince, peopleIn, unitRows, visibleUnit} from './unit.store.ts'
import {dayProblem, nameTaken, placeProblems, type Unit} from './unit.ts'
import {changeUnit, loadUnit, requirePlace, unlessAbbreviationTaken} from './unit-change.actions.ts'

/** Opens a unit under another. @returns its id @throws Refusal forbidden; invalid with all problems */
export async function openUnit(tx: Tx, {since, ...input}: NewUnit): Promise<string> {
  const parent = await visibleUnit(tx.db, tx.ability, input.parentId)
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
  const dayWrong = dayProblem(since, parent.openedOn, tx.today)
  const problems = [...placeProblems(units, unit, unit), ...(dayWrong ? [dayWrong] : [])]
  if (nameTaken(units, unit)) problems.push({field: 'name', message: {key: 'personnel.unit.nameTaken'}})
  if (problems.length > 0) throw invalid(problems)
  requirePlace(tx, units, unit.reportsToId)
  await unlessAbbreviationTaken(insertUnits(tx.db, [unit], tx.now))
  await renewAbilities(tx)
  unitRows.tell(tx, unit, 'opened', {unitId: unit.id, after: {...unitRows.fieldsOf(unit), since}})
  return unit.id
}

/** Renames a unit from a day on, or corrects a mistake in its name. @throws Refusal as `changeUnit` */
export async function renameUnit(tx: Tx, id: string, input: UnitNaming): Promise<void> {
  const {name, abbreviation, ministry, manner, since, version} = input
  const {unit, units} = await loadUnit(tx, id, version, 'rename')
  if (nameTaken(units, {...unit, name})) throw invalidField('name', 'personnel.unit.nameTaken')
  const isChange = manner === 'change'
  const when = {since: isChange ? since : null, verb: isChange ? 'renamed' : 'corrected'}
  await changeUnit(tx, unit, {name, abbreviation, ministry}, when)
}

/** Moves a unit in one of the trees from a day on. @throws Refusal as `changeUnit`; forbidden */
export async function moveUnit(tx: Tx, id: string, {since, version, ...input}: UnitPlacing): Promise<void> {
  const {unit, units} = await loadUnit(tx, id, version, 'move')
  if (unit.kind === 'province') throw conflict('personnel.unit.provinceStays')
  const place = {parentId: input.parentId, reportsToId: input.reportsToId ?? input.parentId}
  const problems = placeProblems(units, unit, place)
  if (nameTaken(units, {...unit, parentId: place.parentId}))
    problems.push({field: 'parentId', message: {key: 'personnel.unit.nameTakenThere'}})
  if (problems.length > 0) throw invalid(problems)
  requirePlace(tx, units, place.parentId)
  requirePlace(tx, units, place.reportsToId)
  await changeUnit(tx, unit, place, {since, verb: 'moved'})
}

/** What prevents a unit from being closed: its people, its posts, and the open units that belong or report to it. */
export async function openInside(db: Reader, unit: Unit, units: readonly Unit[]) {
  const inside = units.filter(
    (each) => each.closedOn === null && (each.parentId === unit.id || each.reportsToId === unit.id),
  )
  return {people: await peopleIn(db, unit.id, leftService), posts: await countPostsIn(db, unit.id), units: inside}
}

/** Closes an empty unit on a day. @throws Refusal conflict with the number of people, posts and units in it */
export async function closeUnit(tx: Tx, id: string, {since, version}: {since: Day; version: number}): Promise<void> {
  const {unit, units} = await loadUnit(tx, id, version, 'close')
  if (unit.kind === 'province') throw conflict('personnel.unit.provinceStays')
  const inside = await openInside(tx.db, unit, units)
  if (inside.people > 0 || inside.posts > 0 || inside.units.length > 0) {
    const values = {people: inside.people, posts: inside.posts, units: inside.units.length}
    throw new Refusal('conflict', {key: 'personnel.unit.notEmpty', values})
  }
  await changeUnit(tx, unit, {closedOn: since}, {since, verb: 'closed'})
}
