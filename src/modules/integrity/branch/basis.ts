// On what the proceedings against one accused rest, and what they therefore need before an order.
import type {Day} from '#thai'
import type {Finder, Opinion} from '../docket/details.ts'
import type {Step} from '../docket/dossier.ts'
import {ever, last, stateOf, stepsOf, type Whose} from '../docket/standing.ts'

export type Basis = 'inquiry' | 'manifest' | Finder

/** A finding of ป.ป.ช. or ป.ป.ท. binds also when the proceedings are begun anew. */
export const findingOf = (whose: Whose): Step<'finding-received'> | undefined => ever(whose, 'finding-received').at(-1)

export const basisOf = (whose: Whose): Basis =>
  findingOf(whose)?.details.finder ??
  (last(whose, 'manifest', 'inquiry-ordered')?.kind === 'manifest' ? 'manifest' : 'inquiry')

/** What a step says of the offence; undefined if nothing. */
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
    // the commander sends it also when he alone thinks so (s.97)
    case 'sent-to-committee':
      return true
    case 'resolved':
      return step.details.guilt === 'serious'
    default:
      return undefined
  }
}

/** As it stands now: the latest of grounds, finding, inquiry, its report, resolution and beginning anew. */
export const isSerious = (whose: Whose): boolean =>
  stepsOf(whose).reduce((serious, step) => seriousBy(step, whose) ?? serious, false)

/** Whether he is accused of corruption in office (ทุจริตต่อหน้าที่). */
export const isCorruption = (whose: Whose): boolean =>
  ever(whose, 'grounds-decided', 'finding-received').at(-1)?.details.corruption ?? false

/** The day on which he left service of himself; null while he serves. */
export const leftOn = (whose: Whose): Day | null => ever(whose, 'accused-left').at(-1)?.onDay ?? null

/** Whether the order must follow a resolution of the อ.ก.พ. It stays so once the matter was sent there. */
export const needsResolution = (whose: Whose): boolean =>
  basisOf(whose) !== 'nacc-unusual-wealth' && (isSerious(whose) || last(whose, 'resolved') !== undefined)

export const awaitsReview = (whose: Whose): boolean =>
  last(whose, 'finding-received', 'review-asked', 'review-answered')?.kind === 'review-asked'

/**
 * Nothing is left to inquire into, and the governor is to act: he sends it to the อ.ก.พ. where it `needsResolution`,
 * and else punishes or discharges. False once it was sent; false too while ป.ป.ช. reviews its finding, for somebody
 * who moved to another commander, and where a minor inquiry found a serious offence, which needs an inquiry of its own.
 */
export function awaitsDecision(whose: Whose): boolean {
  const state = stateOf(whose)
  const basis = basisOf(whose)
  if (basis !== 'inquiry') return (state === 'report' || state === 'anew') && !awaitsReview(whose)
  const inquiry = last(whose, 'inquiry-ordered')
  if (state === 'heard') return !inquiry && !isSerious(whose)
  return state === 'report' && !(inquiry?.details.serious === false && isSerious(whose))
}

/** His committee found nothing to charge him with. Nobody is guilty who could not explain (DP-06). */
export const isUncharged = (whose: Whose): boolean =>
  last(whose, 'inquiry-ordered', 'heard', 'manifest', 'finding-received')?.kind === 'inquiry-ordered' &&
  opinionOf(whose)?.guilt === 'none'

/** What the committee's latest report says of him. */
export const opinionOf = (whose: Whose): Opinion | undefined =>
  last(whose, 'inquiry-reported')?.details.opinions.find(({accusedId}) => accusedId === whose.who?.id)
