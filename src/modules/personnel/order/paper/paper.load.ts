// Loads the people of an order as its papers print them.
import type {Deps, Reader} from '#core'
import type {NamedEntity} from '#services/documents'
import type {Day} from '#thai'
import {loadOfficialNamesOnDate} from '../../official/moment/moment.names.ts'
import {loadOfficialNames} from '../../official/official-records.store.ts'
import type {PostingColumns} from '../../tables.ts'
import {loadUnitLetterheads} from '../../unit/unit-directory.ts'
import {buildCurrentOrderLineTerms, readSubmittedOrderLineTerms} from '../line-terms.ts'
import {listOrderLines, officialsByIds, orderById} from '../order.store.ts'
import {findReinstatementIds} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {loadPrintedValuesBeforeOrder} from '../values-before.store.ts'
import {buildOrderAnnexTable, type OrderAnnexTable} from './paper.annex.ts'
import {markHiredEmployees, type PrintedOrderPerson} from './paper.people.ts'

/**
 * Options for rendering an order. `deps` is needed for a draft, whose terms are not frozen yet, and `on` selects the
 * names valid on that date. `omitsCancelled` is set for a cancellation that was submitted without its people.
 */
export type RenderOptions = {deps?: Deps; on?: Day | undefined; omitsCancelled?: boolean}

export async function readPeople(db: Reader, order: OrderTable, {deps, on}: RenderOptions) {
  const lines = await listOrderLines(db, order.id)
  const ids = lines.map(({officialId}) => officialId)
  const names = on === undefined ? await loadOfficialNames(db, ids) : await loadOfficialNamesOnDate(db, ids, on)
  const files = await officialsByIds(db, ids)
  const {postings, salaries} = await loadPrintedValuesBeforeOrder(db, lines, order)
  const unitIds = new Set([
    ...lines.flatMap(({toUnitId}) => toUnitId ?? []),
    ...[...postings.values()].map(({unitId}) => String(unitId)),
  ])
  const units = await loadUnitLetterheads(db, [...unitIds], on)
  const isDraft = order.state === 'draft' || order.state === 'discarded'
  const terms = deps && isDraft ? await buildCurrentOrderLineTerms(deps, db, order, lines) : null
  const reinstated = await findReinstatementIds(db, [order])
  const people = lines.map((line): PrintedOrderPerson => {
    const posting = (postings.get(line.officialId) ?? {}) as Partial<PostingColumns>
    return {
      line,
      name: names.get(line.officialId) ?? '',
      personnelType: files.get(line.officialId)?.personnelType ?? '',
      posting,
      salary: salaries.get(line.officialId)?.salary,
      oldUnit: units.get(posting.unitId ?? '') ?? '',
      newUnit: units.get(line.toUnitId ?? '') ?? '',
      terms: terms?.get(line.id) ?? readSubmittedOrderLineTerms(line),
      isReinstated: reinstated.has(line.id),
    }
  })
  const named = (kind: string, names: Map<string, string>): NamedEntity[] =>
    [...names].map(([id, name]) => ({kind, id, name}))
  return {people, named: [...named('Official', names), ...named('Unit', units)]}
}

/**
 * The key in a request's `names` that marks a cancelling order as submitted with the people of the cancelled order.
 * Requests of earlier releases lack the key, and their orders are printed without those people.
 */
export const cancelledPeopleMark = 'namesCancelled'

/** Finds the order that this one cancels. An open cancellation must not name the people of a secret order. */
export async function findCancelledOrder(db: Reader, order: OrderTable) {
  const original = order.kind === 'cancel' ? await orderById(db, order.correctsOrderId ?? '') : undefined
  return original && original.secret <= order.secret ? original : undefined
}

export async function readCancelledPeople(db: Reader, order: OrderTable, options: RenderOptions = {}) {
  const original = await findCancelledOrder(db, order)
  return original ? readPeople(db, original, options) : null
}

export const buildAnnex = (
  people: PrintedOrderPerson[],
  cancelled: PrintedOrderPerson[] | undefined,
  withPay: boolean,
) =>
  cancelled
    ? buildOrderAnnexTable(cancelled, {withPay: false, isCancelled: true})
    : buildOrderAnnexTable(people, {withPay})

/**
 * Loads the table of an order's annex, whatever the number of its people, without checking permissions. With `withPay`,
 * its amounts are restricted passages. Pass `deps` for a draft, to include the limits of an authority that it grants.
 */
export async function loadOrderAnnexTable(
  db: Reader,
  order: OrderTable,
  {withPay, ...options}: {withPay: boolean; deps?: Deps},
): Promise<OrderAnnexTable> {
  const {people} = await readPeople(db, order, options)
  return buildAnnex(markHiredEmployees(people), (await readCancelledPeople(db, order, options))?.people, withPay)
}
