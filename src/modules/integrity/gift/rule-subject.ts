import {can, readBatch} from '#core'
import type {Fact, RuleSubject, Subject} from '#core/rules'
import {addDays} from '#thai'
import {selectUnwithdrawnGifts} from './gift.store.ts'
import {
  giftName,
  giftReportingStartDate,
  giftSubject,
  isGiftReportIncomplete,
  listMissingGiftReportDetails,
  requiredGiftReportDetails,
} from './gift.ts'
import {type GiftLaw, loadGiftLaw} from './law.ts'
import type {GiftTable} from './tables.ts'

const defineFact = (type: 'date' | 'flag' | 'number' | 'list', th: string, en: string): Fact => ({
  type,
  label: {th, en},
})

const subject: Subject = {
  name: 'gift-report',
  label: {th: 'รายงานการรับของขวัญ', en: 'report of a gift'},
  facts: {
    valueBaht: defineFact('number', 'มูลค่าของขวัญ (บาท)', 'value of the gift in baht'),
    fromRelative: defineFact('flag', 'ผู้ให้เป็นญาติ', 'the giver is a relative'),
    byFamily: defineFact('flag', 'บุคคลในครอบครัวเป็นผู้รับ', 'received by the family'),
    receivedOn: defineFact('date', 'วันที่ได้รับ หรือวันที่ทราบว่าครอบครัวได้รับ', 'day it was received, or learnt of'),
    reportedOn: defineFact('date', 'วันที่รายงาน', 'day it was reported'),
    itemsMissing: {
      type: 'list',
      values: requiredGiftReportDetails,
      valueKeys: Object.fromEntries(requiredGiftReportDetails.map((name) => [name, `gift.particular.${name}`])),
      label: {th: 'รายการที่ขาดในรายงาน', en: 'what the report lacks'},
    },
    returnOrderedOn: {
      type: 'date',
      absent: null,
      label: {th: 'วันที่สั่งให้ส่งคืนหรือส่งมอบ', en: 'day its return or handing over was ordered'},
    },
    returnedOrHandedOverOn: defineFact('date', 'วันที่ส่งคืนหรือส่งมอบให้หน่วยงาน', 'day it was returned or handed over'),
  },
}

/**
 * Returns the date from which the report's time limit runs. For a gift to a family member that does not say when the
 * official learnt of it, the date is unknown, unless the report was in time even from the day of receipt.
 */
function findKnownStartDate(gift: GiftTable, law: GiftLaw) {
  const {receiver, knownOn, receivedOn, reportedOn} = gift
  const isUnknown =
    receiver !== null &&
    knownOn === null &&
    (gift.completedOn ?? reportedOn) > addDays(receivedOn, law('reportDays', receivedOn))
  return isUnknown ? undefined : giftReportingStartDate(gift)
}

export const giftsRuleSubject: RuleSubject = {
  subject,
  record: giftSubject,
  keeper: 'hr-head',
  secret: true,
  mend: async (id, fact, context) => (await import('./resolving-forms.ts')).findFormToFixGiftBreach(id, fact, context),
  mayMend: (ability, record) => can(ability, 'settle', giftSubject, record),
  async facts(deps, which, on) {
    const {db} = deps
    const law = await loadGiftLaw(deps, db)
    const all = selectUnwithdrawnGifts(db).$if(Boolean(on), (query) => query.where('reportedOn', '<=', on ?? ''))
    return (await readBatch(all, 'id', which)).map((gift) => ({
      id: gift.id,
      label: `${gift.reporter} ${giftName(gift)}`.slice(0, 240),
      unitId: gift.unitId,
      facts: {
        valueBaht: gift.amount / 100,
        fromRelative: gift.giverIs === 'relative',
        byFamily: gift.receiver !== null,
        receivedOn: findKnownStartDate(gift, law),
        // If the report lacked required details, the reporting deadline is checked against the date on which they were
        // supplied.
        reportedOn: gift.completedOn ?? gift.reportedOn,
        itemsMissing: isGiftReportIncomplete(gift) ? listMissingGiftReportDetails(gift) : [],
        returnOrderedOn: gift.ruling === 'kept' ? null : gift.decidedOn,
        returnedOrHandedOverOn: gift.outcome === 'kept' ? null : gift.settledOn,
      },
    }))
  },
}
