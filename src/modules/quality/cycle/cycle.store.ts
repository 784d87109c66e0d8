import {cachedQuery, type Reader} from '#core'
import type {Day} from '#thai'
import {selfKind} from '../assessment/assessment.ts'

const daysOfUnit = cachedQuery((db: Reader, {unitId}: {unitId: string}) =>
  db
    .selectFrom('unit')
    .select('openedOn')
    .select(
      db
        .selectFrom('qualityAssessment')
        .select(({fn}) => fn.max('completedOn').as('day'))
        .where('unitId', '=', unitId)
        .where('kind', '<>', selfKind)
        .as('completedOn'),
    )
    .where('id', '=', unitId),
)

/** When the unit was last assessed by others (null: never), and when it was established (null: not known). */
export async function cycleDays(
  db: Reader,
  unitId: string,
): Promise<{lastCompletedOn: Day | null; establishedOn: Day | null}> {
  const [days] = await daysOfUnit(db, {unitId})
  return {lastCompletedOn: days?.completedOn ?? null, establishedOn: days?.openedOn ?? null}
}
