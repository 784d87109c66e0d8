// Reads and writes the penalty in a disciplinary resolution. The penalty is stored only in the resolution's text, so
// that the minutes, letter and order cannot disagree.
import type {Problem} from '#lib'
import type {AgendaItemTable} from '../tables.ts'

export const penalties = ['ภาคทัณฑ์', 'ตัดเงินเดือน', 'ลดเงินเดือน', 'ปลดออก', 'ไล่ออก'] as const
export type Penalty = (typeof penalties)[number]

export const noPenalty = 'ไม่กำหนดโทษ'
export const penaltyChoices = [...penalties, noPenalty] as const
export type PenaltyChoice = (typeof penaltyChoices)[number]

/** Whether the agenda item comes from a serious disciplinary case, whose penalty order will follow the resolution. */
export const isDisciplinaryPenaltyItem = ({kind, sourceId}: Pick<AgendaItemTable, 'kind' | 'sourceId'>): boolean =>
  kind === 'serious-discipline' && sourceId !== null

const penaltyLinePrefix = 'โทษตามมติ:'

/**
 * The patterns that find each penalty in a text. A person's name can split the words for dismissal and expulsion, as in
 * 'ปลดนาย ก. ออกจากราชการ'.
 */
const penaltyPatterns: Record<PenaltyChoice, RegExp> = {
  ภาคทัณฑ์: /ภาคทัณฑ์/g,
  ตัดเงินเดือน: /ตัด\s*เงินเดือน/g,
  ลดเงินเดือน: /ลด\s*(?:ขั้น)?เงินเดือน/g,
  ปลดออก: /ปลด(?=\s*ออก|.{0,60}ออกจากราชการ)/g,
  ไล่ออก: /ไล่(?!เบี้ย)(?=\s*ออก|.{0,60}ออกจากราชการ)/g,
  ไม่กำหนดโทษ: /ไม่กำหนดโทษ|ไม่ลงโทษ|ไม่ผิด|ไม่มีความผิด|ไม่ได้กระทำ(?:ความ)?ผิด|ยุติเรื่อง|งดโทษ/g,
}
/** Matches a Thai 'not' shortly before a penalty. The negation ends at the next 'so' (จึง) or 'but' (แต่). */
const negation = /ไม่(?!ร้ายแรง)(?:(?!จึง|แต่)\S){0,24}$/

const findMentionedPenalties = (text: string): PenaltyChoice[] =>
  penaltyChoices.filter((choice) =>
    [...text.matchAll(penaltyPatterns[choice])].some(
      ({index}) => !negation.test(text.slice(Math.max(0, index - 27), index)),
    ),
  )

/**
 * Returns the penalties that a resolution's text can mean: one if it is clear, several if it is ambiguous, and none if
 * it names no penalty.
 */
export function parsePenalties(text: string): PenaltyChoice[] {
  const stated = penaltyChoices.find((choice) => text.endsWith(`${penaltyLinePrefix} ${choice}`))
  if (!stated) return findMentionedPenalties(text)
  const named = findMentionedPenalties(text.slice(0, text.lastIndexOf(penaltyLinePrefix)))
  // A resolution can name its penalty twice: in the main text and in a closing line. If a correction changed only the
  // main text, the two disagree, and both penalties are returned.
  return named.length === 0 || named.includes(stated) ? [stated] : [...named, stated]
}

export function validatePenaltyChoice(text: string, chosen: PenaltyChoice | null): Problem[] {
  const named = parsePenalties(text)
  const fits = chosen === null ? named.length <= 1 : named.length === 0 || named.includes(chosen)
  const key = `resolution.problem.${chosen === null ? 'whichPenalty' : 'otherPenalty'}`
  return fits ? [] : [{field: 'penalty', message: {key, values: {named: named.join(', ')}}}]
}

/**
 * Writes the chosen penalty into a resolution's text. Dismissal or expulsion fills the template's blank. If the text is
 * still ambiguous, the penalty is appended as a last line.
 */
export function insertPenaltyInText(typed: string, chosen: PenaltyChoice | null): string {
  const text = chosen === 'ปลดออก' || chosen === 'ไล่ออก' ? typed.replace('ลงโทษ … ออก', `ลงโทษ${chosen}`) : typed
  return chosen === null || parsePenalties(text).join() === chosen ? text : `${text}\n${penaltyLinePrefix} ${chosen}`
}
