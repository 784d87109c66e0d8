// The plan that follows an assessment: its gaps with their remedies, and what earlier plans left open.

import type {Tx} from '#core'
import {isBeingAmended} from '../assessment/assessment.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from '../assessment/tables.ts'
import {actionsOfAssessment, deleteAction, followUps, improvements, standingActions} from './improvement.store.ts'
import {isPlanned, isStanding} from './improvement.ts'
import type {ImprovementActionTable} from './tables.ts'

type Needed = Pick<ImprovementActionTable, 'standard' | 'practice' | 'gap' | 'remedy'>

const needed = (rows: readonly PracticeScoreTable[]): Needed[] =>
  rows.flatMap(({standard, practice, gap, remedy}) => (gap && remedy ? [{standard, practice, gap, remedy}] : []))

/** @returns whether everything has an owner and a day already; this is also true when there is nothing to improve */
export async function planImprovements(
  tx: Tx,
  assessment: QualityAssessmentTable,
  rows: readonly PracticeScoreTable[],
): Promise<boolean> {
  const own = await actionsOfAssessment(tx.db, assessment.id)
  // the first conclusion took over the earlier plans, so what stands elsewhere now belongs to later ones
  const standing = isBeingAmended(assessment) ? [] : await standingActions(tx.db, assessment.unitId)
  const earlier = standing.filter(({assessmentId}) => assessmentId !== assessment.id)
  const wanted = needed(rows)
  await renew(tx, own, wanted)
  const fresh = wanted
    .filter(({practice}) => !own.some((each) => each.practice === practice))
    .map((each) =>
      actionOf(
        assessment,
        each,
        earlier.find(({practice}) => practice === each.practice),
      ),
    )
  const goneOn = new Set(fresh.map(({carriedFromId}) => carriedFromId))
  const carried = earlier.filter(({id}) => !goneOn.has(id)).map((each) => actionOf(assessment, each, each))
  await improvements.insertAll(tx, [...fresh, ...carried])
  for (const each of earlier) await carry(tx, each, assessment)
  return (await actionsOfAssessment(tx.db, assessment.id)).filter(isStanding).every(isPlanned)
}

/**
 * When an assessment is concluded again, its plan takes over the changes. Improvements that are no longer asked for are
 * deleted, unless somebody has worked on them.
 */
async function renew(tx: Tx, own: readonly ImprovementActionTable[], wanted: readonly Needed[]) {
  for (const row of own) {
    const now = wanted.find(({practice}) => practice === row.practice)
    if (!now && row.version === 1 && row.carriedFromId === null) await deleteAction(tx.db, row.id)
    if (now && (now.gap !== row.gap || now.remedy !== row.remedy))
      await improvements.update(tx, row, {gap: now.gap, remedy: now.remedy})
  }
}

/** `before`: the same improvement in an earlier plan, whose owner and day are kept. */
const actionOf = (
  {id, unitId}: QualityAssessmentTable,
  {standard, practice, gap, remedy}: Needed,
  before?: ImprovementActionTable,
) => ({
  unitId,
  assessmentId: id,
  standard,
  practice,
  gap,
  remedy,
  ownerId: before?.ownerId ?? null,
  ownerName: before?.ownerName ?? null,
  dueOn: before?.dueOn ?? null,
  state: before?.state ?? ('open' as const),
  doneOn: before?.doneOn ?? null,
  carriedFromId: before?.id ?? null,
})

async function carry(tx: Tx, row: ImprovementActionTable, {fiscalYear}: QualityAssessmentTable): Promise<void> {
  const {id: actionId, unitId} = row
  await followUps.insert(tx, {actionId, unitId, kind: 'carried', onDay: tx.today, words: String(fiscalYear)})
  await improvements.change(tx, row, {state: 'carried'}, 'carried', {after: {fiscalYear}})
}
