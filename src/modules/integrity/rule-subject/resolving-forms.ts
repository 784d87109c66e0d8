// Finds the form on which a user can fix a compliance breach in a docket or in the case of one accused. The breached
// rule's deadline determines which step must be recorded or corrected.
import type {Caller} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findFormToAdvanceApproval} from '#services/approvals'
import {type DocketDeadline, findRuleOfDeadline, getDeadlineKind} from '../clock/clock.ts'
import {listDocketDeadlines} from '../clock/clocks.ts'
import {canWithdrawDocketStep} from '../correction/correction.ts'
import {type DocketPermissions, findReadableDocket} from '../docket/access.store.ts'
import type {DocketStepName} from '../docket/details.ts'
import {loadDossier} from '../docket/docket.store.ts'
import {appendQueryParam, complaintsPath, docketPath, docketStepPath, newStepPath} from '../docket/docket.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {findLastStep, listStepsApplyingToAccused, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {findDocketStepKind} from '../kinds.ts'
import {type DisciplineLaw, loadDisciplineLaw} from '../law.ts'
import {findStepAvailableDate, getStepAvailability} from '../step/step.actions.ts'
import type {DocketSnapshot} from '../step/step.ts'
import {caseObligations} from './case-duties.ts'
import {buildCaseSnapshots, listObligationOccurrences} from './occurrences.ts'
import {findDocketOfAccused} from './rule-subject.store.ts'

type Case = DocketSnapshot & {allowed: DocketPermissions; law: DisciplineLaw}

const inaccessibleForm: FormToFixBreach = {href: complaintsPath, isAllowed: false}

/**
 * Caches loaded cases by `Caller`, which lasts for one request, so that a page with many results loads each case once.
 */
const casesByCaller = new WeakMap<Caller, Map<string, Promise<Case | undefined>>>()

const loadOnce = ({caller}: FormToFixBreachContext, id: string, load: () => Promise<Case | undefined>) =>
  casesByCaller.getOrInsertComputed(caller, () => new Map()).getOrInsertComputed(id, load)

const loadDocket = (id: string, context: FormToFixBreachContext) =>
  loadOnce(context, id, async () => {
    const {deps, caller} = context
    const known = await findReadableDocket(deps.db, caller.ability, id)
    if (!known) return undefined
    const [dossier, law] = await Promise.all([
      loadDossier(deps.db, known.docket),
      loadDisciplineLaw({deps, db: deps.db}),
    ])
    return {...dossier, allowed: known.allowed, law, who: null, today: deps.clock.today()}
  })

const loadAccused = (id: string, context: FormToFixBreachContext) =>
  loadOnce(context, id, async () => {
    const docket = await findDocketOfAccused(context.deps.db, context.caller.ability, id)
    const now = docket && (await loadDocket(docket.id, context))
    return now && {...now, who: now.accused.find((who) => who.id === id) ?? null}
  })

const buildResolvingForm = (
  {allowed, docket}: Case,
  href: string,
  action?: keyof DocketPermissions | null,
): FormToFixBreach => ({
  href,
  isAllowed: allowed[action ?? 'edit'],
  ...(docket.desk && {role: docket.desk}),
})

/**
 * Returns the form that corrects a step, or null if there is none. The date of a step signed in Mukda cannot be
 * corrected.
 */
const findCorrectionForm = (now: Case, step: DocketStep | undefined): FormToFixBreach =>
  step && canWithdrawDocketStep(step)
    ? buildResolvingForm(now, `${docketStepPath(now.docket.id, step.id)}/correction`, findDocketStepKind(step.kind)?.by)
    : null

/**
 * Returns a link to the form of the first docket step in `names` that is available. If `needed` is 'next', only the
 * step that the case is waiting for qualifies. If it is 'possible', any step that can be recorded now does.
 */
function stepForm(
  now: Case,
  names: readonly DocketStepName[],
  needed: 'next' | 'possible',
): FormToFixBreach | undefined {
  for (const kind of names.flatMap((name) => findDocketStepKind(name) ?? [])) {
    const people = now.who ? [now.who] : now.accused
    for (const who of kind.about === 'docket' ? [null] : people) {
      const when = getStepAvailability(kind, {...now, who})
      if (needed === 'next' ? when !== 'next' : !findStepAvailableDate(kind, {...now, who}, true)) continue
      const href = newStepPath(now.docket.id, kind.kind, who?.id)
      return buildResolvingForm(
        now,
        kind.signed && (!when || kind.isOnlyFromPaper?.(now)) ? appendQueryParam(href, 'paper=1') : href,
        kind.by,
      )
    }
  }
  return undefined
}

