// The docket step that orders a penalty, including a penalty that replaces an earlier one.

import type {Problem} from '#lib'
import type {Penalty} from '#modules/committee'
import {type Day, formatBaht} from '#thai'
import {field} from '#web'
import {act} from '../acts.ts'
import {basisOf, findingOf, isSerious, isUncharged, leftOn, opinionOf} from '../branch/basis.ts'
import type {Details, Effect} from '../docket/details.ts'
import {ever, last} from '../docket/standing.ts'
import {lawOf} from '../law.ts'
import {resolutionProblems, resolvedPenalty, resolvedRateProblems} from '../resolution/resolved.ts'
import * as ask from '../step/ask.ts'
import {type At, type Draft, type Now, stepKind} from '../step/step.ts'
import {
  compareTerms,
  isGrave,
  isRipe,
  isSpared,
  lastRuling,
  loweredSince,
  owedToRuling,
  penaltiesFor,
  penaltyOf,
} from './course.ts'
import * as filing from './filing.ts'
import {numbersOn} from './numbers.ts'
import {listedSections, sectionProblem, sectionsIn, wealthSection} from './offence.ts'
import {penaltyDocument, powerCited} from './penalty.paper.ts'
import {amountText, offenceText, payText, penaltyText, termsOf} from './wording.ts'

/**
 * Calculates `percent` per cent of a salary, rounded down to a multiple of `step`. The salary, the step and the result
 * are in satang.
 */
export function cutOf(salary: number, percent: number, step: number): number {
  const hundredths = salary * percent
  return (hundredths - (hundredths % (step * 100))) / 100
}

const {problemAt} = filing

/**
 * Lists the penalties that the governor may impose. There is only one if a ruling, resolution or finding binds the
 * governor.
 */
function permitted(now: Now): Penalty[] {
  const bound = owedToRuling(now) ? lastRuling(now)?.penalty : resolvedPenalty(now)
  if (bound) return [bound]
  return basisOf(now) === 'nacc-unusual-wealth' ? ['ไล่ออก'] : penaltiesFor(isSerious(now))
}

/**
 * Returns the deadline for punishing an official who has left the service, or null if no deadline applies (DS-09,
 * DP-29, NC-02).
 */
export async function lastDayAfterLeaving(at: At): Promise<Day | null> {
  const left = leftOn(at)
  if (left === null || findingOf(at)) return null
  const {dueOn} = await lawOf(at)
  const quashed = ever(at, 'appeal-decided').findLast(({details}) => details.outcome === 'quashed-procedure')
  return quashed && left <= quashed.onDay
    ? dueOn('finishAnew', {quashedForProcedureOn: quashed.onDay})
    : dueOn('punishAfterLeaving', {officialLeftOn: left})
}

function sectionSoFar(now: Now, serious: boolean): string {
  if (basisOf(now) === 'nacc-unusual-wealth') return wealthSection
  const others = [penaltyOf(now), last(now, 'charged'), findingOf(now)].map((step) => step?.details.section)
  return [others[0], opinionOf(now)?.section, ...others].find((each) => each && !sectionProblem(each, serious)) ?? ''
}

async function sectionProblems(at: At, {section, serious}: Details['penalty-ordered']): Promise<Problem[]> {
  if (serious && basisOf(at) === 'nacc-unusual-wealth')
    return sectionsIn(section)[0] === wealthSection
      ? []
      : [problemAt('section', 'wealthSection', {section: wealthSection})]
  const message = sectionProblem(section, serious, await listedSections(at, serious))
  return message ? [{field: 'section', message}] : []
}

/**
 * Validates that the new penalty is lighter after an appeal ruling that reduces it. The ruling names only the type of
 * penalty, so the officer must choose a lower rate.
 */
function rateProblems(at: At, details: Details['penalty-ordered']): Problem[] {
  const old = penaltyOf(at)?.details
  const ruling = lastRuling(at)?.step
  const isReduced = ruling?.kind === 'appeal-decided' && ruling.details.outcome === 'reduced'
  if (!old || !isReduced || compareTerms(details, old) < 0) return []
  return [problemAt('cutPercent', 'notLower', {was: penaltyText(old)})]
}

/**
 * Loads the salary from which a penalty is calculated. A lowered penalty uses the salary on the date of the original
 * order (`since`).
 */
async function salaryOf(at: At, since: Day | undefined): Promise<number | null> {
  const earlier = since && penaltyOf(at)?.details.salary
  const filed = (await filing.fileOf(at, since))?.salary
  return earlier || (filed ? filed + filing.reductionOf(at) : null)
}

/**
 * Returns the default start of the order's effect on the personnel file. The officer can state another date for a
 * dismissal or a return to work.
 */
