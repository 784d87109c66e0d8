// Determines the basis of the proceedings against one accused, and what that basis requires before an order can be
// issued.
import type {Day} from '#thai'
import type {Finder, Opinion} from '../docket/details.ts'
import type {Step} from '../docket/dossier.ts'
import {ever, last, stateOf, stepsOf, type Whose} from '../docket/standing.ts'

export type Basis = 'inquiry' | 'manifest' | Finder

/**
 * Returns the latest finding of ป.ป.ช. (NACC) or ป.ป.ท. (PACC) against the accused. It remains binding even if the
 * proceedings restart.
 */
export const findingOf = (whose: Whose): Step<'finding-received'> | undefined => ever(whose, 'finding-received').at(-1)

export const basisOf = (whose: Whose): Basis =>
  findingOf(whose)?.details.finder ??
  (last(whose, 'manifest', 'inquiry-ordered')?.kind === 'manifest' ? 'manifest' : 'inquiry')

/** Whether a step classifies the offence as serious. Returns undefined if the step does not classify it. */
function seriousBy(step: Step, {who}: Whose): boolean | undefined {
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
export const isSerious = (whose: Whose): boolean =>
  stepsOf(whose).reduce((serious, step) => seriousBy(step, whose) ?? serious, false)

/** Whether the accusation is corruption in office (ทุจริตต่อหน้าที่). */
export const isCorruption = (whose: Whose): boolean =>
  ever(whose, 'grounds-decided', 'finding-received').at(-1)?.details.corruption ?? false

/**
 * Returns the date on which the accused left the service other than by a disciplinary order, or null if still in
 * service.
 */
export const leftOn = (whose: Whose): Day | null => ever(whose, 'accused-left').at(-1)?.onDay ?? null

/**
 * Whether the order requires a resolution of the civil service sub-commission (อ.ก.พ.). Once the case has been referred
 * there, it always does.
 */
export const needsResolution = (whose: Whose): boolean =>
  basisOf(whose) !== 'nacc-unusual-wealth' && (isSerious(whose) || last(whose, 'resolved') !== undefined)

export const awaitsReview = (whose: Whose): boolean =>
  last(whose, 'finding-received', 'review-asked', 'review-answered')?.kind === 'review-asked'

/**
 * Whether the investigation is complete and the governor must act, by referring the case to the sub-commission (อ.ก.พ.)
 * if a resolution is needed, or else by punishing or discharging. It is false after the referral, while ป.ป.ช. reviews
 * its finding, after a transfer to another authority, and if a minor inquiry found a serious offence, which needs its
 * own inquiry.
 */
export function awaitsDecision(whose: Whose): boolean {
  const state = stateOf(whose)
  const basis = basisOf(whose)
  if (basis !== 'inquiry') return (state === 'report' || state === 'anew') && !awaitsReview(whose)
  const inquiry = last(whose, 'inquiry-ordered')
  if (state === 'heard') return !inquiry && !isSerious(whose)
  return state === 'report' && !(inquiry?.details.serious === false && isSerious(whose))
}

/**
 * Whether the inquiry committee found no offence and so never heard the accused. No one can be found guilty without a
 * chance to respond (DP-06).
 */
export const isUncharged = (whose: Whose): boolean =>
  last(whose, 'inquiry-ordered', 'heard', 'manifest', 'finding-received')?.kind === 'inquiry-ordered' &&
  opinionOf(whose)?.guilt === 'none'

/** Returns the opinion on this accused in the inquiry committee's latest report. */
export const opinionOf = (whose: Whose): Opinion | undefined =>
  last(whose, 'inquiry-reported')?.details.opinions.find(({accusedId}) => accusedId === whose.who?.id)
