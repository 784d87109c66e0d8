// The audit unit's yearly duties: the annual plan, the annual report, the charter review and the confirmation of
// independence.

import {actSubject, calendarDuty, oncePerPeriod, sinceLastTime} from '#modules/compliance'
import {auditPath} from './audit-tabs.ts'
import {annualReportPath, annualReportsPath} from './follow-up/annual-report/annual-report.ts'
import {annualReportForm} from './follow-up/annual-report/resolving-forms.ts'
import {confirmationActs} from './planning/auditor/auditor.store.ts'
import {auditorsPath, independenceRule} from './planning/auditor/auditor.ts'
import {confirmationForm} from './planning/auditor/resolving-forms.ts'
import {charterActs, editionsWithReviews} from './planning/charter/audit-charter.store.ts'
import {chartersPath, reviewRule} from './planning/charter/audit-charter.ts'
import {reviewForm} from './planning/charter/resolving-forms.ts'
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
    // A plan recorded from paper has no submission date, so its approval date serves as the latest possible submission
    // date.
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
  rule: reviewRule,
  subject: actSubject('charter-year', {th: 'การทบทวนกฎบัตร', en: 'review of the charter'}),
  record: 'AuditCharter',
  action: 'propose',
  rows: async (db, unitId) => charterActs(await editionsWithReviews(db, unitId)),
  facts: oncePerPeriod,
  href: () => chartersPath,
  form: ({fiscalYear}, _, context) => reviewForm(fiscalYear, context),
  task: 'calendarDuty.task.charter',
})

const independence = calendarDuty({
  ...ofUnit,
  rule: independenceRule,
  subject: actSubject('independence-year', {th: 'การยืนยันความเป็นอิสระ', en: 'confirmation of independence'}),
  record: 'AuditUnit',
  action: 'confirm',
  rows: confirmationActs,
  facts: sinceLastTime,
  href: () => auditorsPath,
  form: ({fiscalYear}, _, context) => confirmationForm(fiscalYear, context),
  task: 'calendarDuty.task.independence',
})

export const calendarDuties = [plan, report, charter, independence]