function pendingRequest(now: Case, names: readonly DocketStepName[], context: FormToFixBreachContext) {
  const decisionId = listStepsIncludingEarlierProceedings({...now, steps: now.proposed}, ...names)[0]?.decisionId
  return decisionId ? findFormToAdvanceApproval(decisionId, context) : undefined
}

/** The docket steps that lead up to the decision in a disciplinary case, in procedural order. */
const preparingSteps: DocketStepName[] = [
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

async function nextForm(
  now: Case,
  clock: DocketDeadline | undefined,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const names = clock ? getDeadlineKind(clock.name).steps : []
  // Do not suggest discharging the accused unless that is the expected next step. A discharge would clear the breach
  // only by dropping the case.
  const optional = names.filter((name) => name !== 'discharged')
  return (
    pendingRequest(now, names, context) ??
    stepForm(now, names, 'next') ??
    stepForm(now, optional, 'possible') ??
    pendingRequest(now, preparingSteps, context) ??
    stepForm(now, preparingSteps, 'next') ??
    findCorrectionForm(now, clock?.name === 'reportUp' ? findLastStep(now, 'reported-up') : undefined)
  )
}

const clocksOfRule = (now: Case, ruleId: string): DocketDeadline[] =>
  listDocketDeadlines(now, now.law, now.today).filter(
    (clock) =>
      findRuleOfDeadline(clock) === ruleId &&
      (clock.accusedId === null || clock.accusedId === now.who?.id) &&
      (clock.whose !== 'person' || clock.metOn !== null),
  )

/** Finds the step that fulfilled one of the given deadlines after its due date. */
function lateStep(now: Case, clocks: DocketDeadline[]): DocketStep | undefined {
  const clock = clocks.find(({metOn, dueOn}) => metOn !== null && metOn > dueOn)
  if (!clock) return undefined
  const usual = listStepsIncludingEarlierProceedings(now, ...getDeadlineKind(clock.name).steps)
  const isOnThatDay = ({onDay}: DocketStep) => onDay === clock.metOn
  return (
    (clock.name === 'firstMeeting' ? usual.find(isOnThatDay) : usual.findLast(isOnThatDay)) ??
    listStepsApplyingToAccused(now).findLast(isOnThatDay) ??
    usual.at(-1)
  )
}

const isUnmet = ({metOn}: DocketDeadline) => metOn === null

export async function findFormToFixDocketBreach(id: string, context: FormToFixBreachContext): Promise<FormToFixBreach> {
  const {ruleId, isPast} = context
  const now = await loadDocket(id, context)
  if (!now) return inaccessibleForm
  const receiptCorrection = buildResolvingForm(now, `${docketPath(id)}/correction`)
  if (now.docket.kind === 'grievance') return receiptCorrection
  const clocks = clocksOfRule(now, ruleId)
  if (ruleId === 'prime-minister/anonymous-complaint-needs-evidence')
    return stepForm(now, ['added'], 'possible') ?? findCorrectionForm(now, findLastStep(now, 'screened'))
  if (!isPast) return nextForm(now, clocks.find(isUnmet), context)
  const step = lateStep(now, clocks)
  return step ? findCorrectionForm(now, step) : receiptCorrection
}

export async function findFormToFixCaseBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {ruleId, isPast, occurrence} = context
  const now = await loadAccused(id, context)
  if (!now?.who) return inaccessibleForm
  if (!isPast && fact === 'qualifiedMembers')
    return findCorrectionForm(now, findLastStep(now, 'inquiry-ordered', 'members-changed'))
  if (!isPast) return nextForm(now, clocksOfRule(now, ruleId).find(isUnmet), context)
  const duty = Object.values(caseObligations).find(({rules}) => ruleId in rules)?.rules[ruleId]
  const found =
    duty && listObligationOccurrences(duty, buildCaseSnapshots(now, now.who)).find(({key}) => key === occurrence)
  if (!found) return null
  const {start, whose} = found
  if (start.kind === 'objection') {
    const decision = listStepsIncludingEarlierProceedings(now, 'objection-decided').find(
      ({details}) => details.objectionStepId === start.id,
    )
    if (decision) return findCorrectionForm(now, decision)
    return stepForm(now, ['objection-decided'], 'possible') ?? findCorrectionForm(now, start)
  }
  const then = {...now, steps: whose.steps}
  return findCorrectionForm(now, lateStep(then, clocksOfRule(then, ruleId)) ?? start)
}
