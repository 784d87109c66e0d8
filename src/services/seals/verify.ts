// Verifies that the audit trail has not been altered since it was written and sealed. The trail is read once, one seal
// at a time.
import {setImmediate as nextTurn} from 'node:timers/promises'
import {encodeTime} from 'ulid'
import {type Deps, pendingMigrations, type Reader} from '#core'
import {
  type AuditEventMerkleLeaf,
  buildSealLeaf,
  calculateEventsMerkleRoot,
  compareEventsWithSealedDigests,
  decryptSealedEventDigests,
  hasValidEventMac,
  type StoredEvent,
} from './leaves.ts'
import {
  eventsWithIds,
  findNewestTrailSeal,
  listKeyRetirementEvents,
  loadEncryptedMerkleLeaves,
  loadLateSealedEventIds,
  parseLateEventIds,
  sealByNumber,
  streamTrailSealsUpTo,
} from './seal.store.ts'
import {
  calculateTrailSealMac,
  deriveSealPublicKey,
  hasValidSealSignature,
  noPreviousSealHash,
  type Seal,
  type SealReference,
  sealHash,
} from './seal.ts'
import type {SealRow} from './tables.ts'
import {listEventsMissedByPaging, loadNextEventBatch, verificationBatchSize} from './verify.store.ts'
import {
  findRecordsWithoutAuditEvent,
  type TrailProblem,
  type TrailVerificationIssue,
  verifyEvents,
} from './verify-events.ts'

export type TrailVerification = {
  events: number
  ok: boolean
  /** The problems found, limited to the first 100,000. */
  problems: TrailVerificationIssue[]
  /** The number of payloads deleted by a logged disposal. */
  disposed: number
  seals: number
  sealedEvents: number
  sealedSince: string | null
  /** The ids of genuine events that were committed after their id range was sealed, and are not in any seal yet. */
  late: string[]
  /**
   * The IDs of events that were committed late, and so are covered only by a seal newer than `against`. The seal
   * `against`, kept outside the database, cannot prove that they are unaltered.
   */
  sealedLate: string[]
}

type Options = {
  /**
   * A copy of a seal that was kept outside the database, for example in an email. The trail is checked against it, to
   * detect a rewrite of both the events and the stored seals.
   */
  against?: SealReference
  /** The modules whose records are checked for having an audit event. */
  modules?: Deps['modules']
  /**
   * Called for each audit trail seal. `leaves` holds the hashes of the events that the seal covers, recomputed from the
   * events as they are stored now.
   */
  onSeal?(seal: Seal, leaves: readonly AuditEventMerkleLeaf[]): Promise<void> | void
}

type VerifyDeps = Pick<Deps, 'db' | 'keys'>

type VerificationState = VerifyDeps & {
  found: TrailVerification
  trustedKeys: string[]
  /**
   * Events from this ID onwards must have a valid MAC (message authentication code). The ID is based on the time of the
   * first seal. Before then, an earlier release without MACs may still have been writing events.
   */
  macsFrom: string | null
  /**
   * Whether an event with a valid MAC has been seen yet. Earlier events come from a release without MACs or were
   * written with keys that were lost.
   */
  hasSeenMac: boolean
}

const maxProblems = 100_000

export async function isKnownSeal(db: Reader, {number, hash}: SealReference): Promise<boolean> {
  const stored = await sealByNumber(db, number)
  return number > 0 && stored !== undefined && sealHash(stored) === hash
}

export async function verifyTrail(
  deps: VerifyDeps,
  {against, modules = [], onSeal}: Options = {},
): Promise<TrailVerification> {
  const {db, keys} = deps
  // Data from an earlier version is verified without migrating it.
  const pending = await pendingMigrations(db)
  const newest = pending.includes('0144-trail-seals') ? undefined : await findNewestTrailSeal(db)
  const found: TrailVerification = {
    events: 0,
    ok: true,
    problems: [],
    disposed: 0,
    seals: newest?.number ?? 0,
    sealedEvents: newest?.events ?? 0,
    sealedSince: newest?.since ?? null,
    late: [],
    sealedLate: [],
  }
  const macsFrom = newest ? firstIdAt(newest.since) : null
  const walk: VerificationState = {db, keys, found, trustedKeys: await trustedKeys(deps), macsFrom, hasSeenMac: false}
  if (against && !(newest && (await isKnownSeal(db, against)))) {
    report(walk, [buildSealIssue(against, 'seal-unknown')])
    // The seal to verify against is not among the stored seals, so those were regenerated. Do not trust what they say
    // about when sealing began.
    walk.macsFrom = ''
  }
  for await (const problems of findRecordsWithoutAuditEvent({db, modules}, pending.length > 0)) report(walk, problems)
  for (const {id} of await listEventsMissedByPaging(db)) report(walk, [{event: id, problem: 'inserted'}])

  const late = newest ? await loadLateSealedEventIds(db, found.seals) : new Set()
  let previous = noPreviousSealHash
  let after = ''
  for await (const seal of streamTrailSealsUpTo(db, found.seals)) {
    if (seal.previous !== previous) report(walk, [buildSealIssue(seal, 'seal-unchained')])
    const events: StoredEvent[] = await eventsWithIds(db, parseLateEventIds(seal))
    for await (const some of readAndCheckEvents(walk, after, seal.lastEventId))
      events.push(...(late.size === 0 ? some : some.filter(({id}) => !late.has(id))))
    const known = found.problems.length
    const leaves = await verifySeal(walk, seal, events)
    // Check `lastEventId`, which is not signed. If it were moved forward, no new events would be sealed.
    const end = (seal.lateIds === null && leaves.at(-1)?.id) || after
    if (found.problems.length === known && seal.lastEventId !== end)
      report(walk, [buildSealIssue(seal, 'seal-differs')])
    if (against && seal.number > against.number) found.sealedLate.push(...parseLateEventIds(seal))
    await onSeal?.(seal, leaves)
    previous = sealHash(seal)
    if (seal.lastEventId > after) after = seal.lastEventId
  }
  for await (const unsealed of readAndCheckEvents(walk, after)) report(walk, findForgedEvents(walk, unsealed))
  return found
}

