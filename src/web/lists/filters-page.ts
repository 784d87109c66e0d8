// The filter form of a list (view `filters`). It is fetched into the list's page on demand (partial
// `list/filters-link`), because lists are opened far more often than their filters. Without JavaScript it is a separate
// page.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type FormValues, formModel, type Option} from '../forms/form.ts'
import type {Ctx} from '../http/context.ts'

/** One filter of a list. `label` is a message key. `blank` is the key for the 'all' option, by default `list.all`. */
export type ListFilterField = {
  name: string
  label: string
  options: readonly Option[]
  blank?: string
  kind?: 'date' | 'text'
}

export type FiltersPageOptions = {
  /** The list's title. */
  list: string
  /** `action` is the list's path, and `back` is its URL with the current filters. */
  action: string
  back: string
  chosen: FormValues
  /** How many of the filters are in use. */
  count: number
  /** Other query parameters of the list, which are preserved when the filters change. */
  keep: {name: string; value: string}[]
  fetched: boolean
}

export const isHtmxRequest = (ctx: Ctx): boolean => ctx.get('HX-Request') !== ''

export function filtersForm(
  filters: readonly ListFilterField[],
  chosen: FormValues,
  problems: Problem[],
  t: Translate,
) {
  const fields = filters.map((each) => ({blank: 'list.all', kind: 'select', ...each, optional: true}) as const)
  return formModel({fields, submission: null}, chosen, problems, t)
}

export function filtersPage(
  {list, chosen, ...place}: FiltersPageOptions,
  filters: readonly ListFilterField[],
  t: Translate,
) {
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
