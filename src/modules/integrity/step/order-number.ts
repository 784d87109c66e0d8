// An order of a docket whose number is typed shares the province's register with all other orders.

import type {Tx} from '#core'
import type {Problem} from '#lib'
import {orderRegister, recordTypedOrderNumber, typedNumberProblem} from '#services/registers'
import {stepSubject} from '../docket/docket.ts'
import type {At} from './step.ts'

type Where = Pick<At, 'db' | 'deps' | 'docket' | 'today'>

export async function orderNumberProblems({db, docket, today}: Where, text: string): Promise<Problem[]> {
  const message = await typedNumberProblem(db, {provinceId: docket.unitId, code: orderRegister}, {text, on: today})
  return message ? [{field: 'letter', message}] : []
}

export function registerOrderNumber(tx: Tx, {deps, docket, today}: Where, stepId: string, text: string) {
  const holder = {subject: stepSubject, subjectId: stepId, label: 'คำสั่ง (ลับ)', on: today}
  return recordTypedOrderNumber(tx, deps, {provinceId: docket.unitId, text}, holder)
}
