// The staff list's own filters, which are those that no column can express or that an index applies.
import type {Ability, Translate} from '#core'
import {invalid, type Problem} from '#lib'
import {type ListFilter, type ListQuery, listFilteredColumnNames, resolvePeriodEnd} from '#services/lists'
import {type Day, readThaiDate} from '#thai'
import {toUntranslatedOptions} from '#web'
import {buildFilterProblem, choiceFilters, readFilters} from '#web/fields'
import type {AsOfAndKnownDates} from '../entry/entry.ts'
import {type OfficialListFilter, parseOfficialListFilter, resolveOfficialScope} from '../official/list/list.ts'
import {listAsOfDateProblems, parseAsOfDateParams} from '../official/moment/moment.page.ts'
import {personnelTypes} from '../official/official.ts'
import {allStatusesFilterValue, inServiceStatusFilterValue, officialStatuses} from '../official/official-status.ts'
import {positionLevels, positionTypes} from '../position/position-level.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {canReadRosterColumn, type FileColumnName, isFileColumn} from './columns.ts'

/** The filters that need the values of the personnel files, each with its column. */
const fileFilterColumns = {
  notTrainedSince: 'lastTrainedOn',
  inLevelBefore: 'levelSince',
  degree: 'degrees',
} satisfies Record<string, FileColumnName>

type FileFilterName = keyof typeof fileFilterColumns
const fileFilterNames = Object.keys(fileFilterColumns) as FileFilterName[]

export type RosterFilter = Partial<Record<FileFilterName, string>> & {
  indexed: OfficialListFilter
  moment: AsOfAndKnownDates | null
}

export const listFileFilterColumns = (filter: Partial<Record<FileFilterName, string>>): FileColumnName[] =>
  fileFilterNames.flatMap((name) => (filter[name] ? fileFilterColumns[name] : []))

const choiceReaders = choiceFilters({
  kind: personnelTypes,
  type: positionTypes,
  level: positionLevels,
  status: [...officialStatuses, inServiceStatusFilterValue, allStatusesFilterValue],
})

/**
 * @returns with the problems of typed dates, for which the filter form has fields
 * @throws Refusal invalid
 */
export function readRosterFilter(query: ListQuery, ability: Ability, today: Day) {
  readFilters(query, choiceReaders)
  const dates = parseAsOfDateParams({...query, asOf: resolvePeriodEnd(query.asOf, today) ?? query.asOf}, today)
  const filter: RosterFilter = {indexed: parseOfficialListFilter(query), moment: dates.moment}
  const problems: Problem[] = listAsOfDateProblems(dates)
  for (const name of fileFilterNames) {
    const typed = query[name]?.trim().slice(0, 100)
    if (!typed) continue
    if (!canReadRosterColumn(ability, fileFilterColumns[name])) throw invalid([buildFilterProblem(name)])
    const read = name === 'degree' ? null : readThaiDate(typed)
    if (read?.ok === false) problems.push({field: name, message: read.problem})
    else filter[name] = read ? read.day : typed
  }
  // The values of the files are not kept as they were known on an earlier day.
  if (dates.moment?.knownOn && [...listFileFilterColumns(filter), ...listFilteredColumnNames(query)].some(isFileColumn))
    throw invalid([{field: 'knownOn', message: {key: 'roster.notAsKnown'}}])
  return {filter, problems}
}

/** Lists the units with people whom the reader may see, and those above them. A closed unit must be `chosen` already. */
export function listReadableUnitOptions(ability: Ability, directory: UnitDirectory, chosen: string) {
  const offered = new Set<string>()
  for (const id of resolveOfficialScope(ability, 'read').units ?? directory.keys())
    for (let unit = directory.get(id); unit && !offered.has(unit.id); unit = directory.get(unit.parentId ?? ''))
      offered.add(unit.id)
  return [...directory.values()]
    .filter(({id, closedOn}) => id === chosen || (offered.has(id) && closedOn === null))
    .map(({id, label}) => ({value: id, label}))
}

/** The filters by unit and position, which the list of retirements has too. */
export const listPositionFilters = (ability: Ability, directory: UnitDirectory, unit: string): ListFilter[] => [
  {name: 'unit', label: 'personnel.official.unit', options: listReadableUnitOptions(ability, directory, unit)},
  {name: 'kind', label: 'personnel.official.personnelType', options: toUntranslatedOptions(personnelTypes)},
  {name: 'type', label: 'personnel.official.positionType', options: toUntranslatedOptions(positionTypes)},
  {name: 'level', label: 'personnel.official.positionLevel', options: toUntranslatedOptions(positionLevels)},
]

/** @param typedStatus the status in the address, if there is one */
export function listRosterFilters(
  {ability, t}: {ability: Ability; t: Translate},
  directory: UnitDirectory,
  {unit, only}: OfficialListFilter,
  typedStatus: string | undefined,
): ListFilter[] {
  const statuses = [
    ...(typedStatus === inServiceStatusFilterValue ? [{value: typedStatus, label: t('roster.inService')}] : []),
    ...toUntranslatedOptions(officialStatuses),
    {value: allStatusesFilterValue, label: t('roster.anyStatus')},
  ]
  const blank = typedStatus || only.status ? 'roster.inService' : 'roster.anyStatus'
  return [
    {name: 'asOf', label: 'roster.field.asOf', kind: 'date', blank: 'entry.moment.today'},
    {name: 'status', label: 'personnel.official.status', options: statuses, blank},
    ...listPositionFilters(ability, directory, unit),
    ...fileFilterNames
      .filter((name) => canReadRosterColumn(ability, fileFilterColumns[name]))
      .map((name): ListFilter => ({name, label: `roster.field.${name}`, kind: name === 'degree' ? 'text' : 'date'})),
    {name: 'knownOn', label: 'entry.moment.knownOnLabel', kind: 'date'},
  ]
}
