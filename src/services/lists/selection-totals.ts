// The figures behind a link to a list. A card that takes them from the list itself cannot disagree with it.
import {withQuery} from '#web'
import type {List, ListQuery, ListRequest} from './list.ts'
import {openListView, readArrangedRows} from './list-view.ts'
import {calculateTotals, listTableMeasures} from './summary.ts'

/**
 * Reads the rows that the reader gets at a list's address. `figure` is the total of the query's `measure`. Returns
 * null if the reader may not open the list.
 */
export async function readListSelection<Row>(
  list: List<Row, undefined>,
  reader: Omit<ListRequest, 'query'>,
  query: ListQuery,
) {
  if (!list.allows(reader.ability, reader.actor)) return null
  const view = await openListView(list, {...reader, query}, list.path)
  const {source, arrangement} = view
  const {rows, counted, columnNames} = await readArrangedRows({...view, shown: []})
  await source.recordRead?.({rows, columnNames})
  const measures = arrangement.measure ? listTableMeasures(source, arrangement) : []
  const {count, figures} = calculateTotals(counted, measures, source)
  return {href: withQuery(list.path, query), rows: counted, count, figure: figures[0] ?? null}
}
