import {sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  inBatches,
  lockRow,
  type Reader,
  readInBatches,
  visible,
  type Writer,
  withEvents,
} from '#core'
import {idPattern, newId} from '#lib'
import type {Day} from '#thai'
import type {UnitStateTable} from '../tables.ts'
import type {Unit, UnitState} from './unit.ts'

const unitsById = cachedQuery((db: Reader) => db.selectFrom('unit').selectAll().orderBy('id'))

/** All units as of today, including closed ones. */
export const allUnits = (db: Reader): Promise<Unit[]> => unitsById(db, {})

/** Loads a unit. Returns undefined both if the unit does not exist and if the user may not see it. */
export const findVisibleUnit = (db: Reader, ability: Ability, id: string): Promise<Unit | undefined> =>
  db
    .selectFrom('unit')
    .selectAll()
    .where('id', '=', id)
    .where(visible(ability, 'read', 'Unit', 'unit'))
    .executeTakeFirst()

/** Loads the given units, keyed by ID. Units that the user may not read are left out. */
export async function loadVisibleUnitsById(db: Reader, ability: Ability, ids: string[]): Promise<Map<string, Unit>> {
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('unit')
      .selectAll()
      .where('id', 'in', batch)
      .where(visible(ability, 'read', 'Unit', 'unit')),
  )
  return new Map(rows.map((row) => [row.id, row]))
}

/** Locks the province's row, so that only one transaction at a time can change the hierarchy of its units. */
export async function lockProvince(db: Writer, provinceId: string): Promise<void> {
  await lockRow(db, db.selectFrom('unit').select('id').where('id', '=', provinceId)).execute()
}

/** Loads the history row that was valid on a date for each unit that existed then. */
async function statesOn(db: Reader, day: Day): Promise<(UnitState & {unitId: string})[]> {
  const rows = await db
    .selectFrom('unitState')
    .selectAll()
    .where('supersededAt', 'is', null)
    .where((where) => where.or([where('validFrom', 'is', null), where('validFrom', '<=', day)]))
    .orderBy('validFrom')
    .orderBy('id')
    .execute()
  const latest = new Map<string, UnitStateTable>()
  for (const row of rows) latest.set(row.unitId, row)
  return [...latest.values()]
}

/** The units that were open on a day, as they were then. */
export async function listUnitsOnDate(db: Reader, day: Day): Promise<Unit[]> {
  const today = new Map((await allUnits(db)).map((unit) => [unit.id, unit]))
  const states = await statesOn(db, day)
  return states.flatMap(({unitId, closed, mergedIntoId: _, ...state}) => {
    const unit = today.get(unitId)
    if (!unit || closed === 1) return []
    const {name, abbreviation, parentId, reportsToId, ministry, kind} = state
    return [{...unit, name, abbreviation, parentId, reportsToId, ministry, kind, closedOn: null}]
  })
}

/**
 * Lists the history of a unit's details, such as its name and parent, newest first. Rows that a correction replaced are
 * left out.
 */
export const listUnitStates = (db: Reader, unitId: string): Promise<UnitStateTable[]> =>
  db
    .selectFrom('unitState')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('supersededAt', 'is', null)
    .orderBy('validFrom', 'desc')
    .orderBy('id', 'desc')
    .execute()

/**
 * Lists the history of every unit that was ever changed, oldest first. Each row holds the unit's name, type and parent
 * unit from a given date.
 */
export function listChangedUnitStates(db: Reader) {
  const states = db.selectFrom('unitState').where('supersededAt', 'is', null)
  return states
    .select(['unitId', 'validFrom', 'name', 'kind', 'parentId', 'mergedIntoId'])
    .where('unitId', 'in', states.select('unitId').where('validFrom', 'is not', null))
    .orderBy('validFrom')
    .orderBy('id')
    .execute()
}

/** Loads the date on which each unit took its current name, only for units that were renamed. */
export async function loadUnitRenameDates(db: Reader, ids: string[], today: Day): Promise<Map<string, Day>> {
  const since = new Map<string, Day>()
  for (const id of ids) {
    const states = (await listUnitStates(db, id)).filter(({validFrom}) => (validFrom ?? '') <= today)
    const before = states.findIndex(({name}) => name !== states[0]?.name)
    const day = states[before - 1]?.validFrom
    if (day) since.set(id, day)
  }
  return since
}

/** Loads the latest row of a unit's history, ignoring rows that have been superseded. */
export const loadLatestUnitState = (db: Reader, unitId: string): Promise<UnitStateTable> =>
  db
    .selectFrom('unitState')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('supersededAt', 'is', null)
    .orderBy('validFrom', 'desc')
    .orderBy('id', 'desc')
    .limit(sql.lit(1))
    .executeTakeFirstOrThrow()

