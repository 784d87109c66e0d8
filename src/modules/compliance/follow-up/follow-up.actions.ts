import {type Ability, assertUnchanged, type Caller, type Deps, isDuplicate, type Reader, type Tx} from '#core'
import type {Rule} from '#core/rules'
import {conflict, forbidden, invalidField, orNotFound} from '#lib'
import {requireStaying} from '#modules/personnel'
import {actorOfAccount} from '#services/accounts'
import {attachAll} from '#services/files'
import {removeScans} from '#services/from-paper'
import type {Holder} from '#services/handover'
import type {Upload} from '#web'
import {catalogueOf} from '../catalogue.ts'
import {recordUnitOf} from '../result.ts'
import {pastResults, type ResultRow, resultById} from '../result-list.store.ts'
import {demandedFacts} from '../rule-facts.ts'
import {visibleResults} from '../visible-results.store.ts'
import {followUpOf, resultIdBehind} from './follow-up.store.ts'
import {followUpSubject, followUps, isAssignee, keyOf, mayDirect} from './follow-up.ts'
import type {FollowUp} from './tables.ts'

export const knownResult = (deps: Deps, db: Reader, ability: Ability, id: string) =>
  resultById(db, visibleResults(db, deps, ability), id)

/**
 * The level of access to a result's follow-up. `answer` lets the assignee explain and request an exception. Everything
 * else requires `direct`.
 */
export type Part = 'direct' | 'answer'

/**
 * Loads a result with its follow-up and rule, and requires the given level of access.
 * @throws Refusal not-found; forbidden
 */
export async function requireResult(deps: Deps, db: Reader, caller: Caller, id: string, part: Part) {
  const result = orNotFound(await knownResult(deps, db, caller.ability, id))
  const followUp = await followUpOf(db, result)
  const answers = part === 'answer' && isAssignee(caller, followUp)
  if (!answers && !mayDirect(deps.modules, caller.ability, result)) throw forbidden()
  return {result, followUp, rule: catalogueOf(deps).rules.get(result.ruleId) as Rule}
}

/**
 * Locks a result's follow-up, and creates it if this is the first change. A follow-up that does not exist yet has
 * version 0.
 */
export async function lockFollowUp(tx: Tx, deps: Deps, resultId: string, part: Part, version: number | null) {
  const {result, rule, followUp: known} = await requireResult(deps, tx.db, tx.caller, resultId, part)
  const followUp = await followUps.locked(tx, known?.id ?? (await begin(tx, result, rule)), null)
  if (known && version !== null) assertUnchanged(followUp, version)
  return {result, rule, followUp}
}

async function begin(tx: Tx, result: ResultRow, rule: Rule): Promise<string> {
  try {
    return (
      await followUps.insert(tx, {...keyOf(result), unitId: recordUnitOf(result), fact: demandedFacts(rule)[0] ?? ''})
    ).id
  } catch (error) {
    throw isDuplicate(error) ? conflict('refusal.changed') : error
  }
}

type Assignment = Pick<FollowUp, 'assigneeId' | 'assigneeName' | 'assignedOn' | 'dueOn' | 'instruction'>

const unassigned = {assigneeId: null, assigneeName: null, assignedOn: null, dueOn: null, instruction: null}

/**
 * Assigns a result of any outcome to someone, or unassigns it if `input` is null. An assignment grants no additional
 * read access.
 */
export async function assign(tx: Tx, deps: Deps, resultId: string, input: Assignment | null, version: number) {
  const {result, followUp} = await lockFollowUp(tx, deps, resultId, 'direct', version)
  if (!input) return followUps.change(tx, followUp, unassigned, 'unassigned')
  const actor = input.assigneeId === null ? null : await actorOfAccount(tx.db, input.assigneeId, tx.today)
  if (input.assigneeId !== null && !actor) throw invalidField('assigneeId', 'form.choiceUnknown')
  if (actor && !(await knownResult(deps, tx.db, await deps.abilityOf(actor, tx.db), resultId)))
    throw invalidField('assigneeId', 'resultFollowUp.problem.cannotRead')
  if (actor) await requireStaying(tx.db, 'assigneeId', {...actor, unitId: null}, tx.today, input.dueOn)
  const [latest] = await pastResults(tx.db, result, 1)
  const anew = {assignedAfter: latest?.id ?? null, correctedOn: null}
  await followUps.change(tx, followUp, {...input, ...anew, assigneeName: actor?.name ?? input.assigneeName}, 'assigned')
}

/** Reassigns a result to a successor, with the same due date and instruction. */
export async function passAssignment(tx: Tx, deps: Deps, followUpId: string, to: Holder | null) {
  const {dueOn, instruction, version} = await followUps.locked(tx, followUpId, null)
  const input = to && {assigneeId: to.accountId, assigneeName: to.name, assignedOn: tx.today, dueOn, instruction}
  await assign(tx, deps, orNotFound(await resultIdBehind(tx.db, followUpId)), input, version)
}

/**
 * Attaches evidence to a follow-up. The files are always encrypted, because they may reveal anything about the record.
 */
export const attachEvidence = (tx: Tx, {keys}: Deps, {id, unitId}: FollowUp, files: readonly Upload[]) =>
  attachAll(tx, files, {subject: followUpSubject, subjectId: id, unitId, sealWith: keys})

type Explanation = Pick<FollowUp, 'explanation' | 'actionTaken' | 'correctedOn'> & {
  files: readonly Upload[]
  wrongScans: readonly string[]
  reason: string | null
}

export async function explain(tx: Tx, deps: Deps, resultId: string, input: Explanation, version: number) {
  const {followUp} = await lockFollowUp(tx, deps, resultId, 'answer', version)
  const {explanation, actionTaken, correctedOn} = input
  await followUps.change(tx, followUp, {explanation, actionTaken, correctedOn}, 'explained')
  await removeScans(tx, followUpSubject, followUp.id, input)
  await attachEvidence(tx, deps, followUp, input.files)
}
