// The steps of an appeal against a penalty. The Merit System Protection Commission (ก.พ.ค.) or a court decides the
// appeal, and the docket only records its progress.

import {penalties} from '#modules/committee'
import {holidayCalendar} from '#services/settings'
import {addDays, type Day, firstWorkingDay} from '#thai'
import type {StepSummary} from '../docket/dossier.ts'
import {all, last} from '../docket/standing.ts'
import {appealOf, isAfter, isGone, lastRuling, owedToRuling, penaltyOf, servingOf} from '../penalty/course.ts'
import {numbersOn} from '../penalty/numbers.ts'
import {rulable} from '../penalty/report.ts'
import * as ask from '../step/ask.ts'
import {type Now, possible, stepKind} from '../step/step.ts'

const own = {area: 'appeal', about: 'accused', by: 'edit', files: 'optional', own: ['onDay']} as const

/**
 * A filing deadline and whether the filing was late. A person's deadline moves to the next working day (DY-03), so
 * `lastOn` is null if that year's holidays are unknown.
 */
export type InTime = {lastOn: Day | null; late?: boolean}

export const inTime = (lastOn: Day | null, filedOn: Day): InTime =>
  lastOn === null ? {lastOn} : {lastOn, late: filedOn > lastOn}

export function describeInTime({lastOn, late}: Partial<InTime>): StepSummary {
  const key = lastOn === undefined ? 'unserved' : lastOn === null ? 'noHolidays' : late ? 'late' : 'inTime'
  return [{label: 'appeal.lastOn', value: {key: `appeal.${key}`, values: {day: lastOn ?? ''}}}]
}

const isContestable = (now: Now) => penaltyOf(now) !== undefined && !isGone(now) && !owedToRuling(now)

/**
 * Whether the current penalty has been appealed or results from an appeal ruling. An order that implements such a
 * ruling can be contested only in court.
 */
const wasAppealed = (now: Now) =>
  isAfter(last(now, 'appealed'), penaltyOf(now)) || (lastRuling(now)?.by ?? 'superior') !== 'superior'

export const appealed = stepKind({
  ...own,
  kind: 'appealed',
  recounted: true,
  when: (now) => possible(isContestable(now) && !appealOf(now) && !wasAppealed(now)),
  earliest: (now) => penaltyOf(now)?.onDay,
  letter: 'optional',
  words: 'optional',
  async details(at, {onDay}) {
    const knownOn = servingOf(at)?.details.knownOn
    if (!knownOn) return {}
    const {appeal: days} = await numbersOn(at, knownOn)
    return inTime(firstWorkingDay(addDays(knownOn, days), await holidayCalendar(at.db)), onDay)
  },
  says: (_at, {details}) => describeInTime(details),
})

export const appealExtended = stepKind({
  ...own,
  kind: 'appeal-extended',
  when: (now) => possible(appealOf(now)),
  earliest: (now) => appealOf(now)?.onDay,
  letter: 'optional',
  words: 'optional',
  details: () => ({}),
  async problems(at) {
    const {extensions: most} = await numbersOn(at, at.today)
    const count = all(at, 'appeal-extended').filter((step) => isAfter(step, appealOf(at))).length
    return count < most ? [] : [{field: '', message: {key: 'appeal.problem.extended', values: {most}}}]
  },
})

const outcomes = ['upheld', 'reduced', 'increased', 'quashed', 'quashed-procedure'] as const

export const appealDecided = stepKind({
  ...own,
  kind: 'appeal-decided',
  when: (now) => isContestable(now) && (appealOf(now) ? 'next' : 'possible'),
  earliest: (now) => (appealOf(now) ?? penaltyOf(now))?.onDay,
  letter: 'required',
  words: 'optional',
  own: ['onDay', 'letter'],
  asks: (at) => ({
    by: ask.one(ask.worded('appeal.by', appealOf(at) ? ['commission', 'court'] : ['court']), {
      first: appealOf(at) ? 'commission' : 'court',
    }),
    outcome: ask.one(ask.worded('appeal.outcome', outcomes)),
    penalty: ask.optionalOne(rulable(at), {help: 'appeal.appeal-decided.penaltyHelp'}),
    ocscAsked: ask.flag(),
  }),
  details(at, {by, outcome, penalty, ocscAsked}, refuse) {
    const was = penaltyOf(at)?.details.penalty ?? 'ภาคทัณฑ์'
    const heavier = penalty === null ? null : penalties.indexOf(penalty) - penalties.indexOf(was)
    // A salary deduction or reduction can be changed in its rate alone, keeping the same type of penalty.
    const isOtherRate = heavier === 0 && penaltyOf(at)?.details.cutPercent !== null
    if (outcome !== 'reduced' && outcome !== 'increased') {
      if (penalty !== null) refuse('penalty', 'penalty.problem.notForThis')
    } else if (heavier === null) refuse('penalty', 'penalty.problem.ruled')
    else if (!isOtherRate && Math.sign(heavier) !== (outcome === 'reduced' ? -1 : 1))
      refuse('penalty', `appeal.problem.${outcome}`, {was})
    if (outcome === 'increased' && !(ocscAsked && by === 'commission')) refuse('ocscAsked', 'appeal.problem.unasked')
    return {outcome, by, penalty}
  },
})
