import {sql} from 'kysely'
import {type Ability, type Reader, visible} from '#core'

/** The maximum number of rounds in a page's selector, which covers several years. */
const maxRounds = 12

/**
 * Lists the visible rounds that have appraisals, latest first, each with its screening committee and the publication
 * date of its top ratings. The round `roundId` comes first, however old it is. `provincial` limits the list to
 * province-wide rounds.
 */
export function listCalibrationRounds(db: Reader, ability: Ability, roundId: string | null, {provincial = false} = {}) {
  const wanted = roundId ?? ''
  return db
    .selectFrom('appraisalRound')
    .leftJoin('appraisalScreening', 'appraisalScreening.roundId', 'appraisalRound.id')
    .leftJoin('appraisalHonours', 'appraisalHonours.roundId', 'appraisalRound.id')
    .innerJoin('unit', 'unit.id', 'appraisalRound.unitId')
    .selectAll('appraisalRound')
    .select('unit.provinceId')
    .$if(provincial, (query) => query.where('unit.parentId', 'is', null))
    .select(['appraisalScreening.committeeId', 'appraisalScreening.committeeUnitId', 'appraisalHonours.publishedOn'])
    .where('appraisalRound.state', 'in', ['open', 'told'])
    .where((where) =>
      where.or([
        visible(ability, 'read', 'AppraisalRound', 'appraisalRound'),
        visible(ability, 'read', 'AppraisalScreening', 'appraisalScreening'),
      ]),
    )
    .orderBy(sql`case when appraisal_round.id = ${wanted} then 0 else 1 end`)
    .orderBy('appraisalRound.startsOn', 'desc')
    .orderBy('appraisalRound.staffKind')
    .orderBy('appraisalRound.id', 'desc')
    .limit(sql.lit(maxRounds))
    .execute()
}

export type CalibrationRound = Awaited<ReturnType<typeof listCalibrationRounds>>[number]
