// Words the yearly deadlines of auditors and of the annual plan for the Today page.
import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {calculateDutyReminderDays} from '#modules/compliance'
import {addDays, fiscalYearOf} from '#thai'
import {auditorRuleSubject} from '../planning/auditor/auditor.rule-subject.ts'
import {loadAuditorNames} from '../planning/auditor/auditor.store.ts'
import {auditorPath, auditorTrainingHoursRuleId, ethicsAcknowledgementRuleId} from '../planning/auditor/auditor.ts'
import {planRuleSubject} from '../planning/plan/plan.rule-subject.ts'
import {riskAssessmentRuleId} from '../planning/plan/resolving-forms.ts'
import {addFiscalYearToPath} from '../yearly-act.ts'

const auditorDuties: Record<string, {key: string; form: string}> = {
  [ethicsAcknowledgementRuleId]: {key: 'myWork.ethics', form: 'acknowledgement'},
  [auditorTrainingHoursRuleId]: {key: 'myWork.training', form: 'trainings/new'},
}

/** Nobody can acknowledge the code of ethics for another. Training is also the chief audit executive's concern. */
export const auditorSubjectWithDeadlines: RuleSubject = {
  ...auditorRuleSubject,
  owesDeadline: ({ability}, {ruleId, subjectId: id, unitId}) =>
    can(ability, ruleId === ethicsAcknowledgementRuleId ? 'acknowledge' : 'correct', 'Auditor', {id, unitId}),
  async deadlineTask({ruleId, subjectId: id, occurrence, dueOn}, {db, clock}) {
    const duty = auditorDuties[ruleId]
    if (!duty) return {}
    if (dueOn > addDays(clock.today(), calculateDutyReminderDays())) return null
    const year = Number(occurrence) || fiscalYearOf(dueOn)
    const name = (await loadAuditorNames(db, [id])).get(id) ?? ''
    return {
      label: {key: duty.key},
      about: {key: 'myWork.ofAuditor', values: {name, forYear: String(year)}},
      href: auditorPath(id),
      form: addFiscalYearToPath(`${auditorPath(id)}/${duty.form}`, year),
    }
  },
}

export const planSubjectWithDeadlines: RuleSubject = {
  ...planRuleSubject,
  deadlineTask(deadline, deps) {
    const {ruleId, dueOn} = deadline
    if (ruleId !== riskAssessmentRuleId)
      return planRuleSubject.deadlineTask ? planRuleSubject.deadlineTask(deadline, deps) : {}
    if (dueOn > addDays(deps.clock.today(), calculateDutyReminderDays())) return null
    // The assessment is due on the day before the plan's year begins.
    const about = {key: 'calendarDuty.year', values: {year: String(fiscalYearOf(dueOn) + 1)}}
    return {label: {key: 'myWork.riskAssessment'}, about, isAboutPublic: true}
  },
}
