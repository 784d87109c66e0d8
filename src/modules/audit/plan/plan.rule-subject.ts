import type {RuleSubject} from '#core/rules'
import {fiscalYearStart} from '#thai'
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
  record: 'AnnualAuditPlan',
  keeper: 'chief-auditor',
  async facts({db}, which) {
    const rows = await planFacts(db, which)
    return rows.map(({plan, unitName, ...found}) => ({
      id: plan.id,
      unitId: plan.unitId,
      label: `แผนการตรวจสอบประจำปี พ.ศ. ${plan.fiscalYear} ${unitName}`,
      facts: {
        fiscalYear: plan.fiscalYear,
        fiscalYearStartsOn: fiscalYearStart(plan.fiscalYear),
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
  mend: (id, fact) => `${planPath(id)}${places[fact] ?? ''}`,
  touchedBy: {hears: ['RiskAssessment', 'Auditable', 'AuditUnit', 'LongTermAuditPlan'], ids: allPlanIds},
}
