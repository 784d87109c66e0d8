import {can} from '#core'
import type {RuleSubject, Subject} from '#core/rules'
import {pluckIds} from '#lib'
import {fiscalYearOf, fiscalYearStart} from '#thai'
import {hasTargets, sumIndicatorWeights} from '../indicator/indicator.ts'
import {findFormToFixAgreementBreach} from '../resolving-forms.store.ts'
import {loadAgreementsForRuleCheck, loadIndicatorsForRuleCheck} from './agreement.store.ts'
import {agreementSubject, agreementTitle} from './agreement.ts'

const agreementFacts: Subject = {
  name: 'performance-agreement',
  label: {th: 'คำรับรองการปฏิบัติราชการ', en: 'performance agreement'},
  facts: {
    scale: {type: 'text', label: {th: 'เกณฑ์การให้คะแนน', en: 'scale of the scores'}},
    weightsTotal: {type: 'number', label: {th: 'น้ำหนักรวมของตัวชี้วัด', en: 'total weight of the indicators'}},
    indicators: {type: 'int', ofEntries: true, label: {th: 'จำนวนตัวชี้วัด', en: 'indicators'}},
    indicatorsWithoutTargets: {
      type: 'int',
      ofEntries: true,
      atMost: 'indicators',
      label: {th: 'จำนวนตัวชี้วัดที่ยังไม่มีเป้าหมายตามเกณฑ์', en: 'indicators without targets on the scale'},
    },
    signedOn: {type: 'date', label: {th: 'วันที่ลงนามครบสองฝ่าย', en: 'day both sides had signed'}},
    fiscalYearStartsOn: {
      type: 'date',
      plan: true,
      label: {th: 'วันเริ่มปีงบประมาณ', en: 'first day of the fiscal year'},
    },
  },
}

/**
 * Supplies performance agreements to the compliance rules. An agreement for a future fiscal year is checked only once
 * it has been submitted for signature. A check as of another date still uses the agreement's current indicators.
 */
export const agreementRuleSubject: RuleSubject = {
  subject: agreementFacts,
  record: agreementSubject,
  keeper: 'hr-head',
  async facts({db, clock}, which, on = null) {
    const begun = fiscalYearOf(on ?? clock.today())
    const rows = await loadAgreementsForRuleCheck(db, which, {begun, past: on !== null})
    const indicators = await loadIndicatorsForRuleCheck(db, pluckIds(rows))
    return rows.map((row) => {
      const own = indicators.get(row.id) ?? []
      const facts = {
        scale: row.scale,
        // Weights are summed as whole hundredths of a percent and divided afterwards, because adding floats would not
        // give exact totals such as 99.99.
        weightsTotal: sumIndicatorWeights(own) / 100,
        indicators: own.length,
        indicatorsWithoutTargets: own.filter((each) => !hasTargets(each, row.scale)).length,
        signedOn: row.signedOn,
        fiscalYearStartsOn: fiscalYearStart(row.fiscalYear),
      }
      return {id: row.id, unitId: row.unitId, label: agreementTitle(row), facts}
    })
  },
  mend: findFormToFixAgreementBreach,
  mayMend: (ability, record) => can(ability, 'draft', agreementSubject, record),
}
