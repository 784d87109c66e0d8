// Derives the state of a docket and of each accused, from the steps alone.
import type {DocketStepDetails, DocketStepName} from './details.ts'
import {type DocketState, docketStates, isFinalDocketState} from './docket.ts'
import type {DocketStep, Dossier} from './dossier.ts'
import type {AccusedTable, DocketTable} from './tables.ts'

/** A docket's steps as they apply to one accused (`who`), or to the whole docket if `who` is null. */
export type AccusedProceedings = Pick<Dossier, 'steps' | 'proposed'> & {who: Pick<AccusedTable, 'id'> | null}

const stateAfterScreening = {ours: 'investigating', closed: 'closed-no-accusation'} as const

const stateByStep: {[K in DocketStepName]?: DocketState | ((details: DocketStepDetails[K]) => DocketState | null)} = {
  screened: ({end}) => (end === 'ours' || end === 'closed' ? stateAfterScreening[end] : 'to-send-on'),
  'sent-on': 'handed-over',
  joined: 'joined',
  'grounds-decided': ({grounds}) => (grounds === 'none' ? 'no-grounds' : grounds),
  'finding-received': 'report',
  'review-answered': ({stands}) => (stands ? null : 'no-grounds'),
  manifest: 'report',
  'accused-died': 'accused-died',
  'inquiry-ordered': 'inquiry',
  'charge-served': 'charged',
  heard: 'heard',
  'inquiry-reported': 'report',
  'inquiry-resumed': 'inquiry',
  'sent-to-committee': 'before-committee',
  'committee-answered': ({outcome, late}) => (late ? null : outcome === 'carried' ? 'before-committee' : 'report'),
  resolved: 'resolved',
  discharged: 'discharged',
  'penalty-ordered': 'ordered',
  'reported-up': 'reported-up',
  'superior-answered': ({changes}) => (changes ? 'changed-by-superior' : null),
  appealed: 'appealed',
  'appeal-decided': ({outcome}) => outcome,
  anew: 'anew',
  'grievance-filed': 'grieved',
  'grievance-sent': 'handed-over',
  'grievance-decided': 'final',
  closed: 'final',
  'entry-withdrawn': 'withdrawn',
}

function appliesToAccused({accusedId, details}: DocketStep, id: string): boolean {
  if (accusedId !== null) return accusedId === id
  return !('accusedIds' in details) || (details.accusedIds as string[]).includes(id)
}

/** Lists the completed steps that apply to the accused, or all completed steps if `who` is null. */
export const listStepsApplyingToAccused = ({steps, who}: AccusedProceedings): DocketStep[] =>
  who ? steps.filter((step) => appliesToAccused(step, who.id)) : steps

const filterByKind = <K extends DocketStepName>(steps: readonly DocketStep[], kinds: readonly K[]) =>
  steps.filter(({kind}) => kinds.includes(kind as K)) as DocketStep<K>[]

/** Lists the steps of these types, including those from before the proceedings were restarted. */
export const listStepsIncludingEarlierProceedings = <K extends DocketStepName>(
  whose: AccusedProceedings,
  ...kinds: K[]
): DocketStep<K>[] => filterByKind(listStepsApplyingToAccused(whose), kinds)

/** Lists the steps of these types in the current proceedings, that is, since the last restart. */
export function listStepsInCurrentProceedings<K extends DocketStepName>(
  whose: AccusedProceedings,
  ...kinds: K[]
): DocketStep<K>[] {
  const steps = listStepsApplyingToAccused(whose)
  const anew = steps.findLastIndex(({kind}) => kind === 'anew')
  return filterByKind(steps.slice(Math.max(0, anew)), kinds)
}

export const findLastStep = <K extends DocketStepName>(
  whose: AccusedProceedings,
  ...kinds: K[]
): DocketStep<K> | undefined => listStepsInCurrentProceedings(whose, ...kinds).at(-1)

export function docketStateAfterStep({kind, details}: DocketStep): DocketState | null {
  const to = stateByStep[kind] as DocketState | ((details: unknown) => DocketState | null) | undefined
  return typeof to === 'function' ? to(details) : (to ?? null)
}

export const isAwaitingScreening = (state: DocketState): boolean => state === 'received' || state === 'screening'

