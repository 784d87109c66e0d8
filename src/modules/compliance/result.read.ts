// Reads one result for its page and for the API.
import type {Ability, Deps, SqlCondition} from '#core'
import {orNotFound} from '#lib'
import {resolveResultId} from './follow-up/follow-up.store.ts'
import {findResultRecordType, type ResultRow, resultById} from './result-list.store.ts'
import {buildVisibleResultsCondition, narrowVisibleResults} from './visible-results.store.ts'

export const maxPastResults = 50

/**
 * Loads a result by its own ID, or by that of its follow-up or exception.
 * @param among a further condition that the result must meet
 * @throws Refusal not-found
 */
export async function requireVisibleResult(
  deps: Deps,
  ability: Ability,
  requestedId: string,
  among?: SqlCondition,
): Promise<ResultRow> {
  const {db} = deps
  const id = (await resolveResultId(db, requestedId)) ?? requestedId
  const {subject} = orNotFound(await findResultRecordType(db, id))
  const visible = buildVisibleResultsCondition(db, deps, ability, [subject])
  return orNotFound(await resultById(db, among ? narrowVisibleResults(visible, among) : visible, id))
}
