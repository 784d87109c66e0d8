// The steps of the yearly nomination for royal decorations, and the form fields of each step.

import {z} from 'zod'
import {type Caller, can, canSome, type Tx} from '#core'
import {forbidden, invalid} from '#lib'
import {
  decorationNames,
  lockProvince,
  provinceOfUnit,
  recordDecorations,
  removeDecoration,
  serviceMedal,
} from '#modules/personnel'
import {isSamePerson} from '#services/signatures'
import type {Day} from '#thai'
import {correctionReason, field, type Input, type RowSelection, requireSelectedRows, toUntranslatedOptions} from '#web'
import {buildFieldError, requiredChoice} from '#web/fields'
import {type DecorationCategory, type DecorationProposal, decorationProposals} from './decoration.ts'
import {hasDecorationOrHigher, normaliseDecorationName} from './eligibility.ts'
import {
  type DecorationListRow,
  type DecorationListViewName,
  decorationOfficialsFilter,
  streamDecorationRows,
  toBuddhistCalendarYear,
} from './list.ts'

const decorationOptions = toUntranslatedOptions(decorationNames)

export const decorationStepFields = {
  step: field.custom({kind: 'radios'}, z.unknown()),
  letter: field.asRemovableField(field.text(100, {width: 'medium'})),
  sentOn: field.asRemovableField(field.actDay()),
  gazette: field.asRemovableField(field.text(200, {help: true})),
  grantedOn: field.asRemovableField(field.date()),
  decoration: field.asRemovableField(
    field.custom({kind: 'select', options: decorationOptions}, requiredChoice(decorationNames)),
  ),
  ground: field.asRemovableField(field.textarea(1000, {help: true})),
  whyDropped: field.asRemovableField(
    field.withSchema(field.text(1000, {optional: true, help: true}), field.text(1000).schema),
  ),
  reason: field.asRemovableField(
    field.withSchema(field.text(2000, {label: 'decoration.whyBack', optional: true}), correctionReason.schema),
  ),
}

type StepInput = Partial<Input<typeof decorationStepFields>>

type StepFieldName = keyof typeof decorationStepFields

const defaultStepFields: Partial<Record<DecorationListViewName, StepFieldName[]>> = {
  reach: ['decoration', 'ground'],
  not: ['decoration', 'ground'],
  proposed: ['letter', 'sentOn'],
  sent: ['gazette', 'grantedOn'],
  announced: ['reason'],
}

/**
 * Each tab of the decorations list has a default bulk action. This maps a tab to the other actions that it offers, each
 * with its form fields.
 */
const otherSteps: Partial<Record<DecorationListViewName, Record<string, StepFieldName[]>>> = {
  proposed: {drop: ['whyDropped'], change: ['decoration', 'ground']},
  sent: {drop: ['whyDropped'], back: ['reason']},
}

/**
 * Selects the fields of the bulk-action form for one tab (`view`) of the decorations list. The fields of all the tab's
 * actions are shown, but only those of the action that the user chose are parsed.
 */
export function selectDecorationBulkActionFields(view: DecorationListViewName, body: Record<string, unknown>): object {
  const others = Object.entries(otherSteps[view] ?? {})
  const usual = defaultStepFields[view] ?? []
  const shown = [...usual, ...others.flatMap(([, names]) => ['step', ...names])]
  const acceptsTable = view === 'reach' && !body.decoration && !body.ground
  const read: string[] = others.find(([step]) => step === body.step)?.[1] ?? (acceptsTable ? [] : usual)
  const ignored = z.unknown().transform(() => null)
  const unread = Object.entries(decorationStepFields).filter(([name]) => !read.includes(name))
  return Object.fromEntries(
    unread.map(([name, {widget}]) => [name, shown.includes(name) ? field.custom(widget, ignored) : null]),
  )
}

export function validateDecorationStep({sentOn, grantedOn}: StepInput, year: number, today: Day) {
  if (sentOn && sentOn > today) return [buildFieldError('sentOn', 'decoration.problem.notYet')]
  if (grantedOn && toBuddhistCalendarYear(grantedOn) < year)
    return [buildFieldError('grantedOn', 'decoration.problem.beforeYear', {year})]
  return grantedOn && grantedOn > today ? [buildFieldError('grantedOn', 'decoration.problem.notYet')] : []
}

/**
 * Whether a row of the list is about the acting user. An account that is not linked to an official is matched by name.
 */
export const isOwnDecorationRow = (actor: Caller['actor'], officialId: string, name: string): boolean =>
  actor.officialId ? officialId === actor.officialId : isSamePerson({name}, actor)

/** Whether the user may act on a row of the decorations list. Users can never act on their own row. */
export const canEditDecorationRow = (
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
  {career}: DecorationListRow,
): boolean => !isOwnDecorationRow(actor, career.id, career.name) && can(ability, 'edit', 'DecorationProposal', career)

/**
 * Identifies the part of the decorations list that the user saw. `within` tests whether a row matches the user's
 * filter.
 */
type ListSelection = {year: number; view: DecorationListViewName; within?: (row: DecorationListRow) => boolean}

/**
 * Applies a bulk action, such as nominating or marking as sent, to the ticked rows of the decorations list. If one row
 * fails, no row is changed.
 * @returns the number of rows
 * @throws Refusal
 */
