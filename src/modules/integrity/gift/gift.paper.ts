// The memorandum in which an official reports a gift.
import {can, type Reader, translator} from '#core'
import {cell, type DocumentBlock, type DocumentBody, figure, memo, nameLine} from '#services/approvals'
import {type EditableDocument, rewordedBody, shippedBody} from '#services/documents'
import {type Day, formatBaht, formatDay} from '#thai'
import {isChangeable, rulingsOf} from './gift.actions.ts'
import {giftById, gifts} from './gift.store.ts'
import {giftName, giftPath, giftReportName, giftSubject, itemsOf, policySubject} from './gift.ts'
import type {GiftLaw} from './law.ts'
import type {GiftTable} from './tables.ts'

const thai = translator('th')
const long = (day: Day) => formatDay(day, 'th', 'long')
const joinTexts = (...texts: (string | null | false)[]) => texts.filter(Boolean).join(' ')

function shippedReport(gift: GiftTable) {
  const {reporter, post, agency, receiver, relation, knownOn, giver, giverAddress} = gift
  const table: DocumentBlock = {
    kind: 'table',
    head: [cell('ของขวัญที่ได้รับ'), cell('ประเภท'), figure('มูลค่าโดยประมาณ (บาท)')],
    rows: [
      ...itemsOf(gift).map(({what, kind, value}) => [
        cell(what),
        cell(thai(`gift.kind.${kind}`)),
        figure(formatBaht(value)),
      ]),
      [cell('รวม'), cell(''), figure(formatBaht(gift.amount))],
    ],
  }
  return shippedBody({
    kind: giftReportName,
    unitId: gift.unitId,
    shipped: `
      ข้าพเจ้า {ผู้รายงาน} {ตำแหน่งและสังกัด} ขอรายงานว่า{ผู้รับของขวัญ} ได้รับของขวัญจาก {ผู้ให้} ({ฐานะของผู้ให้}) {ที่อยู่ผู้ให้} เมื่อวันที่ {วันที่ได้รับ} {วันที่ทราบ} ดังนี้
      {รายการของขวัญ}
      เหตุผลที่รับของขวัญ {เหตุผล}
      จึงเรียนมาเพื่อโปรดพิจารณา`,
    required: {
      ผู้รายงาน: reporter,
      ตำแหน่งและสังกัด: joinTexts(post && `ตำแหน่ง ${post}`, agency && `สังกัด ${agency}`),
      ผู้รับของขวัญ: receiver ? ` ${receiver} ซึ่งมีความสัมพันธ์เป็น${relation}ของข้าพเจ้า` : 'ข้าพเจ้า',
      ผู้ให้: giver,
      ฐานะของผู้ให้: thai(`gift.giverIs.${gift.giverIs}`),
      วันที่ได้รับ: long(gift.receivedOn),
      วันที่ทราบ: knownOn ? `ซึ่งข้าพเจ้าทราบเมื่อวันที่ ${long(knownOn)}` : '',
      รายการของขวัญ: [table],
      เหตุผล: gift.occasion,
    },
    optional: {ที่อยู่ผู้ให้: giverAddress ? `ที่อยู่ ${giverAddress}` : ''},
  })
}

/** Returns the body of a report. A default applies only to reports that are made later, and not to those from paper. */
export async function giftReportBody(db: Reader, gift: GiftTable): Promise<DocumentBody> {
  const {document, wording} = shippedReport(gift)
  if (gift.accountId === null) return document
  return (await rewordedBody(db, wording, gift.id, {firstEditionId: gift.id})) ?? document
}

export const editableGiftReport: EditableDocument = {
  name: giftReportName,
  async requireAuthor(_, db, {ability}, id) {
    const gift = await gifts.require(db, ability, id, 'report')
    const {unitId} = gift
    // Every official writes these reports, but only HR chooses the wording of everybody else's.
    const isHr = can(ability, 'propose', policySubject, {unitId})
    return {
      record: {subject: giftSubject, subjectId: id, unitId},
      href: `${giftPath(id)}/print`,
      stage: isChangeable(gift) && gift.accountId !== null ? 'draft' : 'frozen',
      checkText: (_text, asDefault) => (asDefault && !isHr ? [{key: 'gift.problem.defaultByHr'}] : []),
    }
  },
  async draft(_, db, id) {
    const gift = await giftById(db, id)
    const names = [gift.reporter, gift.giver, gift.receiver ?? [], itemsOf(gift).map(({what}) => what)].flat()
    return {title: giftName(gift), wording: shippedReport(gift).wording, names, takesUrgency: true}
  },
}

/** The report in the order of the regulation's own form, with the decision under it. */
export function giftSheet(
  gift: GiftTable,
  {office, governor, deciderPost}: {office: string; governor: string; deciderPost: string[]},
  law: GiftLaw,
  decider: string | null,
  document: DocumentBody,
) {
  const {reporter, post, agency, ruling, outcome, settledOn} = gift
  const to = gift.ofGovernor === 1 ? (gift.sentUpTo ?? thai('gift.aboveGovernor')) : governor
  const title = `รายงานรายละเอียดข้อเท็จจริงเกี่ยวกับการรับของขวัญ${gift.state === 'withdrawn' ? ' (ถอนรายงานแล้ว)' : ''}`
  return {
    ...memo({title, day: gift.reportedOn, to, from: agency ?? office, document, letter: gift.sentUpLetter}),
    back: giftPath(gift.id),
    signature: [`(${reporter})`, ...(post && post !== reporter ? [post] : [])],
    ruling: ruling
      ? joinTexts(thai(`gift.ruling.${ruling}`), gift.rulingWords)
      : rulingsOf(gift, law)
          .map((each) => `(${'\u00a0'.repeat(3)}) ${thai(`gift.ruling.${each}`)}`)
          .join(' '),
    decider: gift.decidedOn
      ? [`(${gift.decidedByName})`, ...deciderPost, long(gift.decidedOn)]
      : [nameLine(decider), to],
    outcome:
      outcome &&
      settledOn &&
      joinTexts(thai(`gift.outcome.${outcome}`), `เมื่อวันที่ ${long(settledOn)}`, gift.settledWords),
  }
}
