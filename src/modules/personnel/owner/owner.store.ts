// Queries for the certifications, correction requests and access log of a personnel file.
import {sql} from 'kysely'
import {type Ability, cachedQuery, preventIndexUse, type Reader, visible, withEvents} from '#core'
import type {CertificationTable} from './tables.ts'

export const personnelFileCertifications = withEvents('officialCertification', {
  subject: 'Official',
  of: 'officialId',
  event: 'personnel.official',
  own: [],
  // Not logged, because the event itself records the time and the actor.
  unlogged: ['certifiedOn', 'certifiedAt', 'certifiedByName'],
})

export const correctionRequests = withEvents('correctionRequest', {
  subject: 'CorrectionRequest',
  event: 'personnel.correction-request',
  own: ['version'],
  as: {about: 'requestAbout'},
  // These columns are left out of the audit trail. Each event already shows what happened, when and by whom. The
  // requested values can be seen in the form on which HR answers the request.
  unlogged: ['entryId', 'asked', 'state', 'askedAt', 'askedByName', 'answeredAt', 'answeredByName'],
})

const latestCertification = cachedQuery((db: Reader, {officialId}: {officialId: string}) =>
  db
    .selectFrom('officialCertification')
    .selectAll()
    .where('officialId', '=', officialId)
    .orderBy('certifiedAt', 'desc')
    .limit(sql.lit(1)),
)

export const findLatestFileCertification = async (
  db: Reader,
  officialId: string,
): Promise<CertificationTable | undefined> => (await latestCertification(db, {officialId}))[0]

/** The number of changes to a file after an instant, counted by events. */
export async function countFileChangesSince(db: Reader, officialId: string, at: string): Promise<number> {
  const {count} = await db
    .selectFrom('event')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('subject', '=', 'Official')
    .where('subjectId', '=', officialId)
    .where('at', '>', at)
    .where('type', 'in', changeEventTypes)
    .executeTakeFirstOrThrow()
  const entries = await db
    .selectFrom('officialEntry')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('officialId', '=', officialId)
    .where((where) =>
      where.or([where('recordedAt', '>', at), where.and([where('removed', '=', 1), where('supersededAt', '>', at)])]),
    )
    .executeTakeFirstOrThrow()
  return Number(count) + Number(entries.count)
}

const changeEventTypes = ['corrected', 'imported', 'import-reversed', 'moved', 'took-effect', 'withdrawn'].map(
  (verb) => `personnel.official.${verb}`,
)

const accessEventTypes = [
  'personnel.official.revealed',
  'personnel.official.viewed',
  'personnel.family.viewed',
  'files.file.downloaded',
]

const latestAccesses = cachedQuery(
  (
    db: Reader,
    {
      officialId,
      unitIds,
      own,
      most,
    }: {officialId: string; unitIds: readonly string[]; own: string | undefined; most: number},
  ) =>
    db
      .selectFrom('event')
      .select(['id', 'at', 'type', 'accountId'])
      .where((where) =>
        where.or([
          where.and([
            where('subject', 'in', ['Official', 'OfficialDocument', 'OfficialFile']),
            where('subjectId', '=', officialId),
            where('type', 'in', accessEventTypes),
          ]),
          where.and([
            where('subject', '=', 'Unit'),
            where('subjectId', 'in', unitIds),
            where('type', '=', 'personnel.official.exported'),
          ]),
        ]),
      )
      .$if(own !== undefined, (query) =>
        query.where((where) => where.or([where('accountId', 'is', null), where('accountId', '<>', own ?? '')])),
      )
      .orderBy('id', 'desc')
      .limit(most),
)

/**
 * Lists the latest events in which other users accessed a personnel file: viewing its confidential parts or documents,
 * or exporting a unit that contains it.
 */
export const listPersonnelFileAccesses = (
  db: Reader,
  officialId: string,
  unitIds: readonly string[],
  own: string | null,
  limit: number,
) => latestAccesses(db, {officialId, unitIds, own: own ?? undefined, most: limit})

const requests = (db: Reader, ability: Ability) =>
  db
    .selectFrom('correctionRequest')
    .innerJoin('official', 'official.id', 'correctionRequest.officialId')
    .selectAll('correctionRequest')
    .select(['title', 'firstName', 'surname', 'unitId'])
    .where(preventIndexUse(visible(ability, 'read', 'CorrectionRequest', 'official')))

export type CorrectionRequestRow = Awaited<ReturnType<typeof listCorrectionRequests>>[number]

/** The newest requests that a reader may see, waiting ones first. With `officialId`, only those of one official. */
export const listCorrectionRequests = (db: Reader, ability: Ability, officialId: string | null, limit: number) =>
  requests(db, ability)
    .$if(officialId !== null, (query) => query.where('officialId', '=', officialId ?? ''))
    .orderBy('state', 'desc')
    .orderBy('correctionRequest.id', 'desc')
    .limit(sql.lit(limit))
    .execute()

export const findCorrectionRequest = (
  db: Reader,
  ability: Ability,
  id: string,
): Promise<CorrectionRequestRow | undefined> =>
  requests(db, ability).where('correctionRequest.id', '=', id).executeTakeFirst()
