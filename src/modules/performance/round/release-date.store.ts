import type {Reader, Writer} from '#core'
import type {Day} from '#thai'

/**
 * Returns the earliest date of anything that must follow a round's first release: a later release, an acknowledgement,
 * a grievance or the publication of top ratings.
 */
export async function findEarliestEventDateAfterRelease(
  db: Reader,
  roundId: string,
  releasedOn: Day,
): Promise<Day | undefined> {
  const forms = await db
    .selectFrom('appraisal')
    .leftJoin('appraisalGrievance as grievance', 'grievance.appraisalId', 'appraisal.id')
    .leftJoin('appraisalHonours as honours', 'honours.roundId', 'appraisal.roundId')
    .select(['appraisal.toldOn', 'appraisal.acknowledgedOn', 'grievance.filedOn', 'honours.publishedOn'])
    .distinct()
    .where('appraisal.roundId', '=', roundId)
    .execute()
  return forms
    .flatMap(({toldOn, ...acts}) => [toldOn === releasedOn ? null : toldOn, ...Object.values(acts)])
    .filter((day) => day !== null)
    .sort()[0]
}

export const updateAppraisalReleaseDates = (db: Writer, roundId: string, from: Day, to: Day) =>
  db
    .updateTable('appraisal')
    .set((set) => ({toldOn: to, version: set('version', '+', 1)}))
    .where('roundId', '=', roundId)
    .where('toldOn', '=', from)
    .execute()
