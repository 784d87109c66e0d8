// A serious disciplinary case before a sub-commission (อ.ก.พ.; Civil Service Act 2551, s.97). The provincial
// sub-commission decides the case as an agenda item.
import {translator} from '#core'
import {formatResolutionText, type MatterProposedForAgenda} from '#modules/committee'
import type {DocketStepDetails} from '../docket/details.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {type AccusedProceedings, findLastStep, listStepsIncludingEarlierProceedings} from '../docket/state.ts'

export const subcommitteeKind = 'ocsc-subcommittee'

/** Returns the URL path of the case bundle that members read for an agenda item. */
export const caseBundlePath = (itemId: string): string => `/integrity/items/${itemId}`

export const needsProvincialAgendaItem = ({details}: Pick<DocketStep<'sent-to-committee'>, 'details'>): boolean =>
  details.to === 'province' && !details.decidedOutside

/**
 * `sent` is the step that referred a disciplinary case to the civil service sub-commission. This finds the latest step
 * that records the sub-commission's answer to that referral.
 */
export const findCommitteeAnswerStep = (
  whose: AccusedProceedings,
  sent: DocketStep,
): DocketStep<'committee-answered'> | undefined =>
  listStepsIncludingEarlierProceedings(whose, 'committee-answered').findLast(
    ({details}) => details.sentStepId === sent.id,
  )

/**
 * Finds the provincial sub-commission's resolution on the latest referral of this disciplinary case. Returns it only if
 * the motion passed, which lets the case proceed.
 */
export function findPassedSubcommissionResolution(
  whose: AccusedProceedings,
): DocketStep<'committee-answered'> | undefined {
  const sent = findLastStep(whose, 'sent-to-committee')
  const answer = sent && findCommitteeAnswerStep(whose, sent)
  return answer?.details.outcome === 'carried' ? answer : undefined
}

export type SubcommitteeAnswer = Pick<DocketStepDetails['committee-answered'], 'outcome' | 'resolutionId'> &
  Pick<DocketStep, 'letter' | 'words'> & {onDay: string | null}

/**
 * Returns how the sub-commission dealt with a disciplinary case proposed for its agenda, or null while that is pending.
 * If any agenda item for the proposal was withdrawn, the outcome is 'withdrawn', even if the item was carried over to a
 * later meeting.
 */
export function getSubcommitteeAnswer({offer, items}: MatterProposedForAgenda): SubcommitteeAnswer | null {
  const none = {resolutionId: null, letter: null, words: null, onDay: null}
  if (offer.state === 'refused') return {...none, outcome: 'refused', words: offer.refusal}
  if (offer.state === 'withdrawn' || items.some(({state}) => state === 'withdrawn'))
    return {...none, outcome: 'withdrawn'}
  const item = items.at(-1)
  if (item?.state !== 'decided' && item?.state !== 'noted') return null
  const {resolutionId, text, resolvedOn, heldOn, carried, instead} = item
  const words = text && formatResolutionText({text, carried: carried ?? 1, instead}, translator('th'))
  const outcome = carried === null ? 'noted' : carried === 1 ? 'carried' : 'lost'
  return {outcome, resolutionId, words, letter: `ครั้งที่ ${item.number}/${item.year}`, onDay: resolvedOn ?? heldOn}
}

/**
 * The kinds of step that go into a case bundle. The complaint, material from the complainant and the office's internal
 * work are left out.
 */
const caseBundleKinds: readonly DocketStep['kind'][] = [
  'finding-received',
  'review-answered',
  'manifest',
  'inquiry-ordered',
  'members-changed',
  'evidence',
  'statement',
  'charged',
  'charge-served',
  'heard',
  'inquiry-reported',
  'inquiry-resumed',
  'sent-to-committee',
]

/**
 * Lists the docket steps, such as the charge and the evidence, that go into the committee's case bundle about one
 * accused. Amendments to those steps are included.
 */
export function listCaseBundleSteps(whose: AccusedProceedings): DocketStep[] {
  const ids = listStepsIncludingEarlierProceedings(whose, ...caseBundleKinds).map(({id}) => id)
  return whose.steps.filter((step) => ids.includes(step.kind === 'amended' ? step.details.paperStepId : step.id))
}
