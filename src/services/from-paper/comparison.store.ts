import {type Caller, can, canSome, type Deps, hasRole, type Reader, recordKinds} from '#core'
import {actorOfAccount, holders} from '#services/accounts'
import {isTrusted} from '#services/alerts'
import {unlessUnreadable, wholeFile} from '#services/files'
import {readableRecords} from '#services/history'
import {type ComparisonTable, comparers, type Excluded, type StoredForm, usualComparers} from './comparison.ts'
import {paperAct} from './paper-record.ts'
import {isSamePerson} from './signer.ts'

/** The latest first. */
export const allComparisons = (db: Reader) => db.selectFrom('paperComparison').selectAll().orderBy('id', 'desc')

export const waitingWith = (db: Reader, columns: Partial<ComparisonTable>) =>
  allComparisons(db)
    .where((where) => where.and({state: 'waiting', ...columns}))
    .execute()

/** Null once it has been deleted, or if its key is lost. */
export async function storedForm(deps: Deps, id: string): Promise<StoredForm | null> {
  const bytes = await wholeFile(deps, id).catch(unlessUnreadable)
  return bytes && JSON.parse(Buffer.from(bytes).toString())
}

async function readsRecord(deps: Deps, caller: Caller, row: ComparisonTable): Promise<boolean> {
  const {readsAbout} = await paperAct(deps.modules, row.act)
  return readsAbout?.(deps, caller, row.subjectId) ?? (await readableRecords(deps, caller.ability, [row])).size > 0
}

async function isSecondPerson({db}: Deps, {actor, ability}: Caller, {excluded, unitId}: ComparisonTable) {
  const {people, roles}: Excluded = JSON.parse(excluded)
  if (!canSome(ability, 'compare', 'PaperRecord') || people.some((each) => isSamePerson(each, actor))) return false
  if (!hasRole(actor, ...comparers.filter((role) => !roles.includes(role))) || !(await isTrusted(db, actor)))
    return false
  const unit = await db.selectFrom('unit').select('provinceId').where('id', '=', unitId).executeTakeFirst()
  return !unit || can(ability, 'compare', 'PaperRecord', unit)
}

/**
 * What the reader may do with a comparison; null if he may not know of it. A second person sees a paper of a record that
 * is otherwise closed to him, but no secret one, and no scan with amounts or scores that he may not see.
 */
async function partIn(deps: Deps, caller: Caller, row: ComparisonTable) {
  const isTypist = row.recordedBy === caller.actor.accountId
  const mayCompare = await isSecondPerson(deps, caller, row)
  // the head of the typist's unit follows it, since he may have to find the second person
  const {roles}: Excluded = JSON.parse(row.excluded)
  const isHead = hasRole(caller.actor, ...usualComparers.filter((role) => roles.includes(role)))
  if (caller.actor.token || !(isTypist || mayCompare || isHead)) return null
  const reads = await readsRecord(deps, caller, row)
  if (!reads && (row.secret || !(isTypist || mayCompare))) return null
  const isHidden = await recordKinds(deps).get(row.subject)?.hidesFiles?.(deps, caller.ability, row.subjectId)
  return {isTypist, mayCompare, reads, seesPaper: (reads || mayCompare) && !isHidden}
}

/** Those of these rows that the reader may know of. */
export async function withParts(deps: Deps, caller: Caller, rows: readonly ComparisonTable[]) {
  const found = []
  for (const row of rows) {
    const part = await partIn(deps, caller, row)
    if (part) found.push({...row, ...part})
  }
  return found
}

/** The names of those who can compare it today. */
export async function secondPeople(deps: Deps, row: ComparisonTable): Promise<string[]> {
  const today = deps.clock.today()
  const names: string[] = []
  for (const {accountId} of await holders(deps.db, comparers, today).distinct().execute()) {
    const actor = await actorOfAccount(deps.db, accountId, today)
    const caller = actor && {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
    if (caller && (await partIn(deps, caller, row))?.mayCompare) names.push(caller.actor.name)
  }
  return names
}
