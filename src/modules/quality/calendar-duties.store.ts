import type {Reader} from '#core'
import {buildRollingYearlyDutyFacts, defineCalendarDuty, defineSingleActionDutyFacts} from '#modules/compliance'
import {
  assessmentsPath,
  getAssessmentReportDateAndYear,
  qualityRuleIds,
  selfAssessmentKind,
} from './assessment/assessment.ts'
import {findFormToFixQualityReportBreach, findFormToFixSelfAssessmentBreach} from './resolving-forms.ts'

const assessments = (db: Reader, unitId: string) =>
  db.selectFrom('qualityAssessment').select('id').where('unitId', '=', unitId)

const yearly = {
  owedBy: 'audit-unit',
  keeper: 'chief-auditor',
  record: 'QualityProgramme',
  action: 'correct',
  hears: ['QualityAssessment'],
  facts: buildRollingYearlyDutyFacts,
  href: () => assessmentsPath,
} as const

export const calendarDuties = [
  defineCalendarDuty({
    ...yearly,
    rule: qualityRuleIds.selfAssessment,
    subject: defineSingleActionDutyFacts('self-assessment-year', {th: 'การประเมินตนเอง', en: 'internal assessment'}),
    rows: (db, unitId) =>
      assessments(db, unitId)
        .select(['completedOn as day', 'fiscalYear as forYear'])
        .where('kind', '=', selfAssessmentKind)
        .execute(),
    form: ({fiscalYear}, _, context) => findFormToFixSelfAssessmentBreach(fiscalYear, context),
    task: 'calendarDuty.task.selfAssessment',
  }),
  defineCalendarDuty({
    ...yearly,
    rule: qualityRuleIds.report,
    subject: defineSingleActionDutyFacts('quality-report-year', {
      th: 'การรายงานผลการประเมินคุณภาพ',
      en: 'report on quality',
    }),
    rows: async (db, unitId) =>
      (await assessments(db, unitId).select(['fiscalYear', 'reportedOn']).execute()).map(
        getAssessmentReportDateAndYear,
      ),
    form: ({fiscalYear}, _, context) => findFormToFixQualityReportBreach(fiscalYear, context),
    task: 'calendarDuty.task.qualityReport',
  }),
]
