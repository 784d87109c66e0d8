// What the API's lists of meetings and resolutions share.
import {z} from 'zod'
import {type ApiRequest, input} from '#services/api'
import type {ListColumn, ListSource} from '#services/lists'
import {dateCursorPattern} from './list-parts.ts'
import {listPermittedCommittees} from './meeting.store.ts'

export const committeeParameter = input.id.optional().describe('A committee.')

export const loadCommitteeChoices = async ({deps, ability}: ApiRequest) =>
  (await listPermittedCommittees(deps.db, ability, 'read')).map(({id, name}) => ({value: id, label: name}))

export const dateCursorParameter = input
  .text(100)
  .pipe(z.string().regex(dateCursorPattern))
  .optional()
  .describe('Where the page begins. Do not make it: follow `next`.')

function keyColumnByLabel<Row>({valueLabel = String, order = [], ...column}: ListColumn<Row>): ListColumn<Row> {
  function value(row: Row) {
    const stored = column.value(row)
    return typeof stored === 'string' ? valueLabel(stored) : (stored ?? column.unrecordedLabel ?? null)
  }
  return {...column, value, ...(order.length > 0 && {order: order.map((key) => valueLabel(key))})}
}

/** These operations give words as the keys of their counts, where the pages have codes. */
export const keyByLabels = <Row>(source: ListSource<Row>): ListSource<Row> => ({
  ...source,
  columns: source.columns.map((column) => (column.kind ? column : keyColumnByLabel(column))),
})
