// Ends the access of appraisers, reviewers and indicator owners who have left the service or moved to another unit.
// Their access comes from being named on a record and not from a role that could expire, so the personnel register must
// be checked.
import {
  type Abilities,
  type ActorAccessListLoader,
  type ActorLinks,
  cachedQuery,
  type Reader,
  sqlBangkokDay,
} from '#core'
import {pluckIds} from '#lib'
import {
  firstOfficeTransferDateSql,
  isOutOfServiceOn,
  listOfficeTransferDates,
  loadServiceTimeline,
} from '#modules/personnel'
import type {Day} from '#thai'

declare module '#core' {
  interface ActorLinkedRecordIds {
    'performance.out-of-service': string[]
    'performance.left-behind': string[]
  }
}

const outOfService = 'performance.out-of-service'
const leftBehind = 'performance.left-behind'

/** Whether the personnel register shows that the user has left the service. */
export const hasLeftService = (tied: Abilities['tied']): boolean => tied(outOfService).length > 0

/** Returns the user's official ID, or null if the user has none or has left the service. */
export const getServingOfficialId = ({actor, tied}: Pick<Abilities, 'actor' | 'tied'>): string | null =>
  hasLeftService(tied) ? null : actor.officialId

/**
 * Builds a permission condition that ends a superior's access to scored appraisals once the superior has moved to
 * another unit. It also covers the parts (segments) and indicators of those appraisals.
 */
export const excludeFormerUnitRecords = (tied: Abilities['tied']): Record<string, {$nin: string[]}> =>
  tied(leftBehind).length > 0 ? {id: {$nin: [...tied(leftBehind)]}} : {}

type OfficialOnDate = {officialId: string; day: Day}

const queryFormerUnitRecords = cachedQuery((db: Reader, {officialId, day}: OfficialOnDate) =>
  db
    .selectFrom('appraisal')
    .select('id')
    .where((is) =>
      is('assessorId', '=', officialId).or(
        is.or({reviewerId: officialId, upperId: officialId}).and('state', 'not in', ['scored', 'forwarded']),
      ),
    )
    .where(
      ({ref}) =>
        firstOfficeTransferDateSql(officialId, sqlBangkokDay(db, ref('appraisal.scoredAt')), ref('appraisal.unitId')),
      '<=',
      day,
    )
    .unionAll(
      db
        .selectFrom('appraisalShare as share')
        .select('id')
        .where('assessorId', '=', officialId)
        .where(
          ({ref}) =>
            firstOfficeTransferDateSql(officialId, sqlBangkokDay(db, ref('share.scoredAt')), ref('share.unitId')),
          '<=',
          day,
        ),
    )
    .unionAll(
      db
        .selectFrom('indicator')
        .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
        .select('indicator.id')
        .where('ownerOfficialId', '=', officialId)
        .where(
          ({ref}) =>
            firstOfficeTransferDateSql(
              officialId,
              sqlBangkokDay(db, ref('indicator.recordedAt')),
              ref('agreement.unitId'),
            ),
          '<=',
          day,
        ),
    ),
)

export const loadPerformanceActorLinks: ActorAccessListLoader = async (db, {officialId}, day): Promise<ActorLinks> => {
  if (officialId === null) return {}
  const timeline = await loadServiceTimeline(db, officialId, 'recorded')
  if (isOutOfServiceOn(timeline, day)) return {[outOfService]: [officialId]}
  return listOfficeTransferDates(timeline).length > 0
    ? {[leftBehind]: pluckIds(await queryFormerUnitRecords(db, {officialId, day}))}
    : {}
}