export const unitRows = withEvents('unit', {
  subject: 'Unit',
  event: 'personnel.unit',
  own: ['version'],
  as: {kind: 'unitKind'},
  unlogged: ['openedOn'],
})

/** Adds units with their first state. Each must come after the one it belongs to. */
export async function insertUnits(db: Writer, units: Unit[], now: string): Promise<void> {
  // A unit's `reportsToId` may refer to a unit that has not been inserted yet. So insert every unit as reporting to its
  // parent, and set the real value afterwards.
  const rows = units.map((unit) => ({...unit, reportsToId: unit.parentId}))
  await inBatches(rows, (batch) => db.insertInto('unit').values(batch).execute(), 200)
  for (const {id, parentId, reportsToId} of units)
    if (reportsToId !== parentId) await db.updateTable('unit').set({reportsToId}).where('id', '=', id).execute()
  const states = units.map((unit) => stateRow(unit.id, toOpenUnitState(unit), unit.openedOn, now))
  await inBatches(states, (batch) => db.insertInto('unitState').values(batch).execute(), 200)
}

export const supersedeUnitState = (db: Writer, id: string, now: string) =>
  db.updateTable('unitState').set({supersededAt: now}).where('id', '=', id).execute()

/**
 * Adds a row to a unit's history, valid from the date `from`. If `replaces` names an existing row, that row is marked
 * as superseded.
 */
export async function insertUnitState(
  db: Writer,
  unitId: string,
  {state, from, replaces, now}: {state: UnitState; from: Day | null; replaces: string | null; now: string},
): Promise<void> {
  if (replaces) await supersedeUnitState(db, replaces, now)
  await db
    .insertInto('unitState')
    .values(stateRow(unitId, state, from, now))
    .execute()
}

export const toOpenUnitState = ({
  name,
  abbreviation,
  parentId,
  reportsToId,
  ministry,
  kind,
}: Unit | UnitState): UnitState => ({
  name,
  abbreviation,
  parentId,
  reportsToId,
  ministry,
  kind,
  closed: 0,
  mergedIntoId: null,
})

const stateRow = (unitId: string, state: UnitState, validFrom: Day | null, now: string): UnitStateTable => ({
  id: newId(),
  unitId,
  validFrom,
  ...state,
  recordedAt: now,
  supersededAt: null,
})

/** The number of people in service who belong to the unit itself or will move there. */
export async function countUnitStaff(db: Reader, unitId: string, left: string): Promise<number> {
  const rows = await db
    .selectFrom('official')
    .select('id')
    .where('unitId', '=', unitId)
    .where('status', '<>', left)
    .union(
      db
        .selectFrom('officialPosting')
        .select('officialId as id')
        .where('unitId', '=', unitId)
        .where('pending', '=', 1)
        .where('supersededAt', 'is', null),
    )
    .execute()
  return rows.length
}

/** The open unit with this name, abbreviation or id; null if there is none or more than one. */
export async function findUnitByName(db: Reader, typed: string): Promise<Unit | null> {
  const name = typed.trim()
  const found = await db
    .selectFrom('unit')
    .selectAll()
    .where('closedOn', 'is', null)
    // A database server refuses to compare Thai text with an id column, which is ASCII.
    .where((where) => where.or(idPattern.test(name) ? {id: name} : {name, abbreviation: name}))
    .limit(2)
    .execute()
  return found.length === 1 ? (found[0] ?? null) : null
}

export const selectVisibleUnitIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('unit')
    .select('unit.id')
    .where(visible(ability, 'read', 'Unit', 'unit'))

export async function unitNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const rows = await db.selectFrom('unit').select(['id', 'name']).where('id', 'in', ids).execute()
  return new Map(rows.map(({id, name}) => [id, name]))
}

export const provinceOfUnit = async (db: Reader, unitId: string): Promise<string> =>
  (await db.selectFrom('unit').select('provinceId').where('id', '=', unitId).executeTakeFirstOrThrow()).provinceId

export type SuccessorUnit = {id: string; name: string; since: Day | null}

/** The unit into which another was merged, and since when; null if it was not merged. */
export async function findSuccessorUnit(db: Reader, unitId: string): Promise<SuccessorUnit | null> {
  const row = await db
    .selectFrom('unitState')
    .innerJoin('unit', 'unit.id', 'unitState.mergedIntoId')
    .select(['unit.id', 'unit.name', 'unitState.validFrom as since'])
    .where('unitState.unitId', '=', unitId)
    .where('unitState.supersededAt', 'is', null)
    .orderBy('unitState.validFrom', 'desc')
    .executeTakeFirst()
  return row ?? null
}
