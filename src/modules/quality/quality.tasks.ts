// The undated tasks about quality assessments and their improvements.

import {can} from '#core'
import {listOwnAuditUnits} from '#modules/audit'
import {calculateDutyReminderDays, listRuleDeadlines} from '#modules/compliance'
import {literalMessage} from '#services/briefing'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {addDays, fiscalYearOf} from '#thai'
import {
  listAssessmentDraftsAwaitingResponse,
  listAssessmentsAwaitingChiefAuditor,
} from './assessment/assessment.store.ts'
import {assessmentPath, assessmentsPath, describeAssessment, qualityRuleIds} from './assessment/assessment.ts'
import {listUnplannedImprovements} from './improvement/improvement.store.ts'
import {improvementPath, improvementsPath} from './improvement/improvement.ts'

export const qualityTasks: TaskLoader = async (deps, {ability}) => {
  const {db, clock} = deps
  const today = clock.today()
  const units = await listOwnAuditUnits(db, ability, 'improve', 'ImprovementAction')
  const works = units.map(({id}) => id)
  const headed = units.filter(({unitId}) => can(ability, 'plan', 'ImprovementAction', {unitId})).map(({id}) => id)
  const [awaiting, answers, improvements] = await Promise.all([
    listAssessmentsAwaitingChiefAuditor(db, headed),
    listAssessmentDraftsAwaitingResponse(db, works),
    listUnplannedImprovements(db, headed, today),
  ])
  // Work that is on Today as the deadline of a rule is not repeated here without its date.
  const deadlines =
    awaiting.length + improvements.length > 0 ? await listRuleDeadlines(deps, Object.values(qualityRuleIds)) : []
  const near = deadlines.filter(({dueOn}) => dueOn <= addDays(today, calculateDutyReminderDays()))
  const next = awaiting.filter(({state, fiscalYear}) => {
    const rule = state === 'concluded' ? qualityRuleIds.report : qualityRuleIds.selfAssessment
    return !near.some(({ruleId, dueOn}) => ruleId === rule && fiscalYearOf(dueOn) === fiscalYear)
  })
  const unplanned = improvements.filter(
    ({assessmentId}) =>
      !deadlines.some(({ruleId, subjectId}) => ruleId === qualityRuleIds.improvementPlan && subjectId === assessmentId),
  )
  return [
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
      items: unplanned.map(({id, remedy}) => ({
        about: literalMessage(remedy),
        form: `${improvementPath(id)}/plan`,
        record: id,
      })),
    }),
  ]
}
