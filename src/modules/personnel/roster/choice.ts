// The columns and filters that a user has chosen for a roster, as form fields and as URL query parameters.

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

/** The filter value that selects officials for whom a column has no recorded value. */
export const unrecorded = 'unrecorded'

const levels = positionTypes.flatMap((type) => levelsOf[type].map((level) => levelName(type, level) ?? level))

/** The possible values of each fixed-choice column, in display order. */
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

/** The form fields for a roster's columns and filters. `rosterChoiceWidgets` supplies their options. */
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

/** Parses `within`, the query string of the search and filters carried over from the staff list. */
export const listFilterOf = (within: string) => readFilter(Object.fromEntries(new URLSearchParams(within)))

export const matched = ['agency', 'kind', 'level', 'sex', 'educationLevel', 'status'] as const
export const ranges = ['age', 'service', 'retiresOn'] as const

/** The default columns. The national ID and salary are shown only on request. */
const usualColumns: ColumnName[] = ['positionTitle', 'level', 'agency', 'age', 'service', 'retiresOn']

export const rangeProblems = (choice: Partial<Choice>): Problem[] =>
  ranges.flatMap((name) => {
    const from = choice[`${name}From`] ?? null
    const to = choice[`${name}To`] ?? null
    return from !== null && to !== null && to < from ? {field: `${name}To`, message: {key: 'roster.backwards'}} : []
  })

/**
 * Parses a roster's columns and filters from the URL's query parameters.
 * @throws Refusal `invalid`
 */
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

/**
 * Builds the row filters of a roster. A value hidden from the user matches no filter, because a match would reveal it.
 */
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

/**
 * Builds the options of the roster form for this user. Fields about columns that the user may not read are null, which
 * hides them.
 */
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
