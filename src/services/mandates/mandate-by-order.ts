// Mandates given by an order kept here: the order creates them, and only another order ends them.
import {differs, inBatches, type Reader, type Work, type Writer} from '#core'
import type {MandateTable} from '#services/accounts'
import type {Day} from '#thai'
import {mandates, renewAbility} from './mandate.store.ts'

export type OrderedMandate = Pick<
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
 * Creates the mandate that an order gives, from its first day to its last. `awaitsSecond`: only one person has
 * confirmed the order so far.
 */
export async function giveByOrder(work: Work, given: OrderedMandate): Promise<void> {
  await mandates.add(work, null, {...given, recordedBy: work.actor.accountId}, 'recorded')
  await renewAbility(work.db, given.accountId)
}

async function end(work: Work, row: MandateTable, on: Day): Promise<void> {
  await mandates.change(work, row, {endedOn: on}, 'ended')
  await renewAbility(work.db, row.accountId)
}

/** Ends what an order gave on a day. What was signed before remains valid. */
export async function endByOrder(work: Work, orderId: string, on: Day): Promise<void> {
  for (const row of await givenBy(work.db, orderId, on)) await end(work, row, on)
}

/** Ends today what an order gave to some of its people. */
export async function endByLines(work: Work, orderId: string, officialIds: readonly string[]): Promise<void> {
  for (const row of await heldFrom(work.db, officialIds, work.today))
    if (row.orderId === orderId) await end(work, row, work.today)
}

/** Lets what an order gave cite it by its corrected number and day. */
export async function citeAnew(
  work: Work,
  orderId: string,
  cited: Pick<MandateTable, 'orderNumber' | 'orderedOn'>,
): Promise<void> {
  const rows = await work.db.selectFrom('mandate').selectAll().where('orderId', '=', orderId).execute()
  for (const row of rows.filter((each) => differs(each, cited))) {
    await mandates.change(work, row, cited, 'cited-anew')
    await renewAbility(work.db, row.accountId)
  }
}

/**
 * Whoever leaves service acts for nobody from that day on, whatever order gave him the authority.
 * @param begunBefore whoever went to another office keeps what he was given from the day he went
 */
export async function endOfOfficials(
  work: Work,
  officialIds: readonly string[],
  on: Day,
  begunBefore?: Day,
): Promise<void> {
  const held = await heldFrom(work.db, officialIds, on)
  for (const row of held.filter(({fromDay}) => begunBefore === undefined || fromDay < begunBefore))
    await end(work, row, on)
}

async function heldFrom(db: Writer, officialIds: readonly string[], on: Day): Promise<MandateTable[]> {
  const found: MandateTable[] = []
  await inBatches([...officialIds], async (batch) => {
    const rows = await db
      .selectFrom('mandate')
      .selectAll()
      .where('accountId', 'in', (accounts) =>
        accounts.selectFrom('account').select('account.id').where('account.officialId', 'in', batch),
      )
      .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', on)]))
      .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', on)]))
      .execute()
    found.push(...rows)
  })
  return found
}

const givenBy = (db: Writer, orderId: string, on: Day): Promise<MandateTable[]> =>
  db
    .selectFrom('mandate')
    .selectAll()
    .where('orderId', '=', orderId)
    .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', on)]))
    .execute()

/** Mandates over the offices of some units that are in force on some day of a period. */
export const mandatesBetween = (db: Reader, unitIds: readonly string[], from: Day, to: Day): Promise<MandateTable[]> =>
  db
    .selectFrom('mandate')
    .selectAll()
    .where('unitId', 'in', unitIds)
    .where('fromDay', '<=', to)
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', from)]))
    .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', from)]))
    .execute()
