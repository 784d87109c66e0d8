// Extracts dates and other values from the steps recorded in a docket. Both the compliance rules and the docket's
// deadlines are calculated from them.
import type {Day} from '#thai'
import {determineProceedingsBasis, findAccusedLeavingDate} from '../branch/basis.ts'
import type {DocketStepName} from '../docket/details.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {
  type AccusedProceedings,
  deriveProceedingsState,
  listStepsInCurrentProceedings,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {filterStepsByKind} from '../inquiry/members.ts'
import {findCaseDecision, findPenaltyInForce} from '../penalty/case-status.ts'

export const getStepDate = (step: {onDay: Day} | undefined): Day | null => step?.onDay ?? null

/** Lists the steps of the given kinds that were taken after `step`. The list is empty if `step` is undefined. */
export const listStepsAfter = <K extends DocketStepName>(
  whose: AccusedProceedings,
  step: DocketStep | undefined,
  ...kinds: K[]
): DocketStep<K>[] =>
  step
    ? listStepsIncludingEarlierProceedings(whose, ...kinds).filter(({place}) => (place ?? 0) > (step.place ?? 0))
    : []

const filterStepsBefore = <S extends DocketStep>(steps: S[], step: DocketStep | undefined): S[] =>
  steps.filter(({place}) => (place ?? 0) < (step?.place ?? 0))

/**
 * Returns the steps of the ongoing proceedings against one accused. The lists are empty if the accused has died, or if
 * the case was handed over or merged into another.
 */
export function getActiveProceedings({steps, proposed}: Dossier, who: AccusedTable): AccusedProceedings {
  const isOver = ['accused-died', 'handed-over', 'joined'].includes(deriveProceedingsState({steps, proposed, who}))
  return isOver ? {steps: [], proposed: [], who} : {steps, proposed, who}
}

const unitsByScreeningOutcome = {
  ours: 'human-resources',
  service: 'damrongtham',
  'other-commander': 'other',
  'anti-corruption': 'other',
  closed: null,
}

/** The channels through which an authority sends its own finding or report. Such a case has no complainant. */
const authorityChannels = ['nacc', 'pacc', 'commander']

export function buildComplaintFacts(dossier: Dossier) {
  const {docket} = dossier
  const screened = filterStepsByKind(dossier, 'screened').at(-1)
  const reached = screened ?? filterStepsByKind({steps: dossier.proposed}, 'screened').at(-1)
  const notifications = filterStepsByKind(dossier, 'told')
  const end = screened?.details.end
  // A handover from the Damrongtham centre does not restart the time limit for answering the complainant.
  const atCentre = filterStepsByKind(dossier, 'taken-over')[0]?.details
  return {
    receivedOn: atCentre?.centreOn ?? docket.receivedOn,
    anonymous: docket.anonymous === 1,
    reachable: docket.channel === 'web' || (docket.anonymous === 0 && !authorityChannels.includes(docket.channel)),
    evidenceNamed:
      Boolean(docket.evidence ?? docket.witnesses) || filterStepsByKind(dossier, 'evidence', 'added').length > 0,
    acknowledgedOn: atCentre?.toldOn ?? firstDay(notifications.filter(({details}) => details.what !== 'progress')),
    progressToldOn: firstDay(notifications.filter(({details}) => details.what === 'progress')),
    screening: screened?.details.unsigned === 'suspicion' ? 'suspicion' : (end ?? 'pending'),
    againstOfficialUnderGovernor: end === 'ours',
    routedTo: end ? unitsByScreeningOutcome[end] : null,
    reachedCommanderOn: reached?.details.end === 'ours' ? reached.details.proposedOn : null,
    investigatedOn:
      getStepDate(filterStepsByKind(dossier, 'fact-finding-reported')[0]) ??
      findGroundsSettledDate(dossier) ??
      docket.closedOn,
  }
}

const firstDay = (steps: DocketStep[]): Day | null => steps.map(({onDay}) => onDay).sort()[0] ?? null

/**
 * For each accused, it must be settled whether there are grounds for disciplinary action. Returns the date on which
 * this was settled for the last of them, or null while any is undecided.
 */
function findGroundsSettledDate(dossier: Dossier): Day | null {
  const days = dossier.accused.map((who) =>
    getStepDate(
      listStepsIncludingEarlierProceedings(
        {...dossier, who},
        'grounds-decided',
        'finding-received',
        'manifest',
        'accused-died',
        'sent-on',
      )[0],
    ),
  )
  return days.includes(null) ? null : (days.sort().at(-1) ?? null)
}

export function buildGrievanceRuleFacts(dossier: Dossier) {
  const [filed] = filterStepsByKind(dossier, 'grievance-filed')
  return {causeKnownOn: filed?.details.causeKnownOn ?? null, filedOn: getStepDate(filed)}
}

const inBaht = (satang: number | null | undefined) => (typeof satang === 'number' ? satang / 100 : undefined)

export function buildPenaltyFacts({docket}: Dossier, whose: AccusedProceedings) {
  const order = findPenaltyInForce(whose)
  const left = findAccusedLeavingDate(whose)
  // Collect the decisions on which a penalty order can be based: a committee's resolution, an appeal ruling, or a
  // higher body's answer that changes the penalty.
  const resolutions = listStepsInCurrentProceedings(whose, 'resolved', 'superior-answered', 'appeal-decided').filter(
    (step) => step.kind !== 'superior-answered' || step.details.changes,
  )
  return {
    serious: order?.details.serious ?? false,
    basis: determineProceedingsBasis(whose),
    penalty: order?.details.penalty ?? null,
    orderedOn: getStepDate(order),
    resolutionOn: getStepDate(filterStepsBefore(resolutions, order).at(-1)),
    sectionNamed: Boolean(order?.details.section.trim()),
    officialLeftOn: order || !findCaseDecision(whose) ? left : null,
    chargedBeforeLeaving: left !== null && docket.receivedOn <= left,
    followsEarlierOrder: listStepsIncludingEarlierProceedings(whose, 'penalty-ordered').some((each) => each !== order),
    salaryThatDay: inBaht(order?.details.salary),
    cutPercent: order?.details.cutPercent ?? undefined,
    cutMonths: order?.details.cutMonths ?? undefined,
    cutAMonth: inBaht(order?.details.cutAMonth),
  }
}

export const findPenaltyServiceDate = (whose: AccusedProceedings, order: DocketStep | undefined): Day | null =>
  listStepsAfter(whose, order, 'penalty-served')[0]?.details.knownOn ?? null

/**
 * Builds the rule facts about the accused's latest appeal. A ruling that upholds the penalty counts as carried out on
 * its own date.
 */
export function buildAppealFacts(whose: AccusedProceedings) {
  const appealed = listStepsIncludingEarlierProceedings(whose, 'appealed').at(-1)
  const [ruling] = listStepsAfter(whose, appealed, 'appeal-decided')
  const [followed] = listStepsAfter(whose, ruling, 'penalty-ordered', 'penalty-cancelled')
  const order = filterStepsBefore(listStepsIncludingEarlierProceedings(whose, 'penalty-ordered'), appealed).at(-1)
  return {
    orderKnownOn: findPenaltyServiceDate(whose, order),
    appealedOn: getStepDate(appealed),
    extensions: listStepsAfter(whose, appealed, 'appeal-extended').length,
    decidedOn: getStepDate(ruling),
    carriedOutOn: getStepDate(ruling?.details.outcome === 'upheld' ? ruling : followed),
  }
}
