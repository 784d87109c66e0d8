// Ends the access of appraisers, reviewers and indicator owners when the personnel register shows that they have left
// or moved. They have no role assignment that could expire, and finished records still name them.
import {type Abilities, cachedQuery, type Reader, sqlBangkokDay, type Ties, type TiesOf} from '#core'
import {idsOf} from '#lib'
import {isOutOn, movingDay, movingDays, readTimeline} from '#modules/personnel'
import type {Day} from '#thai'

declare module '#core' {
  interface TieLists {
    'performance.out-of-service': string[]
    'performance.left-behind': string[]
  }
}

const outOfService = 'performance.out-of-service'
const leftBehind = 'performance.left-behind'

/** Returns the user's official ID, or null if the user has none or has left the service. */
export const servingOfficial = ({actor, tied}: Pick<Abilities, 'actor' | 'tied'>): string | null =>
  tied(outOfService).length > 0 ? null : actor.officialId

/**
 * Builds a permission condition that excludes the scored appraisals, segments and indicators of units from which the
 * user has moved.
 */
export const notLeftBehind = (tied: Abilities['tied']): Record<string, {$nin: string[]}> =>
  tied(leftBehind).length > 0 ? {id: {$nin: [...tied(leftBehind)]}} : {}

type Whose = {officialId: string; day: Day}

const recordsLeftBehind = cachedQuery((db: Reader, {officialId, day}: Whose) =>
  db
    .selectFrom('appraisal')
    .select('id')
    .where((is) =>
      is('assessorId', '=', officialId).or(
        is.or({reviewerId: officialId, upperId: officialId}).and('state', 'not in', ['scored', 'forwarded']),
      ),
    )
    .where(
      ({ref}) => movingDay(officialId, sqlBangkokDay(db, ref('appraisal.scoredAt')), ref('appraisal.unitId')),
      '<=',
      day,
    )
    .unionAll(
      db
        .selectFrom('appraisalShare as share')
        .select('id')
        .where('assessorId', '=', officialId)
        .where(
          ({ref}) => movingDay(officialId, sqlBangkokDay(db, ref('share.scoredAt')), ref('share.unitId')),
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
          ({ref}) => movingDay(officialId, sqlBangkokDay(db, ref('indicator.recordedAt')), ref('agreement.unitId')),
          '<=',
          day,
        ),
    ),
)

export const performanceTies: TiesOf = async (db, {officialId}, day): Promise<Ties> => {
  if (officialId === null) return {}
  const timeline = await readTimeline(db, officialId, 'recorded')
  if (isOutOn(timeline, day)) return {[outOfService]: [officialId]}
  return movingDays(timeline).length > 0 ? {[leftBehind]: idsOf(await recordsLeftBehind(db, {officialId, day}))} : {}
}
