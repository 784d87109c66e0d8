// The columns that several lists of people and posts share for sorting and counting.
import {type Ability, canSome, type Translate} from '#core'
import {type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import type {Day} from '#thai'
import {formatPositionLevel} from './official/official.ts'
import {type OrderState, orderPath} from './order/order.ts'
import {rankedPositionLevels} from './position/position-level.ts'
import {buildSuccessorLookup, officeIdOnDate, type UnitDirectory} from './unit/unit-directory.ts'

type Named = {firstName: string; surname: string}

/** The names of the position levels, lowest first. */
export const rankedLevelNames = rankedPositionLevels.map(([type, level]) => formatPositionLevel(type, level) ?? level)

/** People are sorted by first name, without their titles. */
export const nameColumn = <Row extends Named>(t: Translate): ListColumn<Row> => ({
  name: 'name',
  label: t('personnel.official.name'),
  value: ({firstName, surname}) => `${firstName} ${surname}`,
  sortOnly: true,
})

/**
 * Returns the day that a row is about, so that a later merger does not move it to another agency. Null is a day before
 * all recorded changes. Undefined is for a row about the present, such as open work.
 */
type DayOf<Row> = (row: Row) => Day | null | undefined

const ministryGrouping = <Row>(directory: UnitDirectory, t: Translate, dayOf?: DayOf<Row>) => ({
  name: 'ministry',
  label: t('roster.field.ministry'),
  keyOf: (id: string, row: Row) => directory.get(officeIdOnDate(directory, id, dayOf?.(row)) ?? '')?.ministry || null,
})

const unitLabel = (directory: UnitDirectory, t: Translate) => (id: string) =>
  directory.get(id)?.label ?? t('layout.none')

function listSuccessorGroupings(directory: UnitDirectory, t: Translate) {
  const successors = buildSuccessorLookup(directory)
  if (!successors) return []
  const labels = {keyLabel: unitLabel(directory, t), groupLabel: ownUnitLabel(directory, t)}
  return [
    {name: 'successor', label: t('roster.field.successor'), keyOf: successors.unitOf, ...labels},
    {name: 'successorOffice', label: t('roster.field.successorOffice'), keyOf: successors.officeOf, ...labels},
  ]
}

/** The group of the province's own unit must not be read as the total of the province. */
export const ownUnitLabel = (directory: UnitDirectory, t: Translate) => (id: string) => {
  const unit = directory.get(id)
  return unit?.kind === 'province' ? t('roster.provinceOwnUnit', {name: unit.label}) : null
}

/** A column of the agencies to which the rows' units belong. It can also be grouped by ministry. */
export const agencyColumn = <Row>(
  directory: UnitDirectory,
  unitOf: (row: Row) => string | null,
  t: Translate,
  dayOf?: DayOf<Row>,
): ListColumn<Row> => ({
  name: 'agency',
  label: t('roster.field.agency'),
  value: (row) => officeIdOnDate(directory, unitOf(row) ?? '', dayOf?.(row)),
  valueLabel: unitLabel(directory, t),
  groupLabel: ownUnitLabel(directory, t),
  groupings: [ministryGrouping(directory, t, dayOf)],
  width: 'wide',
  isSelfExplanatory: true,
})

/** A column of units, which may be work groups. It can also be grouped by their agency (`office`), by ministry and by successor. */
export const unitColumn = <Row>(
  directory: UnitDirectory,
  t: Translate,
  {name, label, unitOf, dayOf}: {name: string; label: string; unitOf: ListColumn<Row>['value']; dayOf?: DayOf<Row>},
): ListColumn<Row> => ({
  name,
  label,
  value: unitOf,
  groupLabel: ownUnitLabel(directory, t),
  valueLabel: unitLabel(directory, t),
  groupings: [
    {
      name: 'office',
      label: t('roster.field.wholeAgency'),
      keyOf: (id, row) => officeIdOnDate(directory, id, dayOf?.(row)),
      keyLabel: unitLabel(directory, t),
      groupLabel: ownUnitLabel(directory, t),
    },
    ministryGrouping(directory, t, dayOf),
    ...listSuccessorGroupings(directory, t),
  ],
  width: 'wide',
  isSelfExplanatory: true,
})

const pendingStates: OrderState[] = ['draft', 'proposed', 'approved', 'in-force']

/** The column of the order that is under way for each official. Those who may not read orders get none. */
export function pendingOrderColumn<Row extends {order?: {orderId: string; state: OrderState} | undefined}>(
  ability: Ability,
  label: string,
  t: Translate,
): ListColumn<Row>[] {
  const column: ListColumn<Row> = {
    name: 'order',
    label,
    value: ({order}) => order?.state ?? notApplicable,
    ...translatedCodes(pendingStates, 'order.state', t),
    notApplicableLabel: t('personnel.retirement.noOrder'),
    width: 'nowrap',
    href: ({order}) => (order ? orderPath(order.orderId) : null),
  }
  return canSome(ability, 'read', 'Order') ? [column] : []
}

/** The `coverage` of a list of officials' records, which an agency's head or clerk sees only for that agency. */
export const personnelCoverage = {
  wholeFor: ['governor', 'deputy-governor', 'hr-head', 'hr-officer'],
  note: 'list.covers.units',
} as const
