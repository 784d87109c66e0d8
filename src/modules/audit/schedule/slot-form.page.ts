// The forms of slots and of leave, each for one thing. Words `schedule.form.<key>.*`.

import type {Translate} from '#core'
import {type Day, formatDay, fullName} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import type {AuditorRow} from '../auditor/auditor.store.ts'
import type {AuditorLeaveTable} from '../engagement/tables.ts'
import {type LeaveKind, leaveKinds, leavePath, leavesPath} from './leave.ts'
import type {SlotRow} from './slot.store.ts'
import {schedulePath, slotPath, type Warning} from './slot.ts'

const labelsOf = (key: string, t: Translate) => ({
  title: t(`schedule.form.${key}.title`),
  lead: t(`schedule.form.${key}.lead`),
  verb: t(`schedule.form.${key}.submit`),
})

const above = (t: Translate) => [{label: t('schedule.title'), href: schedulePath}]

const typed = (day: Day | null): string => (day === null ? '' : formatDay(day, 'th', 'numeric'))

const date = (name: string, label: string): FieldDefinition => ({name, kind: 'date', label})

const auditorField = (auditors: readonly AuditorRow[]): FieldDefinition => ({
  name: 'officialId',
  kind: 'select',
  label: 'schedule.slot.auditor',
  options: auditors.map((row) => ({value: row.id, label: fullName(row)})),
})

const dayFields: readonly FieldDefinition[] = [
  date('fromDay', 'schedule.slot.fromDay'),
  date('toDay', 'schedule.slot.toDay'),
  {name: 'personDays', kind: 'number', label: 'schedule.slot.personDays', help: 'schedule.slot.personDaysHelp'},
]

/** The warnings raised when the form was sent. Each has to be ticked, and a reason given. */
function warningFields({detail}: FormState, t: Translate): FieldDefinition[] {
  const warnings = (detail.warnings ?? []) as Warning[]
  if (warnings.length === 0) return []
  const options = warnings.map(({kind, message}) => ({value: kind, label: t(message.key, message.values)}))
  return [
    {name: 'accept', kind: 'checkboxes', label: 'schedule.slot.accept', help: 'schedule.slot.acceptHelp', options},
    {name: 'reason', kind: 'textarea', label: 'schedule.slot.reason', max: 2000, rows: 2},
  ]
}

/** Something that can be placed, as the form offers it. */
export type Placeable = {value: string; label: string; fromDay: Day | null; toDay: Day | null; personDays: number}

export type NewSlot = {placeables: readonly Placeable[]; chosen: Placeable | null; auditors: readonly AuditorRow[]}

export function newSlotForm({placeables, chosen, auditors}: NewSlot, formState: FormState, t: Translate) {
  const what: FieldDefinition = {
    name: 'what',
    kind: 'select',
    label: 'schedule.slot.what',
    options: placeables.map(({value, label}) => ({value, label})),
  }
  const [only] = auditors
  const values = {
    what: chosen?.value ?? '',
    officialId: auditors.length === 1 && only ? only.id : '',
    fromDay: typed(chosen?.fromDay ?? null),
    toDay: typed(chosen?.toDay ?? null),
    personDays: chosen ? String(chosen.personDays) : '',
  }
  return formPage(
    {...labelsOf('place', t), above: above(t), action: `${schedulePath}/slots`, back: schedulePath},
    [what, auditorField(auditors), ...dayFields, ...warningFields(formState, t)],
    formState,
    t,
    values,
  )
}

const ofSlot = (slot: SlotRow, t: Translate) => ({
  above: [...above(t), {label: slot.title, href: slotPath(slot.id)}],
  back: slotPath(slot.id),
  version: slot.version,
})

export function moveForm(slot: SlotRow, auditors: readonly AuditorRow[], formState: FormState, t: Translate) {
  const {officialId, fromDay, toDay, personDays, reason} = slot
  return formPage(
    {...labelsOf('move', t), ...ofSlot(slot, t), action: slotPath(slot.id)},
    [auditorField(auditors), ...dayFields, ...warningFields(formState, t)],
    formState,
    t,
    {
      officialId,
      fromDay: typed(fromDay),
      toDay: typed(toDay),
      personDays: String(personDays),
      reason: reason ?? '',
    },
  )
}

export const splitForm = (slot: SlotRow, formState: FormState, t: Translate) =>
  formPage(
    {...labelsOf('split', t), ...ofSlot(slot, t), action: `${slotPath(slot.id)}/split`},
    [{...date('onDay', 'schedule.slot.splitDay'), help: 'schedule.slot.splitHelp'}],
    formState,
    t,
  )

const leaveFields = (t: Translate): FieldDefinition[] => [
  {
    name: 'kind',
    kind: 'radios',
    label: 'schedule.leave.kindLabel',
    options: leaveKinds.map((value: LeaveKind) => ({value, label: t(`schedule.leave.kind.${value}`)})),
  },
  date('fromDay', 'schedule.slot.fromDay'),
  date('toDay', 'schedule.slot.toDay'),
  {name: 'note', kind: 'text', label: 'schedule.leave.note', help: 'schedule.leave.noteHelp', optional: true, max: 240},
]

/** `auditors`: those whose leave the reader may record. */
export const newLeaveForm = (auditors: readonly AuditorRow[], formState: FormState, t: Translate) =>
  formPage(
    {...labelsOf('leave', t), above: above(t), action: leavesPath, back: schedulePath},
    [auditorField(auditors), ...leaveFields(t)],
    formState,
    t,
    {officialId: auditors.length === 1 ? (auditors[0]?.id ?? '') : ''},
  )

export const leaveForm = (leave: AuditorLeaveTable, formState: FormState, t: Translate) =>
  formPage(
    {
      ...labelsOf('leaveChange', t),
      above: above(t),
      action: leavePath(leave.id),
      back: schedulePath,
      version: leave.version,
    },
    leaveFields(t),
    formState,
    t,
    {kind: leave.kind, fromDay: typed(leave.fromDay), toDay: typed(leave.toDay), note: leave.note ?? ''},
  )
