// Auditors' leave from their schedule. It waits for the governor like any other, whose page shows what the rules say.
// The caller checks the permission, the version, and that the days are free.

import type {Tx} from '#core'
import {conflict, invalid} from '#lib'
import type {Day} from '#thai'
import {leaves, removeLeave} from './leave.store.ts'
import {peopleOf} from './person.store.ts'
import {serviceProblems} from './person.ts'

type Noted = {officialId: string; kind: 'vacation' | 'sick'; fromDay: Day; toDay: Day; reason: string | null}

async function waiting(tx: Tx, id: string) {
  const row = await leaves.locked(tx, id, null)
  if (row.state !== 'waiting') throw conflict('leave.problem.onItsPage')
  return row
}

/** Adds it under this id or, if `isThere`, changes it. @throws Refusal conflict: it is decided */
export async function noteLeave(
  tx: Tx,
  {id, unitId, isThere}: {id: string; unitId: string; isThere: boolean},
  leave: Noted,
) {
  const whole = {...leave, startsAtNoon: 0, endsAtNoon: 0}
  const person = (await peopleOf(tx.db, [leave.officialId])).get(leave.officialId)!
  const problems = serviceProblems(person, whole, 'toDay')
  if (problems.length > 0) throw invalid(problems)
  if (isThere) return leaves.change(tx, await waiting(tx, id), whole, 'corrected', {unitId})
  const request = {state: 'waiting', approver: 'governor', askedOn: tx.today} as const
  await leaves.add(tx, {...whole, ...request, hasCertificate: 0, cancelFromNoon: 0}, 'asked', {unitId}, id)
}

/** @throws Refusal conflict: it is decided */
export const removeNotedLeave = async (tx: Tx, id: string, unitId: string): Promise<void> =>
  removeLeave(tx, await waiting(tx, id), {unitId})
