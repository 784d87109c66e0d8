// Corrects what a docket is called and how it came in.
import type {Tx} from '#core'
import {deadlines} from '#modules/compliance'
import {noteLateEntry} from '#services/from-paper'
import {problemAt} from '#web/fields'
import {describeInTime, inTime} from '../../appeal/appeal.ts'
import {within} from '../../inquiry/members.ts'
import {lawNumbers} from '../../law.ts'
import * as ask from '../../step/ask.ts'
import type {At} from '../../step/step.ts'
import {writeStep} from '../../step/step-write.ts'
import {dockets, steps} from '../docket.store.ts'
import {categories} from '../docket.ts'
import type {StepSummary} from '../dossier.ts'
import {peopleForm, problem} from './people.ts'
import {requireEditable} from './whom.ts'

/** The step that was written with the receipt, and the earlier day that was typed for it. */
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

/** A field that is left empty stays as it is. */
function changesIn(at: At, input: Record<string, unknown>): Partial<Facts> {
  const changed = Object.entries(storedOf(at)).filter(([name, was]) => input[name] && input[name] !== was)
  return Object.fromEntries(changed.map(([name]) => [name, input[name]]))
}

/** The public page has noted the day of receipt itself. A sender is only corrected: a new one might be the complainant. */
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

/** These may be older than the complaint, or bear the day of its receipt. */
const undated = ['note', 'taken-over', 'grievance-filed', 'accused-moved', 'accused-left', 'accused-died']

/** What stood there before stays in the daily log, as the trail keeps no words of a complaint. */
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
    if (columns.receivedOn || originOn) await moveOrigin(tx, at, {...stored, ...changes})
    const summary = Object.entries(stored).flatMap(([name, was]) =>
      name in changes ? {label: `dockets.correction.${name}Was`, value: asks(at)[name]?.say(was) ?? '-'} : [],
    )
    await writeStep(tx, at, {kind: 'note', details: {}, words: String(input.reason), said: summary})
    await requireEditable(tx, at)
  },
})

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
  const summary = (JSON.parse(row.said) as StepSummary).map(
    (old) => fresh.find((each) => each.label === old.label) ?? old,
  )
  const changes = {onDay: receivedOn, details: JSON.stringify(details), said: JSON.stringify(summary)}
  await steps.change(tx, row, changes, 'step-corrected', {unitId: at.docket.unitId})
}
