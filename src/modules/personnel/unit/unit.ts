// A unit is an office, group or district of the province. Units form two trees: what each belongs to, and what each
// reports to.

import type {Problem} from '#lib'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import type {UnitStateTable, UnitTable} from '../tables.ts'

export const unitKinds = ['province', 'provincial-office', 'agency', 'district-office', 'group', 'audit-unit'] as const
export type UnitKind = (typeof unitKinds)[number]

/**
 * Returns true if the unit is a work group or an audit unit within an office. Such a unit is displayed together with
 * its office's name.
 */
export const isSubunitWithinOffice = ({kind}: {kind: string}): boolean => kind === 'group' || kind === 'audit-unit'

export const unitsPath = '/personnel/units'

export type Unit = UnitTable

/**
 * The two hierarchies of units. `belongs-to` links a unit to the unit that it is part of. `reports-to` links it to the
 * unit that it answers to, and determines the scope of roles.
 */
export const unitHierarchies = ['belongs-to', 'reports-to'] as const
export type UnitHierarchy = (typeof unitHierarchies)[number]

type Link = 'parentId' | 'reportsToId'
export const parentColumnByHierarchy = {
  'belongs-to': 'parentId',
  'reports-to': 'reportsToId',
} as const satisfies Record<UnitHierarchy, Link>

type Linked = Pick<Unit, 'id' | 'parentId' | 'reportsToId'>

/** The ids of a unit and of all units below it in one tree. */
export function collectUnitSubtree(units: readonly Linked[], id: string, tree: UnitHierarchy): Set<string> {
  const below = new Map<string, string[]>()
  for (const unit of units) {
    const above = unit[parentColumnByHierarchy[tree]]
    if (above !== null) below.getOrInsert(above, []).push(unit.id)
  }
  const found = new Set([id])
  for (const each of found) for (const child of below.get(each) ?? []) found.add(child)
  return found
}

/** The attributes of an organisational unit whose changes are tracked by date, such as its name and parent unit. */
export type UnitState = Pick<
  UnitStateTable,
  'name' | 'abbreviation' | 'parentId' | 'reportsToId' | 'ministry' | 'kind' | 'closed' | 'mergedIntoId'
>

type Place = Pick<UnitState, 'parentId' | 'reportsToId'>

/**
 * Validates the date on which a change to a unit takes effect. It may not be in the future or before the previous
 * change, because a unit's history is written in order. `latest` is the previous change's date, or null if unknown.
 */
export function validateUnitChangeDate(since: Day, latest: Day | null, today: Day): Problem | null {
  if (since > today) return buildFieldError('since', 'personnel.unit.dayAhead', {today})
  if (latest !== null && since < latest) return buildFieldError('since', 'personnel.unit.dayBeforeLast', {latest})
  return null
}

/**
 * Checks the place of a unit: it must be in the same province, under an open unit, and without a circle. The internal
 * audit unit of a province reports to the governor alone (Cabinet resolution of 17 August 2519, letter สร 0201/ว 78;
 * IA-20).
 */
export function validateUnitPlacement(
  units: readonly Unit[],
  unit: Pick<Unit, 'id' | 'kind' | 'provinceId'>,
  {parentId, reportsToId}: Place,
): Problem[] {
  const problems: Problem[] = []
  for (const [field, tree, above] of [
    ['parentId', 'belongs-to', parentId],
    ['reportsToId', 'reports-to', reportsToId],
  ] as const) {
    const found = units.find((each) => each.id === above)
    if (!found || found.closedOn !== null || found.provinceId !== unit.provinceId)
      problems.push(buildFieldError(field, 'form.choiceUnknown'))
    else if (collectUnitSubtree(units, unit.id, tree).has(found.id))
      problems.push(buildFieldError(field, `personnel.unit.circle.${tree}`))
  }
  const reports = units.find((each) => each.id === reportsToId)
  if (unit.kind === 'audit-unit' && reports && reports.kind !== 'province')
    problems.push(buildFieldError('reportsToId', 'personnel.unit.auditReportsToGovernor'))
  return problems
}

/** Whether another open unit under the same parent has this name. Groups of different offices may share a name. */
export const isUnitNameTaken = (units: readonly Unit[], unit: Pick<Unit, 'id' | 'name' | 'parentId'>): boolean =>
  units.some(
    (each) =>
      each.id !== unit.id && each.closedOn === null && each.name === unit.name && each.parentId === unit.parentId,
  )

/** The CSV of Mukdahan province's units, supplied with Mukda as an example for other provinces. */
export const exampleUnitsCsvUrl = new URL('./units-mukdahan.csv', import.meta.url)
