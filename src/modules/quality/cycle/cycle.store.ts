import type {Reader} from '#core'
import type {Day} from '#thai'
import {selfKind} from '../assessment/assessment.ts'

/** When the unit was last assessed by others (null: never), and when it was established (null: not known). */
export async function cycleDays(
  db: Reader,
  unitId: string,
): Promise<{lastCompletedOn: Day | null; establishedOn: Day | null}> {
  const unit = await db.selectFrom('unit').select('openedOn').where('id', '=', unitId).executeTakeFirst()
  const last = await db
    .selectFrom('qualityAssessment')
    .select(({fn}) => fn.max('completedOn').as('completedOn'))
    .where('unitId', '=', unitId)
    .where('kind', '<>', selfKind)
    .executeTakeFirst()
  return {lastCompletedOn: last?.completedOn ?? null, establishedOn: unit?.openedOn ?? null}
}
