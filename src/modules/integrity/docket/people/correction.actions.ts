// The forms that correct a docket's title, category and receipt details, and that reinstate a withdrawn docket.

import {type Ability, can, type Tx} from '#core'
import {conflict, forbidden, readJson} from '#lib'
import {loadRuleDeadlines} from '#modules/compliance'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {readSetting} from '#services/settings'
import {restoreLatestPaperEntry} from '#services/signatures'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {checkFilingTimeliness, describeFilingTimeliness} from '../../appeal/appeal.ts'
import {markStepsWithdrawnOrRevoked} from '../../correction/retraction.actions.ts'
import {syncInquiryMembers} from '../../inquiry/member-sync.ts'
import {filterStepsByKind} from '../../inquiry/members.ts'
import {findDocketStepKind} from '../../kinds.ts'
import {disciplineParameters} from '../../law.ts'
import {listRecordStartDates} from '../../records-begin.store.ts'
import * as ask from '../../step/ask.ts'
import {getLatestStepDate} from '../../step/backdating.ts'
import {isDocketOrderStep, registerOrderNumber, validateDocketOrderNumber} from '../../step/order-number.ts'
import {applyStepEffects} from '../../step/step.actions.ts'
import type {DocketStepContext} from '../../step/step.ts'
import {buildStepContext, writeStep} from '../../step/step-write.ts'
import {listReceiptDateProblems} from '../docket.invariants.ts'
import {docketSteps, dockets, listDocketStepRows} from '../docket.store.ts'
import {complaintCategories, docketStepSubject, docketSubject} from '../docket.ts'
import type {DocketStep, StepSummary} from '../dossier.ts'
import {refreshDocketAccess} from '../guard.ts'
import {lockDocket, refreshDocketState} from '../lock.ts'
import {listOriginProblems} from '../origin.ts'
import {raiseDocketAlert} from '../oversight.ts'
import type {DocketStepTable, DocketTable} from '../tables.ts'
import {buildDocketFieldError, defineDocketPeopleForm} from './people.ts'
import {refreshAccessAndAssertStaffed} from './person-choice.ts'

/**
 * Finds the docket's opening step, with the date on which the case first arose. For a complaint taken over from the
 * Damrongtham centre, that is when the centre received it. For a grievance, it is when the official learned of its
 * cause.
 */
function findOriginStep(at: DocketStepContext) {
  const [step] = filterStepsByKind(at, 'taken-over', 'grievance-filed')
  if (!step) return undefined
  return step.kind === 'taken-over'
    ? {step, day: step.details.centreOn, label: 'intake.field.centreOn'}
    : {step, day: step.details.causeKnownOn, label: 'grievance.field.causeKnownOn'}
}

function readStoredValues(at: DocketStepContext) {
  const {title, category, receivedOn, sender, letter} = at.docket
  return {title, category, receivedOn, sender, letter, originOn: findOriginStep(at)?.day ?? null}
}

type Facts = ReturnType<typeof readStoredValues>

/** Returns the values that the form changes. An empty field keeps the stored value. */
function pickChanges(at: DocketStepContext, input: Record<string, unknown>): Partial<Facts> {
  const changed = Object.entries(readStoredValues(at)).filter(([name, was]) => input[name] && input[name] !== was)
  return Object.fromEntries(changed.map(([name]) => [name, input[name]]))
}

/**
 * Builds the correction form's fields. A web complaint's receipt date was recorded automatically and cannot be changed.
 * A sender can be corrected but not added, because a new sender might be the complainant.
 */
function buildCorrectionFields(at: DocketStepContext): ask.StepQuestions {
  const stored = readStoredValues(at)
  const origin = findOriginStep(at)
  const filled = (name: keyof Facts) => ({
    label: `docket.field.${name}`,
    first: stored[name] ?? '',
    optional: !stored[name],
  })
  return {
    title: ask.text(240, filled('title')),
    category: ask.singleChoice(ask.translatedChoices('docket.category', complaintCategories), filled('category')),
    ...(at.docket.channel !== 'web' && {
      receivedOn: ask.optionalDateQuestion(filled('receivedOn')),
      letter: ask.optionalText(120, {...filled('letter'), width: 'medium'}),
    }),
    ...(stored.sender && {sender: ask.optionalText(240, filled('sender'))}),
    ...(origin?.day && {originOn: ask.optionalDateQuestion({...filled('originOn'), label: origin.label})}),
    reason: ask.multilineTextQuestion(1000, {label: 'dockets.field.reason'}),
  }
}

