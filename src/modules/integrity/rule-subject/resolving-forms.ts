// Finds the form that resolves a compliance result about a docket or one accused. The docket's deadlines identify the
// step concerned.
import type {Caller} from '#core'
import type {MendContext, ResolvingForm} from '#core/rules'
import {findRequestForm} from '#services/approvals'
import {type Clock, type ClockName, clockKindOf} from '../clock/clock.ts'
import {clocksOf} from '../clock/clocks.ts'
import {mayWithdraw} from '../correction/correction.ts'
import {type Allowed, knownDocket} from '../docket/access.store.ts'
import type {StepName} from '../docket/details.ts'
import {dossierOf} from '../docket/docket.store.ts'
import {complaintsPath, docketPath, newStepPath, stepPath, withParam} from '../docket/docket.ts'
import type {Step} from '../docket/dossier.ts'
import {ever, last, stepsOf} from '../docket/standing.ts'
import {kindOf} from '../kinds.ts'
import {type Law, lawNumbers, lawOf} from '../law.ts'
import {openOn, whenOf} from '../step/step.actions.ts'
import type {Now} from '../step/step.ts'
import {caseDuties} from './case-duties.ts'
import {caseSnapshots, traceDuty} from './occurrences.ts'
import {docketOfAccused} from './rule-subject.store.ts'

type Case = Now & {allowed: Allowed; law: Law}

const unreadable: ResolvingForm = {href: complaintsPath, isAllowed: false}

/**
 * Caches loaded cases by `Caller`, which lasts for one request, so that a page with many results loads each case once.
 */
const casesByCaller = new WeakMap<Caller, Map<string, Promise<Case | undefined>>>()

const loadOnce = ({caller}: MendContext, id: string, load: () => Promise<Case | undefined>) =>
  casesByCaller.getOrInsertComputed(caller, () => new Map()).getOrInsertComputed(id, load)

const loadDocket = (id: string, context: MendContext) =>
  loadOnce(context, id, async () => {
    const {deps, caller} = context
    const known = await knownDocket(deps.db, caller.ability, id)
    if (!known) return undefined
    const [dossier, law] = await Promise.all([dossierOf(deps.db, known.docket), lawOf({deps, db: deps.db})])
    return {...dossier, allowed: known.allowed, law, who: null, today: deps.clock.today()}
  })

const loadAccused = (id: string, context: MendContext) =>
  loadOnce(context, id, async () => {
    const docket = await docketOfAccused(context.deps.db, context.caller.ability, id)
    const now = docket && (await loadDocket(docket.id, context))
    return now && {...now, who: now.accused.find((who) => who.id === id) ?? null}
  })

const offer = ({allowed, docket}: Case, href: string, action?: keyof Allowed | null): ResolvingForm => ({
  href,
  isAllowed: allowed[action ?? 'edit'],
  ...(docket.desk && {role: docket.desk}),
})

/**
 * Returns the form that corrects a step, or null if there is none. The date of a step signed in Mukda cannot be
 * corrected.
 */
const correctionOf = (now: Case, step: Step | undefined): ResolvingForm =>
  step && mayWithdraw(step) ? offer(now, `${stepPath(now.docket.id, step.id)}/correction`, kindOf(step.kind)?.by) : null

/**
 * Returns the form of the first available step in `names`. With `next`, the step must be the one that the case awaits.
 * With `possible`, any step that can be recorded now is accepted.
 */
function stepForm(now: Case, names: readonly StepName[], needed: 'next' | 'possible'): ResolvingForm | undefined {
  for (const kind of names.flatMap((name) => kindOf(name) ?? [])) {
    const people = now.who ? [now.who] : now.accused
    for (const who of kind.about === 'docket' ? [null] : people) {
      const when = whenOf(kind, {...now, who})
      if (needed === 'next' ? when !== 'next' : !openOn(kind, {...now, who}, true)) continue
      const href = newStepPath(now.docket.id, kind.kind, who?.id)
      return offer(
        now,
        kind.signed && (!when || kind.isOnlyFromPaper?.(now)) ? withParam(href, 'paper=1') : href,
        kind.by,
      )
    }
  }
  return undefined
}

function pendingRequest(now: Case, names: readonly StepName[], context: MendContext) {
  const decisionId = ever({...now, steps: now.proposed}, ...names)[0]?.decisionId
  return decisionId ? findRequestForm(decisionId, context) : undefined
}

