import type {Reader} from '#core'
import {actSubject, calendarDuty, sinceLastTime} from '#modules/compliance'
import {assessmentsPath, reportAct, selfKind} from './assessment/assessment.ts'
import {qualityReportForm, selfAssessmentForm} from './resolving-forms.ts'

const assessments = (db: Reader, unitId: string) =>
  db.selectFrom('qualityAssessment').select('id').where('unitId', '=', unitId)

const yearly = {
  owedBy: 'audit-unit',
  keeper: 'chief-auditor',
  record: 'QualityProgramme',
  action: 'correct',
  hears: ['QualityAssessment'],
  facts: sinceLastTime,
  href: () => assessmentsPath,
} as const

export const calendarDuties = [
  calendarDuty({
    ...yearly,
    rule: 'internal-auditors/internal-assessment-yearly',
    subject: actSubject('self-assessment-year', {th: 'การประเมินตนเอง', en: 'internal assessment'}),
    rows: (db, unitId) =>
      assessments(db, unitId)
        .select(['completedOn as day', 'fiscalYear as forYear'])
        .where('kind', '=', selfKind)
        .execute(),
    form: ({fiscalYear}, _, context) => selfAssessmentForm(fiscalYear, context),
    task: 'calendarDuty.task.selfAssessment',
  }),
  calendarDuty({
    ...yearly,
    rule: 'internal-auditors/assessment-results-reported',
    subject: actSubject('quality-report-year', {th: 'การรายงานผลการประเมินคุณภาพ', en: 'report on quality'}),
    rows: async (db, unitId) =>
      (await assessments(db, unitId).select(['fiscalYear', 'reportedOn']).execute()).map(reportAct),
    form: ({fiscalYear}, _, context) => qualityReportForm(fiscalYear, context),
    task: 'calendarDuty.task.qualityReport',
  }),
]
