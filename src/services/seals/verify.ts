// Checks that the trail is as it was written and sealed. It is read once from end to end, a seal at a time.
import {setImmediate as nextTurn} from 'node:timers/promises'
import {encodeTime} from 'ulid'
import {type Deps, pendingMigrations, type Reader} from '#core'
import {decryptLeaves, differences, hasTrueMac, type Leaf, leafOf, rootOf, type StoredEvent} from './leaves.ts'
import {
  eventsWithIds,
  lateIdsOf,
  leavesOfSeal,
  newestSeal,
  retirements,
  sealByNumber,
  sealedLate,
  sealsUpTo,
} from './seal.store.ts'
import {isSigned, noPrevious, publicKeyOf, type Seal, type SealReference, sealHash, sealMac} from './seal.ts'
import type {SealRow} from './tables.ts'
import {atOnce, eventsBeforeAll, nextEvents} from './verify.store.ts'
import {type Problem, type TrailProblem, unloggedRecords, verifyEvents} from './verify-events.ts'

export type Verification = {
  events: number
  ok: boolean
  /** The first hundred thousand. */
  problems: Problem[]
  /** Payloads that were deleted by a logged disposal. */
  disposed: number
  seals: number
  sealedEvents: number
  sealedSince: string | null
  /** Genuine events that were committed after their place had been sealed, and are in no seal yet. */
  late: string[]
  /** The same, if they have been sealed since, but only after the seal that was given. */
  sealedLate: string[]
}

type Options = {
  /** A seal that was kept outside the database. */
  against?: SealReference
  /** Each record of these must have an event. */
  modules?: Deps['modules']
  /** Is given each seal, with the leaves of its events as they are now. */
  onSeal?(seal: Seal, leaves: readonly Leaf[]): Promise<void> | void
}

type VerifyDeps = Pick<Deps, 'db' | 'keys'>

type Walk = VerifyDeps & {
  found: Verification
  trustedKeys: string[]
  /** Events need a true MAC from the first seal on. Until then a program of an earlier release may still have written. */
  macsFrom: string | null
  /** Events before the first true MAC are of a release without MACs, or of keys that were lost. */
  hasSeenMac: boolean
}

const mostProblems = 100_000

export async function isKnownSeal(db: Reader, {number, hash}: SealReference): Promise<boolean> {
  const stored = await sealByNumber(db, number)
  return number > 0 && stored !== undefined && sealHash(stored) === hash
}

