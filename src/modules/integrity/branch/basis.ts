// Determines what a disciplinary case against one accused rests on: an inquiry, a manifest offence, or an
// anti-corruption body's finding. That basis decides which steps must precede a penalty order.
import type {Day} from '#thai'
import type {AntiCorruptionFindingSource, InquiryOpinion} from '../docket/details.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {
  type AccusedProceedings,
  deriveProceedingsState,
  findLastStep,
  listStepsApplyingToAccused,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'

export type ProceedingsBasis = 'inquiry' | 'manifest' | AntiCorruptionFindingSource

/**
 * Returns the latest finding of ป.ป.ช. (NACC) or ป.ป.ท. (PACC) against the accused. It remains binding even if the
 * proceedings restart.
 */
export const findAntiCorruptionFinding = (whose: AccusedProceedings): DocketStep<'finding-received'> | undefined =>
  listStepsIncludingEarlierProceedings(whose, 'finding-received').at(-1)

export const determineProceedingsBasis = (whose: AccusedProceedings): ProceedingsBasis =>
  findAntiCorruptionFinding(whose)?.details.finder ??
  (findLastStep(whose, 'manifest', 'inquiry-ordered')?.kind === 'manifest' ? 'manifest' : 'inquiry')

/** Whether a step classifies the offence as serious. Returns undefined if the step does not classify it. */
function readStepSeriousness(step: DocketStep, {who}: AccusedProceedings): boolean | undefined {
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
export const isSeriousOffence = (whose: AccusedProceedings): boolean =>
  listStepsApplyingToAccused(whose).reduce((serious, step) => readStepSeriousness(step, whose) ?? serious, false)

/** Whether the accusation is corruption in office (ทุจริตต่อหน้าที่). */
export const isCorruptionCase = (whose: AccusedProceedings): boolean =>
  listStepsIncludingEarlierProceedings(whose, 'grounds-decided', 'finding-received').at(-1)?.details.corruption ?? false

/**
 * Returns the date on which the accused left the service other than by a disciplinary order, or null if still in
 * service.
 */
export const findAccusedLeavingDate = (whose: AccusedProceedings): Day | null =>
  listStepsIncludingEarlierProceedings(whose, 'accused-left').at(-1)?.onDay ?? null

/**
 * Whether the order requires a resolution of the civil service sub-commission (อ.ก.พ.). Once the case has been referred
 * there, it always does.
 */
export const needsSubcommissionResolution = (whose: AccusedProceedings): boolean =>
  determineProceedingsBasis(whose) !== 'nacc-unusual-wealth' &&
  (isSeriousOffence(whose) || findLastStep(whose, 'resolved') !== undefined)

export const isAwaitingAntiCorruptionReview = (whose: AccusedProceedings): boolean =>
  findLastStep(whose, 'finding-received', 'review-asked', 'review-answered')?.kind === 'review-asked'

/**
 * Whether the investigation is complete and the case is waiting for the governor. The governor must then refer the case
 * to the sub-commission (อ.ก.พ.) if its resolution is needed, or else punish or clear the accused. Returns false once
 * the case is referred or transferred to another authority, and while ป.ป.ช. (NACC) reviews its finding. Also returns
 * false if an inquiry into a minor offence found a serious one, which requires a new inquiry.
 */
export function awaitsGovernorDecision(whose: AccusedProceedings): boolean {
  const state = deriveProceedingsState(whose)
  const basis = determineProceedingsBasis(whose)
  if (basis !== 'inquiry') return (state === 'report' || state === 'anew') && !isAwaitingAntiCorruptionReview(whose)
  const inquiry = findLastStep(whose, 'inquiry-ordered')
  if (state === 'heard') return !inquiry && !isSeriousOffence(whose)
  return state === 'report' && !(inquiry?.details.serious === false && isSeriousOffence(whose))
}

/**
 * Whether the inquiry committee found no offence without ever hearing the accused. In that case the accused cannot be
 * punished on this inquiry, because no one may be found guilty without a chance to respond (DP-06).
 */
export const isClearedWithoutCharge = (whose: AccusedProceedings): boolean =>
  findLastStep(whose, 'inquiry-ordered', 'heard', 'manifest', 'finding-received')?.kind === 'inquiry-ordered' &&
  findInquiryOpinion(whose)?.guilt === 'none'

/** Returns the opinion on this accused in the inquiry committee's latest report. */
export const findInquiryOpinion = (whose: AccusedProceedings): InquiryOpinion | undefined =>
  findLastStep(whose, 'inquiry-reported')?.details.opinions.find(({accusedId}) => accusedId === whose.who?.id)
