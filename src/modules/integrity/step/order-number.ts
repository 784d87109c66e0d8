// Validates and registers a manually entered number of a docket's order, which shares the province's number register
// with all other orders.

import type {Tx} from '#core'
import type {Message, Problem} from '#lib'
import {
  buildEnteredNumberWarnings,
  orderRegisterCode,
  parseDocumentNumber,
  recordEnteredOrderNumber,
  registerYear,
  validateEnteredDocumentNumber,
} from '#services/registers'
import {isDay} from '#thai'
import {docketStepSubject} from '../docket/docket.ts'
import type {DocketStepContext, StepDraft, StepKind} from './step.ts'

type NumberingContext = Pick<DocketStepContext, 'db' | 'deps' | 'docket' | 'today' | 'fromPaper'>

/**
 * Returns true if the step is an order that changes the personnel file. When signed in Mukda, such an order takes the
 * register's next number automatically.
 */
export const changesPersonnelFile = ({details}: Pick<StepDraft, 'details'>): boolean => 'effect' in details

export const isDocketOrderStep = (kind: StepKind, step: Pick<StepDraft, 'details'>): boolean =>
  kind.isOrder ?? changesPersonnelFile(step)

export async function validateDocketOrderNumber(
  {db, docket, today, fromPaper}: NumberingContext,
  text: string,
): Promise<Problem[]> {
  const {number, year} = parseDocumentNumber(text)
  if (fromPaper && /^\d+$/.test(number) && year !== null && year !== registerYear(today))
    return [{field: 'letter', message: {key: 'docket.problem.otherYear', values: {day: today}}}]
  const message = await validateEnteredDocumentNumber(
    db,
    {provinceId: docket.unitId, code: orderRegisterCode},
    {text, on: today},
  )
  return message ? [{field: 'letter', message}] : []
}

/**
 * Returns a confirmation prompt if an order's number is far beyond the last number in the register. `typed` is the
 * form's input, not yet validated.
 */
export async function listOrderNumberConfirmations(
  {db, docket, today}: Pick<DocketStepContext, 'db' | 'docket' | 'today'>,
  kind: StepKind | null | undefined,
  typed: {letter: unknown; onDay: unknown},
): Promise<Message[]> {
  // Check the entered number only if this step issues an order. That is so if `isOrder` is set, or if the step type has
  // no `letter` (document number) option. Such a step is normally numbered automatically, and the user types a number
  // only if it was signed on paper.
  if (!kind || (kind.letter && !kind.isOrder) || typeof typed.letter !== 'string') return []
  const on = typeof typed.onDay === 'string' && isDay(typed.onDay) ? typed.onDay : today
  return buildEnteredNumberWarnings(
    db,
    {provinceId: docket.unitId, code: orderRegisterCode},
    {text: typed.letter.trim(), on},
  )
}

export function registerOrderNumber(tx: Tx, {deps, docket, today}: NumberingContext, stepId: string, text: string) {
  const holder = {subject: docketStepSubject, subjectId: stepId, label: 'คำสั่ง (ลับ)', on: today}
  return recordEnteredOrderNumber(tx, deps, {provinceId: docket.unitId, text}, holder)
}
