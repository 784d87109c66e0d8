// A bulk-action page (view `ticks`): a list with checkboxes, and a form below it that acts on the selected rows or on
// all rows.
import {z} from 'zod'
import type {Translate} from '#core'
import {conflict, type Problem} from '#lib'
import {checkboxFlag, requiredCheckboxIdsSchema} from '#web/fields'
import type {Ctx} from '../http/context.ts'
import {parseQueryParams} from '../http/query.ts'
import type {Page} from '../rendering/page.ts'
import {custom, hidden} from './field.ts'
import type {Input} from './field-set.ts'
import type {FormViewContext} from './form-declaration.ts'

export const checkboxListPageSize = 50

/** A row without an id cannot be ticked. */
export type CheckboxListRow = {
  id: string | null
  name: string
  href: string | null
  under: string | null
  cells: string[]
}

type Tab = {label: string; href: string; current: boolean}

type TickPageOptions = Page & {
  lead: string
  /** The list's URL, including its query but not the page offset. */
  address: string
  tabs: {label: string; tabs: Tab[]; isYears?: boolean}[]
  /**
   * The message keys of the column headings. The first is for each row's name, followed by one for each of its other
   * cells.
   */
  heads: string[]
  none: string
  /** The bulk action's button label, and the number of selectable rows across all pages. Null for read-only users. */
  act: {verb: string; total: number} | null
}

/** Reads the page offset (the number of rows to skip) from the query parameter `from`. */
export const readPageOffset = (ctx: Ctx): number => Number(/^\d{1,7}$/.exec(parseQueryParams(ctx).from ?? '') ?? 0)

/**
 * Builds the view model of a list with checkboxes. `rows` start at the offset `before`, and more than `checkboxListPageSize`
 * rows mean that there is a next page.
 */
export function buildCheckboxListPage<P extends TickPageOptions>(
  {act, heads, ...place}: P,
  rows: readonly CheckboxListRow[],
  before: number,
  {form, state}: FormViewContext,
  t: Translate,
) {
  const from = (count: number) => `${place.address}${place.address.includes('?') ? '&' : '?'}from=${count}`
  const next = rows.length > checkboxListPageSize ? from(before + checkboxListPageSize) : null
  const [head, ...columns] = heads.map((key) => t(key))
  const chosen = new Set([state.values?.ids ?? []].flat())
  // The label of the 'select all' checkbox includes the number of rows. It is set here because that number is not known
  // when the form's fields are built.
  const label = t('list.tickAll', {count: act?.total ?? 0})
  const list = form.list.map((field) => (field.name === 'all' ? {...field, label} : field))
  return {
    ...place,
    tabs: place.tabs.map((row) => ({isYears: false, ...row})),
    head,
    columns,
    act: act && act.total > 0 ? {verb: act.verb, total: act.total, action: from(before)} : null,
    items: rows.slice(0, checkboxListPageSize).map((row) => ({
      ...row,
      checked: chosen.has(row.id ?? ''),
      cells: row.cells.map((text, at) => ({label: columns[at], text})),
    })),
    pager: {more: next !== null || before > 0, first: before > 0 ? place.address : null, next},
    refused: state.refused && {
      tone: 'attention',
      title: t(state.refused.key, state.refused.values),
      text: null,
      items: [],
    },
    form: {...form, list, fields: Object.fromEntries(list.map((field) => [field.name, field]))},
  }
}

/** The user's selection: specific IDs, or all rows, in which case `total` is the row count that the user saw. */
export type RowSelection = {ids: string[]} | {total: number}

/** The selection fields that begin a bulk-action form. The view renders `ids` and `total` itself. */
export const bulkSelectionFields = {
  all: custom({kind: 'checkbox', label: 'list.tickAll', values: {count: 0}}, checkboxFlag().catch(false)),
  ids: hidden(requiredCheckboxIdsSchema().catch([])),
  total: hidden(z.coerce.number().catch(Number.NaN)),
}

type TickInput = Input<typeof bulkSelectionFields>

export const validateRowSelection = ({all, ids = []}: Partial<TickInput>): Problem[] =>
  all || ids.length > 0 ? [] : [{field: '', message: {key: 'list.tickSome'}}]

export const toRowSelection = ({all, ids, total}: TickInput): RowSelection => (all ? {total} : {ids})

/**
 * Returns the rows that the user selected.
 * @throws Refusal conflict if the list has changed since the user saw it
 */
export function requireSelectedRows<Row extends {id: string}>(rows: readonly Row[], ticks: RowSelection): Row[] {
  const ids = new Set('ids' in ticks ? ticks.ids : rows.map(({id}) => id))
  const meant = rows.filter(({id}) => ids.has(id))
  if (meant.length === 0 || meant.length !== ('ids' in ticks ? ids.size : ticks.total))
    throw conflict('list.tickChanged')
  return meant
}
