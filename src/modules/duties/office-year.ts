// Defines the facts about an office's fiscal year that compliance rules check, such as the date on which its ethics
// report was sent. They come from the ethics, openness and PMQA duties.

import type {Reader} from '#core'
import type {Subject} from '#core/rules'
import {defineCalendarDuty} from '#modules/compliance'
import {listDutyYears} from './duty.store.ts'
import {type DutyKind, dutiesPath, dutyItemSubject, dutyPath, dutySubject} from './duty.ts'
import {loadDisclosureComplianceFacts, loadEthicsComplianceFacts, loadPmqaComplianceFacts} from './office-year.store.ts'
import {pmqaRuleSubject} from './pmqa/rule-subject.ts'
import {
  findFormToFixDisclosureBreach,
  findFormToFixEthicsReportBreach,
  findFormToFixGiftPolicyBreach,
  findFormToFixPmqaSubmissionBreach,
} from './resolving-forms.ts'

const subject: Subject = {
  name: 'office-year',
  label: {th: 'ภารกิจประจำปี', en: 'duty of a year'},
  facts: {
    fiscalYearEndsOn: {type: 'date', plan: true, label: {th: 'วันสิ้นปีงบประมาณ', en: 'last day of the fiscal year'}},
    reportsItself: {
      type: 'flag',
      absent: true,
      label: {th: 'จังหวัดส่งรายงานจริยธรรมเอง', en: 'the province reports on ethics itself'},
    },
    ethicsReportSentOn: {type: 'date', label: {th: 'วันที่ส่งรายงานจริยธรรม', en: 'day the report on ethics was sent'}},
    giftPolicyDeclaredOn: {
      type: 'date',
      label: {th: 'วันที่ประกาศนโยบายไม่รับของขวัญ', en: 'day the No Gift Policy was declared'},
    },
    giftReportPublishedOn: {
      type: 'date',
      label: {th: 'วันที่เผยแพร่รายงานการรับของขวัญ', en: 'day the report of gifts was published'},
    },
    disclosureClosesOn: {type: 'date', plan: true, label: {th: 'วันปิดรับข้อมูลที่ต้องเปิดเผย', en: 'day the OIT list closes'}},
    disclosureCompletedOn: {
      type: 'date',
      absent: null,
      label: {th: 'วันที่เผยแพร่ครบทุกข้อ', en: 'day the last item was published'},
    },
    disclosureItemsUnpublished: {
      type: 'int',
      ofEntries: true,
      label: {th: 'จำนวนข้อที่ยังไม่ได้เผยแพร่', en: 'items not published'},
    },
  },
  terms: {},
}

const dutyRuleOptions = (kind: DutyKind) =>
  ({
    owedBy: 'province',
    record: dutySubject,
    action: 'edit',
    columns: {kind},
    keeper: 'hr-head',
    hears: [dutyItemSubject, 'GiftPolicy'],
    rows: (db: Reader, unitId: string) => listDutyYears(db, unitId, kind),
    href: ({fiscalYear}: {fiscalYear: number}) => `${dutiesPath}?year=${fiscalYear}`,
    recordHref: dutyPath,
  }) as const

const giftRule = 'anti-corruption/gift-policy-yearly'
const disclosureRule = 'anti-corruption/disclosure-items-published'

export const yearlyDutyRuleSubjects = [
  defineCalendarDuty({
    ...dutyRuleOptions('ethics'),
    rule: 'civil-service/ethics-report-in-october',
    subject,
    leaves: [giftRule, disclosureRule],
    facts: loadEthicsComplianceFacts,
    form: findFormToFixEthicsReportBreach,
    task: 'calendarDuty.task.ethics',
  }),
  defineCalendarDuty({
    ...dutyRuleOptions('ethics'),
    rule: giftRule,
    subject,
    name: 'gift-policy-year',
    facts: loadEthicsComplianceFacts,
    form: findFormToFixGiftPolicyBreach,
    task: 'calendarDuty.task.giftPolicy',
  }),
  defineCalendarDuty({
    ...dutyRuleOptions('openness'),
    rule: disclosureRule,
    subject,
    name: 'openness-year',
    isJudgedOnDueDate: true,
    facts: loadDisclosureComplianceFacts,
    form: findFormToFixDisclosureBreach,
    task: 'calendarDuty.task.openness',
  }),
  defineCalendarDuty({
    ...dutyRuleOptions('pmqa'),
    rule: 'public-sector-development/pmqa-submitted',
    subject: pmqaRuleSubject.subject,
    name: 'pmqa-year',
    facts: loadPmqaComplianceFacts,
    form: findFormToFixPmqaSubmissionBreach,
    task: 'calendarDuty.task.pmqa',
  }),
]
