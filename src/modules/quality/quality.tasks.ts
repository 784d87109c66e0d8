// Tasks about quality: the external assessment and its preparation, and the improvements.

import {type Actor, can, type Deps, hasRole} from '#core'
import {listOwnAuditUnits} from '#modules/audit'
import {literalMessage} from '#services/briefing'
import {buildSummaryTask, buildTaskItemsIfSingle, type Task, type TaskLoader} from '#services/tasks'
import {addMonths} from '#thai'
import {
  listAssessmentDraftsAwaitingResponse,
  listAssessmentsAwaitingChiefAuditor,
} from './assessment/assessment.store.ts'
import {assessmentPath, assessmentsPath, isSelfAssessment} from './assessment/assessment.ts'
import {listDueCycleSteps} from './cycle/cycle.store.ts'
import {loadAssessmentCycle} from './cycle/unit-cycle.ts'
import {countLateImprovements, listUnplannedImprovements} from './improvement/improvement.store.ts'
import {improvementPath, improvementsPath} from './improvement/improvement.ts'

const describeAssessment = (row: {kind: string; fiscalYear: number}) => ({
  key: isSelfAssessment(row) ? 'quality.taskAbout.self' : 'quality.taskAbout.external',
  values: {year: row.fiscalYear},
})

export const qualityTasks: TaskLoader = async (deps, {ability, actor}) => {
  const {db, clock} = deps
  const units = await listOwnAuditUnits(db, ability, 'read', 'ImprovementAction')
  const [unit] = units
  if (!unit) return []
  const today = clock.today()
  // the governor is told when the assessment is due, but its preparation is the unit's own work
  const works = units.filter(({unitId}) => can(ability, 'improve', 'ImprovementAction', {unitId})).map(({id}) => id)
  const headed = units.filter(({unitId}) => can(ability, 'plan', 'ImprovementAction', {unitId})).map(({id}) => id)
  const [warning, steps, next, answers, unplanned, late] = await Promise.all([
    buildCycleWarning(deps, actor, unit.id, today),
    listDueCycleSteps(db, works, addMonths(today, 1)),
    listAssessmentsAwaitingChiefAuditor(db, headed),
    listAssessmentDraftsAwaitingResponse(db, works),
    listUnplannedImprovements(db, headed, today),
    countLateImprovements(db, works, today),
  ])
  return [
    ...warning,
    ...buildSummaryTask('quality.tile.answers', answers.length, assessmentsPath, {
      items: answers.map((row) => ({about: describeAssessment(row), form: assessmentPath(row.id)})),
    }),
    ...next.map(({id, state, ...row}) => ({
      label: {key: `quality.tile.${state === 'concluded' ? 'report' : 'conclude'}`},
      about: describeAssessment(row),
      href: assessmentPath(id),
      form: `${assessmentPath(id)}/${state === 'concluded' ? 'proposal' : 'conclusion'}`,
    })),
    ...buildSummaryTask('quality.tile.unplanned', unplanned.length, improvementsPath, {
      items: unplanned.map(({id, remedy}) => ({about: literalMessage(remedy), form: `${improvementPath(id)}/plan`})),
    }),
    ...buildSummaryTask(
      'quality.tile.steps',
      steps.length,
      steps[0] ? assessmentPath(steps[0].assessmentId) : assessmentsPath,
      {
        dueOn: steps[0]?.dueOn ?? null,
        items: steps.map(({id, assessmentId, name, dueOn}) => ({
          about: literalMessage(name),
          form: `${assessmentPath(assessmentId)}/steps/${id}`,
          dueOn,
        })),
      },
    ),
    ...buildSummaryTask('quality.tile.late', late.count, improvementsPath, {
      dueOn: late.dueOn,
      ...buildTaskItemsIfSingle(late.count, {
        about: literalMessage(late.remedy),
        form: `${improvementPath(late.id)}/follow-ups/new`,
      }),
    }),
  ]
}

/** Returns a task that warns of the next external assessment, starting a year before the due date. */
async function buildCycleWarning(deps: Deps, actor: Actor, unitId: string, today: string): Promise<Task[]> {
  const {dueOn, warnOn} = await loadAssessmentCycle(deps, unitId)
  if (dueOn === null || warnOn === null || today < warnOn) return []
  const over = dueOn < today
  const label = {key: `quality.tile.${over ? 'over' : 'due'}`}
  // The chief audit executive's calendar already shows upcoming legal deadlines.
  const hasCalendarEntry = !over && hasRole(actor, 'chief-auditor')
  return [{label, href: assessmentsPath, tone: over ? 'breached' : 'due', dueOn, hasCalendarEntry}]
}