/**
 * The form that corrects a docket's title, category and receipt details. The previous values go into the case diary,
 * because the audit trail stores none of a complaint's text.
 */
export const docketCorrectionForm = defineDocketPeopleForm({
  name: 'correction',
  path: 'correction',
  by: 'edit',
  versioned: true,
  isCorrection: true,
  asks: buildCorrectionFields,
  async problems(at, input) {
    const changes = pickChanges(at, input)
    const isRead = Object.keys(buildCorrectionFields(at)).every((name) => name === 'reason' || name in input)
    if (isRead && Object.keys(changes).length === 0) return [buildDocketFieldError('title', 'unchanged')]
    if (!changes.receivedOn && !changes.originOn) return []
    const {receivedOn, originOn} = {...readStoredValues(at), ...changes}
    if (receivedOn > at.today) return [buildFieldError('receivedOn', 'docket.problem.notYet')]
    const origin = at.docket.kind === 'grievance' ? {causeKnownOn: originOn} : {centreOn: originOn}
    return [
      ...(await listReceiptDateProblems(at, receivedOn)),
      ...listOriginProblems({...origin, receivedOn}, 'originOn'),
    ]
  },
  async act(tx, at, input) {
    const {id, unitId} = at.docket
    const stored = readStoredValues(at)
    const changes = pickChanges(at, input)
    const {originOn, ...columns} = changes
    await dockets.change(tx, at.docket, columns, 'corrected')
    if (columns.receivedOn)
      await logBackdatedActionForAuditors(tx, at.deps, 'docket-received', {subjectId: id, unitId}, columns.receivedOn)
    if (columns.receivedOn) await alertEarlierReceipt(tx, at, columns.receivedOn)
    if (columns.receivedOn || originOn) await redateOriginStep(tx, at, {...stored, ...changes})
    const summary = Object.entries(stored).flatMap(([name, was]) =>
      name in changes
        ? {label: `dockets.correction.${name}Was`, value: buildCorrectionFields(at)[name]?.say(was) ?? '-'}
        : [],
    )
    await writeStep(tx, at, {kind: 'note', details: {}, words: String(input.reason), said: summary})
    await refreshAccessAndAssertStaffed(tx, at)
  },
})

/**
 * Raises an alert if the receipt date is moved to before the office began recording cases in Mukda. Cases that old are
 * exempt from deadline checks and from alerts on their decisions, so backdating could be used to avoid oversight.
 */
async function alertEarlierReceipt(tx: Tx, at: DocketStepContext, to: Day): Promise<void> {
  const from = at.docket.receivedOn
  const starts = [
    ...(await listRecordStartDates(tx.db, tx.today)),
    await readSetting(tx.db, 'records.complaints', tx.today),
  ]
  if (to < from && starts.some((start) => to < start))
    await raiseDocketAlert(tx, at, {key: 'dockets.alert.receiptMoved', values: {from, to}})
}

async function redateOriginStep(tx: Tx, at: DocketStepContext, {receivedOn, originOn: day}: Facts): Promise<void> {
  const origin = findOriginStep(at)
  if (!origin || !day) return
  const {step, label} = origin
  const {dueOn} = await loadRuleDeadlines(at.deps, tx.db, {filing: disciplineParameters.grievanceDays.rule})
  const timely =
    step.kind === 'grievance-filed' &&
    checkFilingTimeliness(dueOn('filing', {causeKnownOn: day, filedOn: receivedOn}), receivedOn)
  const details = {...step.details, ...(timely ? {causeKnownOn: day, late: undefined, ...timely} : {centreOn: day})}
  const fresh = [
    {label, value: {key: 'docket.day', values: {day}}},
    ...(timely ? describeFilingTimeliness(timely) : []),
  ]
  const row = await docketSteps.locked(tx, step.id, null)
  const summary = readJson<StepSummary>(row.said).map((old) => fresh.find((each) => each.label === old.label) ?? old)
  const changes = {onDay: receivedOn, details: JSON.stringify(details), said: JSON.stringify(summary)}
  await docketSteps.change(tx, row, changes, 'step-corrected', {unitId: at.docket.unitId})
}

