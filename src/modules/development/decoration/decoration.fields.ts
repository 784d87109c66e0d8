// The form beneath a year's list. Each view asks for what its own step needs.
import {z} from 'zod'
import {decorationNames} from '#modules/personnel'
import type {Day} from '#thai'
import {correctionReason, field, type Input, plainOptions} from '#web'
import {choice, problemAt} from '#web/fields'
import {thisYear, type View} from './list.ts'

const decorations = plainOptions(decorationNames)

export const stepFields = {
  step: field.custom({kind: 'radios'}, z.unknown()),
  letter: field.omissible(field.text(100, {width: 'medium'})),
  sentOn: field.omissible(field.actDay()),
  gazette: field.omissible(field.text(200, {help: true})),
  grantedOn: field.omissible(field.date()),
  decoration: field.omissible(field.custom({kind: 'select', options: decorations}, choice(decorationNames))),
  ground: field.omissible(field.textarea(1000, {help: true})),
  whyDropped: field.omissible(field.parsedBy(field.text(1000, {optional: true, help: true}), field.text(1000).schema)),
  reason: field.omissible(
    field.parsedBy(field.text(2000, {label: 'decoration.whyBack', optional: true}), correctionReason.schema),
  ),
}

export type StepInput = Partial<Input<typeof stepFields>>

type Name = keyof typeof stepFields

const onward: Partial<Record<View, Name[]>> = {
  not: ['decoration', 'ground'],
  proposed: ['letter', 'sentOn'],
  sent: ['gazette', 'grantedOn'],
  announced: ['reason'],
}

/** What is under way goes on or is dropped. The fields of both steps are shown, and those of the chosen one are read. */
export function fieldsOfView(view: View, step: unknown): object {
  const isUnderWay = view === 'proposed' || view === 'sent'
  const shown = [
    ...(onward[view] ?? []),
    ...(isUnderWay ? ['step', 'whyDropped'] : []),
    ...(view === 'sent' ? ['reason'] : []),
  ]
  const read: string[] =
    isUnderWay && step === 'drop'
      ? ['whyDropped']
      : view === 'sent' && step === 'back'
        ? ['reason']
        : (onward[view] ?? [])
  const ignored = z.unknown().transform(() => null)
  const unread = Object.entries(stepFields).filter(([name]) => !read.includes(name))
  return Object.fromEntries(
    unread.map(([name, {widget}]) => [name, shown.includes(name) ? field.custom(widget, ignored) : null]),
  )
}

export function checkStep({sentOn, grantedOn}: StepInput, year: number, today: Day) {
  if (sentOn && sentOn > today) return [problemAt('sentOn', 'decoration.problem.notYet')]
  if (grantedOn && thisYear(grantedOn) < year) return [problemAt('grantedOn', 'decoration.problem.beforeYear', {year})]
  return grantedOn && grantedOn > today ? [problemAt('grantedOn', 'decoration.problem.notYet')] : []
}
