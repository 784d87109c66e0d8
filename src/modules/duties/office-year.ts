// The office in a fiscal year as the rules see it: the year of ethics and that of openness each tell their part.

import {can} from '#core'
import type {RuleSubject, Subject} from '#core/rules'
import {lazy} from '#lib'
import {dutyPath, dutySubject, itemSubject} from './duty.ts'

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
    disclosureItemsUnpublished: {
      type: 'int',
      label: {th: 'จำนวนข้อที่ไม่ได้เผยแพร่ทันกำหนด', en: 'items not published in time'},
    },
  },
  terms: {},
}

export const yearRuleSubject: RuleSubject = {
  subject,
  record: dutySubject,
  keeper: 'hr-head',
  mend: dutyPath,
  // The years of ethics and of openness have the same keepers.
  mayMend: (ability, record) => can(ability, 'edit', dutySubject, {...record, kind: 'ethics'}),
  facts: lazy(async () => (await import('./office-year.store.ts')).yearFacts),
  touchedBy: {
    hears: [dutySubject, itemSubject, 'GiftPolicy'],
    ids: lazy(async () => (await import('./office-year.store.ts')).yearsToEvaluate),
  },
}
