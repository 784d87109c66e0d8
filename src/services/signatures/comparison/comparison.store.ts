import {type Caller, can, canSome, createRowPrecheck, type Deps, hasRole, type Reader, recordKinds} from '#core'
import {readJson} from '#lib'
import {
  appointConfirmerRemedy,
  findAccountActor,
  hasConfirmerAmong,
  type StalledRequest,
  type StalledRequestLoader,
  selectRoleHolders,
} from '#services/accounts'
import {isTrustedVerifier} from '#services/alerts'
import {nullIfUnreadable, readWholeFile} from '#services/files'
import {findReadableRecordIds} from '#services/history'
import {mentionsName} from '#thai'
import {loadSignatureHandler} from '../signature.ts'
import {isSamePerson} from '../signer/policy.ts'
import {
  type ComparisonTable,
  comparisonPath,
  type FormAwaitingVerification,
  fallbackScanVerifierRole,
  scanVerifierRoles,
  usualScanVerifierRoles,
} from './comparison.ts'

/**
 * Builds a query for all scan comparisons, latest first. In a comparison, a second person checks a submitted form
 * against the scanned paper document.
 */
export const selectPaperComparisons = (db: Reader) => db.selectFrom('paperComparison').selectAll().orderBy('id', 'desc')

export const listPendingComparisons = (db: Reader, columns: Partial<ComparisonTable>) =>
  selectPaperComparisons(db)
    .where((where) => where.and({state: 'waiting', ...columns}))
    .execute()

/** Loads the form stored for a comparison. Returns null if it has been deleted or its encryption key is lost. */
export async function loadFormAwaitingComparison(deps: Deps, id: string): Promise<FormAwaitingVerification | null> {
  const bytes = await readWholeFile(deps, id).catch(nullIfUnreadable)
  return bytes && readJson<FormAwaitingVerification>(Buffer.from(bytes).toString())
}

async function canReadRecord(deps: Deps, caller: Caller, row: ComparisonTable): Promise<boolean> {
  const {readsAbout} = await loadSignatureHandler(deps.modules, row.act)
  return (
    readsAbout?.(deps, caller, row.subjectId) ?? (await findReadableRecordIds(deps, caller.ability, [row])).size > 0
  )
}

/**
 * Returns the first role in which the caller may verify a paper signature that someone else entered, by comparing it
 * with the scan. Returns undefined if there is none. The verifier must be outside the unit that made the entry, and
 * must not be personally affected.
 */
async function comparingRole(
  {db}: Deps,
  {actor, ability}: Pick<Caller, 'actor' | 'ability'>,
  {excluded, unitId}: ComparisonTable,
) {
  const {people, roles} = readJson(excluded)
  if (!canSome(ability, 'compare', 'PaperRecord') || people.some((each) => isSamePerson(each, actor))) return undefined
  const isInTeam = hasRole(actor, ...roles.filter((each) => each !== fallbackScanVerifierRole))
  const role = scanVerifierRoles.find(
    (each) => hasRole(actor, each) && (each === fallbackScanVerifierRole ? !isInTeam : !roles.includes(each)),
  )
  if (!role || !(await isTrustedVerifier(db, actor))) return undefined
  const unit = await db.selectFrom('unit').select('provinceId').where('id', '=', unitId).executeTakeFirst()
  return !unit || can(ability, 'compare', 'PaperRecord', unit) ? role : undefined
}

const hidesScans = async (deps: Deps, {ability}: Caller, {subject, subjectId}: ComparisonTable) =>
  (await recordKinds(deps).get(subject)?.hidesFiles?.(deps, ability, subjectId)) === true

/**
 * Checks whether this user may verify someone else's data entry against the scanned document. Returns null if not.
 * `isEntitled` means that they may do so without being asked. Candidates with the lowest `rank` are asked first, and
 * rank 0 means that they can already open the scans.
 */
async function assessCandidate(deps: Deps, caller: Caller, row: ComparisonTable) {
  const role = await comparingRole(deps, caller, row)
  if (!role) return null
  const isClosed = row.secret === 1 && !(await canReadRecord(deps, caller, row))
  const kind = row.secret ? recordKinds(deps).get(row.subject) : undefined
  if ((await kind?.concernsPerson?.(deps, caller.actor, row.subjectId)) ?? isClosed) return null
  const {roles} = readJson(row.excluded)
  const isEntitled = !isClosed && !roles.includes(role)
  return {
    isEntitled,
    rank: isEntitled && !(await hidesScans(deps, caller, row)) ? 0 : 1 + scanVerifierRoles.indexOf(role),
  }
}

/**
 * Yields a `Caller`, with today's permissions, for each account whose role allows it to check an entered paper document
 * against its scan.
 */
