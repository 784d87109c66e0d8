// The audit unit's yearly duties: the annual plan, the annual report, the charter review and the confirmation of
// independence.

import {
  buildOncePerFiscalYearFacts,
  buildRollingYearlyDutyFacts,
  defineCalendarDuty,
  defineSingleActionDutyFacts,
} from '#modules/compliance'
import {auditPath} from './audit-tabs.ts'
import {annualReportPath, annualReportsPath} from './follow-up/annual-report/annual-report.ts'
import {findFormToFixAnnualReportBreach} from './follow-up/annual-report/resolving-forms.ts'
import {listIndependenceConfirmationDates} from './planning/auditor/auditor.store.ts'
import {auditorsPath, independenceConfirmationRuleId} from './planning/auditor/auditor.ts'
import {findFormToFixIndependenceBreach} from './planning/auditor/resolving-forms.ts'
import {listCharterApprovalsAndReviews, listChartersWithReviews} from './planning/charter/audit-charter.store.ts'
import {charterReviewRuleId, chartersPath} from './planning/charter/audit-charter.ts'
import {findFormToFixCharterReviewBreach} from './planning/charter/resolving-forms.ts'
import {annualPlanApprovalKindName, planPath} from './planning/plan/annual-audit-plan.ts'
import {annualAuditPlanSubject} from './planning/plan/plan.rule-subject.ts'
import {findFormToFixPlanApprovalBreach} from './planning/plan/resolving-forms.ts'

const unitDutyDefaults = {owedBy: 'audit-unit', keeper: 'chief-auditor'} as const

const plan = defineCalendarDuty({
  ...unitDutyDefaults,
  rule: 'comptroller-general/annual-plan-approved-in-september',
  subject: annualAuditPlanSubject,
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
          .where('matter', '=', annualPlanApprovalKindName)
          .where('decision.state', '<>', 'withdrawn')
          .as('proposedOn'),
      )
      .where('unitId', '=', unitId)
      .execute(),
  facts: ({startsOn, row}) => ({
    fiscalYearStartsOn: startsOn,
    approvedOn: row?.approvedOn ?? null,
    // A plan that was approved on paper and entered later has no submission date. It cannot have been submitted after
    // it was approved, so the approval date is used instead.
    submittedBy: [row?.proposedOn, row?.approvedOn].filter(Boolean).sort()[0] ?? null,
  }),
  href: ({fiscalYear}) => `${auditPath}?year=${fiscalYear}`,
  form: ({fiscalYear}, _, context) => findFormToFixPlanApprovalBreach(fiscalYear, context),
  recordHref: planPath,
  task: 'calendarDuty.task.auditPlan',
})

const report = defineCalendarDuty({
  ...unitDutyDefaults,
  rule: 'comptroller-general/annual-report-made',
  subject: {...annualAuditPlanSubject, label: {th: 'รายงานผลการตรวจสอบประจำปี', en: 'annual audit report'}},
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
  form: ({fiscalYear}, _, context) => findFormToFixAnnualReportBreach(fiscalYear, context),
  recordHref: annualReportPath,
  task: 'calendarDuty.task.auditReport',
})

const charter = defineCalendarDuty({
  ...unitDutyDefaults,
  rule: charterReviewRuleId,
  subject: defineSingleActionDutyFacts('charter-year', {th: 'การทบทวนกฎบัตร', en: 'review of the charter'}),
  record: 'AuditCharter',
  action: 'propose',
  rows: async (db, unitId) => listCharterApprovalsAndReviews(await listChartersWithReviews(db, unitId)),
  facts: buildOncePerFiscalYearFacts,
  href: () => chartersPath,
  form: ({fiscalYear}, _, context) => findFormToFixCharterReviewBreach(fiscalYear, context),
  task: 'calendarDuty.task.charter',
})

const independence = defineCalendarDuty({
  ...unitDutyDefaults,
  rule: independenceConfirmationRuleId,
  subject: defineSingleActionDutyFacts('independence-year', {
    th: 'การยืนยันความเป็นอิสระ',
    en: 'confirmation of independence',
  }),
  record: 'AuditUnit',
  action: 'confirm',
  rows: listIndependenceConfirmationDates,
  facts: buildRollingYearlyDutyFacts,
  href: () => auditorsPath,
  form: ({fiscalYear}, _, context) => findFormToFixIndependenceBreach(fiscalYear, context),
  task: 'calendarDuty.task.independence',
})

export const calendarDuties = [plan, report, charter, independence]
