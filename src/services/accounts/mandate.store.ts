// Who may act in another's place on a day. The mandates service writes these rows.
import {cachedQuery, type Mandate, type Office, type Reader} from '#core'
import {readJson} from '#lib'
import type {MandateTable} from './mandate.tables.ts'

/** In force on a day: confirmed if it has to be, not ended, and within its days. */
const inForce = (db: Reader, day: string) =>
  db
    .selectFrom('mandate')
    .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', day)]))
    .where((where) => where.or([where('awaitsSecond', '=', 0), where('confirmedAt', 'is not', null)]))
    .where('fromDay', '<=', day)
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', day)]))

export const matterList = ({matters}: Pick<MandateTable, 'matters'>): string[] | null =>
  matters === null ? null : readJson(matters)

export const agencyList = ({agencies}: Pick<MandateTable, 'agencies'>): string[] => readJson(agencies)

const mandateOf = (row: MandateTable): Mandate => ({
  id: row.id,
  kind: row.kind,
  office: row.office,
  position: row.position,
  matters: matterList(row),
  limit: row.amountLimit,
  agencyIds: agencyList(row),
})

const mandatesOn = cachedQuery((db: Reader, {accountId, day}: {accountId: string; day: string}) =>
  inForce(db, day).selectAll().where('accountId', '=', accountId).orderBy('id'),
)

export const mandatesInForce = async (db: Reader, accountId: string, day: string): Promise<Mandate[]> =>
  (await mandatesOn(db, {accountId, day})).map(mandateOf)

/** Accounts that may stand in for an office on a day, for any kind of approval request. */
export async function standIns(db: Reader, office: Office, day: string): Promise<string[]> {
  const rows = await inForce(db, day).select('accountId').distinct().where('office', '=', office).execute()
  return rows.map(({accountId}) => accountId)
}

/** The days after `from`, up to `to`, on which a mandate over an office began. */
export async function mandatesBegun(db: Reader, office: Office, from: string, to: string): Promise<string[]> {
  const rows = await db
    .selectFrom('mandate')
    .select('fromDay')
    .distinct()
    .where('office', '=', office)
    .where('fromDay', '>', from)
    .where('fromDay', '<=', to)
    .execute()
  return rows.map(({fromDay}) => fromDay)
}
