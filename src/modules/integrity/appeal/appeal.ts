// The steps of an appeal against a penalty. The Merit System Protection Commission (ก.พ.ค.) or a court decides the
// appeal, and the docket only records its progress.

import {penalties} from '#modules/committee'
import {holidayCalendar} from '#services/settings'
import {addDays, type Day, workingDayOnOrAfter} from '#thai'
import type {StepSummary} from '../docket/dossier.ts'
import {findLastStep, listStepsInCurrentProceedings} from '../docket/state.ts'
import {
  findLastBindingRuling,
  findPenaltyInForce,
  findPenaltyServedStep,
  findPendingAppeal,
  findStepRequiredByRuling,
  isCaseTerminated,
  isLaterStep,
} from '../penalty/case-status.ts'
import {loadPenaltyParameters} from '../penalty/numbers.ts'
import {listRulingPenaltyChoices} from '../penalty/report.ts'
import * as ask from '../step/ask.ts'
import {type DocketSnapshot, defineStepKind, markStepAsOptionalIf} from '../step/step.ts'

const appealStepDefaults = {area: 'appeal', about: 'accused', by: 'edit', files: 'optional', own: ['onDay']} as const

/**
 * The last day for filing an appeal or similar request, and whether the filing was late. A deadline that falls on a
 * holiday moves to the next working day (DY-03), so `lastOn` is null if that year's holidays are unknown.
 */
export type FilingTimeliness = {lastOn: Day | null; late?: boolean}

export const checkFilingTimeliness = (lastOn: Day | null, filedOn: Day): FilingTimeliness =>
  lastOn === null ? {lastOn} : {lastOn, late: filedOn > lastOn}

export function describeFilingTimeliness({lastOn, late}: Partial<FilingTimeliness>): StepSummary {
  const key = lastOn === undefined ? 'unserved' : lastOn === null ? 'noHolidays' : late ? 'late' : 'inTime'
  return [{label: 'appeal.lastOn', value: {key: `appeal.${key}`, values: {day: lastOn ?? ''}}}]
}

const isContestable = (now: DocketSnapshot) =>
  findPenaltyInForce(now) !== undefined && !isCaseTerminated(now) && !findStepRequiredByRuling(now)

/**
 * Whether the current penalty has been appealed or results from an appeal ruling. An order that implements such a
 * ruling can be contested only in court.
 */
const wasAppealed = (now: DocketSnapshot) =>
  isLaterStep(findLastStep(now, 'appealed'), findPenaltyInForce(now)) ||
  (findLastBindingRuling(now)?.by ?? 'superior') !== 'superior'

export const appealFiledStep = defineStepKind({
  ...appealStepDefaults,
  kind: 'appealed',
  recounted: true,
  when: (now) => markStepAsOptionalIf(isContestable(now) && !findPendingAppeal(now) && !wasAppealed(now)),
  earliest: (now) => findPenaltyInForce(now)?.onDay,
  letter: 'optional',
  words: 'optional',
  async details(at, {onDay}) {
    const knownOn = findPenaltyServedStep(at)?.details.knownOn
    if (!knownOn) return {}
    const {appeal: days} = await loadPenaltyParameters(at, knownOn)
    return checkFilingTimeliness(workingDayOnOrAfter(addDays(knownOn, days), await holidayCalendar(at.db)), onDay)
  },
  says: (_at, {details}) => describeFilingTimeliness(details),
})

export const appealExtendedStep = defineStepKind({
  ...appealStepDefaults,
  kind: 'appeal-extended',
  when: (now) => markStepAsOptionalIf(findPendingAppeal(now)),
  earliest: (now) => findPendingAppeal(now)?.onDay,
  letter: 'optional',
  words: 'optional',
  details: () => ({}),
  async problems(at) {
    const {extensions: most} = await loadPenaltyParameters(at, at.today)
    const count = listStepsInCurrentProceedings(at, 'appeal-extended').filter((step) =>
      isLaterStep(step, findPendingAppeal(at)),
    ).length
    return count < most ? [] : [{field: '', message: {key: 'appeal.problem.extended', values: {most}}}]
  },
})

const outcomes = ['upheld', 'reduced', 'increased', 'quashed', 'quashed-procedure'] as const

export const appealDecidedStep = defineStepKind({
  ...appealStepDefaults,
  kind: 'appeal-decided',
  when: (now) => isContestable(now) && (findPendingAppeal(now) ? 'next' : 'possible'),
  earliest: (now) => (findPendingAppeal(now) ?? findPenaltyInForce(now))?.onDay,
  letter: 'required',
  words: 'optional',
  own: ['onDay', 'letter'],
  asks: (at) => ({
    by: ask.singleChoice(
      ask.translatedChoices('appeal.by', findPendingAppeal(at) ? ['commission', 'court'] : ['court']),
      {
        first: findPendingAppeal(at) ? 'commission' : 'court',
      },
    ),
    outcome: ask.singleChoice(ask.translatedChoices('appeal.outcome', outcomes)),
    penalty: ask.optionalSingleChoice(listRulingPenaltyChoices(at), {help: 'appeal.appeal-decided.penaltyHelp'}),
    ocscAsked: ask.checkboxQuestion(),
  }),
  details(at, {by, outcome, penalty, ocscAsked}, refuse) {
    const was = findPenaltyInForce(at)?.details.penalty ?? 'ภาคทัณฑ์'
    const heavier = penalty === null ? null : penalties.indexOf(penalty) - penalties.indexOf(was)
    // An appeal can lighten or increase a salary penalty without changing its type, by changing only the percentage.
    const isOtherRate = heavier === 0 && findPenaltyInForce(at)?.details.cutPercent !== null
    if (outcome !== 'reduced' && outcome !== 'increased') {
      if (penalty !== null) refuse('penalty', 'penalty.problem.notForThis')
    } else if (heavier === null) refuse('penalty', 'penalty.problem.ruled')
    else if (!isOtherRate && Math.sign(heavier) !== (outcome === 'reduced' ? -1 : 1))
      refuse('penalty', `appeal.problem.${outcome}`, {was})
    if (outcome === 'increased' && !(ocscAsked && by === 'commission')) refuse('ocscAsked', 'appeal.problem.unasked')
    return {outcome, by, penalty}
  },
})