function usualStart(at: At, penalty: Penalty, since: Day | undefined): Effect['from'] {
  const becomes = becomesBy(at, penalty)
  if (!since) return isMoney(penalty) && becomes === null ? 'month' : null
  if (becomes !== null) return filing.dismissedOn(at) ?? null
  return isMoney(penalty) || filing.reductionOf(at) > 0 ? filing.firstOfMonth(since) : since
}

const isMoney = (penalty: Penalty) => penalty === 'ตัดเงินเดือน' || penalty === 'ลดเงินเดือน'
const figures = (values: readonly number[]) => values.map(String).map((value) => ({value, label: value}))
const short = {width: 'medium'} as const

const salaryAsk: ask.Ask<number | null> = {
  ...field.money({}, {optional: true, help: 'penalty.penalty-ordered.salaryHelp'}),
  say: (satang) => (satang === null ? null : formatBaht(satang)),
}

/**
 * Extra form questions for a salary reduction recorded from paper. Only a person can tell whether an imported salary
 * already includes the reduction.
 */
const paperReductionAsks = {
  inRegister: ask.optionalOne(ask.worded('penalty.inRegister', ['unreduced', 'reduced']), {
    help: 'penalty.penalty-ordered.inRegisterHelp',
  }),
  salary: {...salaryAsk, widget: {...salaryAsk.widget, help: 'penalty.penalty-ordered.salaryBeforeHelp'}},
}

async function asks(at: At) {
  const choices = permitted(at)
  const law = await numbersOn(at, at.today)
  const file = await filing.fileOf(at)
  const help = `penalty.penalty-ordered.${choices.length === 1 ? 'bound' : 'free'}`
  const isSlight = choices.includes('ภาคทัณฑ์') && choices.length > 1
  const serious = choices.some(isGrave)
  const isLowered = choices.some((penalty) => loweredSince(at, {penalty, cutPercent: null, cutMonths: null}))
  const suggestions = await listedSections(at, serious)
  const more = {
    ...(isSlight && {leniency: ask.optionalOne(ask.worded('penalty.leniency', ['slight', 'mitigated']))}),
    ...(choices.some(isMoney) && {
      cutPercent: ask.optionalOne(figures([...new Set(Object.values(law.percents).flat())]), short),
    }),
    ...(choices.includes('ตัดเงินเดือน') && {cutMonths: ask.optionalOne(figures(law.months), short)}),
    ...(choices.some(isMoney) && !file?.salary && {salary: salaryAsk}),
    ...(at.fromPaper && choices.includes('ลดเงินเดือน') && Boolean(file?.salary) && paperReductionAsks),
    ...(serious ? !isLowered && {effectiveOn: filing.effectiveOnAsk('penalty.outOn')} : await filing.returnAsks(at)),
  }
  return {
    penalty: ask.one(
      choices.map((value) => ({value, word: `penalty.name.${value}`})),
      {help, first: choices.length === 1 ? choices : []},
    ),
    section: ask.text(120, {
      ...short,
      suggestions,
      help: `penalty.penalty-ordered.${serious ? 'sectionHelp' : 'minorSectionHelp'}`,
      first: sectionSoFar(at, serious),
    }),
    ...(more as Required<typeof more> & Awaited<ReturnType<typeof filing.returnAsks>>),
  }
}

const becomesBy = (now: Now, penalty: Penalty): Effect['becomes'] => (isGrave(penalty) ? 'out' : filing.afterwards(now))

const orderOf = ({penalty, cutAMonth, cutMonths, effect}: Details['penalty-ordered']) => ({
  kind: 'punish' as const,
  effect,
  cut: penalty === 'ตัดเงินเดือน' && cutAMonth !== null ? {aMonth: cutAMonth, months: cutMonths ?? 1} : null,
})

async function problems(at: At, {details, onDay}: Draft<'penalty-ordered'>): Promise<Problem[]> {
  const {penalty, since} = details
  if (!permitted(at).includes(penalty) || since !== loweredSince(at, details))
    return [{field: '', message: {key: 'docket.problem.overtaken'}}]
  const plan = await filing.planOf(at, onDay, orderOf(details))
  if (!owedToRuling(at)) {
    const lastDay = await lastDayAfterLeaving(at)
    const resolvedOn = last(at, 'resolved')?.onDay ?? ''
    const misread = [...resolutionProblems(at), ...resolvedRateProblems(at, details)]
    if (misread.length > 0) return misread
    if (plan?.hasLeft && leftOn(at) === null) return [problemAt('', 'leftUnrecorded')]
    // An order that was signed too late on paper is recorded, and the rule reports the breach.
    if (!at.fromPaper && lastDay !== null && onDay > lastDay) return [problemAt('', 'lapsed', {day: lastDay})]
    if (onDay < resolvedOn) return [problemAt('', 'beforeResolution', {day: resolvedOn})]
  }
  return filing.problemsOfEffect(at, onDay, orderOf(details), becomesBy(at, penalty))
}

