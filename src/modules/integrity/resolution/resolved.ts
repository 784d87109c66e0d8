// What the อ.ก.พ. resolved about guilt and penalty, which the order must follow.

import type {Penalty} from '#modules/committee'
import type {Opinion} from '../docket/details.ts'
import {last, stateOf} from '../docket/standing.ts'
import * as ask from '../step/ask.ts'
import {longDay} from '../step/paper.ts'
import {next, stepKind} from '../step/step.ts'
import {carriedFor, goesOnAgenda} from './resolution.ts'
import {penaltiesResolved} from './resolved-penalty.ts'

/** A minor offence may be remitted (s.96); a serious one never (s.97). */
const fitting: Record<Opinion['guilt'], readonly (Penalty | null)[]> = {
  none: [null],
  minor: [null, 'ภาคทัณฑ์', 'ตัดเงินเดือน', 'ลดเงินเดือน'],
  serious: ['ปลดออก', 'ไล่ออก'],
}

export const resolved = stepKind({
  kind: 'resolved',
  area: 'verdict',
  about: 'accused',
  by: 'edit',
  when(now) {
    const sent = last(now, 'sent-to-committee')
    return next(stateOf(now) === 'before-committee' && (!sent || !goesOnAgenda(sent) || carriedFor(now)))
  },
  letter: 'required',
  words: 'optional',
  files: 'required',
  own: ['onDay', 'letter', 'words', 'files'],
  takenFrom: carriedFor,
  earliest: (now) => last(now, 'sent-to-committee')?.onDay,
  asks(at) {
    const answer = carriedFor(at)
    // the form names the wording that it showed, which may be corrected before it is sent
    const shown = answer && {
      value: answer.id,
      label: `${answer.letter} วันที่ ${longDay(answer.onDay)}`,
      help: answer.words ?? '',
    }
    const answered = shown && ask.optionalOne([shown], {kind: 'radios', optional: false, first: shown.value})
    const open = penaltiesResolved(at)
    const guilts = (['serious', 'minor', 'none'] as const).filter((each) =>
      fitting[each].some((one) => open.includes(one)),
    )
    const choices = open.flatMap((value) => (value ? {value, label: value} : []))
    const isClear = open.length === 1 && choices.length === 1
    return {
      ...(answered && {answered: {...answered, say: () => null}}),
      guilt: ask.one(ask.worded('verdict.guilt', guilts), {first: guilts.length === 1 ? guilts : []}),
      penalty: ask.optionalOne(choices, isClear ? {kind: 'radios', optional: false, first: open[0] ?? ''} : {}),
    }
  },
  details(at, {guilt, penalty: chosen}, refuse) {
    const open = penaltiesResolved(at)
    const penalty = open.length === 1 ? (open[0] ?? null) : chosen
    if (!fitting[guilt].includes(penalty)) refuse('penalty', `verdict.problem.${guilt}`)
    else if (!open.includes(penalty)) refuse('penalty', 'form.choiceRequired')
    const by = last(at, 'sent-to-committee')?.details.to ?? 'province'
    return {by, resolutionId: carriedFor(at)?.details.resolutionId ?? null, guilt, penalty}
  },
})

/** Written by the program when the matter ends in the province's อ.ก.พ., and again when the record of it is corrected. */
export const committeeAnswered = stepKind({
  kind: 'committee-answered',
  area: 'verdict',
  about: 'accused',
  by: null,
  when: () => false,
  details() {
    throw new Error('The answer of a committee has no form')
  },
})