async function* comparingAccounts(deps: Deps, {hasSignedIn = false} = {}): AsyncGenerator<Caller> {
  const today = deps.clock.today()
  const accounts = await deps.db
    .selectFrom('account')
    .select('id')
    .where('id', 'in', selectRoleHolders(deps.db, scanVerifierRoles, today))
    .$if(hasSignedIn, (query) => query.where('lastSignInAt', 'is not', null))
    .orderBy('id')
    .execute()
  for (const {id} of accounts) {
    const actor = await findAccountActor(deps.db, id, today)
    if (actor) yield {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  }
}

/**
 * Whether to ask this user to check a form against its scan. Users of rank 0 are always asked. To limit who sees a
 * restricted document, others are asked only if nobody of a better (lower) rank is available. The governor does not
 * count as available, because governors seldom sign in. Nor does the signer, who must not be the only person able to
 * confirm their own document.
 */
async function isAskedToCompare(deps: Deps, {actor}: Caller, row: ComparisonTable, rank: number): Promise<boolean> {
  if (rank === 0) return true
  if (row.state !== 'waiting') return row.closedByName === actor.name
  for await (const other of comparingAccounts(deps, {hasSignedIn: true})) {
    if (hasRole(other.actor, 'governor') || mentionsName(row.signer ?? '', other.actor.name)) continue
    if (((await assessCandidate(deps, other, row))?.rank ?? rank) < rank) return false
  }
  return true
}

/**
 * Returns what the user may see and do in a comparison (a second person's check of entered data against its scan).
 * Returns null if the user may not know that it exists. A user who is asked to do the check may open the scans while it
 * is pending. This gives no access to restricted amounts and scores, or to the record itself.
 */
async function loadComparisonAccess(deps: Deps, caller: Caller, row: ComparisonTable) {
  const isTypist = row.recordedBy === caller.actor.accountId
  const candidacy = await assessCandidate(deps, caller, row)
  const isAsked = candidacy !== null && (await isAskedToCompare(deps, caller, row, candidacy.rank))
  const mayCompare = isAsked || candidacy?.isEntitled === true
  // The head of the unit that entered the document may also see that it awaits verification. They may have to find
  // someone to check it against the scan.
  const {roles} = readJson(row.excluded)
  const isHead = hasRole(caller.actor, ...usualScanVerifierRoles.filter((role) => roles.includes(role)))
  if (!(isTypist || mayCompare || isHead)) return null
  const reads = await canReadRecord(deps, caller, row)
  if (!reads && !mayCompare && (row.secret || !isTypist)) return null
  const seesPaper = (reads || mayCompare) && !(await hidesScans(deps, caller, row))
  return {isTypist, isAsked, mayCompare, reads, seesPaper, seesScans: seesPaper || (isAsked && row.state === 'waiting')}
}

/**
 * A comparison is a second person's check of entered data against a scan. This keeps the comparisons that the user may
 * see, and adds flags for what the user may do with each.
 */
export async function filterVisibleComparisons(deps: Deps, caller: Caller, rows: readonly ComparisonTable[]) {
  const found = []
  for (const row of rows) {
    const part = await loadComparisonAccess(deps, caller, row)
    if (part) found.push({...row, ...part})
  }
  return found
}

const mayHaveWaitingEntry = createRowPrecheck((db) =>
  db.selectFrom('paperComparison').select('recordedBy').where('state', '=', 'waiting'),
)

/**
 * Lists the entries that nobody can compare with their scans. Secret ones are left out, because the administrator must
 * not learn that they exist. Their own pages say so to the recorder.
 */
export const listStalledComparisons: StalledRequestLoader = async (deps, accountId) => {
  const own = accountId === null ? {} : {recordedBy: accountId}
  if (!(await mayHaveWaitingEntry(deps.db, own))) return []
  const stalled: StalledRequest[] = []
  for (const row of await listPendingComparisons(deps.db, {secret: 0, ...own})) {
    const mayCompare = async (other: Pick<Caller, 'actor' | 'ability'>) =>
      (await comparingRole(deps, other, row)) !== undefined
    if (await hasConfirmerAmong(deps, scanVerifierRoles, mayCompare)) continue
    stalled.push({
      problem: {key: 'paperComparison.stalled'},
      remedy: appointConfirmerRemedy,
      href: comparisonPath(row.id),
    })
  }
  return stalled
}

/** Lists the names of the users who are currently asked to compare an entry with its scan. */
export async function listScanVerifierNames(deps: Deps, row: ComparisonTable): Promise<string[]> {
  const names: string[] = []
  for await (const caller of comparingAccounts(deps))
    if ((await loadComparisonAccess(deps, caller, row))?.isAsked) names.push(caller.actor.name)
  return names
}
