// Derives the state of a docket and of each accused, from the steps alone.
import type {Details, StepName} from './details.ts'
import {type DocketState, docketStates, isEnd} from './docket.ts'
import type {Dossier, Step} from './dossier.ts'
import type {AccusedTable, DocketTable} from './tables.ts'

/** A docket's steps as they apply to one accused (`who`), or to the whole docket if `who` is null. */
export type Whose = Pick<Dossier, 'steps' | 'proposed'> & {who: Pick<AccusedTable, 'id'> | null}

const afterScreening = {ours: 'investigating', closed: 'closed-no-accusation'} as const

const leadsTo: {[K in StepName]?: DocketState | ((details: Details[K]) => DocketState | null)} = {
  screened: ({end}) => (end === 'ours' || end === 'closed' ? afterScreening[end] : 'to-send-on'),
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

function concerns({accusedId, details}: Step, id: string): boolean {
  if (accusedId !== null) return accusedId === id
  return !('accusedIds' in details) || (details.accusedIds as string[]).includes(id)
}

/** Lists the completed steps that apply to the accused, or all completed steps if `who` is null. */
export const stepsOf = ({steps, who}: Whose): Step[] => (who ? steps.filter((step) => concerns(step, who.id)) : steps)

const ofKind = <K extends StepName>(steps: readonly Step[], kinds: readonly K[]) =>
  steps.filter(({kind}) => kinds.includes(kind as K)) as Step<K>[]

/** Lists the steps of these types, including those from before the proceedings were restarted. */
export const ever = <K extends StepName>(whose: Whose, ...kinds: K[]): Step<K>[] => ofKind(stepsOf(whose), kinds)

/** Lists the steps of these types in the current proceedings, that is, since the last restart. */
export function all<K extends StepName>(whose: Whose, ...kinds: K[]): Step<K>[] {
  const steps = stepsOf(whose)
  const anew = steps.findLastIndex(({kind}) => kind === 'anew')
  return ofKind(steps.slice(Math.max(0, anew)), kinds)
}

export const last = <K extends StepName>(whose: Whose, ...kinds: K[]): Step<K> | undefined =>
  all(whose, ...kinds).at(-1)

export function stateAfter({kind, details}: Step): DocketState | null {
  const to = leadsTo[kind] as DocketState | ((details: unknown) => DocketState | null) | undefined
  return typeof to === 'function' ? to(details) : (to ?? null)
}

export const isUnscreened = (state: DocketState): boolean => state === 'received' || state === 'screening'

const placeOf = (state: DocketState) => docketStates.indexOf(state)

/** Whether the complaint has become a case that the disciplinary authority has not yet decided. */
export const isUndecided = (state: DocketState): boolean =>
  placeOf('investigating') <= placeOf(state) && placeOf(state) <= placeOf('resolved')

/**
 * Whether a step may change the current state. Screening never moves a later state back, and a final state is not
 * changed by steps about the whole docket.
 */
function moves(state: DocketState, {kind, accusedId}: Step): boolean {
  if (kind === 'screened') return isUnscreened(state) || state === 'to-send-on' || state === 'closed-no-accusation'
  // An appeal may be filed before the decision is reported upwards, and the report must not move the state back.
  if (kind === 'reported-up') return placeOf(state) <= placeOf('reported-up')
  return !isEnd(state) || accusedId !== null
}

function reached(steps: readonly Step[], proposed: readonly Step[]): DocketState {
  const first = proposed.some(({kind}) => kind === 'screened') ? 'screening' : 'received'
  return steps.reduce<DocketState>((state, step) => (moves(state, step) ? (stateAfter(step) ?? state) : state), first)
}

/** Whether an investigation or inquiry has been ordered and its report is still outstanding. */
export function isCommitteeAtWork(whose: Whose): boolean {
  const ends = ['fact-finding-reported', 'inquiry-reported', 'grounds-decided', 'finding-received', 'manifest'] as const
  const latest = last(whose, 'fact-finding-ordered', 'inquiry-ordered', 'inquiry-resumed', ...ends)
  return latest !== undefined && !ends.some((kind) => kind === latest.kind)
}

/** Whether the accused has transferred to another disciplinary authority. */
export const hasMovedAway = (whose: Whose): boolean => ever(whose, 'accused-moved').at(-1)?.details.stillOurs === false

const isAboutAll = (step: Step) => step.accusedId === null && !(step.kind === 'sent-on' && step.details.accusedIds)

export function stateOf(whose: Whose): DocketState {
  if (!whose.who) return reached(whose.steps.filter(isAboutAll), whose.proposed)
  const state = reached(stepsOf(whose), whose.proposed)
  // After a transfer, the existing committee finishes its work and the new disciplinary authority decides (DP-24).
  return isUndecided(state) && hasMovedAway(whose) && !isCommitteeAtWork(whose) ? 'to-send-on' : state
}

/** Lists the state of each accused, or only the docket's own state if it has no accused. */
export const statesIn = (dossier: Dossier): DocketState[] =>
  (dossier.accused.length > 0 ? dossier.accused : [null]).map((who) => stateOf({...dossier, who}))

const makesCase = (step: Step) =>
  step.kind === 'finding-received' || (step.kind === 'screened' && step.details.end === 'ours')

/** The columns of a docket that follow from its steps. */
export function standingOf(dossier: Dossier): Pick<DocketTable, 'state' | 'caseOn' | 'closedOn' | 'joinedToId'> {
  const {docket, steps} = dossier
  const states = statesIn(dossier)
  // The closing date is never before the receipt date, although a step such as a death may predate the complaint.
  const lastDay = [steps.findLast(stateAfter)?.onDay ?? '', docket.receivedOn].sort()[1] ?? null
  const state = docketStates.find((each) => states.includes(each)) ?? 'received'
  return {
    state,
    caseOn: steps.find(makesCase)?.onDay ?? null,
    closedOn: isEnd(state) ? lastDay : null,
    joinedToId: ofKind(steps, ['joined']).at(-1)?.details.docketId ?? null,
  }
}
