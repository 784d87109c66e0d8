// The steps of a year's decorations, and what each asks for.

import {z} from 'zod'
import {type Caller, can, canSome, type Tx} from '#core'
import {forbidden, invalid, invalidField} from '#lib'
import {
  decorationNames,
  lockProvince,
  provinceOfUnit,
  recordDecorations,
  removeDecoration,
  serviceMedal,
} from '#modules/personnel'
import type {Day} from '#thai'
import {correctionReason, field, type Input, plainOptions, type Ticks, tickedAmong} from '#web'
import {choice, problemAt} from '#web/fields'
import {type Proposal, proposals} from './decoration.ts'
import {type Listed, listedOfficials, listOf, thisYear, type View} from './list.ts'
import {holds, usualName} from './reach.ts'

// The form beneath a year's list. Each view asks for what its own step needs.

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

type StepInput = Partial<Input<typeof stepFields>>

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

/** Nobody acts on his own. */
export const mayActOn = ({ability, actor}: Pick<Caller, 'ability' | 'actor'>, {career}: Listed): boolean =>
  career.id !== actor.officialId && can(ability, 'edit', 'DecorationProposal', career)

/** `within` narrows the list as it was shown. */
type Which = {year: number; view: View; within?: (row: Listed) => boolean}

/** Takes the ticked rows of one view a step further, all or none. @returns how many @throws Refusal */
export async function advance(
  tx: Tx,
  {year, view, within = () => true}: Which,
  ticks: Ticks,
  input: StepInput = {},
): Promise<number> {
  if (!canSome(tx.ability, 'edit', 'DecorationProposal')) throw forbidden()
  await lockProvinces(tx)
  const listed = await Array.fromAsync(listOf(tx.db, listedOfficials(tx.ability), year, tx.today))
  const rows = tickedAmong(
    listed.filter((row) => row.view === view && within(row) && mayActOn(tx, row)),
    ticks,
  )
  const {whyDropped, decoration, ground, letter, sentOn, gazette, grantedOn, reason} = input
  if ((view === 'proposed' || view === 'sent') && whyDropped) await change(tx, rows, {whyDropped}, 'dropped')
  else if ((view === 'sent' || view === 'announced') && reason) await takeBack(tx, rows, reason)
  else if (view === 'reach') await propose(tx, year, rows, null)
  else if (view === 'not' && decoration && ground) await propose(tx, year, rows, {decoration, ground})
  else if (view === 'proposed' && letter && sentOn) await change(tx, rows, {letter, sentOn}, 'sent')
  else if (view === 'sent' && gazette && grantedOn) await announce(tx, rows, {gazette, grantedOn})
  else if (view === 'dropped') for (const row of rows) await proposals.remove(tx, row.proposal!)
  else throw new Error(`the step from ${view} lacks its input`)
  return rows.length
}

/** Two who act on one list do so one after the other. */
async function lockProvinces({db, actor}: Tx): Promise<void> {
  const units = actor.grants.flatMap(({scopeKind, scopeId}) => (scopeKind === 'unit' && scopeId) || [])
  const provinces = await Promise.all(units.map((id) => provinceOfUnit(db, id)))
  for (const id of new Set(provinces.sort())) await lockProvince(db, id)
}

async function propose(tx: Tx, year: number, rows: Listed[], input: {decoration: string; ground: string} | null) {
  const problems = rows.flatMap(({career, family}) => {
    const isOther = (input?.decoration === serviceMedal) !== (family === 'medal')
    const key = input && (isOther ? 'otherFamily' : holds(career, input.decoration) && 'held')
    return key ? {field: '', message: {key: `decoration.problem.${key}`, values: {name: career.name}}} : []
  })
  if (problems.length > 0) throw invalid(problems)
  const made = rows.map(({career: {id: officialId, unitId}, family, decoration}) => ({
    ...{unitId, officialId, year, family, state: 'proposed' as const},
    ...(input ?? {decoration: decoration ?? ''}),
  }))
  await proposals.addAll(tx, made, 'proposed')
}

async function change(tx: Tx, rows: Listed[], input: Partial<Proposal>, state: Proposal['state']) {
  for (const {proposal} of rows) await proposals.change(tx, proposal!, {...input, state}, state)
}

/** The gazette writes the entry in each file, unless somebody has typed it there already. */
async function announce(tx: Tx, rows: Listed[], input: {gazette: string; grantedOn: Day}): Promise<void> {
  const early = rows.find(({proposal}) => (proposal?.sentOn ?? '') > input.grantedOn)
  if (early) {
    const values = {name: early.career.name, day: early.proposal?.sentOn ?? ''}
    throw invalidField('grantedOn', 'decoration.problem.beforeSent', values)
  }
  await change(tx, rows, input, 'announced')
  const granted = rows
    .filter(({career, decoration}) => !career.decorations.some(({name}) => usualName(name) === decoration))
    .map(({career: {id, unitId}, decoration}) => ({official: {id, unitId}, decoration: decoration ?? ''}))
  await recordDecorations(tx, granted, input.grantedOn, input.gazette)
}

/** Each goes back by one step, and what its gazette wrote leaves the file. */
async function takeBack(tx: Tx, rows: Listed[], reason: string): Promise<void> {
  for (const proposal of rows.flatMap((row) => row.proposal ?? [])) {
    const isAnnounced = proposal.state === 'announced'
    const before: Partial<Proposal> = isAnnounced
      ? {state: 'sent', gazette: null, grantedOn: null}
      : {state: 'proposed', letter: null, sentOn: null}
    await proposals.change(tx, proposal, before, 'taken-back', {reason})
    if (isAnnounced) await removeDecoration(tx, proposal, reason)
  }
}
