// The words of the resolution decide the penalty. What the officer recorded counts only as far as they leave a choice.

import type {Problem} from '#lib'
import {noPenalty, type Penalty, penalties, penaltiesIn} from '#modules/committee'
import {arabicDigits} from '#thai'
import type {Details} from '../docket/details.ts'
import {last, type Whose} from '../docket/standing.ts'
import {isGrave} from '../penalty/course.ts'
import {describeGrounds} from '../penalty/wording.ts'
import {thai} from '../step/paper.ts'
import type {Now} from '../step/step.ts'
import {carriedFor} from './resolution.ts'

/** Null stands for no penalty. Words that name none, and the letter of another อ.ก.พ., leave every choice. */
export function penaltiesResolved(whose: Whose): (Penalty | null)[] {
  const named = penaltiesIn(carriedFor(whose)?.words ?? '')
  return named.length === 0 ? [null, ...penalties] : named.map((each) => (each === noPenalty ? null : each))
}

/** The penalty that binds the order. Earlier versions stored another one than the words name, or none. */
export function resolvedPenalty(whose: Whose): Penalty | null {
  const recorded = last(whose, 'resolved')?.details
  if (!recorded || recorded.guilt === 'none') return null
  const [only, ...others] = penaltiesResolved(whose)
  return only && others.length === 0 && isGrave(only) === (recorded.guilt === 'serious') ? only : recorded.penalty
}

export const resolutionProblems = (whose: Whose): Problem[] =>
  !last(whose, 'resolved') || penaltiesResolved(whose).includes(resolvedPenalty(whose))
    ? []
    : [{field: '', message: {key: 'verdict.problem.misread'}}]

/** The highest percent and months that the words give a cut or a reduction, in figures; zero where they give none. */
export function highestRateIn(text: string): {cutPercent: number; cutMonths: number} {
  const [terms = ''] = /(?:ตัด|ลด)\s*เงินเดือน.*/s.exec(arabicDigits(text)) ?? []
  const highest = (pattern: RegExp) => Math.max(0, ...(terms.match(pattern) ?? []).map(Number))
  return {cutPercent: highest(/(?<=ร้อยละ ?)\d+|\d+(?= ?%)/g), cutMonths: highest(/\d+(?= ?เดือน)/g)}
}

/** Only a higher rate is refused, because the words may also quote a proposal that the committee lowered. */
export function resolvedRateProblems(whose: Whose, details: Details['penalty-ordered']): Problem[] {
  const resolved = highestRateIn(carriedFor(whose)?.words ?? '')
  return (['cutPercent', 'cutMonths'] as const)
    .filter((field) => resolved[field] > 0 && (details[field] ?? 0) > resolved[field])
    .map((field) => ({field, message: {key: 'penalty.problem.aboveResolved', values: {resolved: resolved[field]}}}))
}

/** The resolution as those who sign the order read it; nothing where there is none. */
export function resolutionForSigner(now: Now): {forSigner?: string} {
  const recorded = last(now, 'resolved')
  if (!recorded) return {}
  const text = carriedFor(now)?.words
  const reading = `${thai(`verdict.guilt.${recorded.details.guilt}`)} ${resolvedPenalty(now) ?? noPenalty}`
  const source = text
    ? `ถ้อยคำของมติไม่ได้ระบุโทษไว้ชัดเจนเพียงสถานเดียว เจ้าหน้าที่บันทึกว่า ${reading} โปรดตรวจสอบก่อนลงนาม`
    : `เจ้าหน้าที่บันทึกจากหนังสือแจ้งมติในแฟ้มว่า ${reading} ${recorded.words ?? ''}`
  const sentences = [
    describeGrounds(now).at(-1),
    text && `ความว่า "${text}"`,
    penaltiesResolved(now).length > 1 && source,
  ]
  return {forSigner: sentences.filter(Boolean).join(' ').trim()}
}
