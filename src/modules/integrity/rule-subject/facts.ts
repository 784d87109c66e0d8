// Derives facts from a docket's steps. The compliance rules and the docket's deadlines are both calculated from these
// dates.
import type {Day} from '#thai'
import {basisOf, leftOn} from '../branch/basis.ts'
import type {StepName} from '../docket/details.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import {all, ever, stateOf, type Whose} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {within} from '../inquiry/members.ts'
import {decisionOf, penaltyOf} from '../penalty/course.ts'

export const dayOf = (step: {onDay: Day} | undefined): Day | null => step?.onDay ?? null

/** Lists the steps of the given kinds that were taken after `step`. The list is empty if `step` is undefined. */
export const after = <K extends StepName>(whose: Whose, step: Step | undefined, ...kinds: K[]): Step<K>[] =>
  step ? ever(whose, ...kinds).filter(({place}) => (place ?? 0) > (step.place ?? 0)) : []

const before = <S extends Step>(steps: S[], step: Step | undefined): S[] =>
  steps.filter(({place}) => (place ?? 0) < (step?.place ?? 0))

/** The running proceedings against one accused. They are empty after a death or a hand-over of the case. */
export function proceedingsOf({steps, proposed}: Dossier, who: AccusedTable): Whose {
  const isOver = ['accused-died', 'handed-over', 'joined'].includes(stateOf({steps, proposed, who}))
  return isOver ? {steps: [], proposed: [], who} : {steps, proposed, who}
}

const routes = {
  ours: 'human-resources',
  service: 'damrongtham',
  'other-commander': 'other',
  'anti-corruption': 'other',
  closed: null,
}

/** The channels through which an authority sends its own finding or report. Such a case has no complainant. */
const fromBodies = ['nacc', 'pacc', 'commander']

export function complaintFacts(dossier: Dossier) {
  const {docket} = dossier
  const screened = within(dossier, 'screened').at(-1)
  const reached = screened ?? within({steps: dossier.proposed}, 'screened').at(-1)
  const told = within(dossier, 'told')
  const end = screened?.details.end
  // A handover from the Damrongtham centre does not restart the time limit for answering the complainant.
  const atCentre = within(dossier, 'taken-over')[0]?.details
  return {
    receivedOn: atCentre?.centreOn ?? docket.receivedOn,
    anonymous: docket.anonymous === 1,
    reachable: docket.channel === 'web' || (docket.anonymous === 0 && !fromBodies.includes(docket.channel)),
    evidenceNamed: Boolean(docket.evidence ?? docket.witnesses) || within(dossier, 'evidence', 'added').length > 0,
    acknowledgedOn: atCentre?.toldOn ?? firstDay(told.filter(({details}) => details.what !== 'progress')),
    progressToldOn: firstDay(told.filter(({details}) => details.what === 'progress')),
    screening: screened?.details.unsigned === 'suspicion' ? 'suspicion' : (end ?? 'pending'),
    againstOfficialUnderGovernor: end === 'ours',
    routedTo: end ? routes[end] : null,
    reachedCommanderOn: reached?.details.end === 'ours' ? reached.details.proposedOn : null,
    investigatedOn: dayOf(within(dossier, 'fact-finding-reported')[0]) ?? settledOn(dossier) ?? docket.closedOn,
  }
}

const firstDay = (steps: Step[]): Day | null => steps.map(({onDay}) => onDay).sort()[0] ?? null

/**
 * Returns the date by which the question of grounds was settled for every accused, or null while it is open for any of
 * them.
 */
function settledOn(dossier: Dossier): Day | null {
  const days = dossier.accused.map((who) =>
    dayOf(ever({...dossier, who}, 'grounds-decided', 'finding-received', 'manifest', 'accused-died', 'sent-on')[0]),
  )
  return days.includes(null) ? null : (days.sort().at(-1) ?? null)
}

export function grievanceFacts(dossier: Dossier) {
  const [filed] = within(dossier, 'grievance-filed')
  return {causeKnownOn: filed?.details.causeKnownOn ?? null, filedOn: dayOf(filed)}
}

const inBaht = (satang: number | null | undefined) => (typeof satang === 'number' ? satang / 100 : undefined)

export function penaltyFacts({docket}: Dossier, whose: Whose) {
  const order = penaltyOf(whose)
  const left = leftOn(whose)
  // A higher body's decision to change the penalty also counts as a resolution.
  const resolutions = all(whose, 'resolved', 'superior-answered', 'appeal-decided').filter(
    (step) => step.kind !== 'superior-answered' || step.details.changes,
  )
  return {
    serious: order?.details.serious ?? false,
    basis: basisOf(whose),
    penalty: order?.details.penalty ?? null,
    orderedOn: dayOf(order),
    resolutionOn: dayOf(before(resolutions, order).at(-1)),
    sectionNamed: Boolean(order?.details.section.trim()),
    officialLeftOn: order || !decisionOf(whose) ? left : null,
    chargedBeforeLeaving: left !== null && docket.receivedOn <= left,
    followsEarlierOrder: ever(whose, 'penalty-ordered').some((each) => each !== order),
    salaryThatDay: inBaht(order?.details.salary),
    cutPercent: order?.details.cutPercent ?? undefined,
    cutMonths: order?.details.cutMonths ?? undefined,
    cutAMonth: inBaht(order?.details.cutAMonth),
  }
}

export const orderKnownOn = (whose: Whose, order: Step | undefined): Day | null =>
  after(whose, order, 'penalty-served')[0]?.details.knownOn ?? null

/**
 * Builds the rule facts about the accused's latest appeal. A ruling that upholds the penalty counts as carried out on
 * its own date.
 */
export function appealFacts(whose: Whose) {
  const appealed = ever(whose, 'appealed').at(-1)
  const [ruling] = after(whose, appealed, 'appeal-decided')
  const [followed] = after(whose, ruling, 'penalty-ordered', 'penalty-cancelled')
  const order = before(ever(whose, 'penalty-ordered'), appealed).at(-1)
  return {
    orderKnownOn: orderKnownOn(whose, order),
    appealedOn: dayOf(appealed),
    extensions: after(whose, appealed, 'appeal-extended').length,
    decidedOn: dayOf(ruling),
    carriedOutOn: dayOf(ruling?.details.outcome === 'upheld' ? ruling : followed),
  }
}