export const penaltyOrdered = stepKind({
  kind: 'penalty-ordered',
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  signed: true,
  handed: true,
  when(now) {
    if (owedToRuling(now) === 'penalty-ordered') return 'next'
    const resolved = last(now, 'resolved')?.details
    if (!isRipe(now) || isSpared(now) || isUncharged(now) || resolved?.guilt === 'none') return false
    // The governor may impose a penalty even if the inquiry committee found no guilt.
    return !resolved && !findingOf(now) && opinionOf(now)?.guilt === 'none' ? 'possible' : 'next'
  },
  words: 'required',
  own: ['words'],
  asks,
  async details(at, input, refuse) {
    const {penalty, effectiveOn = null, positionNumber = null} = input
    const needed = <T>(field: string, is: boolean, value: T | null | undefined): T | null => {
      if (is && !value) refuse(field, `penalty.problem.${field}`)
      if (!is && value && field !== 'salary') refuse(field, 'penalty.problem.notForThis')
      return (is && value) || null
    }
    const leniency = needed('leniency', penalty === 'ภาคทัณฑ์' && 'leniency' in input, input.leniency)
    const cutPercent = Number(needed('cutPercent', isMoney(penalty), input.cutPercent)) || null
    const cutMonths = Number(needed('cutMonths', penalty === 'ตัดเงินเดือน', input.cutMonths)) || null
    const since = loweredSince(at, {penalty, cutPercent, cutMonths})
    const alreadyReduced =
      needed('inRegister', penalty === 'ลดเงินเดือน' && 'inRegister' in input, input.inRegister) === 'reduced'
    const filed = alreadyReduced ? null : await salaryOf(at, since)
    const salary = needed('salary', isMoney(penalty), filed ?? input.salary)
    if (at.fromPaper && salary && input.salary && input.salary !== salary)
      refuse('salary', 'penalty.problem.notAsFiled', {salary})
    const {percents, step} = await numbersOn(at, at.today)
    if (isMoney(penalty) && cutPercent && !percents[penalty].includes(cutPercent))
      refuse('cutPercent', 'form.choiceUnknown')
    const cutAMonth = salary && cutPercent ? cutOf(salary, cutPercent, step) : null
    const effect = await filing.withReturn(at, {
      becomes: becomesBy(at, penalty),
      from: effectiveOn ?? usualStart(at, penalty, since),
      positionNumber,
      salaryBy: alreadyReduced ? 0 : filing.reductionOf(at) - (penalty === 'ลดเงินเดือน' ? (cutAMonth ?? 0) : 0),
    })
    const section = input.section.replace(/^(มาตรา|ม\.)\s*/, '')
    const links = {replacesStepId: penaltyOf(at)?.id ?? null, orderId: null, ...(since && {since})}
    const money = {salary, cutPercent, cutMonths, cutAMonth, ...(alreadyReduced && {alreadyReduced})}
    return {penalty, serious: isGrave(penalty), section, ...money, ...links, effect, ...(leniency && {leniency})}
  },
  problems: async (at, draft) => [
    ...(await sectionProblems(at, draft.details)),
    ...rateProblems(at, draft.details),
    ...(await problems(at, draft)),
  ],
  outdated: filing.otherSalary,
  says(_at, {details}, answers) {
    const amount = amountText(details)
    return amount ? [...answers, {label: 'penalty.amount', value: amount}] : answers
  },
  paper: penaltyDocument,
  revert: filing.revert,
  async done(tx, at, step) {
    const {details} = step
    const replaced = ever(at, 'penalty-ordered').find(({id}) => id === details.replacesStepId)
    const orderId = await filing.enter(tx, at, step, {
      ...orderOf(details),
      effect: await filing.signedEffect(at, step),
      subject: `ลงโทษ${penaltyText(details)}`,
      cites: `${powerCited(at, details.serious, lastRuling(at) !== undefined)} แห่ง${act} เพราะกระทำ${offenceText(details)}`,
      cancels: replaced?.details.orderId ?? null,
      note: {
        penalty: details.penalty,
        penaltyTerms: termsOf(details),
        penaltyPay: payText(details, step.onDay),
        penaltySection: offenceText(details),
      },
      notedOn: details.since ?? step.onDay,
    })
    return {orderId}
  },
})
