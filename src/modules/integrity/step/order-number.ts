// Validates and registers a manually entered number of a docket's order, which shares the province's number register
// with all other orders.

import type {Tx} from '#core'
import type {Message, Problem} from '#lib'
import {
  orderRegister,
  readPaperNumber,
  recordTypedOrderNumber,
  registerYear,
  typedNumberProblem,
  typedNumberQuestions,
} from '#services/registers'
import {isDay} from '#thai'
import {stepSubject} from '../docket/docket.ts'
import type {At, Draft, StepKind} from './step.ts'

type Where = Pick<At, 'db' | 'deps' | 'docket' | 'today' | 'fromPaper'>

/**
 * Returns true if the step is an order that changes the personnel file. When signed in Mukda, such an order takes the
 * register's next number automatically.
 */
export const changesFile = ({details}: Pick<Draft, 'details'>): boolean => 'effect' in details

export const isOrder = (kind: StepKind, step: Pick<Draft, 'details'>): boolean => kind.isOrder ?? changesFile(step)

export async function orderNumberProblems({db, docket, today, fromPaper}: Where, text: string): Promise<Problem[]> {
  const {number, year} = readPaperNumber(text)
  if (fromPaper && /^\d+$/.test(number) && year !== null && year !== registerYear(today))
    return [{field: 'letter', message: {key: 'docket.problem.otherYear', values: {day: today}}}]
  const message = await typedNumberProblem(db, {provinceId: docket.unitId, code: orderRegister}, {text, on: today})
  return message ? [{field: 'letter', message}] : []
}

/**
 * Returns a confirmation prompt if an order's number is far beyond the last number in the register. `typed` is the
 * form's input, not yet validated.
 */
export async function orderNumberQuestions(
  {db, docket, today}: Pick<At, 'db' | 'docket' | 'today'>,
  kind: StepKind | null | undefined,
  typed: {letter: unknown; onDay: unknown},
): Promise<Message[]> {
  // A step kind without a `letter` field is checked too, because its number is entered only when it is an order
  // recorded from paper.
  if (!kind || (kind.letter && !kind.isOrder) || typeof typed.letter !== 'string') return []
  const on = typeof typed.onDay === 'string' && isDay(typed.onDay) ? typed.onDay : today
  return typedNumberQuestions(db, {provinceId: docket.unitId, code: orderRegister}, {text: typed.letter.trim(), on})
}

export function registerOrderNumber(tx: Tx, {deps, docket, today}: Where, stepId: string, text: string) {
  const holder = {subject: stepSubject, subjectId: stepId, label: 'คำสั่ง (ลับ)', on: today}
  return recordTypedOrderNumber(tx, deps, {provinceId: docket.unitId, text}, holder)
}
