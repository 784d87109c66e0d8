// Loads the lines of personnel orders for compliance checks, with a fixed number of queries per batch.

import {
  type Ability,
  inBatches,
  type Reader,
  type RecordBatchSelector,
  type RecordedEvent,
  readBatch,
  readInBatches,
  visible,
} from '#core'
import {readFilteredBatch} from '#core/rules'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {loadOfficialDegrees} from '../../entry/education.ts'
import {findPromotionDegree} from '../../movement/eligibility.ts'
import {isNotAppointed, leftServiceStatus} from '../../official/official-status.ts'
import {findLevelSince} from '../../official/tenure/index.ts'
import {activeOrderStates, appointmentOrderActions, type OrderAction, resignationOrderActions} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import type {OrderLineRuleInput} from './rule-subject-line.ts'

/**
 * One line of a personnel order, with the data that the compliance rules check. The ID, unit and official's name
 * identify the line in lists.
 */
export type OrderLineForRules = OrderLineRuleInput & Pick<OrderLineTable, 'id'> & Pick<OrderTable, 'unitId'> & Person
type Person = {title: string; firstName: string; surname: string}

const selectLinesByAction = (db: Reader, actions: readonly OrderAction[]) =>
  db.selectFrom('personnelOrderLine').selectAll().where('action', 'in', actions)

/**
 * Loads a batch of order entries for a compliance check, in id order. Entries of inactive orders are skipped, so it
 * keeps reading until the batch is full.
 */
export async function loadOrderLinesForRuleCheck(
  db: Reader,
  actions: readonly OrderAction[],
  which: RecordBatchSelector,
  on: Day | null,
): Promise<OrderLineForRules[]> {
  const read = (batch: RecordBatchSelector) => readBatch(selectLinesByAction(db, actions), 'id', batch)
  if (!('ids' in which)) return readFilteredBatch(which, read, (rows) => withOrders(db, rows, on))
  const found: OrderLineForRules[] = []
  await inBatches(which.ids, async (ids) => {
    found.push(...(await withOrders(db, await selectLinesByAction(db, actions).where('id', 'in', ids).execute(), on)))
  })
  return found
}

async function withOrders(db: Reader, lines: OrderLineTable[], on: Day | null): Promise<OrderLineForRules[]> {
  if (lines.length === 0) return []
  const orders = await ordersOf(db, [...new Set(lines.map(({orderId}) => orderId))], on)
  const bound = lines.filter(({orderId}) => orders.has(orderId))
  const officialIds = [...new Set(bound.map(({officialId}) => officialId))]
  const people = await peopleOf(db, officialIds)
  const files = {postings: await postingsOf(db, officialIds), statuses: await statusesOf(db, bound)}
  const posts = await postStates(db, bound, files.postings)
  const degrees = await loadOfficialDegrees(db, officialIds)
  return bound.flatMap((line) => {
    const order = orders.get(line.orderId)
    const person = people.get(line.officialId)
    if (!order || !person) return []
    const {effectiveOn, unitId, orderedBy, orderedOn, delegationCited} = order
    const posting = latestBefore(files.postings.get(line.officialId), line.id, effectiveOn)
    const status = latestBefore(files.statuses.get(line.officialId), line.id, effectiveOn)
    const post = posts.get(postOf(line, posting) ?? '')
    const before = {
      positionType: posting?.positionType ?? null,
      positionLevel: posting?.positionLevel ?? null,
      hadLeft: status?.status === leftServiceStatus && !isNotAppointed(status),
    }
    const administration = line.administration ?? latestBefore(post, '', effectiveOn, true)?.administration ?? null
    const own = files.postings.get(line.officialId) ?? []
    const career = {
      levelSince: posting ? findLevelSince(own.slice(0, own.indexOf(posting) + 1).reverse(), posting) : null,
      degree: findPromotionDegree(person.education, degrees.get(line.officialId) ?? [], effectiveOn),
    }
    const heading = {unitId, effectiveOn, orderedBy, orderedOn, delegationCited}
    return [{...line, ...person, ...heading, before, administration, career}]
  })
}

