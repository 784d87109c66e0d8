// What an audit unit owes every year.

import {actSubject, calendarDuty, oncePerPeriod, sinceLastTime} from '#modules/compliance'
import {auditPath} from './audit-tabs.ts'
import {annualReportPath, annualReportsPath} from './follow-up/annual-report/annual-report.ts'
import {annualReportForm} from './follow-up/annual-report/resolving-forms.ts'
import {auditorsPath} from './planning/auditor/auditor.ts'
import {chartersPath} from './planning/charter/audit-charter.ts'
import {planMatter, planPath} from './planning/plan/annual-audit-plan.ts'
import {annualAuditPlan} from './planning/plan/plan.rule-subject.ts'
import {planApprovalForm} from './planning/plan/resolving-forms.ts'

const ofUnit = {owedBy: 'audit-unit', keeper: 'chief-auditor'} as const

const plan = calendarDuty({
  ...ofUnit,
  rule: 'comptroller-general/annual-plan-approved-in-september',
  subject: annualAuditPlan,
  name: 'audit-plan-year',
  record: 'AnnualAuditPlan',
  action: 'draft',
  rows: (db, unitId) =>
    db
      .selectFrom('annualAuditPlan')
      .select(['id', 'fiscalYear', 'approvedOn'])
      .select(({selectFrom}) =>
        selectFrom('decision')
          .select(({fn}) => fn.min('proposedOn').as('day'))
          .where('subject', '=', 'AnnualAuditPlan')
          .whereRef('subjectId', '=', 'annualAuditPlan.id')
          .where('matter', '=', planMatter)
          .where('decision.state', '<>', 'withdrawn')
          .as('proposedOn'),
      )
      .where('unitId', '=', unitId)
      .execute(),
  facts: ({startsOn, row}) => ({
    fiscalYearStartsOn: startsOn,
    approvedOn: row?.approvedOn ?? null,
    // of a plan from paper it is only known that it was submitted by the day of its approval
    submittedBy: [row?.proposedOn, row?.approvedOn].filter(Boolean).sort()[0] ?? null,
  }),
  href: ({fiscalYear}) => `${auditPath}?year=${fiscalYear}`,
  form: ({fiscalYear}, _, context) => planApprovalForm(fiscalYear, context),
  recordHref: planPath,
  task: 'calendarDuty.task.auditPlan',
})

const report = calendarDuty({
  ...ofUnit,
  rule: 'comptroller-general/annual-report-made',
  subject: {...annualAuditPlan, label: {th: 'รายงานผลการตรวจสอบประจำปี', en: 'annual audit report'}},
  name: 'audit-report-year',
  record: 'AnnualAuditReport',
  action: 'draft',
  rows: (db, unitId) =>
    db.selectFrom('annualAuditReport').select(['id', 'fiscalYear', 'notedOn']).where('unitId', '=', unitId).execute(),
  facts: ({endsOn, row}) => ({
    fiscalYearEndsOn: endsOn,
    yearReportedOn: row?.notedOn ?? null,
    doneOn: row?.notedOn ?? null,
  }),
  href: () => annualReportsPath,
  form: ({fiscalYear}, _, context) => annualReportForm(fiscalYear, context),
  recordHref: annualReportPath,
  task: 'calendarDuty.task.auditReport',
})

const charter = calendarDuty({
  ...ofUnit,
  rule: 'comptroller-general/charter-reviewed-yearly',
  subject: actSubject('charter-year', {th: 'การทบทวนกฎบัตร', en: 'review of the charter'}),
  record: 'AuditCharter',
  action: 'propose',
  rows(db, unitId) {
    const editions = db.selectFrom('auditCharter').select('auditCharter.id').where('unitId', '=', unitId)
    const reviews = editions.innerJoin('auditCharterReview as review', 'review.charterId', 'auditCharter.id')
    return editions.select('approvedOn as day').unionAll(reviews.select('review.reviewedOn as day')).execute()
  },
  facts: oncePerPeriod,
  href: () => chartersPath,
  task: 'calendarDuty.task.charter',
})

const independence = calendarDuty({
  ...ofUnit,
  rule: 'internal-auditors/independence-confirmed-yearly',
  subject: actSubject('independence-year', {th: 'การยืนยันความเป็นอิสระ', en: 'confirmation of independence'}),
  record: 'AuditUnit',
  action: 'confirm',
  rows: (db, unitId) =>
    db
      .selectFrom('independenceConfirmation')
      .select(['id', 'confirmedOn as day'])
      .where('unitId', '=', unitId)
      .execute(),
  facts: sinceLastTime,
  href: () => auditorsPath,
  task: 'calendarDuty.task.independence',
})

export const calendarDuties = [plan, report, charter, independence]
