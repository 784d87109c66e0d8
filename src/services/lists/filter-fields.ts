// The filter form has one row of fields for dates and one for quantities, each with a choice of the column, and a
// checkbox for each column. This file turns those fields into the parameters of an arrangement.
import type {ListQuery} from './list.ts'
import {isPeriod} from './periods.ts'

export const dateFields = {column: 'date.column', period: 'date.period', from: 'date.from', to: 'date.to'}
export const quantityFields = {column: 'quantity.column', from: 'quantity.from', to: 'quantity.to'}
export const columnFieldPrefix = 'show.'

/** Begins the name of a hidden field that has a period and, after a space, the date that the form shows for it. */
export const periodFieldPrefix = 'period.'

/** The choice of a period whose first and last day are typed. */
export const typedEnds = 'dates'

const isFormField = (name: string) => /^(date|quantity|show|period)\./.test(name)

export function applyFilterFormFields(query: ListQuery, usualColumns: readonly {name: string}[]): ListQuery {
  const names = Object.keys(query)
  if (!names.some(isFormField)) return query
  const result: Record<string, string> = Object.create(null)
  for (const name of names) if (!isFormField(name)) result[name] = query[name] ?? ''
  for (const name of names.filter((each) => each.startsWith(periodFieldPrefix))) {
    const filter = name.slice(periodFieldPrefix.length)
    const [period = '', shownDate] = (query[name] ?? '').split(' ')
    if (isPeriod(period) && shownDate === query[filter]) result[filter] = period
  }
  for (const fields of [dateFields, quantityFields]) {
    const column = query[fields.column]
    const period = fields === dateFields ? query[dateFields.period] : typedEnds
    if (!column || !period) continue
    // The form hides the two dates unless they are to be typed, but still sends them.
    if (period !== typedEnds) result[`in.${column}`] = period
    else if (query[fields.from] || query[fields.to]) result[`in.${column}`] = ''
    else continue
    for (const end of ['from', 'to'] as const)
      result[`${end}.${column}`] = period === typedEnds ? (query[fields[end]] ?? '') : ''
  }
  const ticked = names
    .filter((name) => name.startsWith(columnFieldPrefix))
    .map((name) => name.slice(columnFieldPrefix.length))
  const usual = new Set(usualColumns.slice(1).map(({name}) => name))
  if (ticked.length > 0 && usual.symmetricDifference(new Set(ticked)).size > 0) result.columns = ticked.join(',')
  return result
}
