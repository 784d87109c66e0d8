import {sql} from 'kysely'
import {type Ability, buildNameLookup, cached, can, entity, lockRow, type Reader, rowById, translator} from '#core'
import {dataRequestPath, requestSubject} from './request.ts'

declare module '#core' {
  interface Permissions {
    DataRequest: 'read' | 'know' | 'record' | 'answer' | 'redate' | 'copy' | 'ask'
  }
}

/**
 * The data subject request entity. The data protection officer answers requests. The Chief of the Provincial Office can
 * too, because no one may answer their own request. Neither may read the copy of the data: the official downloads it,
 * or the head of HR does for an official who applied by letter. The head of HR also answers such letters when they
 * request a correction.
 */
export const dataRequests = entity('dataRequest', {
  subject: requestSubject,
  event: 'privacy.dataRequest',
  seenBy: 'know',
  name: buildNameLookup(
    'dataRequest',
    ({kind, applicant}) => `${translator('th')(`dataRequest.kind.${kind}`)} ${applicant}`,
  ),
  // These fields stay out of the audit trail, because the trail is permanent and the applicant's data is eventually
  // destroyed.
  unlogged: ['officialId', 'applicant', 'contact', 'words', 'identifiedBy', 'answer'],
  page: {
    label: 'dataRequest.one',
    messages: 'dataRequest',
    href: dataRequestPath,
    confidential: true,
    abilities({allow, forbid, provinces, actor: {officialId}}) {
      const keepers = provinces('privacy-officer', 'head-of-office')
      allow(['know', 'read', 'record', 'answer'], requestSubject, {unitId: {$in: keepers}})
      allow('redate', requestSubject, {unitId: {$in: keepers}, channel: 'letter'})
      if (keepers.length > 0) allow('read', 'Reading', {subject: requestSubject})
      const letters = {unitId: {$in: provinces('hr-head')}, channel: 'letter', officialId: {$ne: null}}
      allow(['know', 'copy'], requestSubject, letters)
      allow('answer', requestSubject, {...letters, kind: 'correct'})
      if (officialId === null) return
      allow(['know', 'ask', 'copy'], requestSubject, {officialId})
      forbid(['answer', 'redate'], requestSubject, {officialId})
    },
  },
})

/** Lists the whole office's requests that are unanswered, or whose granted copy has not been downloaded. */
export const listAllOpenDataRequests = cached((db) =>
  db
    .selectFrom('dataRequest')
    .selectAll()
    .where(({or, and}) =>
      or([and({state: 'waiting'}), and({state: 'granted', kind: 'see'}).and('copiedOn', 'is', null)]),
    )
    .orderBy('dueOn')
    .orderBy('id')
    .execute(),
)

export const listOpenDataRequests = async (db: Reader, ability: Ability) =>
  (await listAllOpenDataRequests(db)).filter((row) => can(ability, 'know', requestSubject, row))

export const dataRequestById = (db: Reader, id: string) => rowById(db, 'dataRequest', id)

export const lockOfficial = (db: Reader, id: string) =>
  lockRow(
    db,
    db.selectFrom('official').select(['id', 'title', 'firstName', 'surname', 'unitId']).where('id', '=', id),
  ).executeTakeFirstOrThrow()

/**
 * Selects officials' requests to correct their personnel files. Only the applicant, times and status are read, never
 * the content.
 */
const selectCorrectionRequests = (db: Reader, unitId: string) =>
  db
    .selectFrom('correctionRequest')
    .innerJoin('official', 'official.id', 'correctionRequest.officialId')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['askedByName', 'askedAt', 'answeredAt', 'state'])
    .where('unit.provinceId', '=', unitId)

export const listPendingFileCorrections = (db: Reader, unitId: string) =>
  selectCorrectionRequests(db, unitId).where('state', '=', 'waiting').orderBy('askedAt').limit(sql.lit(200)).execute()

export const listFileCorrectionsBetween = (db: Reader, unitId: string, from: string, until: string) =>
  selectCorrectionRequests(db, unitId).where('askedAt', '>=', from).where('askedAt', '<', until).execute()
