import {cachedQuery, type Reader, type Writer, withEvents} from '#core'
import type {Day} from '#thai'
import {assessmentEventOptions, listUnitAssessments} from '../assessment/assessment.store.ts'
import {selfAssessmentKind} from '../assessment/assessment.ts'
import {isPreparationStepDone} from './step-work.ts'
import type {CycleStepTable} from './tables.ts'

const daysOfUnit = cachedQuery((db: Reader, {unitId}: {unitId: string}) =>
  db
    .selectFrom('unit')
    .select('openedOn')
    .select(
      db
        .selectFrom('qualityAssessment')
        .select(({fn}) => fn.max('completedOn').as('day'))
        .where('unitId', '=', unitId)
        .where('kind', '<>', selfAssessmentKind)
        .as('completedOn'),
    )
    .where('id', '=', unitId),
)

/** When the unit was last assessed by others (null: never), and when it was established (null: not known). */
export async function readAssessmentCycleDates(
  db: Reader,
  unitId: string,
): Promise<{lastCompletedOn: Day | null; establishedOn: Day | null}> {
  const [days] = await daysOfUnit(db, {unitId})
  return {lastCompletedOn: days?.completedOn ?? null, establishedOn: days?.openedOn ?? null}
}

export const cycleSteps = withEvents('cycleStep', {
  ...assessmentEventOptions,
  of: 'assessmentId',
  known: ['name'],
  unlogged: ['place', 'ownerId'],
})

/** Lists an assessment's preparation steps by due date. */
export const listAssessmentPreparationSteps = (db: Reader, assessmentId: string): Promise<CycleStepTable[]> =>
  db
    .selectFrom('cycleStep')
    .selectAll()
    .where('assessmentId', '=', assessmentId)
    .orderBy('dueOn')
    .orderBy('place')
    .orderBy('id')
    .execute()

export const findPreparationStep = (
  db: Reader,
  assessmentId: string,
  id: string,
): Promise<CycleStepTable | undefined> =>
  db
    .selectFrom('cycleStep')
    .selectAll()
    .where('assessmentId', '=', assessmentId)
    .where('id', '=', id)
    .executeTakeFirst()

const openSteps = cachedQuery((db: Reader, {unitIds, by}: {unitIds: readonly string[]; by: Day}) =>
  db
    .selectFrom('cycleStep')
    .innerJoin('qualityAssessment', 'qualityAssessment.id', 'cycleStep.assessmentId')
    .selectAll('cycleStep')
    .where('cycleStep.unitId', 'in', unitIds)
    .where('cycleStep.doneOn', 'is', null)
    .where('cycleStep.dueOn', '<=', by)
    .where((eb) => eb.or([eb('qualityAssessment.completedOn', 'is', null), eb('qualityAssessment.onPaper', '=', 1)]))
    .orderBy('cycleStep.dueOn'),
)

/**
 * Lists these audit units' unfinished preparation steps for an external assessment that are due on or before `by`.
 * Steps that the assessment no longer needs are omitted.
 */
export async function listDueCycleSteps(db: Reader, unitIds: readonly string[], by: Day): Promise<CycleStepTable[]> {
  const unticked = unitIds.length === 0 ? [] : await openSteps(db, {unitIds, by})
  const units = [...new Set(unticked.map(({unitId}) => unitId))]
  const assessments = await Promise.all(units.map((unitId) => listUnitAssessments(db, unitId)))
  return unticked.filter((step) => !isPreparationStepDone(step, assessments[units.indexOf(step.unitId)] ?? []))
}

export async function listOpenPreparationStepsByOwner(db: Reader, ownerId: string): Promise<CycleStepTable[]> {
  const own = await db
    .selectFrom('cycleStep')
    .select(['unitId', 'dueOn'])
    .where('ownerId', '=', ownerId)
    .orderBy('dueOn', 'desc')
    .execute()
  const due = await listDueCycleSteps(db, [...new Set(own.map(({unitId}) => unitId))], own[0]?.dueOn ?? '')
  return due.filter((step) => step.ownerId === ownerId)
}

export const deleteCycleSteps = (db: Writer, assessmentId: string) =>
  db.deleteFrom('cycleStep').where('assessmentId', '=', assessmentId).execute()
