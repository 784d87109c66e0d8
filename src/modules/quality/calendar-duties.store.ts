import type {Reader} from '#core'
import {actSubject, calendarDuty, sinceLastTime} from '#modules/compliance'
import {assessmentsPath, selfKind} from './assessment/assessment.ts'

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
    rows: (db, unitId) => assessments(db, unitId).select('completedOn as day').where('kind', '=', selfKind).execute(),
    task: 'calendarDuty.task.selfAssessment',
  }),
  calendarDuty({
    ...yearly,
    rule: 'internal-auditors/assessment-results-reported',
    subject: actSubject('quality-report-year', {th: 'การรายงานผลการประเมินคุณภาพ', en: 'report on quality'}),
    rows: (db, unitId) => assessments(db, unitId).select('reportedOn as day').execute(),
    task: 'calendarDuty.task.qualityReport',
  }),
]
