// Records the resolution of the sub-commission (อ.ก.พ.) on guilt and penalty, which the order must follow. The
// resolution's text decides the penalty; the officer's entry counts only where the text leaves a choice.

import type {Problem} from '#lib'
import {noPenalty, type Penalty, parsePenalties, penalties} from '#modules/committee'
import {arabicDigits} from '#thai'
import type {DocketStepDetails, InquiryOpinion} from '../docket/details.ts'
import {type AccusedProceedings, deriveProceedingsState, findLastStep} from '../docket/state.ts'
import {isSeriousPenalty} from '../penalty/case-status.ts'
import {listDecisionCitations} from '../penalty/wording.ts'
import * as ask from '../step/ask.ts'
import {formatDocketDocumentDate, thai} from '../step/paper.ts'
import {type DocketSnapshot, defineStepKind, markStepAsRequiredIf} from '../step/step.ts'
import {findPassedSubcommissionResolution, needsProvincialAgendaItem} from './resolution.ts'

/**
 * The penalties allowed for each finding of guilt, with null for no penalty. The penalty for a minor offence may be
 * remitted (s.96), but never that for a serious offence (s.97).
 */
const penaltiesByGuilt: Record<InquiryOpinion['guilt'], readonly (Penalty | null)[]> = {
  none: [null],
  minor: [null, 'ภาคทัณฑ์', 'ตัดเงินเดือน', 'ลดเงินเดือน'],
  serious: ['ปลดออก', 'ไล่ออก'],
}

export const resolutionRecordedStep = defineStepKind({
  kind: 'resolved',
  area: 'verdict',
  about: 'accused',
  by: 'edit',
  when(now) {
    const sent = findLastStep(now, 'sent-to-committee')
    return markStepAsRequiredIf(
      deriveProceedingsState(now) === 'before-committee' &&
        (!sent || !needsProvincialAgendaItem(sent) || findPassedSubcommissionResolution(now)),
    )
  },
  letter: 'required',
  words: 'optional',
  files: 'required',
  own: ['onDay', 'letter', 'words', 'files'],
  takenFrom: findPassedSubcommissionResolution,
  earliest: (now) => findLastStep(now, 'sent-to-committee')?.onDay,
  asks(at) {
    const answer = findPassedSubcommissionResolution(at)
    // The form submits the ID of the resolution text that it displayed, because the text may be corrected before the
    // form is submitted.
    const shown = answer && {
      value: answer.id,
      label: `${answer.letter} วันที่ ${formatDocketDocumentDate(answer.onDay)}`,
      help: answer.words ?? '',
    }
    const answered = shown && ask.optionalSingleChoice([shown], {kind: 'radios', optional: false, first: shown.value})
    const open = listResolvedPenalties(at)
    const guilts = (['serious', 'minor', 'none'] as const).filter((each) =>
      penaltiesByGuilt[each].some((one) => open.includes(one)),
    )
    const choices = open.flatMap((value) => (value ? {value, label: value} : []))
    const isClear = open.length === 1 && choices.length === 1
    return {
      ...(answered && {answered: {...answered, say: () => null}}),
      guilt: ask.singleChoice(ask.translatedChoices('verdict.guilt', guilts), {
        first: guilts.length === 1 ? guilts : [],
      }),
      penalty: ask.optionalSingleChoice(
        choices,
        isClear ? {kind: 'radios', optional: false, first: open[0] ?? ''} : {},
      ),
    }
  },
  details(at, {guilt, penalty: chosen}, refuse) {
    const open = listResolvedPenalties(at)
    const penalty = open.length === 1 ? (open[0] ?? null) : chosen
    if (!penaltiesByGuilt[guilt].includes(penalty)) refuse('penalty', `verdict.problem.${guilt}`)
    else if (!open.includes(penalty)) refuse('penalty', 'form.choiceRequired')
    const by = findLastStep(at, 'sent-to-committee')?.details.to ?? 'province'
    return {by, resolutionId: findPassedSubcommissionResolution(at)?.details.resolutionId ?? null, guilt, penalty}
  },
})

/**
 * The docket step that records the provincial sub-commission's decision on a disciplinary case. Mukda adds it
 * automatically when the decision is made, and again if the resolution is corrected.
 */
