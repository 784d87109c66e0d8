// The docket step that orders a penalty, including a penalty that replaces an earlier one.

import type {Problem} from '#lib'
import type {Penalty} from '#modules/committee'
import {type Day, formatBaht} from '#thai'
import {field} from '#web'
import {civilServiceAct} from '../acts.ts'
import {
  determineProceedingsBasis,
  findAccusedLeavingDate,
  findAntiCorruptionFinding,
  findInquiryOpinion,
  isClearedWithoutCharge,
  isSeriousOffence,
} from '../branch/basis.ts'
import type {DocketStepDetails, PersonnelFileEffect} from '../docket/details.ts'
import {findLastStep, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {loadDisciplineLaw} from '../law.ts'
import {findResolvedPenalty, validateRateAgainstResolution, validateRecordedResolution} from '../resolution/resolved.ts'
import * as ask from '../step/ask.ts'
import {type DocketSnapshot, type DocketStepContext, defineStepKind, type StepDraft} from '../step/step.ts'
import {
  comparePenaltyTerms,
  findLastBindingRuling,
  findPenaltyInForce,
  findRetroactivePenaltyDate,
  findStepRequiredByRuling,
  isExemptFromPenaltyAfterLeaving,
  isReadyForPenaltyDecision,
  isSeriousPenalty,
  listPenaltiesByGravity,
} from './case-status.ts'
import * as filing from './filing.ts'
import {loadPenaltyParameters} from './numbers.ts'
import {loadOffenceSections, parseCitedSections, unusualWealthLawSection, validateOffenceSection} from './offence.ts'
import {buildPenaltyDocument, getAuthorisingLawSection} from './penalty.paper.ts'
import {
  formatOffenceWithSection,
  formatPenaltyTerms,
  formatPenaltyWithTerms,
  formatSalaryCutAmount,
  formatSalaryPenaltyAmounts,
} from './wording.ts'

/**
 * Calculates `percent` per cent of a salary, rounded down to a multiple of `step`. The salary, the step and the result
 * are in satang.
 */
export function calculateSalaryCut(salary: number, percent: number, step: number): number {
  const hundredths = salary * percent
  return (hundredths - (hundredths % (step * 100))) / 100
}

const {buildPenaltyFieldError} = filing

/**
 * Lists the penalties that the governor may impose. There is only one if a ruling, resolution or finding binds the
 * governor.
 */
function listPermittedPenalties(now: DocketSnapshot): Penalty[] {
  const bound = findStepRequiredByRuling(now) ? findLastBindingRuling(now)?.penalty : findResolvedPenalty(now)
  if (bound) return [bound]
  return determineProceedingsBasis(now) === 'nacc-unusual-wealth'
    ? ['ไล่ออก']
    : listPenaltiesByGravity(isSeriousOffence(now))
}

/**
 * Returns the deadline for punishing an official who has left the service, or null if no deadline applies (DS-09,
 * DP-29, NC-02).
 */
export async function findPenaltyDeadlineAfterLeaving(at: DocketStepContext): Promise<Day | null> {
  const left = findAccusedLeavingDate(at)
  if (left === null || findAntiCorruptionFinding(at)) return null
  const {dueOn} = await loadDisciplineLaw(at)
  const quashed = listStepsIncludingEarlierProceedings(at, 'appeal-decided').findLast(
    ({details}) => details.outcome === 'quashed-procedure',
  )
  return quashed && left <= quashed.onDay
    ? dueOn('finishAnew', {quashedForProcedureOn: quashed.onDay})
    : dueOn('punishAfterLeaving', {officialLeftOn: left})
}

function suggestOffenceSection(now: DocketSnapshot, serious: boolean): string {
  if (determineProceedingsBasis(now) === 'nacc-unusual-wealth') return unusualWealthLawSection
  const others = [findPenaltyInForce(now), findLastStep(now, 'charged'), findAntiCorruptionFinding(now)].map(
    (step) => step?.details.section,
  )
  return (
    [others[0], findInquiryOpinion(now)?.section, ...others].find(
      (each) => each && !validateOffenceSection(each, serious),
    ) ?? ''
  )
}

async function validatePenaltySection(
  at: DocketStepContext,
  {section, serious}: DocketStepDetails['penalty-ordered'],
): Promise<Problem[]> {
  if (serious && determineProceedingsBasis(at) === 'nacc-unusual-wealth')
    return parseCitedSections(section)[0] === unusualWealthLawSection
      ? []
      : [buildPenaltyFieldError('section', 'wealthSection', {section: unusualWealthLawSection})]
  const message = validateOffenceSection(section, serious, await loadOffenceSections(at, serious))
  return message ? [{field: 'section', message}] : []
}

/**
 * Validates that the new penalty is lighter after an appeal ruling that reduces it. The ruling names only the type of
 * penalty, so the officer must choose a lower rate.
 */
function validateReducedRate(at: DocketStepContext, details: DocketStepDetails['penalty-ordered']): Problem[] {
  const old = findPenaltyInForce(at)?.details
  const ruling = findLastBindingRuling(at)?.step
  const isReduced = ruling?.kind === 'appeal-decided' && ruling.details.outcome === 'reduced'
  if (!old || !isReduced || comparePenaltyTerms(details, old) < 0) return []
  return [buildPenaltyFieldError('cutPercent', 'notLower', {was: formatPenaltyWithTerms(old)})]
}

/**
 * Loads the salary from which a disciplinary pay cut is calculated. If this penalty replaces a heavier one, the salary
 * on the date of the original order (`since`) is used.
 */
async function loadBaseSalary(at: DocketStepContext, since: Day | undefined): Promise<number | null> {
  const earlier = since && findPenaltyInForce(at)?.details.salary
  const filed = (await filing.loadAccusedPersonnelData(at, since))?.salary
  return earlier || (filed ? filed + filing.getMonthlySalaryReduction(at) : null)
}

/**
 * Returns the default start of the order's effect on the personnel file. The officer can state another date for a
 * dismissal or a return to work.
 */
function getDefaultEffectiveFrom(
  at: DocketStepContext,
  penalty: Penalty,
  since: Day | undefined,
): PersonnelFileEffect['from'] {
  const becomes = getStatusAfterPenalty(at, penalty)
  if (!since) return isSalaryPenalty(penalty) && becomes === null ? 'month' : null
  if (becomes !== null) return filing.findDismissalDate(at) ?? null
  return isSalaryPenalty(penalty) || filing.getMonthlySalaryReduction(at) > 0 ? filing.toFirstDayOfMonth(since) : since
}

const isSalaryPenalty = (penalty: Penalty) => penalty === 'ตัดเงินเดือน' || penalty === 'ลดเงินเดือน'
const toNumberChoices = (values: readonly number[]) => values.map(String).map((value) => ({value, label: value}))
const mediumWidth = {width: 'medium'} as const

const salaryQuestion: ask.StepQuestion<number | null> = {
  ...field.money({}, {optional: true, help: 'penalty.penalty-ordered.salaryHelp'}),
  say: (satang) => (satang === null ? null : formatBaht(satang)),
}

/**
 * Extra form questions for a salary reduction recorded from paper. Only a person can tell whether an imported salary
 * already includes the reduction.
 */
const paperReductionQuestions = {
  inRegister: ask.optionalSingleChoice(ask.translatedChoices('penalty.inRegister', ['unreduced', 'reduced']), {
    help: 'penalty.penalty-ordered.inRegisterHelp',
  }),
  salary: {...salaryQuestion, widget: {...salaryQuestion.widget, help: 'penalty.penalty-ordered.salaryBeforeHelp'}},
}

async function buildPenaltyQuestions(at: DocketStepContext) {
  const choices = listPermittedPenalties(at)
  const law = await loadPenaltyParameters(at, at.today)
  const file = await filing.loadAccusedPersonnelData(at)
  const help = `penalty.penalty-ordered.${choices.length === 1 ? 'bound' : 'free'}`
  const isSlight = choices.includes('ภาคทัณฑ์') && choices.length > 1
  const serious = choices.some(isSeriousPenalty)
  const isLowered = choices.some((penalty) =>
    findRetroactivePenaltyDate(at, {penalty, cutPercent: null, cutMonths: null}),
  )
  const suggestions = await loadOffenceSections(at, serious)
  const more = {
    ...(isSlight && {
      leniency: ask.optionalSingleChoice(ask.translatedChoices('penalty.leniency', ['slight', 'mitigated'])),
    }),
    ...(choices.some(isSalaryPenalty) && {
      cutPercent: ask.optionalSingleChoice(
        toNumberChoices([...new Set(Object.values(law.percents).flat())]),
        mediumWidth,
      ),
    }),
    ...(choices.includes('ตัดเงินเดือน') && {
      cutMonths: ask.optionalSingleChoice(toNumberChoices(law.months), mediumWidth),
    }),
    ...(choices.some(isSalaryPenalty) && !file?.salary && {salary: salaryQuestion}),
    ...(at.fromPaper && choices.includes('ลดเงินเดือน') && Boolean(file?.salary) && paperReductionQuestions),
    ...(serious
      ? !isLowered && {effectiveOn: filing.buildEffectiveDateQuestion('penalty.outOn')}
      : await filing.buildReinstatementQuestions(at)),
  }
  return {
    penalty: ask.singleChoice(
      choices.map((value) => ({value, word: `penalty.name.${value}`})),
      {help, first: choices.length === 1 ? choices : []},
    ),
    section: ask.text(120, {
      ...mediumWidth,
      suggestions,
      help: `penalty.penalty-ordered.${serious ? 'sectionHelp' : 'minorSectionHelp'}`,
      first: suggestOffenceSection(at, serious),
    }),
    ...(more as Required<typeof more> & Awaited<ReturnType<typeof filing.buildReinstatementQuestions>>),
  }
}

const getStatusAfterPenalty = (now: DocketSnapshot, penalty: Penalty): PersonnelFileEffect['becomes'] =>
  isSeriousPenalty(penalty) ? 'out' : filing.getStatusAfterSuspensionOrDismissal(now)

const toDisciplinaryOrder = ({penalty, cutAMonth, cutMonths, effect}: DocketStepDetails['penalty-ordered']) => ({
  kind: 'punish' as const,
  effect,
  cut: penalty === 'ตัดเงินเดือน' && cutAMonth !== null ? {aMonth: cutAMonth, months: cutMonths ?? 1} : null,
})

async function validatePenaltyOrder(
  at: DocketStepContext,
  {details, onDay}: StepDraft<'penalty-ordered'>,
): Promise<Problem[]> {
  const {penalty, since} = details
  if (!listPermittedPenalties(at).includes(penalty) || since !== findRetroactivePenaltyDate(at, details))
    return [{field: '', message: {key: 'docket.problem.overtaken'}}]
  const plan = await filing.previewPersonnelFileChanges(at, onDay, toDisciplinaryOrder(details))
  if (!findStepRequiredByRuling(at)) {
    const lastDay = await findPenaltyDeadlineAfterLeaving(at)
    const resolvedOn = findLastStep(at, 'resolved')?.onDay ?? ''
    const misread = [...validateRecordedResolution(at), ...validateRateAgainstResolution(at, details)]
    if (misread.length > 0) return misread
    if (plan?.hasLeft && findAccusedLeavingDate(at) === null) return [buildPenaltyFieldError('', 'leftUnrecorded')]
    // Reject a new penalty order once the time limit for punishment has passed. An order that was already signed late
    // on paper is accepted, and a compliance rule reports the breach.
    if (!at.fromPaper && lastDay !== null && onDay > lastDay)
      return [buildPenaltyFieldError('', 'lapsed', {day: lastDay})]
    if (onDay < resolvedOn) return [buildPenaltyFieldError('', 'beforeResolution', {day: resolvedOn})]
  }
  return filing.validateDisciplinaryOrderEffect(
    at,
    onDay,
    toDisciplinaryOrder(details),
    getStatusAfterPenalty(at, penalty),
  )
}

export const penaltyOrderedStep = defineStepKind({
  kind: 'penalty-ordered',
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  signed: true,
  handed: true,
  when(now) {
    if (findStepRequiredByRuling(now) === 'penalty-ordered') return 'next'
    const resolved = findLastStep(now, 'resolved')?.details
    if (
      !isReadyForPenaltyDecision(now) ||
      isExemptFromPenaltyAfterLeaving(now) ||
      isClearedWithoutCharge(now) ||
      resolved?.guilt === 'none'
    )
      return false
    // The governor may impose a penalty even if the inquiry committee found no guilt.
    return !resolved && !findAntiCorruptionFinding(now) && findInquiryOpinion(now)?.guilt === 'none'
      ? 'possible'
      : 'next'
  },
  words: 'required',
  own: ['words'],
  asks: buildPenaltyQuestions,
  async details(at, input, refuse) {
    const {penalty, effectiveOn = null, positionNumber = null} = input
    const needed = <T>(field: string, is: boolean, value: T | null | undefined): T | null => {
      if (is && !value) refuse(field, `penalty.problem.${field}`)
      if (!is && value && field !== 'salary') refuse(field, 'penalty.problem.notForThis')
      return (is && value) || null
    }
    const leniency = needed('leniency', penalty === 'ภาคทัณฑ์' && 'leniency' in input, input.leniency)
    const cutPercent = Number(needed('cutPercent', isSalaryPenalty(penalty), input.cutPercent)) || null
    const cutMonths = Number(needed('cutMonths', penalty === 'ตัดเงินเดือน', input.cutMonths)) || null
    const since = findRetroactivePenaltyDate(at, {penalty, cutPercent, cutMonths})
    const alreadyReduced =
      needed('inRegister', penalty === 'ลดเงินเดือน' && 'inRegister' in input, input.inRegister) === 'reduced'
    const filed = alreadyReduced ? null : await loadBaseSalary(at, since)
    const salary = needed('salary', isSalaryPenalty(penalty), filed ?? input.salary)
    if (at.fromPaper && salary && input.salary && input.salary !== salary)
      refuse('salary', 'penalty.problem.notAsFiled', {salary})
    const {percents, step} = await loadPenaltyParameters(at, at.today)
    if (isSalaryPenalty(penalty) && cutPercent && !percents[penalty].includes(cutPercent))
      refuse('cutPercent', 'form.choiceUnknown')
    const cutAMonth = salary && cutPercent ? calculateSalaryCut(salary, cutPercent, step) : null
    const effect = await filing.addReturnToWorkFlag(at, {
      becomes: getStatusAfterPenalty(at, penalty),
      from: effectiveOn ?? getDefaultEffectiveFrom(at, penalty, since),
      positionNumber,
      salaryBy: alreadyReduced
        ? 0
        : filing.getMonthlySalaryReduction(at) - (penalty === 'ลดเงินเดือน' ? (cutAMonth ?? 0) : 0),
    })
    const section = input.section.replace(/^(มาตรา|ม\.)\s*/, '')
    const links = {replacesStepId: findPenaltyInForce(at)?.id ?? null, orderId: null, ...(since && {since})}
    const money = {salary, cutPercent, cutMonths, cutAMonth, ...(alreadyReduced && {alreadyReduced})}
    return {
      penalty,
      serious: isSeriousPenalty(penalty),
      section,
      ...money,
      ...links,
      effect,
      ...(leniency && {leniency}),
    }
  },
  problems: async (at, draft) => [
    ...(await validatePenaltySection(at, draft.details)),
    ...validateReducedRate(at, draft.details),
    ...(await validatePenaltyOrder(at, draft)),
  ],
  outdated: filing.salaryMismatchWarnings,
  says(_at, {details}, answers) {
    const amount = formatSalaryCutAmount(details)
    return amount ? [...answers, {label: 'penalty.amount', value: amount}] : answers
  },
  paper: buildPenaltyDocument,
  revert: filing.revertRegisteredOrder,
  async done(tx, at, step) {
    const {details} = step
    const replaced = listStepsIncludingEarlierProceedings(at, 'penalty-ordered').find(
      ({id}) => id === details.replacesStepId,
    )
    const orderId = await filing.registerDisciplinaryOrder(tx, at, step, {
      ...toDisciplinaryOrder(details),
      effect: await filing.calculateSignedPenaltyEffect(at, step),
      subject: `ลงโทษ${formatPenaltyWithTerms(details)}`,
      cites: `${getAuthorisingLawSection(at, details.serious, findLastBindingRuling(at) !== undefined)} แห่ง${civilServiceAct} เพราะกระทำ${formatOffenceWithSection(details)}`,
      cancels: replaced?.details.orderId ?? null,
      note: {
        penalty: details.penalty,
        penaltyTerms: formatPenaltyTerms(details),
        penaltyPay: formatSalaryPenaltyAmounts(details, step.onDay),
        penaltySection: formatOffenceWithSection(details),
      },
      notedOn: details.since ?? step.onDay,
    })
    return {orderId}
  },
})