/**
 * Loads the active orders among `ids`. If `on` is given, loads those that were issued and not yet undone on that date.
 */
async function ordersOf(db: Reader, ids: string[], on: Day | null): Promise<Map<string, OrderTable>> {
  const found: OrderTable[] = await readInBatches(ids, (batch) =>
    db.selectFrom('personnelOrder').selectAll().where('id', 'in', batch),
  )
  const undone = on === null ? new Map<string, Day>() : await undoneOn(db, found)
  const binds = ({id, state, issued, orderedOn}: OrderTable) =>
    on === null
      ? activeOrderStates.includes(state)
      : issued === 1 && orderedOn !== null && orderedOn <= on && (state !== 'cancelled' || (undone.get(id) ?? '') > on)
  return new Map(found.filter(binds).map((order) => [order.id, order]))
}

async function peopleOf(db: Reader, ids: string[]) {
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('official')
      .select(['id', 'title', 'firstName', 'surname', 'personnelType', 'education'])
      .where('id', 'in', batch),
  )
  return new Map(rows.map(({id, ...person}) => [id, person]))
}

type Dated = {id: string; validFrom: Day | null}

/**
 * Finds the latest row that started before `day` (or on it, with `sameDay`), ignoring the row `own`. `rows` must be in
 * date order.
 */
const latestBefore = <Row extends Dated>(rows: readonly Row[] | undefined, own: string, day: Day, sameDay = false) =>
  rows?.findLast(
    ({id, validFrom}) => id !== own && (validFrom === null || validFrom < day || (sameDay && validFrom === day)),
  )

type Posting = Dated & {
  officialId: string
  positionId: string | null
  positionSince: Day | null
  positionType: string | null
  positionLevel: string | null
}

async function postingsOf(db: Reader, officialIds: string[]): Promise<Map<string, Posting[]>> {
  const found: Posting[] = await readInBatches(officialIds, (batch) =>
    db
      .selectFrom('officialPosting')
      .select(['id', 'officialId', 'validFrom', 'positionId', 'positionSince', 'positionType', 'positionLevel'])
      .where('officialId', 'in', batch)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom')
      .orderBy('id'),
  )
  return Map.groupBy(found, ({officialId}) => officialId)
}

/** Loads the status history of the officials being appointed, to detect who has served before. */
async function statusesOf(db: Reader, lines: readonly OrderLineTable[]) {
  const ids = lines.filter(({action}) => action === 'instate').map(({officialId}) => officialId)
  const found = await readInBatches(new Set(ids), (batch) =>
    db
      .selectFrom('officialStatus')
      .select(['id', 'officialId', 'validFrom', 'status', 'isElsewhere'])
      .where('officialId', 'in', batch)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom')
      .orderBy('id'),
  )
  return Map.groupBy(found, ({officialId}) => officialId)
}

/**
 * Returns the ID of the position that an order line appoints the official to. If the line names no position, returns
 * the ID of the one that they already hold.
 */
const postOf = ({toPositionId, toPositionNumber}: OrderLineTable, posting: Posting | undefined) =>
  toPositionId ?? (toPositionNumber === null ? (posting?.positionId ?? null) : null)

async function postStates(db: Reader, lines: readonly OrderLineTable[], postings: ReadonlyMap<string, Posting[]>) {
  const own = lines
    .flatMap(({officialId}) => postings.get(officialId) ?? [])
    .flatMap(({positionId}) => positionId ?? [])
  const ids = [...new Set([...own, ...lines.flatMap(({toPositionId}) => toPositionId ?? [])])]
  const found = await readInBatches(ids, (batch) =>
    db
      .selectFrom('positionState')
      .select(['id', 'positionId', 'validFrom', 'administration'])
      .where('positionId', 'in', batch)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom')
      .orderBy('id'),
  )
  return Map.groupBy(found, ({positionId}) => positionId)
}

/** Finds the personnel order lines that compliance rules check, for the given orders or officials. */
async function ruleSubjectLinesOf(
  db: Reader,
  by: 'orderId' | 'officialId',
  ids: string[],
  actions: readonly OrderAction[],
): Promise<string[]> {
  const rows = await readInBatches(ids, (batch) =>
    selectLinesByAction(db, actions).clearSelect().select('id').where(by, 'in', batch),
  )
  return pluckIds(rows)
}

