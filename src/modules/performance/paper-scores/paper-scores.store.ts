import type {Reader, Writer} from '#core'
import type {Day} from '#thai'

/** Moves the day on which results from paper were told. */
export const moveToldDay = (db: Writer, roundId: string, from: Day, to: Day) =>
  db
    .updateTable('appraisal')
    .set((set) => ({toldOn: to, version: set('version', '+', 1)}))
    .where('roundId', '=', roundId)
    .where('toldOn', '=', from)
    .where('state', '=', 'acknowledged')
    .where('acknowledgedOn', 'is', null)
    .execute()

/** Whether a grievance, an opinion of the screening committee or a plan of development rests on a form. */
export async function isReferredTo(db: Reader, id: string): Promise<boolean> {
  for (const table of ['appraisalGrievance', 'appraisalOpinion', 'appraisalDevelopment', 'individualPlan'] as const)
    if (await db.selectFrom(table).select('id').where('appraisalId', '=', id).executeTakeFirst()) return true
  return false
}
