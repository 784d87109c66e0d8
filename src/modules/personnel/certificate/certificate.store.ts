import {sql} from 'kysely'
import {type Ability, cachedQuery, type Reader, visible, withEvents} from '#core'
import type {CertificateState} from './tables.ts'

export const certificates = withEvents('certificate', {
  subject: 'Certificate',
  event: 'personnel.certificate',
  own: ['version'],
  as: {issuedOn: 'day'},
  // These columns are not logged. They repeat the event's type, time, actor and reason; the year is logged with the
  // number, and the text is on the certificate.
  unlogged: ['state', 'askedAt', 'askedByName', 'answeredAt', 'answeredByName', 'reason', 'numberYear', 'said'],
})

const allCertificates = (db: Reader) =>
  db
    .selectFrom('certificate')
    .innerJoin('official', 'official.id', 'certificate.officialId')
    .selectAll('certificate')
    .select(['title', 'firstName', 'surname', 'unitId'])

const visibleCertificates = (db: Reader, ability: Ability) =>
  allCertificates(db).where(visible(ability, 'read', 'Certificate', 'official'))

export type CertificateRow = Awaited<ReturnType<typeof listOfficialCertificates>>[number]

/** The maximum number of certificates loaded for one official's file. */
const maxCertificatesPerOfficial = 50

const latestOfOfficial = cachedQuery((db: Reader, {officialId}: {officialId: string}) =>
  allCertificates(db)
    .where('officialId', '=', officialId)
    .orderBy('certificate.id', 'desc')
    .limit(sql.lit(maxCertificatesPerOfficial)),
)

/** The newest certificates of one official. The caller must check that the reader may see them. */
export const listOfficialCertificates = (db: Reader, officialId: string) => latestOfOfficial(db, {officialId})

/**
 * Lists the visible certificates with a status, or with any if it is null, newest first. `before` is the ID of the last certificate on the
 * previous page.
 */
export const listCertificatesByState = (
  db: Reader,
  ability: Ability,
  {state, before, most}: {state: CertificateState | null; before: string | null; most: number},
): Promise<CertificateRow[]> =>
  visibleCertificates(db, ability)
    .$if(state !== null, (query) => query.where('state', '=', state ?? 'waiting'))
    .$if(before !== null, (query) => query.where('certificate.id', '<', before ?? ''))
    .orderBy('certificate.id', 'desc')
    .limit(sql.lit(most))
    .execute()

export const findVisibleCertificate = (db: Reader, ability: Ability, id: string): Promise<CertificateRow | undefined> =>
  visibleCertificates(db, ability).where('certificate.id', '=', id).executeTakeFirst()

export const certificateById = (db: Reader, id: string): Promise<CertificateRow | undefined> =>
  allCertificates(db).where('certificate.id', '=', id).executeTakeFirst()

export async function loadCertificateNumbers(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('certificate')
    .select(['id', 'number', 'numberYear'])
    .where('id', 'in', ids)
    .execute()
  return new Map(rows.flatMap(({id, number, numberYear}) => (number === null ? [] : [[id, `${number}/${numberYear}`]])))
}
