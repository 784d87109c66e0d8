import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import type {Day} from '#thai'
import {leftService} from '../official/official-status.ts'
import {movePosts} from '../position/position-merger.actions.ts'
import {subtreeOf, type Unit} from './unit.ts'
import {changeUnit, loadUnit, requirePlace} from './unit-change.actions.ts'
import {movePeople} from './unit-merger.store.ts'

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
  const into = targetOf(units, unit, intoId)
  requirePlace(tx, units, into.id)
  for (const below of units) {
    if (below.closedOn !== null || below.id === unit.id) continue
    const change = {
      ...(below.parentId === unit.id ? {parentId: into.id} : {}),
      ...(below.reportsToId === unit.id ? {reportsToId: into.id} : {}),
    }
    if (Object.keys(change).length > 0) await changeUnit(tx, below, change, {since, verb: 'moved'})
  }
  await movePosts(tx, {from: unit.id, to: into.id, since})
  const moved = await movePeople(tx, {from: unit.id, to: into.id, since, left: leftService})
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

/** A unit cannot be merged into one of its own parts. */
function targetOf(units: readonly Unit[], unit: Unit, intoId: string): Unit {
  const into = units.find((each) => each.id === intoId)
  if (!into || into.closedOn !== null || into.provinceId !== unit.provinceId || into.id === unit.id)
    throw invalidField('intoId', 'form.choiceUnknown')
  const inside =
    subtreeOf(units, unit.id, 'belongs-to').has(into.id) || subtreeOf(units, unit.id, 'reports-to').has(into.id)
  if (inside) throw invalidField('intoId', 'personnel.unit.mergeIntoPart')
  return into
}
