// The names and trees of all units, kept in memory because lists of officials show them in every row.

import {cached, type NewEvent, type Reader} from '#core'
import {compareThaiText, type Day} from '#thai'
import {allUnits, listChangedUnitStates, listUnitsOnDate} from './unit.store.ts'
import {isSubunitWithinOffice, type Unit, unitKinds} from './unit.ts'

/**
 * A unit with its display label and its office. For a work group, `label` also names the parent office, and `officeId`
 * is that office's ID. For any other unit, they are its own name and ID.
 */
export type DirectoryUnit = Unit & {label: string; officeId: string}

/** Units by id, in tree order: each comes before those that belong to it, and siblings are in Thai order. */
export type UnitDirectory = ReadonlyMap<string, DirectoryUnit>

const histories = new WeakMap<UnitDirectory, Awaited<ReturnType<typeof listChangedUnitStates>>>()

/**
 * Loads all units (cached), with the former names that `unitLabelOnDate` needs. With `on`, each unit has the name and
 * place that it had on that date. Unlike `loadUnitDirectoryOnDate`, it keeps the units that were not open then, because
 * a report on a period also names those that closed during it.
 */
export const unitDirectory = cached(async (db, on?: Day): Promise<UnitDirectory> => {
  const history = await listChangedUnitStates(db)
  const statesById = Map.groupBy(history, ({unitId}) => unitId)
  function rewind(unit: Unit): Unit {
    const states = statesById.get(unit.id)
    if (!on || !states) return unit
    const {name, kind, parentId} = states.findLast(({validFrom}) => (validFrom ?? '') <= on) ?? states[0] ?? unit
    return {
      ...unit,
      name,
      kind,
      parentId,
      closedOn: unit.closedOn !== null && unit.closedOn <= on ? unit.closedOn : null,
    }
  }
  const directory = buildUnitDirectory((await allUnits(db)).map(rewind))
  histories.set(directory, history)
  return directory
})

/**
 * Returns a unit's label on a date. The directory must come from `unitDirectory`. A null `day` means the time before
 * any recorded change.
 */
export function unitLabelOnDate(directory: UnitDirectory, unitId: string, day: Day | null): string | null {
  function stateOf(id: string | null) {
    const states = histories.get(directory)?.filter((state) => state.unitId === id) ?? []
    return states.findLast(({validFrom}) => (validFrom ?? '') <= (day ?? '')) ?? states[0] ?? directory.get(id ?? '')
  }
  const unit = stateOf(unitId)
  if (!unit) return null
  const office = isSubunitWithinOffice(unit) && stateOf(directory.get(unit.parentId ?? '')?.officeId ?? null)
  return office ? `${unit.name} ${office.name}` : unit.name
}

/**
 * Returns the functions that find the unit, and the office, that answer for a unit's open work after all mergers.
 * Returns null if no unit was ever merged. The directory must come from `unitDirectory`.
 */
export function buildSuccessorLookup(directory: UnitDirectory) {
  const mergers = new Map(
    histories
      .get(directory)
      ?.flatMap(({unitId, mergedIntoId}) => (mergedIntoId ? [[unitId, mergedIntoId] as const] : [])),
  )
  if (mergers.size === 0) return null
  // A unit is merged only into an open one and is never reopened, so the chain ends.
  function unitOf(id: string): string {
    const into = mergers.get(id)
    return into ? unitOf(into) : id
  }
  function officeOf(id: string): string {
    const officeId = directory.get(unitOf(id))?.officeId ?? id
    return mergers.has(officeId) ? officeOf(officeId) : officeId
  }
  return {unitOf, officeOf}
}

/**
 * Returns the ID of the unit under which a list export is logged in the audit trail: the requested unit if it exists,
 * or else the first unit in the directory.
 */
export const resolveExportUnitId = (directory: UnitDirectory, requested: string): string =>
  directory.has(requested) ? requested : ([...directory.keys()][0] ?? '')

/** All units as they are now, or were on a day. */
export const loadUnitDirectoryOnDate = cached(
  async (db, on?: Day): Promise<UnitDirectory> =>
    buildUnitDirectory(on === undefined ? await allUnits(db) : await listUnitsOnDate(db, on)),
)

/** Loads the letterhead name of each unit, keyed by unit ID, as of today or of the date `on`. */
export async function loadUnitLetterheads(db: Reader, ids: string[], on?: Day): Promise<Map<string, string>> {
  const directory = await loadUnitDirectoryOnDate(db, on)
  return new Map(ids.map((id) => [id, directory.get(id)?.label ?? '']))
}

/** If the unit is a work group within an office, returns that office's id. For any other unit, returns its own id. */
export const findOfficeIdOfUnit = async (db: Reader, id: string): Promise<string> =>
  (await loadUnitDirectoryOnDate(db)).get(id)?.officeId ?? id

const kindOrder: readonly string[] = unitKinds

/** Sorts units that have the same parent by kind, then by name. An office's internal work groups come last. */
export const sortSiblingUnits = <U extends Pick<Unit, 'kind' | 'name'>>(units: readonly U[]): U[] =>
  [...units].sort((a, b) => kindOrder.indexOf(a.kind) - kindOrder.indexOf(b.kind) || compareThaiText(a.name, b.name))

export function buildUnitDirectory(units: readonly Unit[]): UnitDirectory {
  const children = Map.groupBy(units, (unit) => unit.parentId)
  const directory = new Map<string, DirectoryUnit>()
  const add = (unit: Unit, above: DirectoryUnit | null) => {
    const within = isSubunitWithinOffice(unit) && above ? above : null
    const office = within ? (directory.get(within.officeId) ?? within) : null
    const entry = {...unit, label: office ? `${unit.name} ${office.name}` : unit.name, officeId: office?.id ?? unit.id}
    directory.set(unit.id, entry)
    for (const child of sortSiblingUnits(children.get(unit.id) ?? [])) if (!directory.has(child.id)) add(child, entry)
  }
  for (const root of sortSiblingUnits(children.get(null) ?? [])) add(root, null)
  return directory
}

/** Builds a list's filter by unit. Selecting a unit includes its subunits. */
export const unitFilter = (directory: UnitDirectory) => ({
  name: 'unit',
  label: 'personnel.official.unit',
  options: [...directory.values()].filter((each) => each.closedOn === null).map(({id, label}) => ({value: id, label})),
})

/**
 * Returns a function that builds the audit event for exporting a list, given the number of rows. The event is logged
 * under the unit `unitId`, which is '' if the installation has no units yet.
 */
export const createUnitExportEventBuilder =
  (type: string, unitId: string, params: Record<string, unknown> = {}) =>
  (rows: number): NewEvent => ({
    type,
    subject: 'Unit',
    subjectId: unitId,
    unitId: unitId || null,
    after: {rows, ...params},
  })
