// The default wording of a consumer dispute's letters, and the details of the parties and the purchase that all its
// documents print.
import {translator} from '#core'
import {linesToBlocks} from '#services/approvals'
import {markRestrictedPassage} from '#services/documents'
import {type Day, formatBaht} from '#thai'
import {
  dottedFillInLine,
  formatLongThaiDocumentDate,
  labelledValuesBlock,
  type ServiceCounterLetterSet,
} from '../counter/paper.ts'
import {matterNumber} from '../matter/matter.ts'
import type {DisputeWithMatterNumber} from './consumer.store.ts'
import type {MediationTable} from './tables.ts'

const thai = translator('th')
const subCommittee = 'คณะอนุกรรมการคุ้มครองผู้บริโภคประจำจังหวัด'

/**
 * The placeholder for the buyer's name in a record that the buyer signs. If the name may not be printed, a dotted line
 * is left to fill in by hand.
 */
export const buyerNamePlaceholder = markRestrictedPassage('buyer', dottedFillInLine)

/**
 * The placeholder for the petitioner's name in a letter. If the name may not be printed, the matter's number appears
 * instead.
 */
const petitioner = (row: DisputeWithMatterNumber) =>
  markRestrictedPassage('petitioner', `ผู้ร้อง เรื่องที่ ${matterNumber(row)}`)

export const buildDisputePartyDetails = (row: DisputeWithMatterNumber) => ({
  ผู้บริโภค: buyerNamePlaceholder,
  ผู้ประกอบธุรกิจ: row.firmName,
  เลขประจำตัวผู้เสียภาษี: row.firmTaxNumber,
  ที่อยู่ผู้ประกอบธุรกิจ: row.firmAddress,
  สินค้าหรือบริการ: row.goods,
})

export const complaintDetailsBlock = (row: DisputeWithMatterNumber, name = buyerNamePlaceholder) =>
  labelledValuesBlock({
    ...buildDisputePartyDetails(row),
    ผู้บริโภค: name,
    วันที่ซื้อหรือทำสัญญา: row.boughtOn && formatLongThaiDocumentDate(row.boughtOn),
    ราคา: row.price === null ? null : `${formatBaht(row.price)} บาท`,
    วิธีชำระเงิน: row.paidBy,
    ความเสียหาย: row.damage,
    ความประสงค์: row.wish,
    พยานหลักฐาน: row.evidence,
  })

const receiptSentence = (from: string) => `ศูนย์ดำรงธรรมจังหวัดได้รับเรื่องร้องทุกข์${from} เมื่อวันที่ {วันที่รับเรื่อง} กรณี {สินค้าหรือบริการ}`

const commonFacts = (row: DisputeWithMatterNumber) => ({
  วันที่รับเรื่อง: formatLongThaiDocumentDate(row.receivedOn),
  สินค้าหรือบริการ: row.goods,
  ผู้ประกอบธุรกิจ: row.firmName,
  ความประสงค์ของผู้บริโภค: row.wish,
})

export const buildEvidenceRequestLetter = (row: DisputeWithMatterNumber, on: Day): ServiceCounterLetterSet => ({
  kind: 'consumer-evidence',
  heads: [{title: 'ขอให้ส่งพยานหลักฐานเพิ่มเติม', on, to: petitioner(row), letter: row.evidenceLetter}],
  shipped: `
    ตามที่${receiptSentence('ของท่าน')} นั้น จังหวัดขอให้ท่านชี้แจงข้อเท็จจริงหรือส่งพยานหลักฐานเพิ่มเติม ดังนี้
    {พยานหลักฐานที่ขอ}
    จึงเรียนมาเพื่อโปรดส่งให้ศูนย์ดำรงธรรมจังหวัดโดยเร็ว`,
  required: {พยานหลักฐานที่ขอ: linesToBlocks(row.evidenceWanted)},
  optional: commonFacts(row),
})

const invitation = (from: string, bring: string) => `
  ด้วย${receiptSentence(from)} โดยผู้บริโภคมีความประสงค์ ดังนี้ {ความประสงค์ของผู้บริโภค}
  จังหวัดขอเชิญท่านร่วมการไกล่เกลี่ย ในวันที่ {วันนัด} เวลา {เวลานัด} น. ณ {สถานที่} โดยโปรดนำ${bring}มาด้วย ทั้งนี้ การไกล่เกลี่ยเป็นไปโดยสมัครใจและเป็นการลับ
  จึงเรียนมาเพื่อโปรดเข้าร่วมตามวัน เวลา และสถานที่ดังกล่าว`

