// The penalty in a resolution on discipline. It is part of the words, so minutes, letter and order cannot differ.
import type {Problem} from '#lib'
import type {AgendaItemTable} from '../tables.ts'

export const penalties = ['ภาคทัณฑ์', 'ตัดเงินเดือน', 'ลดเงินเดือน', 'ปลดออก', 'ไล่ออก'] as const
export type Penalty = (typeof penalties)[number]

export const noPenalty = 'ไม่กำหนดโทษ'
export const penaltyChoices = [...penalties, noPenalty] as const
export type PenaltyChoice = (typeof penaltyChoices)[number]

/** A docket sent the item, and its order will follow the resolution. */
export const decidesPenalty = ({kind, sourceId}: Pick<AgendaItemTable, 'kind' | 'sourceId'>): boolean =>
  kind === 'serious-discipline' && sourceId !== null

const label = 'โทษตามมติ:'

/** A name may stand inside the two dismissals, as in 'ปลดนาย ก. ออกจากราชการ'. */
const spellings: Record<PenaltyChoice, RegExp> = {
  ภาคทัณฑ์: /ภาคทัณฑ์/g,
  ตัดเงินเดือน: /ตัด\s*เงินเดือน/g,
  ลดเงินเดือน: /ลด\s*(?:ขั้น)?เงินเดือน/g,
  ปลดออก: /ปลด(?=\s*ออก|.{0,60}ออกจากราชการ)/g,
  ไล่ออก: /ไล่(?!เบี้ย)(?=\s*ออก|.{0,60}ออกจากราชการ)/g,
  ไม่กำหนดโทษ: /ไม่กำหนดโทษ|ไม่ลงโทษ|ไม่ผิด|ไม่มีความผิด|ไม่ได้กระทำ(?:ความ)?ผิด|ยุติเรื่อง|งดโทษ/g,
}
/** A 'not' reaches no further than the next 'so' or 'but'. */
const negation = /ไม่(?!ร้ายแรง)(?:(?!จึง|แต่)\S){0,24}$/

const namedIn = (text: string): PenaltyChoice[] =>
  penaltyChoices.filter((choice) =>
    [...text.matchAll(spellings[choice])].some(({index}) => !negation.test(text.slice(Math.max(0, index - 27), index))),
  )

/** What the words can mean: one choice where they are clear, and none where they name no penalty. */
export function penaltiesIn(text: string): PenaltyChoice[] {
  const stated = penaltyChoices.find((choice) => text.endsWith(`${label} ${choice}`))
  if (!stated) return namedIn(text)
  const named = namedIn(text.slice(0, text.lastIndexOf(label)))
  // a correction may have changed the sentence and left the last line
  return named.length === 0 || named.includes(stated) ? [stated] : [...named, stated]
}

export function penaltyProblems(text: string, chosen: PenaltyChoice | null): Problem[] {
  const named = penaltiesIn(text)
  const fits = chosen === null ? named.length <= 1 : named.length === 0 || named.includes(chosen)
  const key = `resolution.problem.${chosen === null ? 'whichPenalty' : 'otherPenalty'}`
  return fits ? [] : [{field: 'penalty', message: {key, values: {named: named.join(', ')}}}]
}

/** Writes a dismissal into the blank of the model resolution. Where the text is still unclear, the penalty becomes its last line. */
export function withPenalty(typed: string, chosen: PenaltyChoice | null): string {
  const text = chosen === 'ปลดออก' || chosen === 'ไล่ออก' ? typed.replace('ลงโทษ … ออก', `ลงโทษ${chosen}`) : typed
  return chosen === null || penaltiesIn(text).join() === chosen ? text : `${text}\n${label} ${chosen}`
}