async function listOwnersOfDegrees(db: Reader, entryIds: string[]): Promise<string[]> {
  const rows = await readInBatches(entryIds, (batch) =>
    db
      .selectFrom('officialEntry')
      .select('officialId as id')
      .where('entryId', 'in', batch)
      .where('kind', '=', 'education'),
  )
  return pluckIds(rows)
}

/** If more personnel files than this change at once, their order entries are rechecked only in the nightly run. */
const maxFilesToRecheck = 500

/**
 * Creates a function that lists the order lines whose compliance must be rechecked after some events. These are the
 * lines of changed orders, and the lines about officials whose file or degrees were corrected. A correction can alter
 * the level that the official held before the order.
 */
export const createOrderLineRecheckFinder =
  (actions: readonly OrderAction[]) =>
  async (db: Reader, events: readonly RecordedEvent[]): Promise<string[]> => {
    const about = (wanted: string, type = '') => [
      ...new Set(
        events.filter((event) => event.subject === wanted && event.type.endsWith(type)).map(({subjectId}) => subjectId),
      ),
    ]
    const files = [...about('Official', '.corrected'), ...(await listOwnersOfDegrees(db, about('OfficialEntry')))]
    return [
      ...(await ruleSubjectLinesOf(db, 'orderId', about('Order'), actions)),
      ...(files.length > maxFilesToRecheck ? [] : await ruleSubjectLinesOf(db, 'officialId', files, actions)),
    ]
  }

/**
 * Builds the query for the IDs of the order lines whose compliance results the user may see. Access depends on the
 * line's personnel order. Orders that only change pay are excluded.
 */
export const readableOrderLineIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('personnelOrderLine')
    .select('personnelOrderLine.id')
    .where('personnelOrderLine.orderId', 'in', (orders) =>
      orders
        .selectFrom('personnelOrder')
        .select('personnelOrder.id')
        .where('personnelOrder.kind', 'in', [...appointmentOrderActions, ...resignationOrderActions, 'correct'])
        .where(visible(ability, 'read', 'OrderLine', 'personnelOrder')),
    )

/** Builds a subquery for the ids of the appointment and resignation entries of one order or one official. */
export const selectRuleCheckedLineIds = (db: Reader, by: 'orderId' | 'officialId', id: string) =>
  db
    .selectFrom('personnelOrderLine')
    .select('personnelOrderLine.id')
    .where(by, '=', id)
    .where('action', 'in', [...appointmentOrderActions, ...resignationOrderActions])

/** The day on which each of these orders was undone. */
async function undoneOn(db: Reader, orders: readonly OrderTable[]): Promise<Map<string, Day>> {
  const ids = orders.filter(({state}) => state === 'cancelled').map(({id}) => id)
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('personnelOrder')
      .select(['correctsOrderId', 'effectiveOn'])
      .where('correctsOrderId', 'in', batch)
      .where('state', 'in', ['in-force', 'applied']),
  )
  return new Map(rows.map(({correctsOrderId, effectiveOn}) => [correctsOrderId ?? '', effectiveOn]))
}

/**
 * Lists the lines of personnel orders that were corrected or cancelled with effect after the given date. `day` is the
 * date from which compliance rules no longer check each line.
 */
export const listCorrectedOrCancelledLines = (db: Reader, actions: readonly OrderAction[], after: Day) =>
  db
    .selectFrom('personnelOrder as undoing')
    .innerJoin('personnelOrderLine as line', 'line.orderId', 'undoing.correctsOrderId')
    .select(['line.id', 'undoing.effectiveOn as day'])
    .where('undoing.effectiveOn', '>', after)
    .where('line.action', 'in', actions)
    .execute()

/** Reads the order of a line, with the line's official. */
export const findOrderByLineId = (db: Reader, lineId: string) =>
  db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
    .selectAll('personnelOrder')
    .select('line.officialId')
    .where('line.id', '=', lineId)
    .executeTakeFirst()
