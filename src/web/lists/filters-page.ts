// The filters of a list (view `filters`). The list fetches them into its own page when somebody opens them (partial
// `list/filters-link`); without scripts they are a page of their own. Lists are opened far more often than their
// filters.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type FormValues, formModel, type Option} from '../forms/form.ts'
import type {Ctx} from '../http/context.ts'

/** One filter. `label` is a message key, and so is `blank`, the choice that means all; by default `list.all`. */
export type Filtered = {name: string; label: string; options: readonly Option[]; blank?: string; kind?: 'date' | 'text'}

export type FiltersPlace = {
  /** The list's title. */
  list: string
  /** `action` is the address of the list, `back` the same with its present filters. */
  action: string
  back: string
  chosen: FormValues
  /** How many of the filters are in use. */
  count: number
  /** Other parameters of the list, which it keeps. */
  keep: {name: string; value: string}[]
  fetched: boolean
}

export const isFetched = (ctx: Ctx): boolean => ctx.get('HX-Request') !== ''

export function filtersForm(filters: readonly Filtered[], chosen: FormValues, problems: Problem[], t: Translate) {
  const fields = filters.map((each) => ({blank: 'list.all', kind: 'select', ...each, optional: true}) as const)
  return formModel({fields, submission: null}, chosen, problems, t)
}

export function filtersPage({list, chosen, ...place}: FiltersPlace, filters: readonly Filtered[], t: Translate) {
  const title = t('list.filter')
  return {
    title,
    crumbs: [
      {label: list, href: place.back},
      {label: title, href: null},
    ],
    ...place,
    form: filtersForm(filters, chosen, [], t),
  }
}