/** Whether the user may reinstate a withdrawn docket. The caller must have checked that the user can read it. */
export const canReinstateDocket = (ability: Ability, docket: DocketTable): boolean =>
  docket.state === 'withdrawn' &&
  (can(ability, 'assign', docketSubject, docket) || can(ability, 'reinstate', docketSubject, docket))

export const docketReinstatementForm = defineDocketPeopleForm({
  name: 'reinstatement',
  path: 'reinstatement',
  by: 'read',
  isCorrection: true,
  asks({ability, docket}) {
    if (docket.state !== 'withdrawn') throw conflict('dockets.problem.notWithdrawn')
    if (!canReinstateDocket(ability, docket)) throw forbidden()
    return {reason: ask.multilineTextQuestion(1000, {label: 'dockets.field.reason'})}
  },
  async act(tx, at, {reason}) {
    const withdrawal = at.steps.find(({kind}) => kind === 'entry-withdrawn') as DocketStep<'entry-withdrawn'>
    const rows = (await listDocketStepRows(tx.db, at.docket.id))
      .filter((row) => wasWithdrawnWith(withdrawal, row))
      .sort((one, other) => (one.place ?? 0) - (other.place ?? 0))
    await markStepsWithdrawnOrRevoked(tx, at.deps, findDocketStepKind, at, [withdrawal], {state: 'withdrawn', reason})
    for (const row of rows) if (!(await restoreStep(tx, at, row, reason))) break
    const now = buildStepContext(tx, at.deps, await lockDocket(tx, at.docket.id))
    await syncInquiryMembers(tx, {...now, today: getLatestStepDate(findDocketStepKind, now)})
    await refreshDocketAccess(tx, at.docket.id)
    await raiseDocketAlert(tx, at, {key: 'dockets.alert.reinstated'})
  },
})

const wasWithdrawnWith = ({details, words}: DocketStep<'entry-withdrawn'>, row: DocketStepTable): boolean =>
  details.stepIds?.includes(row.id) ?? (row.state === 'withdrawn' && row.withdrawnReason === words)

/**
 * When a withdrawn docket is reinstated, these steps are not restored and must be recorded again. For 'joined', the
 * docket that it was merged into may have closed since. For 'sent-to-committee', the committee's agenda item was
 * withdrawn.
 */
const unrestorableStepKinds: DocketStep['kind'][] = ['joined', 'sent-to-committee']

/**
 * Restores a step that was withdrawn together with its docket.
 * @returns false if the step cannot be restored, for example because its order number is no longer available. The
 * docket is reinstated even then.
 */
async function restoreStep(
  tx: Tx,
  {deps, docket}: DocketStepContext,
  row: DocketStepTable,
  reason: string,
): Promise<boolean> {
  const kind = findDocketStepKind(row.kind)
  if (!kind || unrestorableStepKinds.includes(row.kind)) return false
  const step = {...row, details: readJson(row.details)} as DocketStep
  const now = buildStepContext(tx, deps, await lockDocket(tx, docket.id), row.accusedId)
  const at = {...now, today: row.onDay, fromPaper: Boolean(kind.signed)}
  if (kind.revert && (await kind.problems?.(at, step))?.length) return false
  if (isDocketOrderStep(kind, step) && row.letter) {
    if ((await validateDocketOrderNumber(at, row.letter)).length > 0) return false
    await registerOrderNumber(tx, at, row.id, row.letter)
  }
  await docketSteps.change(tx, row, {state: 'done', withdrawnReason: null}, 'step-restored', {unitId: docket.unitId})
  await restoreLatestPaperEntry(tx, {subject: docketStepSubject, id: row.id}, reason)
  const restored = await refreshDocketState(tx, docket.id)
  if (kind.revert) await applyStepEffects(tx, {...at, ...restored}, row.id)
  return true
}
