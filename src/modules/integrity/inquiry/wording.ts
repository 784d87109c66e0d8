// Thai phrases shared by the documents of an inquiry.
import {type DocumentBlock, heading, lines, officeNames, postOf, text} from '#services/approvals'
import type {Member} from '../docket/details.ts'
import type {Step} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {longDay, thai, withPost} from '../step/paper.ts'
import type {At} from '../step/step.ts'

export const gravity = (serious: boolean): string => (serious ? 'อย่างร้ายแรง' : 'อย่างไม่ร้ายแรง')

export const blank = '.'.repeat(40)

/** Loads the province's name, such as 'จังหวัดมุกดาหาร', and the position title of its governor. */
export async function provinceOf({deps, db, docket}: Pick<At, 'deps' | 'db' | 'docket'>) {
  const names = await officeNames(deps, db, docket.unitId)
  return {province: names.office.replace(/^สำนักงาน/, ''), governor: postOf('governor', names)}
}

/** Cites an order. An order that has no number yet is cited by its date alone. */
export const orderCited = (province: string, {letter, onDay}: Pick<Step, 'letter' | 'onDay'>): string =>
  `คำสั่ง${province}${letter ? ` ที่ ${letter}` : ''} ลงวันที่ ${longDay(onDay)}`

export function listed(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(' ')} และ${names.at(-1)}`
}

export const accusedListed = (accused: readonly AccusedTable[]): string => listed(accused.map(withPost))

/**
 * Builds the opening sentence that cites the order appointing the inquiry committee ('ตามคำสั่ง…
 * แต่งตั้งคณะกรรมการสอบสวน …'). It reveals no more about the allegation than the order does.
 */
export async function underOrder(
  at: Parameters<typeof provinceOf>[0] & Pick<At, 'accused'>,
  order: Step<'inquiry-ordered'>,
) {
  const {accusedIds, serious, matter} = order.details
  const accused = accusedListed(at.accused.filter(({id}) => accusedIds.includes(id)))
  const cited = orderCited((await provinceOf(at)).province, order)
  const about = matter ? ` ในเรื่อง ${matter.replace(/\s*\n\s*/g, ' ')}` : ''
  return `ตาม${cited} แต่งตั้งคณะกรรมการสอบสวน ${accused} ซึ่งถูกกล่าวหาว่ากระทำผิดวินัย${gravity(serious)}${about} นั้น`
}

/**
 * Returns the label of a member's seat. A sole member is labelled as the investigator rather than as a committee's
 * chair.
 */
export const capacityIn = (members: readonly Member[], {capacity}: Member, t = thai): string =>
  t(`inquiry.capacity.${members.length === 1 && capacity === 'chair' ? 'alone' : capacity}`)

export const memberLines = (members: readonly Member[], of = members): DocumentBlock[] =>
  members.map((member, at) =>
    text(`${at + 1}. ${[member.name, member.post].filter(Boolean).join(' ')} เป็น${capacityIn(of, member)}`),
  )

export const signing = (members: readonly Member[], of = members): string[][] =>
  members.map((member) => [`(${member.name})`, capacityIn(of, member)])

/** Builds a heading followed by its text, or no blocks if the text is empty. */
export const part = (name: string, typed: string | null | undefined): DocumentBlock[] =>
  typed ? [heading(name), ...lines(typed)] : []
