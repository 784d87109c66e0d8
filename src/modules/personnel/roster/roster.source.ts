// Defines how the staff list and its exported workbook can be sorted and grouped by each roster column.
import {type Ability, type Translate, translator} from '#core'
import {createObjectCache} from '#lib'
import type {ListColumn} from '#services/lists'
import type {Lang} from '#thai'
import {rankedLevelNames} from '../list-columns.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {rosterFilterValues} from './choice.ts'
import {
  canReadRosterColumn,
  formatRosterValue,
  notApplicablePositionLevel,
  type RosterColumnName,
  rosterColumnNames,
  rosterColumns,
} from './columns.ts'
import type {RosterRowWithValues} from './roster.read.ts'

const unsortableColumns: readonly RosterColumnName[] = ['degrees', 'phone', 'email', 'nationalId']

const options: Partial<Record<RosterColumnName, Partial<ListColumn<RosterRowWithValues>>>> = {
  level: {order: [notApplicablePositionLevel, ...rankedLevelNames]},
  kind: {order: rosterFilterValues.kind},
  status: {order: rosterFilterValues.status},
  educationLevel: {order: rosterFilterValues.educationLevel},
  retirementYear: {order: []},
  // Padding sorts position 9 before position 10.
  positionNumber: {sortOnly: true, valueLabel: (value) => value.padStart(20, '0')},
  birthDate: {sortOnly: true},
  retiresOn: {sortOnly: true},
  lastDay: {sortOnly: true},
  salary: {sortOnly: true},
}

const cachedNames = createObjectCache<Ability, RosterColumnName[]>(1)
const cachedColumns = createObjectCache<UnitDirectory, readonly ListColumn<RosterRowWithValues>[]>(20)

/**
 * Lists the columns by which the staff roster can be sorted and grouped. A column is included if the user may read it
 * for at least one unit. Its values are hidden for officials of the other units. Users with the same columns share the
 * list, and so the menus that are built from it.
 */
export function rosterListColumns(ability: Ability, directory: UnitDirectory, lang: Lang) {
  const names = cachedNames(ability, '', () =>
    rosterColumnNames.filter((name) => !unsortableColumns.includes(name) && canReadRosterColumn(ability, name)),
  )
  return cachedColumns(directory, `${lang} ${names}`, () =>
    names.map((name) => buildListColumn(name, directory, translator(lang))),
  )
}

function buildListColumn(
  name: RosterColumnName,
  directory: UnitDirectory,
  t: Translate,
): ListColumn<RosterRowWithValues> {
  const {as: kind} = rosterColumns[name]
  // The URL can contain any value, but only the known education levels have a translation.
  const hasLabel = (value: string) =>
    name !== 'educationLevel' || rosterFilterValues.educationLevel.some((each) => each === value)
  return {
    name,
    label: t(`roster.field.${name}`),
    value: ({values}) => values[name] ?? null,
    unrecordedLabel: formatRosterValue(name, null, directory, t),
    ...(kind
      ? {kind}
      : {valueLabel: (value) => (hasLabel(value) ? formatRosterValue(name, value, directory, t) : value)}),
    ...options[name],
  }
}