export const subcommissionDecisionStep = defineStepKind({
  kind: 'committee-answered',
  area: 'verdict',
  about: 'accused',
  by: null,
  when: () => false,
  details() {
    throw new Error('The answer of a committee has no form')
  },
})

/**
 * Lists the penalties that the resolution of the civil service sub-commission (อ.ก.พ.) allows. A null entry means 'no
 * penalty'. Every penalty is allowed if the resolution's text names none, or if the resolution came by letter from
 * another sub-commission.
 */
function listResolvedPenalties(whose: AccusedProceedings): (Penalty | null)[] {
  const named = parsePenalties(findPassedSubcommissionResolution(whose)?.words ?? '')
  return named.length === 0 ? [null, ...penalties] : named.map((each) => (each === noPenalty ? null : each))
}

/**
 * Returns the penalty that the order must impose. The resolution's text takes precedence, because earlier releases
 * could store a different penalty, or none.
 */
export function findResolvedPenalty(whose: AccusedProceedings): Penalty | null {
  const recorded = findLastStep(whose, 'resolved')?.details
  if (!recorded || recorded.guilt === 'none') return null
  const [only, ...others] = listResolvedPenalties(whose)
  return only && others.length === 0 && isSeriousPenalty(only) === (recorded.guilt === 'serious')
    ? only
    : recorded.penalty
}

export const validateRecordedResolution = (whose: AccusedProceedings): Problem[] =>
  !findLastStep(whose, 'resolved') || listResolvedPenalties(whose).includes(findResolvedPenalty(whose))
    ? []
    : [{field: '', message: {key: 'verdict.problem.misread'}}]

/**
 * Extracts the highest percentage and number of months, written in digits, that a text gives for a salary deduction or
 * reduction. A value that is not found is zero.
 */
export function parseMaxSalaryCutTerms(text: string): {cutPercent: number; cutMonths: number} {
  const [terms = ''] = /(?:ตัด|ลด)\s*เงินเดือน.*/s.exec(arabicDigits(text)) ?? []
  const highest = (pattern: RegExp) => Math.max(0, ...(terms.match(pattern) ?? []).map(Number))
  return {cutPercent: highest(/(?<=ร้อยละ ?)\d+|\d+(?= ?%)/g), cutMonths: highest(/\d+(?= ?เดือน)/g)}
}

/**
 * Checks that a salary cut's percentage and duration do not exceed those in the sub-commission's resolution. The limits
 * are the highest figures found in the resolution's text. Lower values are accepted, because the text may quote a
 * harsher proposal that the sub-commission then reduced.
 */
export function validateRateAgainstResolution(
  whose: AccusedProceedings,
  details: DocketStepDetails['penalty-ordered'],
): Problem[] {
  const resolved = parseMaxSalaryCutTerms(findPassedSubcommissionResolution(whose)?.words ?? '')
  return (['cutPercent', 'cutMonths'] as const)
    .filter((field) => resolved[field] > 0 && (details[field] ?? 0) > resolved[field])
    .map((field) => ({field, message: {key: 'penalty.problem.aboveResolved', values: {resolved: resolved[field]}}}))
}

/** Builds the summary of the resolution for those who sign the order. The result is empty if there is no resolution. */
export function summariseResolutionForSigner(now: DocketSnapshot): {forSigner?: string} {
  const recorded = findLastStep(now, 'resolved')
  if (!recorded) return {}
  const text = findPassedSubcommissionResolution(now)?.words
  const reading = `${thai(`verdict.guilt.${recorded.details.guilt}`)} ${findResolvedPenalty(now) ?? noPenalty}`
  const source = text
    ? `ถ้อยคำของมติไม่ได้ระบุโทษไว้ชัดเจนเพียงสถานเดียว เจ้าหน้าที่บันทึกว่า ${reading} โปรดตรวจสอบก่อนลงนาม`
    : `เจ้าหน้าที่บันทึกจากหนังสือแจ้งมติในแฟ้มว่า ${reading} ${recorded.words ?? ''}`
  const sentences = [
    listDecisionCitations(now).at(-1),
    text && `ความว่า "${text}"`,
    listResolvedPenalties(now).length > 1 && source,
  ]
  return {forSigner: sentences.filter(Boolean).join(' ').trim()}
}
