// The forms that correct a docket's title, category and receipt details, and that reinstate a withdrawn docket.

import {type Ability, can, type Tx} from '#core'
import {conflict, forbidden, readJson} from '#lib'
import {deadlines} from '#modules/compliance'
import {noteLateEntry, restoreMark} from '#services/from-paper'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {problemAt} from '#web/fields'
import {describeInTime, inTime} from '../../appeal/appeal.ts'
import {takeOut} from '../../correction/correction.actions.ts'
import {followMembers} from '../../inquiry/follow.ts'
import {within} from '../../inquiry/members.ts'
import {kindOf} from '../../kinds.ts'
import {lawNumbers} from '../../law.ts'
import {startsOfRecords} from '../../records-begin.store.ts'
import * as ask from '../../step/ask.ts'
import {isOrder, orderNumberProblems, registerOrderNumber} from '../../step/order-number.ts'
import {follow} from '../../step/step.actions.ts'
import type {At} from '../../step/step.ts'
import {stepContext, writeStep} from '../../step/step-write.ts'
import {recordedUntil} from '../../step/true-day.ts'
import {dockets, stepRowsOf, steps} from '../docket.store.ts'
import {categories, docketSubject, stepSubject} from '../docket.ts'
import type {Step, StepSummary} from '../dossier.ts'
import {guard} from '../guard.ts'
import {lockDocket, restand} from '../lock.ts'
import {raiseAlert} from '../oversight.ts'
import type {DocketTable, StepTable} from '../tables.ts'
import {peopleForm, problem} from './people.ts'
import {requireEditable} from './whom.ts'

/**
 * Finds the step recorded on receipt, with its earlier date: when the centre received the complaint, or when a
 * grievance's cause became known.
 */
function originOf(at: At) {
  const [step] = within(at, 'taken-over', 'grievance-filed')
  if (!step) return undefined
  return step.kind === 'taken-over'
    ? {step, day: step.details.centreOn, label: 'intake.field.centreOn'}
    : {step, day: step.details.causeKnownOn, label: 'grievance.field.causeKnownOn'}
}

function storedOf(at: At) {
  const {title, category, receivedOn, sender, letter} = at.docket
  return {title, category, receivedOn, sender, letter, originOn: originOf(at)?.day ?? null}
}

type Facts = ReturnType<typeof storedOf>

/** Returns the values that the form changes. An empty field keeps the stored value. */
function changesIn(at: At, input: Record<string, unknown>): Partial<Facts> {
  const changed = Object.entries(storedOf(at)).filter(([name, was]) => input[name] && input[name] !== was)
  return Object.fromEntries(changed.map(([name]) => [name, input[name]]))
}

/**
 * Builds the correction form's fields. A web complaint's receipt date was recorded automatically and cannot be changed.
 * A sender can be corrected but not added, because a new sender might be the complainant.
 */
function asks(at: At): ask.Asks {
  const stored = storedOf(at)
  const origin = originOf(at)
  const filled = (name: keyof Facts) => ({
    label: `docket.field.${name}`,
    first: stored[name] ?? '',
    optional: !stored[name],
  })
  return {
    title: ask.text(240, filled('title')),
    category: ask.one(ask.worded('docket.category', categories), filled('category')),
    ...(at.docket.channel !== 'web' && {
      receivedOn: ask.optionalDay(filled('receivedOn')),
      letter: ask.optionalText(120, {...filled('letter'), width: 'medium'}),
    }),
    ...(stored.sender && {sender: ask.optionalText(240, filled('sender'))}),
    ...(origin?.day && {originOn: ask.optionalDay({...filled('originOn'), label: origin.label})}),
    reason: ask.lines(1000, {label: 'dockets.field.reason'}),
  }
}

/**
 * The step types that do not limit a corrected receipt date, because they may predate the complaint or carry its
 * receipt date.
 */
const undated = ['note', 'taken-over', 'grievance-filed', 'accused-moved', 'accused-left', 'accused-died']

/**
 * The form that corrects a docket's title, category and receipt details. The previous values go into the case diary,
 * because the audit trail stores none of a complaint's text.
 */
export const correction = peopleForm({
  name: 'correction',
  path: 'correction',
  by: 'edit',
  versioned: true,
  isCorrection: true,
  asks,
  problems(at, input) {
    const changes = changesIn(at, input)
    const isRead = Object.keys(asks(at)).every((name) => name === 'reason' || name in input)
    if (isRead && Object.keys(changes).length === 0) return [problem('title', 'unchanged')]
    if (!changes.receivedOn && !changes.originOn) return []
    const {receivedOn, originOn} = {...storedOf(at), ...changes}
    if (receivedOn > at.today) return [problemAt('receivedOn', 'docket.problem.notYet')]
    const passed = at.steps.find(({kind, onDay}) => onDay < receivedOn && !undated.includes(kind))
    return [
      ...(passed ? [problemAt('receivedOn', 'docket.problem.afterLater', {kind: passed.kind, day: passed.onDay})] : []),
      ...(originOn && originOn > receivedOn ? [problem('originOn', 'afterReceipt')] : []),
    ]
  },
  async act(tx, at, input) {
    const {id, unitId} = at.docket
    const stored = storedOf(at)
    const changes = changesIn(at, input)
    const {originOn, ...columns} = changes
    await dockets.change(tx, at.docket, columns, 'corrected')
    if (columns.receivedOn)
      await noteLateEntry(tx, at.deps, 'docket-received', {subjectId: id, unitId}, columns.receivedOn)
    if (columns.receivedOn) await alertEarlierReceipt(tx, at, columns.receivedOn)
    if (columns.receivedOn || originOn) await moveOrigin(tx, at, {...stored, ...changes})
    const summary = Object.entries(stored).flatMap(([name, was]) =>
      name in changes ? {label: `dockets.correction.${name}Was`, value: asks(at)[name]?.say(was) ?? '-'} : [],
    )
    await writeStep(tx, at, {kind: 'note', details: {}, words: String(input.reason), said: summary})
    await requireEditable(tx, at)
  },
})

