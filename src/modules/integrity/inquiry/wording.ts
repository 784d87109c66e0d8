// Thai phrases shared by the documents of an inquiry.

import {headingBlock, linesToBlocks, textBlock} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import type {InquiryMember} from '../docket/details.ts'
import type {DocketStep} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {formatDocketDocumentDate, formatNamePositionAndAgency, thai} from '../step/paper.ts'
import type {DocketStepContext} from '../step/step.ts'

export const formatOffenceGravity = (serious: boolean): string => (serious ? 'อย่างร้ายแรง' : 'อย่างไม่ร้ายแรง')

export const dottedBlank = '.'.repeat(40)

/** Loads the province's name, such as 'จังหวัดมุกดาหาร', and the position title of its governor. */
export async function loadProvinceNameAndGovernorTitle({
  deps,
  db,
  docket,
}: Pick<DocketStepContext, 'deps' | 'db' | 'docket'>) {
  const names = await loadOfficeNames(deps, db, docket.unitId)
  return {province: names.office.replace(/^สำนักงาน/, ''), governor: formatOfficePosition('governor', names)}
}

/** Cites an order. An order that has no number yet is cited by its date alone. */
export const formatInquiryOrderCitation = (
  province: string,
  {letter, onDay}: Pick<DocketStep, 'letter' | 'onDay'>,
): string => `คำสั่ง${province}${letter ? ` ที่ ${letter}` : ''} ลงวันที่ ${formatDocketDocumentDate(onDay)}`

export function joinThaiNames(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(' ')} และ${names.at(-1)}`
}

export const formatAccusedList = (accused: readonly AccusedTable[]): string =>
  joinThaiNames(accused.map(formatNamePositionAndAgency))

/**
 * Builds the opening sentence that cites the order appointing the inquiry committee ('ตามคำสั่ง…
 * แต่งตั้งคณะกรรมการสอบสวน …'). It reveals no more about the allegation than the order does.
 */
export async function buildInquiryOrderPreamble(
  at: Parameters<typeof loadProvinceNameAndGovernorTitle>[0] & Pick<DocketStepContext, 'accused'>,
  order: DocketStep<'inquiry-ordered'>,
) {
  const {accusedIds, serious, matter} = order.details
  const accused = formatAccusedList(at.accused.filter(({id}) => accusedIds.includes(id)))
  const cited = formatInquiryOrderCitation((await loadProvinceNameAndGovernorTitle(at)).province, order)
  const about = matter ? ` ในเรื่อง ${matter.replace(/\s*\n\s*/g, ' ')}` : ''
  return `ตาม${cited} แต่งตั้งคณะกรรมการสอบสวน ${accused} ซึ่งถูกกล่าวหาว่ากระทำผิดวินัย${formatOffenceGravity(serious)}${about} นั้น`
}

/**
 * Returns the label of a member's seat. A sole member is labelled as the investigator rather than as a committee's
 * chair.
 */
export const formatInquiryMemberRole = (
  members: readonly InquiryMember[],
  {capacity}: InquiryMember,
  t = thai,
): string => t(`inquiry.capacity.${members.length === 1 && capacity === 'chair' ? 'alone' : capacity}`)

export const buildMemberListBlocks = (members: readonly InquiryMember[], of = members): DocumentBlock[] =>
  members.map((member, at) =>
    textBlock(
      `${at + 1}. ${[member.name, member.post].filter(Boolean).join(' ')} เป็น${formatInquiryMemberRole(of, member)}`,
    ),
  )

export const buildMemberSignatures = (members: readonly InquiryMember[], of = members): string[][] =>
  members.map((member) => [`(${member.name})`, formatInquiryMemberRole(of, member)])

/** Builds a heading followed by its text, or no blocks if the text is empty. */
export const buildHeadingAndTextBlocks = (name: string, typed: string | null | undefined): DocumentBlock[] =>
  typed ? [headingBlock(name), ...linesToBlocks(typed)] : []