function firstIdAt(instant: string): string {
  try {
    return encodeTime(Date.parse(instant))
  } catch {
    return ''
  }
}

async function trustedKeys({db, keys}: VerifyDeps): Promise<string[]> {
  const retired = (await listKeyRetirementEvents(db)).filter((event) => hasValidEventMac(keys, event))
  return [deriveSealPublicKey(keys), ...retired.map(({subjectId}) => subjectId)]
}

/**
 * Yields a range of audit trail events in batches. Along the way, it runs the checks that need no seal on each event,
 * and reports any problems.
 */
async function* readAndCheckEvents(
  walk: VerificationState,
  from: string,
  last?: string,
): AsyncGenerator<StoredEvent[]> {
  const {db, found} = walk
  for (let after: string | undefined = from; after !== undefined;) {
    const events = await loadNextEventBatch(db, after, last)
    const {problems, disposed} = await verifyEvents(db, events)
    found.events += events.length
    found.disposed += disposed
    report(walk, problems)
    yield events
    after = events[verificationBatchSize - 1]?.id
    // Yield to the event loop, because the embedded database is synchronous.
    await nextTurn()
  }
}

/**
 * Verifies one seal (a signed checkpoint of the audit trail) against the events that it covers, and reports any
 * problems.
 * @returns the events' Merkle tree leaves, leaving out genuine events that were committed only after the seal was made
 */
async function verifySeal(
  walk: VerificationState,
  seal: SealRow,
  events: StoredEvent[],
): Promise<AuditEventMerkleLeaf[]> {
  const leaves = events.map(buildSealLeaf)
  const hasItsRoot = calculateEventsMerkleRoot(leaves) === seal.root
  if (hasItsRoot && seal.mac === calculateTrailSealMac(walk.keys, seal)) {
    walk.hasSeenMac ||= events.length > 0
    return leaves
  }
  const isTrusted = walk.trustedKeys.includes(seal.publicKey) && hasValidSealSignature(seal)
  if (!isTrusted) report(walk, [buildSealIssue(seal, 'seal-unsigned')])
  if (!isTrusted || !hasItsRoot) return reportSealDifferences(walk, seal, events)
  // Old events may normally lack a MAC (message authentication code). Late events, committed after their ID range was
  // sealed, must always have a valid one. Only the MAC distinguishes them from events inserted by an attacker.
  report(walk, findForgedEvents(walk, events, seal.lateIds === null ? walk.macsFrom : ''))
  return leaves
}

async function reportSealDifferences(
  walk: VerificationState,
  seal: SealRow,
  events: StoredEvent[],
): Promise<AuditEventMerkleLeaf[]> {
  const {db, keys, found} = walk
  const sealed = decryptSealedEventDigests(keys, seal.number, await loadEncryptedMerkleLeaves(db, seal.number))
  const leaves: AuditEventMerkleLeaf[] = []
  for (const event of events)
    if (sealed && !sealed.has(event.id) && hasValidEventMac(keys, event)) found.late.push(event.id)
    else leaves.push(buildSealLeaf(event))
  const named = sealed ? compareEventsWithSealedDigests(sealed, leaves) : []
  const ids = new Set(named.map(({event}) => event))
  // Also check each event's message authentication code (MAC). This identifies altered events even if the event hashes
  // stored in the seal cannot be decrypted.
  const forged = findForgedEvents(walk, events, sealed ? walk.macsFrom : '')
  report(walk, [...named, ...forged.filter(({event}) => !ids.has(event))])
  if (named.length === 0 && calculateEventsMerkleRoot(leaves) !== seal.root)
    report(walk, [buildSealIssue(seal, 'seal-differs')])
  return leaves
}

function findForgedEvents(
  walk: VerificationState,
  events: readonly StoredEvent[],
  from = walk.macsFrom,
): TrailVerificationIssue[] {
  if (from === null) return []
  const hadNoOtherKeys = walk.trustedKeys.length === 1
  const forged: TrailVerificationIssue[] = []
  for (const event of events)
    if (hasValidEventMac(walk.keys, event)) walk.hasSeenMac = true
    else if (event.id >= from && (walk.hasSeenMac || (event.mac !== null && hadNoOtherKeys)))
      forged.push({event: event.id, problem: 'forged'})
  return forged
}

const buildSealIssue = ({number}: {number: number}, problem: TrailProblem): TrailVerificationIssue => ({
  event: String(number),
  problem,
  record: 'Seal',
})

function report({found}: VerificationState, problems: readonly TrailVerificationIssue[]): void {
  if (problems.length > 0) found.ok = false
  for (const problem of problems.slice(0, maxProblems - found.problems.length)) found.problems.push(problem)
}