export async function verifyTrail(
  deps: VerifyDeps,
  {against, modules = [], onSeal}: Options = {},
): Promise<Verification> {
  const {db, keys} = deps
  // the data of an earlier version is verified as it is
  const pending = await pendingMigrations(db)
  const newest = pending.includes('0144-trail-seals') ? undefined : await newestSeal(db)
  const found: Verification = {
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
  const walk: Walk = {db, keys, found, trustedKeys: await trustedKeys(deps), macsFrom, hasSeenMac: false}
  if (against && !(newest && (await isKnownSeal(db, against)))) {
    report(walk, [ofSeal(against, 'seal-unknown')])
    // the stored seals were made anew, so they cannot be believed about when sealing began
    walk.macsFrom = ''
  }
  for await (const problems of unloggedRecords({db, modules}, pending.length > 0)) report(walk, problems)
  for (const {id} of await eventsBeforeAll(db)) report(walk, [{event: id, problem: 'inserted'}])

  const late = newest ? await sealedLate(db, found.seals) : new Set()
  let previous = noPrevious
  let after = ''
  for await (const seal of sealsUpTo(db, found.seals)) {
    if (seal.previous !== previous) report(walk, [ofSeal(seal, 'seal-unchained')])
    const events: StoredEvent[] = await eventsWithIds(db, lateIdsOf(seal))
    for await (const some of checkedEvents(walk, after, seal.lastEventId))
      events.push(...(late.size === 0 ? some : some.filter(({id}) => !late.has(id))))
    const known = found.problems.length
    const leaves = await verifySeal(walk, seal, events)
    // where a batch ends is not signed; moved ahead, it would keep all new events from being sealed
    const end = (seal.lateIds === null && leaves.at(-1)?.id) || after
    if (found.problems.length === known && seal.lastEventId !== end) report(walk, [ofSeal(seal, 'seal-differs')])
    if (against && seal.number > against.number) found.sealedLate.push(...lateIdsOf(seal))
    await onSeal?.(seal, leaves)
    previous = sealHash(seal)
    if (seal.lastEventId > after) after = seal.lastEventId
  }
  for await (const unsealed of checkedEvents(walk, after)) report(walk, forgedAmong(walk, unsealed))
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
  const retired = (await retirements(db)).filter((event) => hasTrueMac(keys, event))
  return [publicKeyOf(keys), ...retired.map(({subjectId}) => subjectId)]
}

/** Reads a stretch of the trail, and reports what is wrong with its events in themselves. */
async function* checkedEvents(walk: Walk, from: string, last?: string): AsyncGenerator<StoredEvent[]> {
  const {db, found} = walk
  for (let after: string | undefined = from; after !== undefined; ) {
    const events = await nextEvents(db, after, last)
    const {problems, disposed} = await verifyEvents(db, events)
    found.events += events.length
    found.disposed += disposed
    report(walk, problems)
    yield events
    after = events[atOnce - 1]?.id
    // the embedded database is synchronous: let others have a turn
    await nextTurn()
  }
}

/** @returns the leaves without those of events that were merely committed late */
async function verifySeal(walk: Walk, seal: SealRow, events: StoredEvent[]): Promise<Leaf[]> {
  const leaves = events.map(leafOf)
  const hasItsRoot = rootOf(leaves) === seal.root
  if (hasItsRoot && seal.mac === sealMac(walk.keys, seal)) {
    walk.hasSeenMac ||= events.length > 0
    return leaves
  }
  const isTrusted = walk.trustedKeys.includes(seal.publicKey) && isSigned(seal)
  if (!isTrusted) report(walk, [ofSeal(seal, 'seal-unsigned')])
  if (!isTrusted || !hasItsRoot) return nameDifferences(walk, seal, events)
  // only its MAC tells a late event from an inserted one, however old it claims to be
  report(walk, forgedAmong(walk, events, seal.lateIds === null ? walk.macsFrom : ''))
  return leaves
}

async function nameDifferences(walk: Walk, seal: SealRow, events: StoredEvent[]): Promise<Leaf[]> {
  const {db, keys, found} = walk
  const sealed = decryptLeaves(keys, seal.number, await leavesOfSeal(db, seal.number))
  const leaves: Leaf[] = []
  for (const event of events)
    if (sealed && !sealed.has(event.id) && hasTrueMac(keys, event)) found.late.push(event.id)
    else leaves.push(leafOf(event))
  const named = sealed ? differences(sealed, leaves) : []
  const ids = new Set(named.map(({event}) => event))
  // without the list of leaves, the MACs still tell which events are not as they were written
  const forged = forgedAmong(walk, events, sealed ? walk.macsFrom : '')
  report(walk, [...named, ...forged.filter(({event}) => !ids.has(event))])
  if (named.length === 0 && rootOf(leaves) !== seal.root) report(walk, [ofSeal(seal, 'seal-differs')])
  return leaves
}

function forgedAmong(walk: Walk, events: readonly StoredEvent[], from = walk.macsFrom): Problem[] {
  if (from === null) return []
  const hadNoOtherKeys = walk.trustedKeys.length === 1
  const forged: Problem[] = []
  for (const event of events)
    if (hasTrueMac(walk.keys, event)) walk.hasSeenMac = true
    else if (event.id >= from && (walk.hasSeenMac || (event.mac !== null && hadNoOtherKeys)))
      forged.push({event: event.id, problem: 'forged'})
  return forged
}

const ofSeal = ({number}: {number: number}, problem: TrailProblem): Problem => ({
  event: String(number),
  problem,
  record: 'Seal',
})

function report({found}: Walk, problems: readonly Problem[]): void {
  if (problems.length > 0) found.ok = false
  for (const problem of problems.slice(0, mostProblems - found.problems.length)) found.problems.push(problem)
}
