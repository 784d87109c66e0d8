// The names and trees of all units, kept in memory because lists of officials show them in every row.

import {cached, type NewEvent, type Reader} from '#core'
import {compareThaiText, type Day} from '#thai'
import {allUnits, listChangedUnitStates, listUnitsOnDate} from './unit.store.ts'
import {collectUnitSubtree, isSubunitWithinOffice, type Unit, unitKinds} from './unit.ts'

/**
 * A unit with its display label and its office. For a work group, `label` also names the parent office, and `officeId`
 * is that office's ID. For any other unit, they are its own name and ID.
 */
export type DirectoryUnit = Unit & {label: string; officeId: string}

/** Units by id, in tree order: each comes before those that belong to it, and siblings are in Thai order. */
export type UnitDirectory = ReadonlyMap<string, DirectoryUnit>

/** The states of the units that have changed, by unit and earliest first. */
const histories = new WeakMap<UnitDirectory, Map<string, Awaited<ReturnType<typeof listChangedUnitStates>>>>()

/**
 * Loads all units (cached), with the former names that `unitLabelOnDate` needs. With `on`, each unit has the name and
 * place that it had on that date. Unlike `loadUnitDirectoryOnDate`, it keeps the units that were not open then, because
 * a report on a period also names those that closed during it.
 */
export const unitDirectory = cached(async (db, on?: Day): Promise<UnitDirectory> => {
  const statesById = Map.groupBy(await listChangedUnitStates(db), ({unitId}) => unitId)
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
  histories.set(directory, statesById)
  return directory
})

function findUnitState(directory: UnitDirectory, id: string, day: Day | null) {
  const states = histories.get(directory)?.get(id)
  return states?.findLast(({validFrom}) => (validFrom ?? '') <= (day ?? '')) ?? states?.[0] ?? directory.get(id)
}

/**
 * Returns the office to which a unit belonged on a date. The directory must come from `unitDirectory`. A null `day`
 * means the time before any recorded change, and an undefined one the day of the directory.
 */
export function officeIdOnDate(directory: UnitDirectory, unitId: string, day: Day | null | undefined): string | null {
  if (day === undefined) return directory.get(unitId)?.officeId ?? null
  // Backdated changes could make the units of one day belong to each other.
  for (let id = unitId, steps = 0; steps < directory.size; steps++) {
    const unit = findUnitState(directory, id, day)
    if (!unit) break
    if (!unit.parentId || !isSubunitWithinOffice(unit)) return id
    id = unit.parentId
  }
  return directory.get(unitId)?.officeId ?? null
}

/** The units that belonged to a unit from a day on, until the next span begins. The first span begins with ''. */
export type UnitSpan = {from: Day; ids: Set<string>}

/** Lists a unit with all that belonged to it, for each time between two changes of that, earliest first. */
export function listUnitSpans(directory: UnitDirectory, unitId: string): UnitSpan[] {
  const moves = [...(histories.get(directory)?.values() ?? [])].flatMap((states) =>
    states.filter(({parentId}, at) => at > 0 && parentId !== states[at - 1]?.parentId),
  )
  const spans = [...new Set(['', ...moves.map(({validFrom}) => validFrom ?? '')])].sort().map((from) => {
    const units = [...directory.values()].map((unit) => ({
      ...unit,
      parentId: findUnitState(directory, unit.id, from)?.parentId ?? null,
    }))
    return {from, ids: collectUnitSubtree(units, unitId, 'belongs-to')}
  })
  return spans.filter(({ids}, at) => spans[at - 1]?.ids.symmetricDifference(ids).size !== 0)
}

/**
 * Returns a unit's label on a date. The directory must come from `unitDirectory`. A null `day` means the time before
 * any recorded change.
 */
export function unitLabelOnDate(directory: UnitDirectory, unitId: string, day: Day | null): string | null {
  const stateOf = (id: string | null) => findUnitState(directory, id ?? '', day)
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
  const states = [...(histories.get(directory)?.values() ?? [])].flat()
  const mergers = new Map(
    states.flatMap(({unitId, mergedIntoId}) => (mergedIntoId ? [[unitId, mergedIntoId] as const] : [])),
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
