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
import {conflict, forbidden, invalidField, orNotFound, pluckIds} from '#lib'
import {assertOfficialRemainsInUnit, loadLastServiceDayLookup} from '#modules/personnel'
import {findAccountActor, getCachedActorAndAbility} from '#services/accounts'
import {attachUploads} from '#services/files'
import type {ResponsibilityHolder} from '#services/handover'
import {removeScans} from '#services/signatures'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {currentRuleCatalogue} from '../catalogue.ts'
import {resultRecordUnitId} from '../result.ts'
import {hasResultAmong, listResultsByIds, type ResultRow, resultById} from '../result-list.store.ts'
import {requiredRuleFacts} from '../rule-facts.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {
  findNewestPastResultId,
  findResultFollowUp,
  listAssignableAccounts,
  lockFollowUpsOfResults,
  resolveResultId,
} from './follow-up.store.ts'
import {
  canManageFollowUp,
  followUpSubject,
  formatResultKey,
  isAssignee,
  pickResultKey,
  resultFollowUps,
} from './follow-up.ts'
import type {ResultFollowUpTable} from './tables.ts'

export const findVisibleResult = (deps: Deps, db: Reader, ability: Ability, id: string) =>
  resultById(db, buildVisibleResultsCondition(db, deps, ability), id)

export const listVisibleResults = (deps: Deps, db: Reader, ability: Ability, ids: readonly string[]) =>
  listResultsByIds(db, ids, buildVisibleResultsCondition(db, deps, ability))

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
  const followUp = await resultFollowUps.locked(tx, known?.id ?? (await createFollowUps(tx, deps, [result]))[0]!, null)
  if (known && version !== null) assertVersionUnchanged(followUp, version)
  return {result, rule, followUp}
}

async function createFollowUps(tx: Tx, deps: Deps, results: readonly ResultRow[]): Promise<string[]> {
  const {rules} = currentRuleCatalogue(deps)
  const rows = results.map((result) => ({
    ...pickResultKey(result),
    unitId: resultRecordUnitId(result),
    fact: requiredRuleFacts(rules.get(result.ruleId) as Rule)[0] ?? '',
  }))
  try {
    return await resultFollowUps.insertAll(tx, rows)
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
  const assignee = await loadAssignee(tx, deps, input, [result])
  await assignee.assertAccepts(result, input.dueOn)
  await saveAssignments(tx, deps, [{result, assignment: {...input, assigneeName: assignee.name}}])
}

/**
 * Loads the person whom a form names, with the check that this person can be assigned one of the results.
 * @throws Refusal invalid: the account is closed or unknown
 */
export async function loadAssignee(
  {db, today}: {db: Reader; today: Day},
  deps: Deps,
  {assigneeId, assigneeName}: Pick<Assignment, 'assigneeId' | 'assigneeName'>,
  results: readonly ResultRow[],
) {
  if (assigneeId === null) return {name: assigneeName, assertAccepts: async () => {}}
  const actor = await findAccountActor(db, assigneeId, today)
  if (!actor) throw invalidField('assigneeId', 'form.choiceUnknown')
  const ability = await deps.abilityOf(actor, db)
  const readable = new Set(pluckIds(await listVisibleResults(deps, db, ability, pluckIds(results))))
  const checkedDays = new Map<Day | null, Promise<void>>()
  return {
    name: actor.name,
    /** @throws Refusal invalid: the person may not read the result, or leaves before it is due */
    async assertAccepts({id}: ResultRow, dueOn: Day | null): Promise<void> {
      if (!readable.has(id)) throw invalidField('assigneeId', 'resultFollowUp.problem.cannotRead')
      await checkedDays.getOrInsertComputed(dueOn, () =>
        assertOfficialRemainsInUnit(db, 'assigneeId', {...actor, unitId: null}, today, dueOn),
      )
    },
  }
}

/** Lists the people who still work here and may read at least one of the results. */
export async function listAssigneeOptions(deps: Deps, results: readonly ResultRow[]) {
  const {db} = deps
  const today = deps.clock.today()
  const accounts = results.length > 0 ? await listAssignableAccounts(db, today) : []
  const lastDayOf = await loadLastServiceDayLookup(
    db,
    accounts.flatMap(({officialId}) => officialId ?? []),
  )
  const ids = pluckIds(results)
  const subjects = [...new Set(results.map(({subject}) => subject))]
  const options: {value: string; label: string}[] = []
  for (const account of accounts) {
    if ((lastDayOf(account.officialId, null) ?? today) < today) continue
    const {ability} = await getCachedActorAndAbility(deps, account, today, {stores: false})
    if (await hasResultAmong(db, ids, buildVisibleResultsCondition(db, deps, ability, subjects)))
      options.push({value: account.id, label: account.name})
  }
  return options
}

/** Writes assignments that have passed their checks, and creates the follow-ups that do not exist yet. */
export async function saveAssignments(
  tx: Tx,
  deps: Deps,
  assigned: readonly {result: ResultRow; assignment: Assignment}[],
): Promise<void> {
  const results = assigned.map(({result}) => result)
  const existing = await lockFollowUpsOfResults(tx.db, results)
  const missing = results.filter((result) => !existing.has(formatResultKey(result)))
  if (missing.length > 0) await createFollowUps(tx, deps, missing)
  const followUps = missing.length > 0 ? await lockFollowUpsOfResults(tx.db, results) : existing
  const anew = {assignedAfter: await findNewestPastResultId(tx.db), correctedOn: null}
  for (const {result, assignment} of assigned)
    await resultFollowUps.change(tx, followUps.get(formatResultKey(result))!, {...assignment, ...anew}, 'assigned')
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
