import {type Reader, type RecordedEvent, readInBatches} from '#core'
import {leftServiceStatus} from '../official/official-status.ts'
import {countUnitPositions} from '../position/position-merger.store.ts'
import {countUnitStaff} from './unit.store.ts'
import type {Unit} from './unit.ts'

/** What prevents a unit from being closed: its people, its posts, and the open units that belong or report to it. */
export async function loadUnitClosureBlockers(db: Reader, unit: Unit, units: readonly Unit[]) {
  const inside = units.filter(
    (each) => each.closedOn === null && (each.parentId === unit.id || each.reportsToId === unit.id),
  )
  return {
    people: await countUnitStaff(db, unit.id, leftServiceStatus),
    posts: await countUnitPositions(db, unit.id),
    units: inside,
  }
}

/** Lists the closed units to which the officials of these events belong. */
export async function listClosedUnitsOfOfficials(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const rows = await readInBatches(new Set(events.map(({subjectId}) => subjectId)), (ids) =>
    db
      .selectFrom('official')
      .innerJoin('unit', 'unit.id', 'official.unitId')
      .select('unit.id')
      .where('official.id', 'in', ids)
      .where('unit.closedOn', 'is not', null),
  )
  return rows.map(({id}) => id)
}
