import type {Reader, Writer} from '#core'
import type {Day} from '#thai'

/** Changes the notification date of a round's imported results from `from` to `to`. */
export const updateImportedReleaseDate = (db: Writer, roundId: string, from: Day, to: Day) =>
  db
    .updateTable('appraisal')
    .set((set) => ({toldOn: to, version: set('version', '+', 1)}))
    .where('roundId', '=', roundId)
    .where('toldOn', '=', from)
    .where('state', '=', 'acknowledged')
    .where('acknowledgedOn', 'is', null)
    .execute()

/** Returns true if a grievance, a screening opinion or a development plan refers to the appraisal. */
export async function isAppraisalReferenced(db: Reader, id: string): Promise<boolean> {
  for (const table of ['appraisalGrievance', 'appraisalOpinion', 'appraisalDevelopment', 'individualPlan'] as const)
    if (await db.selectFrom(table).select('id').where('appraisalId', '=', id).executeTakeFirst()) return true
  return false
}