const stateIndex = (state: DocketState) => docketStates.indexOf(state)

/** Whether the complaint has become a case that the disciplinary authority has not yet decided. */
export const isUndecidedCase = (state: DocketState): boolean =>
  stateIndex('investigating') <= stateIndex(state) && stateIndex(state) <= stateIndex('resolved')

/**
 * Whether a step may change the docket's status. A screening step may not once the case has moved beyond screening. A
 * final status can be changed only by a step about an individual accused.
 */
function canChangeState(state: DocketState, {kind, accusedId}: DocketStep): boolean {
  if (kind === 'screened')
    return isAwaitingScreening(state) || state === 'to-send-on' || state === 'closed-no-accusation'
  // 'reported-up' records that the decision was reported to the higher authority. If the accused has already appealed,
  // recording that report must not move the status back from 'appealed'.
  if (kind === 'reported-up') return stateIndex(state) <= stateIndex('reported-up')
  return !isFinalDocketState(state) || accusedId !== null
}

function replaySteps(steps: readonly DocketStep[], proposed: readonly DocketStep[]): DocketState {
  const first = proposed.some(({kind}) => kind === 'screened') ? 'screening' : 'received'
  return steps.reduce<DocketState>(
    (state, step) => (canChangeState(state, step) ? (docketStateAfterStep(step) ?? state) : state),
    first,
  )
}

/** Whether an investigation or inquiry has been ordered and its report is still outstanding. */
export function isInquiryReportPending(whose: AccusedProceedings): boolean {
  const ends = ['fact-finding-reported', 'inquiry-reported', 'grounds-decided', 'finding-received', 'manifest'] as const
  const latest = findLastStep(whose, 'fact-finding-ordered', 'inquiry-ordered', 'inquiry-resumed', ...ends)
  return latest !== undefined && !ends.some((kind) => kind === latest.kind)
}

/** Whether the accused has transferred to another disciplinary authority. */
export const hasAccusedTransferred = (whose: AccusedProceedings): boolean =>
  listStepsIncludingEarlierProceedings(whose, 'accused-moved').at(-1)?.details.stillOurs === false

const isAboutWholeDocket = (step: DocketStep) =>
  step.accusedId === null && !(step.kind === 'sent-on' && step.details.accusedIds)

export function deriveProceedingsState(whose: AccusedProceedings): DocketState {
  if (!whose.who) return replaySteps(whose.steps.filter(isAboutWholeDocket), whose.proposed)
  const state = replaySteps(listStepsApplyingToAccused(whose), whose.proposed)
  // After a transfer, the existing committee finishes its work and the new disciplinary authority decides (DP-24).
  return isUndecidedCase(state) && hasAccusedTransferred(whose) && !isInquiryReportPending(whose) ? 'to-send-on' : state
}

/** Lists the state of each accused, or only the docket's own state if it has no accused. */
export const listAccusedStates = (dossier: Dossier): DocketState[] =>
  (dossier.accused.length > 0 ? dossier.accused : [null]).map((who) => deriveProceedingsState({...dossier, who}))

const opensCase = (step: DocketStep) =>
  step.kind === 'finding-received' || (step.kind === 'screened' && step.details.end === 'ours')

/**
 * Calculates a docket's summary columns from its recorded steps: its state, when it became a case, when it closed, and
 * which docket it was merged into.
 */
export function deriveDocketColumns(
  dossier: Dossier,
): Pick<DocketTable, 'state' | 'caseOn' | 'closedOn' | 'joinedToId'> {
  const {docket, steps} = dossier
  const states = listAccusedStates(dossier)
  // The closing date is never before the receipt date, although a step such as a death may predate the complaint.
  const lastDay = [steps.findLast(docketStateAfterStep)?.onDay ?? '', docket.receivedOn].sort()[1] ?? null
  const state = docketStates.find((each) => states.includes(each)) ?? 'received'
  return {
    state,
    caseOn: steps.find(opensCase)?.onDay ?? null,
    closedOn: isFinalDocketState(state) ? lastDay : null,
    joinedToId: filterByKind(steps, ['joined']).at(-1)?.details.docketId ?? null,
  }
}
