// Queries on mandates, the orders that let one person act on another's behalf. The mandates service writes these rows.
import {cachedQuery, type Mandate, type Office, type Reader} from '#core'
import {readJson} from '#lib'
import type {MandateTable} from './mandate.tables.ts'

/** Builds a query for the mandates in force on a date: confirmed if required, not ended, and within their period. */
const inForce = (db: Reader, day: string) =>
  db
    .selectFrom('mandate')
    .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>', day)]))
    .where((where) => where.or([where('awaitsSecond', '=', 0), where('confirmedAt', 'is not', null)]))
    .where('fromDay', '<=', day)
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', day)]))

export const parseMandateDocumentTypes = ({matters}: Pick<MandateTable, 'matters'>): string[] | null =>
  matters === null ? null : readJson(matters)

export const parseMandateAgencies = ({agencies}: Pick<MandateTable, 'agencies'>): string[] => readJson(agencies)

const toMandate = (row: MandateTable): Mandate => ({
  id: row.id,
  kind: row.kind,
  office: row.office,
  position: row.position,
  matters: parseMandateDocumentTypes(row),
  limit: row.amountLimit,
  agencyIds: parseMandateAgencies(row),
})

const mandatesOn = cachedQuery((db: Reader, {accountId, day}: {accountId: string; day: string}) =>
  inForce(db, day).selectAll().where('accountId', '=', accountId).orderBy('id'),
)

export const mandatesInForce = async (db: Reader, accountId: string, day: string): Promise<Mandate[]> =>
  (await mandatesOn(db, {accountId, day})).map(toMandate)

/**
 * Lists the IDs of the accounts that are authorised to act for a position, such as governor, on a date. Every
 * delegation or acting order (mandate) counts, whichever document types it covers.
 */
export async function listMandateHolderIds(db: Reader, office: Office, day: string): Promise<string[]> {
  const rows = await inForce(db, day).select('accountId').distinct().where('office', '=', office).execute()
  return rows.map(({accountId}) => accountId)
}

/**
 * Lists the dates on which a delegation or acting order (mandate) for a position, such as governor, takes effect. Only
 * dates after `from` and up to `to` are included.
 */
export async function listMandateStartDates(db: Reader, office: Office, from: string, to: string): Promise<string[]> {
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