/** Proposes whom a letter to a business addresses. A letter is addressed to a person or a position, never to a shop. */
function proposeBusinessAddressee(firmName: string): string {
  if (/^(นาย|นาง|น\.ส\.|เจ้าของ|ผู้จัดการ|กรรมการ|หุ้นส่วนผู้จัดการ)/.test(firmName)) return firmName
  if (/^(บริษัท|บจก|บมจ)/.test(firmName)) return `กรรมการผู้จัดการ ${firmName}`
  return `${/^(ห้างหุ้นส่วน|หจก)/.test(firmName) ? 'หุ้นส่วนผู้จัดการ' : 'เจ้าของหรือผู้จัดการ'} ${firmName}`
}

/** @param issuedTo the addressee that was proposed when the invitation went out. Earlier releases used the bare name. */
export function buildMediationInvitationLetters(
  row: DisputeWithMatterNumber,
  on: Day,
  meeting: MediationTable,
  issuedTo?: string,
): ServiceCounterLetterSet {
  const {round, plannedOn, beginsAt, venue, letter, secondLetter} = meeting
  const head = (to: string) => ({title: `ขอเชิญร่วมการไกล่เกลี่ยข้อพิพาท ครั้งที่ ${round}`, on, to, letter})
  return {
    kind: 'mediation-invitation',
    heads: [
      head(issuedTo === row.firmName ? issuedTo : proposeBusinessAddressee(row.firmName)),
      {...head(petitioner(row)), letter: secondLetter ?? letter},
    ],
    shipped: `
      ${invitation('จากผู้บริโภค', 'เอกสารที่เกี่ยวข้องและหนังสือมอบอำนาจ (ถ้ามี) ')}
      {ขึ้นหนังสือฉบับที่สอง}
      ${invitation('ของท่านเกี่ยวกับ {ผู้ประกอบธุรกิจ}', 'บัตรประจำตัวประชาชนและพยานหลักฐาน')}`,
    required: {วันนัด: formatLongThaiDocumentDate(plannedOn), เวลานัด: beginsAt.replace(':', '.'), สถานที่: venue},
    optional: commonFacts(row),
  }
}

const unsettled = '{การไกล่เกลี่ยที่ผ่านมา} เรื่องไม่เป็นที่ยุติ เนื่องจาก{เหตุที่ไม่ยุติ}'

export function buildDisputeReferralLetters(
  row: DisputeWithMatterNumber,
  on: Day,
  meetings: MediationTable[],
): ServiceCounterLetterSet {
  const {letter} = row
  const days = meetings.flatMap(({heldOn}) => (heldOn ? `วันที่ ${formatLongThaiDocumentDate(heldOn)}` : []))
  const tried = days.length > 0 ? `ศูนย์ได้ไกล่เกลี่ยแล้ว ${days.length} ครั้ง เมื่อ${days.join(' และ')}` : ''
  return {
    kind: 'consumer-referral',
    heads: [
      {title: 'ส่งเรื่องร้องทุกข์ของผู้บริโภค', on, to: `ประธาน${subCommittee}`, letter, enclosed: 'สำเนาคำร้องทุกข์และพยานหลักฐาน'},
      {title: 'แจ้งการส่งเรื่องร้องทุกข์ให้คณะอนุกรรมการ', on, to: petitioner(row), letter: row.secondLetter ?? row.letter},
    ],
    shipped: `
      ด้วย${receiptSentence('จากผู้บริโภค')} มีรายละเอียด ดังนี้
      {รายละเอียดเรื่องร้องทุกข์}
      ${unsettled} และศูนย์มีความเห็น ดังนี้ {ความเห็นของศูนย์}
      จึงเรียนมาเพื่อโปรดพิจารณาดำเนินการ และแจ้งผลให้ศูนย์ดำรงธรรมจังหวัดทราบด้วย
      {ขึ้นหนังสือฉบับที่สอง}
      ตามที่${receiptSentence('ของท่าน')} นั้น ${unsettled} จังหวัดจึงได้ส่งเรื่องให้${subCommittee}พิจารณาดำเนินการแล้ว
      จึงเรียนมาเพื่อทราบ ทั้งนี้ ${thai('consumer.notice.limitation')}`,
    required: {รายละเอียดเรื่องร้องทุกข์: [complaintDetailsBlock(row, petitioner(row))], ความเห็นของศูนย์: row.opinion ?? ''},
    optional: {
      ...commonFacts(row),
      การไกล่เกลี่ยที่ผ่านมา: tried,
      เหตุที่ไม่ยุติ: thai(`consumer.unsettledWhy.${row.unsettledWhy}`),
    },
  }
}
