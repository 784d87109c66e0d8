// Tasks about quality: the external assessment and its preparation, and the improvements.

import {type Actor, can, type Deps, hasRole} from '#core'
import {ownAuditUnits} from '#modules/audit'
import {asText} from '#services/briefing'
import {countTask, type ReadTasks, soleItem, type Task} from '#services/tasks'
import {addMonths} from '#thai'
import {awaitingHead, listDraftsToAnswer} from './assessment/assessment.store.ts'
import {assessmentPath, assessmentsPath, isSelf} from './assessment/assessment.ts'
import {stepsDue} from './cycle/cycle.store.ts'
import {unitCycle} from './cycle/unit-cycle.ts'
import {countLateActions, listUnplannedActions} from './improvement/improvement.store.ts'
import {improvementPath, improvementsPath} from './improvement/improvement.ts'

const describeAssessment = (row: {kind: string; fiscalYear: number}) => ({
  key: isSelf(row) ? 'quality.taskAbout.self' : 'quality.taskAbout.external',
  values: {year: row.fiscalYear},
})

export const qualityTasks: ReadTasks = async (deps, {ability, actor}) => {
  const {db, clock} = deps
  const units = await ownAuditUnits(db, ability, 'read', 'ImprovementAction')
  const [unit] = units
  if (!unit) return []
  const today = clock.today()
  // the governor is told when the assessment is due, but its preparation is the unit's own work
  const works = units.filter(({unitId}) => can(ability, 'improve', 'ImprovementAction', {unitId})).map(({id}) => id)
  const headed = units.filter(({unitId}) => can(ability, 'plan', 'ImprovementAction', {unitId})).map(({id}) => id)
  const [warning, steps, next, answers, unplanned, late] = await Promise.all([
    warningOf(deps, actor, unit.id, today),
    stepsDue(db, works, addMonths(today, 1)),
    awaitingHead(db, headed),
    listDraftsToAnswer(db, works),
    listUnplannedActions(db, headed, today),
    countLateActions(db, works, today),
  ])
  return [
    ...warning,
    ...countTask('quality.tile.answers', answers.length, assessmentsPath, {
      items: answers.map((row) => ({about: describeAssessment(row), form: assessmentPath(row.id)})),
    }),
    ...next.map(({id, state, ...row}) => ({
      label: {key: `quality.tile.${state === 'concluded' ? 'report' : 'conclude'}`},
      about: describeAssessment(row),
      href: assessmentPath(id),
      form: `${assessmentPath(id)}/${state === 'concluded' ? 'proposal' : 'conclusion'}`,
    })),
    ...countTask('quality.tile.unplanned', unplanned.length, improvementsPath, {
      items: unplanned.map(({id, remedy}) => ({about: asText(remedy), form: `${improvementPath(id)}/plan`})),
    }),
    ...countTask(
      'quality.tile.steps',
      steps.length,
      steps[0] ? assessmentPath(steps[0].assessmentId) : assessmentsPath,
      {
        dueOn: steps[0]?.dueOn ?? null,
        items: steps.map(({id, assessmentId, name, dueOn}) => ({
          about: asText(name),
          form: `${assessmentPath(assessmentId)}/steps/${id}`,
          dueOn,
        })),
      },
    ),
    ...countTask('quality.tile.late', late.count, improvementsPath, {
      dueOn: late.dueOn,
      ...soleItem(late.count, {about: asText(late.remedy), form: `${improvementPath(late.id)}/follow-ups/new`}),
    }),
  ]
}

/** Returns a task that warns of the next external assessment, starting a year before the due date. */
async function warningOf(deps: Deps, actor: Actor, unitId: string, today: string): Promise<Task[]> {
  const {dueOn, warnOn} = await unitCycle(deps, unitId)
  if (dueOn === null || warnOn === null || today < warnOn) return []
  const over = dueOn < today
  const label = {key: `quality.tile.${over ? 'over' : 'due'}`}
  // The chief audit executive's calendar already shows upcoming legal deadlines.
  const hasCalendarEntry = !over && hasRole(actor, 'chief-auditor')
  return [{label, href: assessmentsPath, tone: over ? 'breached' : 'due', dueOn, hasCalendarEntry}]
}
