import type {Reader} from '#core'
import type {AgendaAnnex} from '#services/agenda-offers'
import {readSubmittedOrderLineTerms} from '../line-terms.ts'
import {buildAnnex, readCancelledPeople, readPeople} from '../paper/paper.load.ts'
import {markHiredEmployees, type PrintedOrderPerson} from '../paper/paper.people.ts'
import type {OrderTable} from '../tables.ts'

/**
 * Omits the terms that are added to a line when the order is submitted for signature. They may contain pay, and the
 * table would otherwise differ from the one that the committee approved.
 */
const omitSubmittedTerms = (person: PrintedOrderPerson): PrintedOrderPerson => ({
  ...person,
  terms: readSubmittedOrderLineTerms({...person.line, eve: null}),
})

/**
 * Loads an order's annex as a committee sees it, without pay. `places` has the numbers of its entries. An order from a
 * salary round has none, because being named in it tells whose pay was raised.
 */
export async function loadOrderTable(
  db: Reader,
  order: OrderTable,
): Promise<(AgendaAnnex & {places: string[]}) | null> {
  if (order.salaryRoundId !== null) return null
  const people = markHiredEmployees((await readPeople(db, order, {})).people).map(omitSubmittedTerms)
  const table = buildAnnex(people, (await readCancelledPeople(db, order))?.people, false)
  const [head = [], ...rows] = [table.head, ...table.rows].map((cells) => cells.map(({text}) => text))
  return {head: head.slice(1), rows: rows.map((cells) => cells.slice(1)), places: rows.map(([place = '']) => place)}
}
