import type {Translate} from '#core'
import {type Filtered, withQuery} from '#web'
import type {Moment} from '../../entry/entry.ts'
import {positionLevels, positionTypes} from '../../position/position-level.ts'
import type {Directory} from '../../unit/unit-directory.ts'
import {momentFields} from '../moment/moment.page.ts'
import {officialsPath, personnelTypes} from '../official.ts'
import {officialStatuses} from '../official-status.ts'
import {fieldsOf} from './list.page.ts'
import {type Filter, filterNames, type Scope} from './list.ts'

const chosen = (values: readonly string[]) => values.map((value) => ({value, label: value}))

const field = (name: string, label: string, options: Filtered['options']): Filtered => ({
  name,
  label: `personnel.official.${label}`,
  options,
})

export function officialFilters(
  filter: Filter,
  scope: Scope,
  directory: Directory,
  moment: Moment | null,
  t: Translate,
) {
  const fields = [
    field('unit', 'unit', unitOptions(filter, scope, directory)),
    field(filterNames.personnelType, 'personnelType', chosen(personnelTypes)),
    field(filterNames.positionType, 'positionType', chosen(positionTypes)),
    field(filterNames.positionLevel, 'positionLevel', chosen(positionLevels)),
    field(filterNames.status, 'status', chosen(officialStatuses)),
  ]
  return {
    list: t('personnel.official.list.title'),
    back: withQuery(officialsPath, [...fieldsOf(filter), ...momentFields(moment)]),
    chosen: Object.fromEntries(fieldsOf(filter)),
    count: fieldsOf(filter, ['q']).length,
    keep: [...(filter.text === '' ? [] : [['q', filter.text]]), ...momentFields(moment)].map(
      ([name = '', value = '']) => ({name, value}),
    ),
    filters: fields,
  }
}

/**
 * The units with people whom the reader may see, and the units above them. A closed unit is offered only if it is
 * chosen already.
 */
function unitOptions(filter: Filter, {units}: Scope, directory: Directory) {
  const offered = new Set<string>()
  for (const id of units ?? directory.keys())
    for (let unit = directory.get(id); unit && !offered.has(unit.id); unit = directory.get(unit.parentId ?? ''))
      offered.add(unit.id)
  return [...directory.values()]
    .filter(({id, closedOn}) => offered.has(id) && (closedOn === null || id === filter.unit))
    .map(({id, label}) => ({value: id, label}))
}
