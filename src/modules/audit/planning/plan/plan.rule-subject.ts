import type {RuleSubject} from '#core/rules'
import {fiscalYearEnd, fiscalYearStart} from '#thai'
import {annualReportsPath} from '../../follow-up/annual-report/annual-report.ts'
import {planPath} from './annual-audit-plan.ts'
import {allPlanIds, planFacts} from './annual-audit-plan-facts.store.ts'
import {annualAuditPlan} from './annual-audit-plan-facts.ts'

const places: Record<string, string> = {
  riskAssessedOn: '#risk',
  subjects: '#risk',
  subjectsNotScored: '#risk',
  longTermPlanCited: '#foundation',
  highRiskLeftOutWithoutReason: '#left-out',
}

/** Annual audit plans, as the rules check them. */
export const planRuleSubject: RuleSubject = {
  subject: annualAuditPlan,
  leaves: ['comptroller-general/annual-plan-approved-in-september', 'comptroller-general/annual-report-made'],
  record: 'AnnualAuditPlan',
  changesBack: true,
  keeper: 'chief-auditor',
  yearsWork: {rule: 'comptroller-general/annual-plan-carried-out', action: 'draft', task: 'calendarDuty.task.audits'},
  async facts({db, clock}, which, on) {
    const rows = await planFacts(db, which, on ?? clock.today())
    return rows.map(({plan, unitName, ...found}) => ({
      id: plan.id,
      unitId: plan.unitId,
      label: `แผนการตรวจสอบประจำปี พ.ศ. ${plan.fiscalYear} ${unitName}`,
      facts: {
        fiscalYear: plan.fiscalYear,
        fiscalYearStartsOn: fiscalYearStart(plan.fiscalYear),
        fiscalYearEndsOn: fiscalYearEnd(plan.fiscalYear),
        itemsNotDone: found.itemsNotDone,
        yearReportedOn: found.yearReportedOn,
        approvedOn: plan.approvedOn,
        approvedBy: plan.approvedBy,
        riskAssessedOn: found.riskAssessedOn,
        longTermPlanExists: found.longTermPlanExists,
        longTermPlanCited: found.longTermPlanCited,
        highRiskLeftOutWithoutReason: found.highRiskLeftOut,
        subjects: found.subjects,
        subjectsNotScored: found.subjectsNotScored,
      },
    }))
  },
  mend: (id, fact) => (fact === 'yearReportedOn' ? annualReportsPath : `${planPath(id)}${places[fact] ?? ''}`),
  touchedBy: {
    hears: ['RiskAssessment', 'Auditable', 'AuditUnit', 'LongTermAuditPlan', 'Engagement', 'AnnualAuditReport'],
    ids: allPlanIds,
  },
}