/** The steps that lead to a decision, in their order. */
const preparingSteps: StepName[] = [
  'screened',
  'fact-finding-ordered',
  'fact-finding-reported',
  'grounds-decided',
  'penalty-cancelled',
  'anew',
  'inquiry-ordered',
  'members-changed',
  'chair-informed',
  'order-served',
  'objection-decided',
  'meeting',
  'charged',
  'charge-served',
  'heard',
  'inquiry-reported',
  'sent-to-committee',
  'resolved',
  'discharged',
  'sent-on',
]

async function nextForm(now: Case, clock: Clock | undefined, context: MendContext): Promise<ResolvingForm> {
  const names = clock ? clockKindOf(clock.name).steps : []
  // An optional discharge would abandon the case, so it is not suggested as the remedy.
  const optional = names.filter((name) => name !== 'discharged')
  return (
    pendingRequest(now, names, context) ??
    stepForm(now, names, 'next') ??
    stepForm(now, optional, 'possible') ??
    pendingRequest(now, preparingSteps, context) ??
    stepForm(now, preparingSteps, 'next') ??
    correctionOf(now, clock?.name === 'reportUp' ? last(now, 'reported-up') : undefined)
  )
}

/** The deadlines that take their length from a rule's parameter, but that the rule does not check. */
const unjudgedClocks: ClockName[] = ['screen', 'object', 'answerObjection', 'askReview']

const clocksOfRule = (now: Case, ruleId: string): Clock[] =>
  clocksOf(now, now.law, now.today).filter(
    ({name, number, accusedId, whose, metOn}) =>
      number !== null &&
      lawNumbers[number].rule === ruleId &&
      !unjudgedClocks.includes(name) &&
      (accusedId === null || accusedId === now.who?.id) &&
      (whose !== 'person' || metOn !== null),
  )

/** Finds the step that fulfilled one of the given deadlines after its due date. */
function lateStep(now: Case, clocks: Clock[]): Step | undefined {
  const clock = clocks.find(({metOn, dueOn}) => metOn !== null && metOn > dueOn)
  if (!clock) return undefined
  const usual = ever(now, ...clockKindOf(clock.name).steps)
  const isOnThatDay = ({onDay}: Step) => onDay === clock.metOn
  return (
    (clock.name === 'firstMeeting' ? usual.find(isOnThatDay) : usual.findLast(isOnThatDay)) ??
    stepsOf(now).findLast(isOnThatDay) ??
    usual.at(-1)
  )
}

const isUnmet = ({metOn}: Clock) => metOn === null

export async function docketResolvingForm(id: string, context: MendContext): Promise<ResolvingForm> {
  const {ruleId, isPast} = context
  const now = await loadDocket(id, context)
  if (!now) return unreadable
  const receiptCorrection = offer(now, `${docketPath(id)}/correction`)
  if (now.docket.kind === 'grievance') return receiptCorrection
  const clocks = clocksOfRule(now, ruleId)
  if (ruleId === 'prime-minister/anonymous-complaint-needs-evidence')
    return stepForm(now, ['added'], 'possible') ?? correctionOf(now, last(now, 'screened'))
  if (!isPast) return nextForm(now, clocks.find(isUnmet), context)
  const step = lateStep(now, clocks)
  return step ? correctionOf(now, step) : receiptCorrection
}

export async function caseResolvingForm(id: string, context: MendContext): Promise<ResolvingForm> {
  const {ruleId, isPast, occurrence} = context
  const now = await loadAccused(id, context)
  if (!now?.who) return unreadable
  if (!isPast) return nextForm(now, clocksOfRule(now, ruleId).find(isUnmet), context)
  const duty = Object.values(caseDuties).find(({rules}) => ruleId in rules)?.rules[ruleId]
  const found = duty && traceDuty(duty, caseSnapshots(now, now.who)).find(({key}) => key === occurrence)
  if (!found) return null
  const {start, whose} = found
  if (start.kind === 'objection') {
    const decision = ever(now, 'objection-decided').find(({details}) => details.objectionStepId === start.id)
    if (decision) return correctionOf(now, decision)
    return stepForm(now, ['objection-decided'], 'possible') ?? correctionOf(now, start)
  }
  const then = {...now, steps: whose.steps}
  return correctionOf(now, lateStep(then, clocksOfRule(then, ruleId)) ?? start)
}
