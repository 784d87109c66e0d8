import {type RuleSubject, recurringDutyDateFields, type Subject} from '#core/rules'
import {calculateDutyReminderDays, dutyPeriodName, dutyPeriodOnDate, loadRecordStartDates} from '#modules/compliance'
import {addDays, type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {approverMessageKeys, approvers} from '../../approver.ts'
import {planPath} from './annual-audit-plan.ts'
import {
  type AnnualPlanComplianceFacts,
  listAllAnnualPlanIds,
  loadAnnualPlanFacts,
} from './annual-audit-plan-facts.store.ts'
import {findFormToFixAnnualPlanBreach, planCarriedOutRuleId, riskAssessmentRuleId} from './resolving-forms.ts'

export const annualAuditPlanSubject: Subject = {
  name: 'annual-audit-plan',
  label: {th: 'แผนการตรวจสอบประจำปี', en: 'annual internal audit plan'},
  facts: {
    doneOn: recurringDutyDateFields.doneOn,
    fiscalYear: {type: 'int', label: {th: 'ปีงบประมาณของแผน', en: 'fiscal year of the plan'}},
    fiscalYearStartsOn: {
      type: 'date',
      plan: true,
      label: {th: 'วันเริ่มต้นปีงบประมาณของแผน', en: 'first day of the fiscal year of the plan'},
    },
    fiscalYearEndsOn: {
      type: 'date',
      plan: true,
      label: {th: 'วันสิ้นปีงบประมาณของแผน', en: 'last day of the fiscal year of the plan'},
    },
    itemsNotDone: {
      type: 'int',
      ofEntries: true,
      label: {th: 'จำนวนเรื่องตามแผนที่ยังตรวจไม่แล้วเสร็จ', en: 'planned audits not carried out'},
    },
    yearReportedOn: {
      type: 'date',
      label: {th: 'วันที่ผู้ว่าราชการจังหวัดรับทราบรายงานประจำปี', en: 'day the governor noted the annual report'},
    },
    submittedBy: {type: 'date', label: {th: 'วันที่ปรากฏว่าได้เสนอแผนแล้ว', en: 'day by which the plan was submitted'}},
    approvedOn: {type: 'date', label: {th: 'วันที่อนุมัติแผน', en: 'day the plan was approved'}},
    approvedBy: {
      type: 'text',
      values: approvers,
      valueKeys: approverMessageKeys,
      none: true,
      label: {th: 'ผู้อนุมัติแผน', en: 'who approved the plan'},
    },
    riskAssessedOn: {
      type: 'date',
      label: {th: 'วันที่ประเมินความเสี่ยงเพื่อจัดทำแผน', en: 'day the risks were assessed for the plan'},
    },
    longTermPlanExists: {
      type: 'flag',
      label: {th: 'การมีแผนการตรวจสอบระยะยาว', en: 'a long-term audit plan exists'},
    },
    longTermPlanCited: {
      type: 'flag',
      label: {th: 'การอ้างอิงแผนการตรวจสอบระยะยาว', en: 'the long-term audit plan is cited'},
    },
    subjects: {type: 'int', label: {th: 'จำนวนเรื่องในขอบเขตงานตรวจสอบ', en: 'subjects in the audit universe'}},
    subjectsNotScored: {type: 'int', label: {th: 'จำนวนเรื่องที่ยังไม่มีคะแนนความเสี่ยง', en: 'subjects without a risk score'}},
    highRiskLeftOutWithoutReason: {
      type: 'int',
      label: {
        th: 'จำนวนหน่วยรับตรวจที่มีความเสี่ยงสูงซึ่งไม่อยู่ในแผนและไม่ได้ระบุเหตุผล',
        en: 'high-risk auditees left out of the plan without a reason',
      },
    },
  },
}

const singleAct = (doneOn: Day | null | undefined) => [{key: '', name: '', facts: {doneOn}}]

/**
 * Until every area has a score, it is unknown whether the plan covers the high risks. A reason for an omission may still
 * be entered, unless the plan was approved without it. The counts stay known to the office's own rules.
 */
function highRiskCoverage({
  subjects,
  subjectsNotScored,
  highRiskLeftOut,
  isTextApproved,
}: Omit<AnnualPlanComplianceFacts, 'plan' | 'unitName'>) {
  const facts = {
    ...(subjects === 0 && {subjects: undefined}),
    ...(subjectsNotScored > 0 && {subjectsNotScored: undefined}),
    ...(highRiskLeftOut > 0 && !isTextApproved && {highRiskLeftOutWithoutReason: undefined}),
  }
  return [{key: '', name: '', facts}]
}

/** Supplies the facts about annual audit plans to the compliance rules. */
export const planRuleSubject: RuleSubject = {
  subject: annualAuditPlanSubject,
  leaves: ['comptroller-general/annual-plan-approved-in-september', 'comptroller-general/annual-report-made'],
  record: 'AnnualAuditPlan',
  changesBack: true,
  keeper: 'chief-auditor',
  deadlineTask({ruleId, subjectId, dueOn}, {clock}) {
    if (ruleId !== planCarriedOutRuleId) return {}
    if (dueOn > addDays(clock.today(), calculateDutyReminderDays())) return null
    const about = dutyPeriodName(dutyPeriodOnDate({}, dueOn))
    return {label: {key: 'calendarDuty.task.audits'}, about, href: planPath(subjectId), isAboutPublic: true}
  },
  async facts(deps, which, on = null) {
    const rows = await loadAnnualPlanFacts(deps.db, which, on ?? deps.clock.today())
    const {named: beginsOn} = await loadRecordStartDates(deps, annualAuditPlanSubject.name, on)
    // An assessment made in Mukda does not show that a plan approved before the records had none on paper.
    const isLaterAssessment = (approvedOn: Day | null, assessedOn?: Day | null) =>
      beginsOn && approvedOn && assessedOn && approvedOn < beginsOn && beginsOn <= assessedOn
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
        longTermPlanCited: found.longTermPlanCited || (found.isTextApproved ? false : undefined),
        highRiskLeftOutWithoutReason: found.highRiskLeftOut,
        subjects: found.subjects,
        subjectsNotScored: found.subjectsNotScored,
      },
      occurrences: {
        [planCarriedOutRuleId]: singleAct(found.carriedOutOn).map((act) => ({
          ...act,
          opensOn: fiscalYearStart(plan.fiscalYear),
        })),
        [riskAssessmentRuleId]: isLaterAssessment(plan.approvedOn, found.riskAssessedOn)
          ? [{key: '', name: '', facts: {riskAssessedOn: null, doneOn: null}}]
          : singleAct(found.riskAssessedOn),
        'internal-auditors/high-risk-units-planned-or-explained': highRiskCoverage(found),
      },
    }))
  },
  mend: findFormToFixAnnualPlanBreach,
  touchedBy: {
    hears: [
      'RiskAssessment',
      'Auditable',
      'AuditUnit',
      'LongTermAuditPlan',
      'Engagement',
      'AnnualAuditReport',
      'AnnualAuditPlan',
    ],
    ids: listAllAnnualPlanIds,
  },
}
