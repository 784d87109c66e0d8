// What somebody has chosen for a roster, as the fields of its form and as the query of its address.

import type {Ability, Translate} from '#core'
import type {Problem} from '#lib'
import {type ColumnValue, hiddenValue} from '#services/lists'
import {addDays} from '#thai'
import {field, type Input, type Option, parseFields} from '#web'
import {optionalText} from '#web/fields'
import {degreeMatcher} from '../entry/degree-search.ts'
import {educationLevels} from '../entry/education.ts'
import {readFilter, scopeOf} from '../official/list/list.ts'
import {levelName, personnelTypes} from '../official/official.ts'
import {anyStatus, officialStatuses} from '../official/official-status.ts'
import {sexes} from '../official/sex.ts'
import {levelsOf, positionTypes} from '../position/position-level.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {type ColumnName, columnNames, isOffered, labelOf, noLevel} from './columns.ts'

/** As a filter: those of whom it is not recorded. */
export const unrecorded = 'unrecorded'

const levels = positionTypes.flatMap((type) => levelsOf[type].map((level) => levelName(type, level) ?? level))

/** The values of the columns that have few, in the order in which they are shown. */
export const facets = {
  kind: personnelTypes,
  level: [...levels, noLevel, unrecorded],
  sex: [...sexes, unrecorded],
  educationLevel: [...educationLevels, 'other', unrecorded],
  status: [anyStatus, ...officialStatuses],
} satisfies Partial<Record<ColumnName, readonly string[]>>

const optional = {optional: true} as const
const all = {...optional, blank: 'list.all'} as const
const years = field.integer(0, 150, optional)

/** The options of the lists are given by `choiceWidgets`. */
export const choiceFields = {
  columns: field.checkboxes(columnNames, 'roster.field', {...optional, help: true}),
  agency: field.reference(all),
  kind: field.select(facets.kind, '', all),
  level: field.select(facets.level, '', all),
  sex: field.select(facets.sex, '', all),
  educationLevel: field.select(facets.educationLevel, '', all),
  degree: field.text(100, {...optional, help: true}),
  status: field.select(facets.status, '', {...optional, blank: 'roster.inService'}),
  ageFrom: years,
  ageTo: years,
  serviceFrom: years,
  serviceTo: years,
  retiresOnFrom: field.date(optional),
  retiresOnTo: field.date(optional),
  asOf: field.date({...optional, help: true}),
  within: field.hidden(optionalText(8000)),
}

export type Choice = Input<typeof choiceFields>

/** `within` is the search and the filters that came along from the list of officials, as its query. */
export const listFilterOf = (within: string) => readFilter(Object.fromEntries(new URLSearchParams(within)))

export const matched = ['agency', 'kind', 'level', 'sex', 'educationLevel', 'status'] as const
export const ranges = ['age', 'service', 'retiresOn'] as const

/** Never the national id or the salary: those are shown only when somebody asks for them. */
const usualColumns: ColumnName[] = ['positionTitle', 'level', 'agency', 'age', 'service', 'retiresOn']

export const rangeProblems = (choice: Partial<Choice>): Problem[] =>
  ranges.flatMap((name) => {
    const from = choice[`${name}From`] ?? null
    const to = choice[`${name}To`] ?? null
    return from !== null && to !== null && to < from ? {field: `${name}To`, message: {key: 'roster.backwards'}} : []
  })

/** @throws Refusal invalid */
export function readChoice(query: Record<string, string>, ability: Ability): Choice {
  const usual = usualColumns.filter((name) => isOffered(ability, name))
  const columns = query.columns ? [...new Set(query.columns.split(','))] : usual
  return parseFields(choiceFields, {...query, columns}, rangeProblems)
}

export const queryOfChoice = ({columns, ...filters}: Choice) => ({...filters, columns: columns.join(',')})

type Filter = {name: ColumnName; passes(value: ColumnValue): boolean}

/**
 * Whoever retires at the end of a fiscal year serves until 30 September, and the stored day is 1 October. The filter
 * means the last day in service, so that the range of a fiscal year finds that year's retirees. Only a range that ends
 * on 1 October means the stored day.
 */
function retirementRange({retiresOnFrom: from, retiresOnTo: to}: Choice) {
  if (to?.endsWith('-10-01')) return {from, to}
  return {from: from && addDays(from, 1), to: to && addDays(to, 1)}
}

/** A value that the reader may not see passes no filter, or the filter would tell it. */
export function filtersOf(choice: Choice): Filter[] {
  const equal = matched
    .filter((name) => choice[name] !== null && choice[name] !== anyStatus)
    .map((name) => ({name, passes: (value: ColumnValue) => (value ?? unrecorded) === choice[name]}))
  const between = ranges.flatMap((name) => {
    const {from, to} =
      name === 'retiresOn' ? retirementRange(choice) : {from: choice[`${name}From`], to: choice[`${name}To`]}
    const passes = (value: ColumnValue) =>
      value !== null && value !== hiddenValue && value >= (from ?? value) && value <= (to ?? value)
    return from === null && to === null ? [] : {name, passes}
  })
  const hasDegree = choice.degree ? degreeMatcher(choice.degree) : null
  const degrees: Filter[] = hasDegree
    ? [{name: 'degrees', passes: (value) => typeof value === 'string' && hasDegree(value)}]
    : []
  return [...equal, ...between, ...degrees]
}

export const facetLabel = (name: ColumnName, value: string, directory: Directory, t: Translate): string =>
  value === anyStatus ? t('roster.anyStatus') : labelOf(name, value === unrecorded ? null : value, directory, t)

/** The offices with people whom the reader may see. */
function agenciesOf(ability: Ability, directory: Directory): string[] {
  const reached = new Set((scopeOf(ability, 'read').units ?? []).map((id) => directory.get(id)?.officeId))
  return [...directory.keys()].filter((id) => reached.has(id))
}

/** The fields as this reader gets them; null for those about a column that he may not read. */
export function choiceWidgets(ability: Ability, directory: Directory, t: Translate) {
  const offered = columnNames.filter((name) => isOffered(ability, name))
  const values = {...facets, agency: agenciesOf(ability, directory)}
  const widgets: {[Name in keyof Choice]?: {options: Option[]} | null} = {
    ...(!offered.includes('degrees') && {degree: null}),
    columns: {options: offered.map((value) => ({value, label: t(`roster.field.${value}`)}))},
  }
  for (const name of matched) {
    const options = values[name].map((value) => ({value, label: facetLabel(name, value, directory, t)}))
    widgets[name] = offered.includes(name) ? {options} : null
  }
  for (const name of ranges.filter((each) => !offered.includes(each))) {
    widgets[`${name}From`] = null
    widgets[`${name}To`] = null
  }
  return widgets
}