/**
 * Raises an alert if the receipt date is moved back to before the start of the records. Such a case can be decided
 * without an alert, and its deadlines are not checked.
 */
async function alertEarlierReceipt(tx: Tx, at: At, to: Day): Promise<void> {
  const from = at.docket.receivedOn
  const starts = [...(await startsOfRecords(tx.db, tx.today)), await readSetting(tx.db, 'records.complaints', tx.today)]
  if (to < from && starts.some((start) => to < start))
    await raiseAlert(tx, at, {key: 'dockets.alert.receiptMoved', values: {from, to}})
}

async function moveOrigin(tx: Tx, at: At, {receivedOn, originOn: day}: Facts): Promise<void> {
  const origin = originOf(at)
  if (!origin || !day) return
  const {step, label} = origin
  const {dueOn} = await deadlines(at.deps, tx.db, {filing: lawNumbers.grievanceDays.rule})
  const timely =
    step.kind === 'grievance-filed' && inTime(dueOn('filing', {causeKnownOn: day, filedOn: receivedOn}), receivedOn)
  const details = {...step.details, ...(timely ? {causeKnownOn: day, late: undefined, ...timely} : {centreOn: day})}
  const fresh = [{label, value: {key: 'docket.day', values: {day}}}, ...(timely ? describeInTime(timely) : [])]
  const row = await steps.locked(tx, step.id, null)
  const summary = readJson<StepSummary>(row.said).map((old) => fresh.find((each) => each.label === old.label) ?? old)
  const changes = {onDay: receivedOn, details: JSON.stringify(details), said: JSON.stringify(summary)}
  await steps.change(tx, row, changes, 'step-corrected', {unitId: at.docket.unitId})
}


/** Whether the user may reinstate a withdrawn docket. The caller must have checked that the user can read it. */
export const mayReinstate = (ability: Ability, docket: DocketTable): boolean =>
  docket.state === 'withdrawn' &&
  (can(ability, 'assign', docketSubject, docket) || can(ability, 'reinstate', docketSubject, docket))

export const reinstatement = peopleForm({
  name: 'reinstatement',
  path: 'reinstatement',
  by: 'read',
  isCorrection: true,
  asks({ability, docket}) {
    if (docket.state !== 'withdrawn') throw conflict('dockets.problem.notWithdrawn')
    if (!mayReinstate(ability, docket)) throw forbidden()
    return {reason: ask.lines(1000, {label: 'dockets.field.reason'})}
  },
  async act(tx, at, {reason}) {
    const withdrawal = at.steps.find(({kind}) => kind === 'entry-withdrawn') as Step<'entry-withdrawn'>
    const rows = (await stepRowsOf(tx.db, at.docket.id))
      .filter((row) => wentWith(withdrawal, row))
      .sort((one, other) => (one.place ?? 0) - (other.place ?? 0))
    await takeOut(tx, at.deps, at, [withdrawal], {state: 'withdrawn', reason})
    for (const row of rows) if (!(await restoreStep(tx, at, row, reason))) break
    const now = stepContext(tx, at.deps, await lockDocket(tx, at.docket.id))
    await followMembers(tx, {...now, today: recordedUntil(now)})
    await guard(tx, at.docket.id)
    await raiseAlert(tx, at, {key: 'dockets.alert.reinstated'})
  },
})

const wentWith = ({details, words}: Step<'entry-withdrawn'>, row: StepTable): boolean =>
  details.stepIds?.includes(row.id) ?? (row.state === 'withdrawn' && row.withdrawnReason === words)

/**
 * The step types that must be redone instead of restored: the other docket of a joining may have ended, and a committee
 * referral was withdrawn.
 */
const takenAgain: Step['kind'][] = ['joined', 'sent-to-committee']

/**
 * Restores a step that was withdrawn with its docket.
 * @returns false if the step no longer fits the registers, which must not prevent the docket's reinstatement
 */
async function restoreStep(tx: Tx, {deps, docket}: At, row: StepTable, reason: string): Promise<boolean> {
  const kind = kindOf(row.kind)
  if (!kind || takenAgain.includes(row.kind)) return false
  const step = {...row, details: readJson(row.details)} as Step
  const now = stepContext(tx, deps, await lockDocket(tx, docket.id), row.accusedId)
  const at = {...now, today: row.onDay, fromPaper: Boolean(kind.signed)}
  if (kind.revert && (await kind.problems?.(at, step))?.length) return false
  if (isOrder(kind, step) && row.letter) {
    if ((await orderNumberProblems(at, row.letter)).length > 0) return false
    await registerOrderNumber(tx, at, row.id, row.letter)
  }
  await steps.change(tx, row, {state: 'done', withdrawnReason: null}, 'step-restored', {unitId: docket.unitId})
  await restoreMark(tx, {subject: stepSubject, id: row.id}, reason)
  const restored = await restand(tx, docket.id)
  if (kind.revert) await follow(tx, {...at, ...restored}, row.id)
  return true
}
