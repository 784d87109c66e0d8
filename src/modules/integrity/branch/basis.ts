// Determines the basis of the proceedings against one accused, and what that basis requires before an order can be
// issued.
import type {Day} from '#thai'
import type {AntiCorruptionFindingSource, InquiryOpinion} from '../docket/details.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {
  deriveProceedingsState,
  findLastStep,
  listApplicableSteps,
  listStepsEver,
  type ProceedingsView,
} from '../docket/state.ts'

export type ProceedingsBasis = 'inquiry' | 'manifest' | AntiCorruptionFindingSource

/**
 * Returns the latest finding of ป.ป.ช. (NACC) or ป.ป.ท. (PACC) against the accused. It remains binding even if the
 * proceedings restart.
 */
export const findAntiCorruptionFinding = (whose: ProceedingsView): DocketStep<'finding-received'> | undefined =>
  listStepsEver(whose, 'finding-received').at(-1)

export const determineProceedingsBasis = (whose: ProceedingsView): ProceedingsBasis =>
  findAntiCorruptionFinding(whose)?.details.finder ??
  (findLastStep(whose, 'manifest', 'inquiry-ordered')?.kind === 'manifest' ? 'manifest' : 'inquiry')

/** Whether a step classifies the offence as serious. Returns undefined if the step does not classify it. */
function readStepSeriousness(step: DocketStep, {who}: ProceedingsView): boolean | undefined {
  switch (step.kind) {
    case 'grounds-decided':
      return step.details.grounds === 'serious'
    case 'finding-received':
    case 'inquiry-ordered':
    case 'anew':
      return step.details.serious
    case 'manifest':
      return step.details.ground === 'confession' ? undefined : true
    case 'inquiry-reported':
      return step.details.opinions.some(({accusedId, guilt}) => guilt === 'serious' && (!who || accusedId === who.id))
    // Referral to the sub-commission implies a serious offence, even if only the disciplinary authority considers it
    // serious (s.97).
    case 'sent-to-committee':
      return true
    case 'resolved':
      return step.details.guilt === 'serious'
    default:
      return undefined
  }
}

/** Whether the offence currently counts as serious, according to the latest step that classified it. */
export const isSeriousOffence = (whose: ProceedingsView): boolean =>
  listApplicableSteps(whose).reduce((serious, step) => readStepSeriousness(step, whose) ?? serious, false)

/** Whether the accusation is corruption in office (ทุจริตต่อหน้าที่). */
export const isCorruptionCase = (whose: ProceedingsView): boolean =>
  listStepsEver(whose, 'grounds-decided', 'finding-received').at(-1)?.details.corruption ?? false

/**
 * Returns the date on which the accused left the service other than by a disciplinary order, or null if still in
 * service.
 */
export const findAccusedLeavingDate = (whose: ProceedingsView): Day | null =>
  listStepsEver(whose, 'accused-left').at(-1)?.onDay ?? null

/**
 * Whether the order requires a resolution of the civil service sub-commission (อ.ก.พ.). Once the case has been referred
 * there, it always does.
 */
export const needsSubcommissionResolution = (whose: ProceedingsView): boolean =>
  determineProceedingsBasis(whose) !== 'nacc-unusual-wealth' &&
  (isSeriousOffence(whose) || findLastStep(whose, 'resolved') !== undefined)

export const awaitsFindingReview = (whose: ProceedingsView): boolean =>
  findLastStep(whose, 'finding-received', 'review-asked', 'review-answered')?.kind === 'review-asked'

/**
 * Whether the investigation is complete and the governor must act, by referring the case to the sub-commission (อ.ก.พ.)
 * if a resolution is needed, or else by punishing or discharging. It is false after the referral, while ป.ป.ช. reviews
 * its finding, after a transfer to another authority, and if a minor inquiry found a serious offence, which needs its
 * own inquiry.
 */
export function awaitsGovernorDecision(whose: ProceedingsView): boolean {
  const state = deriveProceedingsState(whose)
  const basis = determineProceedingsBasis(whose)
  if (basis !== 'inquiry') return (state === 'report' || state === 'anew') && !awaitsFindingReview(whose)
  const inquiry = findLastStep(whose, 'inquiry-ordered')
  if (state === 'heard') return !inquiry && !isSeriousOffence(whose)
  return state === 'report' && !(inquiry?.details.serious === false && isSeriousOffence(whose))
}

/**
 * Whether the inquiry committee found no offence and so never heard the accused. No one can be found guilty without a
 * chance to respond (DP-06).
 */
export const isClearedWithoutCharge = (whose: ProceedingsView): boolean =>
  findLastStep(whose, 'inquiry-ordered', 'heard', 'manifest', 'finding-received')?.kind === 'inquiry-ordered' &&
  findInquiryOpinion(whose)?.guilt === 'none'

/** Returns the opinion on this accused in the inquiry committee's latest report. */
export const findInquiryOpinion = (whose: ProceedingsView): InquiryOpinion | undefined =>
  findLastStep(whose, 'inquiry-reported')?.details.opinions.find(({accusedId}) => accusedId === whose.who?.id)
