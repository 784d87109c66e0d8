// The default wording of the letters that give a permit application's result or explain its delay.
import {linesToBlocks} from '#services/approvals'
import {formatLongThaiDocumentDate, numberedParagraphs, type ServiceCounterLetterSet} from '../counter/paper.ts'
import {matterNumber} from '../matter/matter.ts'
import {hasResultLetter, parseJsonStringList} from './permission.ts'
import type {PermitDelayTable, PermitManualTable, PermitRequestTable} from './tables.ts'

const requestReferenceText = 'คำขอที่ {เลขที่คำขอ} เรื่อง {เรื่องที่ขอ} เมื่อวันที่ {วันที่ยื่นคำขอ} ซึ่ง{หน่วยงานผู้พิจารณา}เป็นผู้พิจารณา'
const appealNoticeText = 'หากไม่เห็นด้วย ท่านอาจอุทธรณ์ตามกฎหมายว่าด้วยวิธีปฏิบัติราชการทางปกครอง หรือยื่นคำขอใหม่ได้'

const requestFacts = (request: PermitRequestTable, {title, agency}: PermitManualTable) => ({
  เลขที่คำขอ: matterNumber(request),
  เรื่องที่ขอ: title,
  วันที่ยื่นคำขอ: formatLongThaiDocumentDate(request.receivedOn),
  หน่วยงานผู้พิจารณา: agency,
  ผู้ยื่นคำขอ: request.applicant,
})

const returnedText = `
  ตามที่ท่านได้ยื่น${requestReferenceText} นั้น จังหวัดขอคืนคำขอ เนื่องจากไม่ได้รับเอกสารต่อไปนี้ภายในวันที่ {กำหนดยื่นเอกสาร}
  {เอกสารที่ขาด}
  จึงเรียนมาเพื่อทราบ ${appealNoticeText}`

const decidedText = `
  ตามที่ท่านได้ยื่น${requestReferenceText} นั้น
  บัดนี้ {หน่วยงานผู้พิจารณา}ได้พิจารณาแล้วเสร็จเมื่อวันที่ {วันที่พิจารณาแล้วเสร็จ} ผลการพิจารณาคือ {ผลการพิจารณา}
  {เหตุผลหรือเงื่อนไข}
  จึงเรียนมาเพื่อทราบ`

export function buildPermitResultLetter(
  request: PermitRequestTable,
  manual: PermitManualTable,
): ServiceCounterLetterSet | null {
  const {decision, decidedOn, toldOn, grounds, supplyBy} = request
  if (!toldOn || !decidedOn || !hasResultLetter(request)) return null
  const head = {on: toldOn, to: request.applicant, letter: request.letter}
  const common = {kind: `permission-${decision}`, optional: requestFacts(request, manual)}
  if (decision === 'returned')
    return {
      ...common,
      heads: [{...head, title: 'คืนคำขอ'}],
      shipped: returnedText,
      required: {
        กำหนดยื่นเอกสาร: formatLongThaiDocumentDate(supplyBy ?? decidedOn),
        เอกสารที่ขาด: numberedParagraphs(parseJsonStringList(request.lacking)),
      },
    }
  const isGranted = decision === 'granted'
  return {
    ...common,
    heads: [{...head, title: 'แจ้งผลการพิจารณาคำขอ'}],
    shipped: isGranted ? decidedText : `${decidedText} ${appealNoticeText}`,
    required: {
      วันที่พิจารณาแล้วเสร็จ: formatLongThaiDocumentDate(decidedOn),
      ผลการพิจารณา: isGranted ? 'อนุญาต' : 'ไม่อนุญาต',
      เหตุผลหรือเงื่อนไข: linesToBlocks(grounds),
    },
  }
}

const delayText = `
  ตามที่ท่านได้ยื่น${requestReferenceText} นั้น
  คำขอดังกล่าวครบกำหนดตามคู่มือสำหรับประชาชนเมื่อวันที่ {วันครบกำหนด} แต่ยังพิจารณาไม่แล้วเสร็จ เนื่องจาก {เหตุที่ล่าช้า} {กำหนดที่คาดว่าจะแล้วเสร็จ}
  จึงเรียนมาเพื่อทราบ และขออภัยในความล่าช้า ทั้งนี้ ได้ส่งสำเนาหนังสือนี้ให้ ก.พ.ร. ทราบด้วยแล้ว
  {ขึ้นหนังสือฉบับที่สอง}
  ด้วยจังหวัดได้รับ${requestReferenceText} และยังพิจารณาไม่แล้วเสร็จตามกำหนด จังหวัดได้แจ้งผู้ยื่นคำขอแล้วตามสิ่งที่ส่งมาด้วย
  จึงเรียนมาเพื่อโปรดทราบ`

export function buildPermitDelayLetters(
  request: PermitRequestTable,
  manual: PermitManualTable,
  delay: PermitDelayTable,
): ServiceCounterLetterSet {
  const {explainedOn: on, letter, secondLetter, why, expectedOn} = delay
  const enclosed = 'สำเนาหนังสือแจ้งผู้ยื่นคำขอ จำนวน 1 ฉบับ'
  return {
    kind: 'permission-delay',
    heads: [
      {title: 'แจ้งเหตุแห่งความล่าช้าในการพิจารณาคำขอ', on, letter, to: request.applicant},
      {title: 'ส่งสำเนาหนังสือแจ้งเหตุแห่งความล่าช้า', on, letter: secondLetter ?? letter, to: 'เลขาธิการ ก.พ.ร.', enclosed},
    ],
    shipped: delayText,
    required: {
      วันครบกำหนด: formatLongThaiDocumentDate(request.dueOn ?? on),
      เหตุที่ล่าช้า: why,
      กำหนดที่คาดว่าจะแล้วเสร็จ: expectedOn ? `คาดว่าจะแล้วเสร็จภายในวันที่ ${formatLongThaiDocumentDate(expectedOn)}` : '',
    },
    optional: requestFacts(request, manual),
  }
}