export async function applyDecorationBulkAction(
  tx: Tx,
  {year, view, within = () => true}: ListSelection,
  ticks: RowSelection,
  input: StepInput = {},
): Promise<number> {
  if (!canSome(tx.ability, 'edit', 'DecorationProposal')) throw forbidden()
  await lockProvinces(tx)
  const listed = await Array.fromAsync(
    streamDecorationRows(tx.db, decorationOfficialsFilter(tx.ability), year, tx.today),
  )
  const rows = requireSelectedRows(
    listed.filter((row) => row.view === view && within(row) && canEditDecorationRow(tx, row)),
    ticks,
  )
  const {whyDropped, decoration, ground, letter, sentOn, gazette, grantedOn, reason} = input
  if ((view === 'proposed' || view === 'sent') && whyDropped) await setProposalState(tx, rows, {whyDropped}, 'dropped')
  else if ((view === 'sent' || view === 'announced') && reason) await revertProposals(tx, rows, reason)
  else if (['reach', 'not', 'proposed'].includes(view) && decoration && ground)
    await saveNominations(tx, year, planNominations(rows, listed, {decoration, ground}))
  else if (view === 'reach') await saveNominations(tx, year, planNominations(rows, listed, null))
  else if (view === 'proposed' && letter && sentOn) await setProposalState(tx, rows, {letter, sentOn}, 'sent')
  else if (view === 'sent' && gazette && grantedOn) await announce(tx, rows, {gazette, grantedOn})
  else if (view === 'dropped') for (const row of rows) await decorationProposals.remove(tx, row.proposal!)
  else throw new Error(`the step from ${view} lacks its input`)
  return rows.length
}

/** Locks the user's provinces, so that concurrent changes to a list run one after the other. */
export async function lockProvinces({db, actor}: Tx): Promise<void> {
  const units = actor.grants.flatMap(({scopeKind, scopeId}) => (scopeKind === 'unit' && scopeId) || [])
  const provinces = await Promise.all(units.map((id) => provinceOfUnit(db, id)))
  for (const id of new Set(provinces.sort())) await lockProvince(db, id)
}

type Choice = {decoration: string; ground: string}

export const getDecorationCategory = (decoration: string): DecorationCategory =>
  decoration === serviceMedal ? 'medal' : 'order'

/**
 * Plans the nomination of each row, or gives its `problem`. If HR chose a decoration class, that class is used, and
 * replaces the class of any existing nomination. Otherwise the class comes from the eligibility table.
 * @param listed all rows of these officials in the year's list
 */
export function planNominations(
  rows: readonly DecorationListRow[],
  listed: readonly DecorationListRow[],
  choice: Choice | null,
) {
  const occupied = new Set(listed.flatMap(({id, proposal}) => (proposal ? id : [])))
  return rows.map(({career, proposal, ...row}) => {
    const decoration = choice?.decoration ?? row.decoration ?? ''
    const family = getDecorationCategory(decoration)
    const rowId = `${career.id}-${family}`
    const isSecond = occupied.has(rowId) && proposal?.family !== family
    occupied.add(rowId)
    const key = hasDecorationOrHigher(career, decoration)
      ? 'decoration.problem.held'
      : isSecond && 'decoration.problem.twice'
    const problem = key ? buildFieldError('', key, {name: career.name}) : null
    return {career, proposal, columns: {...choice, decoration, family}, problem}
  })
}

/** @throws Refusal invalid if a nomination has a problem */
export async function saveNominations(tx: Tx, year: number, planned: ReturnType<typeof planNominations>) {
  const problems = planned.flatMap(({problem}) => problem ?? [])
  if (problems.length > 0) throw invalid(problems)
  const added = []
  for (const {career, proposal, columns} of planned)
    if (proposal) await decorationProposals.change(tx, proposal, columns, 'changed')
    else added.push({unitId: career.unitId, officialId: career.id, year, state: 'proposed' as const, ...columns})
  await decorationProposals.addAll(tx, added, 'proposed')
}

async function setProposalState(
  tx: Tx,
  rows: DecorationListRow[],
  input: Partial<DecorationProposal>,
  state: DecorationProposal['state'],
) {
  for (const {proposal} of rows) await decorationProposals.change(tx, proposal!, {...input, state}, state)
}

/**
 * Marks nominations as announced in the Royal Gazette, and adds each decoration to the personnel file unless it is
 * already there.
 */
async function announce(tx: Tx, rows: DecorationListRow[], input: {gazette: string; grantedOn: Day}): Promise<void> {
  await setProposalState(tx, rows, input, 'announced')
  const granted = rows
    .filter(
      ({career, decoration}) => !career.decorations.some(({name}) => normaliseDecorationName(name) === decoration),
    )
    .map(({career: {id, unitId}, decoration}) => ({official: {id, unitId}, decoration: decoration ?? ''}))
  await recordDecorations(tx, granted, input.grantedOn, input.gazette)
}

/**
 * Reverts each nomination by one step. Reverting an announcement also removes the decoration from the personnel file.
 */
async function revertProposals(tx: Tx, rows: DecorationListRow[], reason: string): Promise<void> {
  for (const proposal of rows.flatMap((row) => row.proposal ?? [])) {
    const isAnnounced = proposal.state === 'announced'
    const before: Partial<DecorationProposal> = isAnnounced
      ? {state: 'sent', gazette: null, grantedOn: null}
      : {state: 'proposed', letter: null, sentOn: null}
    await decorationProposals.change(tx, proposal, before, 'taken-back', {reason})
    if (isAnnounced) await removeDecoration(tx, proposal, reason)
  }
}
