// Mandates (authority to decide on another person's behalf) that come from a personnel order stored in Mukda. The order
// creates them, and they cannot be revoked by hand, only by another order.
import {
  cachedQuery,
  hasChangedFields,
  loadRecordEvents,
  type Reader,
  type RecordedEvent,
  readInBatches,
  type Tx,
  type Writer,
} from '#core'
import {
  buildAccountAlert,
  type FindPostponedStart,
  invalidateAbility,
  type MandateTable,
  type OfficialPositionEndInput,
  secureAccountBeforeRoleRestore,
} from '#services/accounts'
import type {Day} from '#thai'
import {mandates} from './mandate.store.ts'

export type MandateFromOrderInput = Pick<
  MandateTable,
  | 'id'
  | 'kind'
  | 'office'
  | 'accountId'
  | 'position'
  | 'matters'
  | 'amountLimit'
  | 'unitId'
  | 'agencies'
  | 'fromDay'
  | 'toDay'
  | 'orderNumber'
  | 'orderedOn'
  | 'awaitsSecond'
> & {orderId: string}

/**
 * Creates the mandate that an order grants. `awaitsSecond` is set if only one person has confirmed the order so far.
 */
export async function createMandateByOrder(tx: Tx, input: MandateFromOrderInput): Promise<void> {
  await mandates.add(tx, null, {...input, recordedBy: tx.actor.accountId}, 'recorded')
  await invalidateAbility(tx.db, input.accountId)
}

/**
 * Builds the alert for the early end of a mandate to act for the governor, a deputy or the Chief of the Provincial
 * Office.
 */
export async function buildMandateEndAlert(tx: Tx, {office, accountId, orderNumber: order}: MandateTable) {
  if (office === 'unit-head') return undefined
  return buildAccountAlert(tx, accountId, 'mandate.alert.ended', {office: {key: `role.${office}`}, order})
}

async function end(tx: Tx, row: MandateTable, on: Day, lost?: OfficialPositionEndInput): Promise<void> {
  const alert = await buildMandateEndAlert(tx, row)
  await mandates.change(tx, row, {endedOn: on}, 'ended', {
    alert: alert && lost ? {...alert, concerns: await lost.enteredBy()} : alert,
    ...(lost && {after: {officialId: lost.officialId}}),
  })
  await invalidateAbility(tx.db, row.accountId)
}

/** Ends all mandates granted by an order, on the given date. Earlier signatures remain valid. */
export async function endMandatesByOrder(tx: Tx, orderId: string, on: Day): Promise<void> {
  for (const row of await listOrderMandates(tx.db, orderId, on)) await end(tx, row, on)
}

/** Ends, as of today, the mandates that an order granted to the given officials. */
export async function endOrderMandatesForOfficials(
  tx: Tx,
  orderId: string,
  officialIds: readonly string[],
): Promise<void> {
  for (const row of await lockMandatesFrom(tx.db, officialIds, tx.today))
    if (row.orderId === orderId) await end(tx, row, tx.today)
}

/**
 * Ends the mandates that orders gave to an account when it is unlinked from its official, or linked to another one. An
 * order names the official, not the account.
 */
export async function endOrderMandatesOfRelinkedAccounts(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  for (const {subjectId} of events.filter(({type}) => type === 'identity.account.tied')) {
    const rows = await tx.db
      .selectFrom('mandate')
      .selectAll()
      .where('accountId', '=', subjectId)
      .where('orderId', 'is not', null)
      .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', tx.today)]))
      .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', tx.today)]))
      .execute()
    for (const row of rows) await end(tx, row, tx.today)
    await tx.flush()
  }
}

/** Updates the order's number and day in its mandates, after the order was corrected. */
export async function updateMandateCitations(
  tx: Tx,
  orderId: string,
  cited: Pick<MandateTable, 'orderNumber' | 'orderedOn'>,
): Promise<void> {
  const rows = await tx.db.selectFrom('mandate').selectAll().where('orderId', '=', orderId).execute()
  for (const row of rows.filter((each) => hasChangedFields(each, cited))) {
    await mandates.change(tx, row, cited, 'cited-anew')
    await invalidateAbility(tx.db, row.accountId)
  }
}

/** Ends all mandates of officials who leave on the given date, whichever order granted them. */
export async function endMandatesOfOfficials(
  tx: Tx,
  officialIds: readonly string[],
  on: Day,
  lost?: OfficialPositionEndInput,
): Promise<void> {
  for (const row of await lockMandatesFrom(tx.db, officialIds, on))
    if (!lost?.stays(row.fromDay, row.recordedAt)) await end(tx, row, on, lost)
}

/** Moves the start of an official's mandates to the official's arrival. */
export async function postponeMandates(tx: Tx, officialId: string, findStart: FindPostponedStart): Promise<void> {
  for (const row of await lockMandatesFrom(tx.db, [officialId], tx.today)) {
    const fromDay = row.endedOn === null ? findStart(row, row.recordedAt) : null
    if (!fromDay) continue
    await mandates.change(tx, row, {fromDay}, 'postponed')
    await invalidateAbility(tx.db, row.accountId)
  }
}

/**
 * Restores a mandate that was ended because the official stopped being on duty, unless the mandate's order has changed
 * since.
 */
export async function restoreMandate(tx: Tx, row: MandateTable, officialId: string): Promise<void> {
  const history = await loadRecordEvents(tx.db, 'Mandate', row.id)
  // Correcting the official's leaving date can end the same mandate again, so the history may hold several 'ended'
  // events in a row. Find the earliest of them.
  const ending = history[history.findIndex(({payload}) => payload?.after?.officialId !== officialId) - 1]
  const [ofOrder] = row.orderId ? await loadRecordEvents(tx.db, 'Order', row.orderId, 1) : []
  if (
    !ending ||
    (ofOrder && ofOrder.id > ending.id) ||
    !(await secureAccountBeforeRoleRestore(tx, row.accountId, ending.id))
  )
    return
  const values = {office: {key: `role.${row.office}`}, order: row.orderNumber}
  const alert = await buildAccountAlert(tx, row.accountId, 'mandate.alert.restored', values)
  await mandates.change(tx, row, {endedOn: (ending.payload?.before?.day ?? null) as Day | null}, 'restored', {alert})
  await invalidateAbility(tx.db, row.accountId)
}

function lockMandatesFrom(db: Writer, officialIds: readonly string[], on: Day): Promise<MandateTable[]> {
  return readInBatches(officialIds, (batch) =>
    db
      .selectFrom('mandate')
      .selectAll()
      .where('accountId', 'in', (accounts) =>
        accounts.selectFrom('account').select('account.id').where('account.officialId', 'in', batch),
      )
      .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', on)]))
      .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', on)])),
  )
}

const listOrderMandates = (db: Writer, orderId: string, on: Day): Promise<MandateTable[]> =>
  db
    .selectFrom('mandate')
    .selectAll()
    .where('orderId', '=', orderId)
    .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', on)]))
    .execute()

const queryMandatesInPeriod = cachedQuery(
  (db: Reader, {unitIds, from, to}: {unitIds: readonly string[]; from: Day; to: Day}) =>
    db
      .selectFrom('mandate')
      .selectAll()
      .where('unitId', 'in', unitIds)
      .where('fromDay', '<=', to)
      .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', from)]))
      .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', from)])),
)

/**
 * Lists the mandates to act for an office holder of the given units that are in force on at least one day of the
 * period.
 */
export const listMandatesInPeriod = (
  db: Reader,
  unitIds: readonly string[],
  from: Day,
  to: Day,
): Promise<MandateTable[]> => queryMandatesInPeriod(db, {unitIds, from, to})
