import {
  type Ability,
  assertVersionUnchanged,
  type Caller,
  type Deps,
  isDuplicateKeyError,
  type Reader,
  type Tx,
} from '#core'
import type {Rule} from '#core/rules'
import {conflict, forbidden, invalidField, orNotFound} from '#lib'
import {assertOfficialRemainsInUnit} from '#modules/personnel'
import {findAccountActor} from '#services/accounts'
import {attachUploads} from '#services/files'
import type {ResponsibilityHolder} from '#services/handover'
import {removeScans} from '#services/signatures'
import type {Upload} from '#web'
import {currentRuleCatalogue} from '../catalogue.ts'
import {resultRecordUnitId} from '../result.ts'
import {listResultHistory, type ResultRow, resultById} from '../result-list.store.ts'
import {requiredRuleFacts} from '../rule-facts.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {findResultFollowUp, resolveResultId} from './follow-up.store.ts'
import {canManageFollowUp, followUpSubject, isAssignee, pickResultKey, resultFollowUps} from './follow-up.ts'
import type {ResultFollowUpTable} from './tables.ts'

export const findVisibleResult = (deps: Deps, db: Reader, ability: Ability, id: string) =>
  resultById(db, buildVisibleResultsCondition(db, deps, ability), id)

/**
 * The permission needed to follow up a compliance result. `answer` covers explaining the result and requesting an
 * exception, which the assignee may do. All other actions need `direct`, the permission to manage the follow-up.
 */
export type FollowUpAccess = 'direct' | 'answer'

/**
 * Loads a result with its follow-up and rule, and requires the given level of access.
 * @throws Refusal not-found; forbidden
 */
export async function requireResultAccess(deps: Deps, db: Reader, caller: Caller, id: string, part: FollowUpAccess) {
  const result = orNotFound(await findVisibleResult(deps, db, caller.ability, id))
  const followUp = await findResultFollowUp(db, result)
  const answers = part === 'answer' && isAssignee(caller, followUp)
  if (!answers && !canManageFollowUp(deps.modules, caller.ability, result)) throw forbidden()
  return {result, followUp, rule: currentRuleCatalogue(deps).rules.get(result.ruleId) as Rule}
}

/**
 * Locks a result's follow-up, and creates it if this is the first change. A follow-up that does not exist yet has
 * version 0.
 */
export async function lockFollowUp(tx: Tx, deps: Deps, resultId: string, part: FollowUpAccess, version: number | null) {
  const {result, rule, followUp: known} = await requireResultAccess(deps, tx.db, tx.caller, resultId, part)
  const followUp = await resultFollowUps.locked(tx, known?.id ?? (await createFollowUp(tx, result, rule)), null)
  if (known && version !== null) assertVersionUnchanged(followUp, version)
  return {result, rule, followUp}
}

async function createFollowUp(tx: Tx, result: ResultRow, rule: Rule): Promise<string> {
  try {
    return (
      await resultFollowUps.insert(tx, {
        ...pickResultKey(result),
        unitId: resultRecordUnitId(result),
        fact: requiredRuleFacts(rule)[0] ?? '',
      })
    ).id
  } catch (error) {
    throw isDuplicateKeyError(error) ? conflict('refusal.changed') : error
  }
}

type Assignment = Pick<ResultFollowUpTable, 'assigneeId' | 'assigneeName' | 'assignedOn' | 'dueOn' | 'instruction'>

const unassigned = {assigneeId: null, assigneeName: null, assignedOn: null, dueOn: null, instruction: null}

/**
 * Assigns a result of any outcome to someone, or unassigns it if `input` is null. An assignment grants no additional
 * read access.
 */
export async function assignResult(tx: Tx, deps: Deps, resultId: string, input: Assignment | null, version: number) {
  const {result, followUp} = await lockFollowUp(tx, deps, resultId, 'direct', version)
  if (!input) return resultFollowUps.change(tx, followUp, unassigned, 'unassigned')
  const actor = input.assigneeId === null ? null : await findAccountActor(tx.db, input.assigneeId, tx.today)
  if (input.assigneeId !== null && !actor) throw invalidField('assigneeId', 'form.choiceUnknown')
  if (actor && !(await findVisibleResult(deps, tx.db, await deps.abilityOf(actor, tx.db), resultId)))
    throw invalidField('assigneeId', 'resultFollowUp.problem.cannotRead')
  if (actor) await assertOfficialRemainsInUnit(tx.db, 'assigneeId', {...actor, unitId: null}, tx.today, input.dueOn)
  const [latest] = await listResultHistory(tx.db, result, 1)
  const anew = {assignedAfter: latest?.id ?? null, correctedOn: null}
  await resultFollowUps.change(
    tx,
    followUp,
    {...input, ...anew, assigneeName: actor?.name ?? input.assigneeName},
    'assigned',
  )
}

/** Reassigns a result to a successor, with the same due date and instruction. */
export async function reassignResult(tx: Tx, deps: Deps, followUpId: string, to: ResponsibilityHolder | null) {
  const {dueOn, instruction, version} = await resultFollowUps.locked(tx, followUpId, null)
  const input = to && {assigneeId: to.accountId, assigneeName: to.name, assignedOn: tx.today, dueOn, instruction}
  await assignResult(tx, deps, orNotFound(await resolveResultId(tx.db, followUpId)), input, version)
}

/**
 * Attaches evidence to a follow-up. The files are always encrypted, because they may reveal anything about the record.
 */
export const attachFollowUpEvidence = (
  tx: Tx,
  {keys}: Deps,
  {id, unitId}: ResultFollowUpTable,
  files: readonly Upload[],
) => attachUploads(tx, files, {subject: followUpSubject, subjectId: id, unitId, sealWith: keys})

type Explanation = Pick<ResultFollowUpTable, 'explanation' | 'actionTaken' | 'correctedOn'> & {
  files: readonly Upload[]
  wrongScans: readonly string[]
  reason: string | null
}

export async function recordResultExplanation(
  tx: Tx,
  deps: Deps,
  resultId: string,
  input: Explanation,
  version: number,
) {
  const {followUp} = await lockFollowUp(tx, deps, resultId, 'answer', version)
  const {explanation, actionTaken, correctedOn} = input
  await resultFollowUps.change(tx, followUp, {explanation, actionTaken, correctedOn}, 'explained')
  await removeScans(tx, followUpSubject, followUp.id, input)
  await attachFollowUpEvidence(tx, deps, followUp, input.files)
}
