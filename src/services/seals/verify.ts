// Checks that the trail is as it was written and sealed. It is read once from end to end, a seal at a time.
import {setImmediate as nextTurn} from 'node:timers/promises'
import {encodeTime} from 'ulid'
import {type Deps, eventContent, eventMac, type Reader} from '#core'
import {decryptLeaves, differences, digestOf, type Leaf, leafOf, rootOf} from './leaves.ts'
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
import {isSigned, noPrevious, publicKeyOf, type Seal, type SealReference, sealHash} from './seal.ts'
import type {SealRow} from './tables.ts'
import {nextEvents} from './verify.store.ts'
import {atOnce, type Problem, type TrailProblem, unloggedRecords, verifyEvents} from './verify-events.ts'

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

type CheckedLeaf = Leaf & {isGenuine?: boolean; lacksMac?: boolean}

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
  const newest = await newestSeal(db)
  const found: Verification = {
    events: 0,
    ok: true,
    problems: [],
    disposed: 0,
    seals: newest?.number ?? 0,
    sealedEvents: newest?.events ?? 0,
    sealedSince: newest?.since ?? null,
    late: [],
  }
  const macsFrom = newest ? firstIdAt(newest.since) : null
  const walk: Walk = {db, keys, found, trustedKeys: await trustedKeys(deps), macsFrom, hasSeenMac: false}
  if (against && !(await isKnownSeal(db, against))) {
    report(walk, [ofSeal(against, 'seal-unknown')])
    // the stored seals were made anew, so they cannot be believed about when sealing began
    walk.macsFrom = ''
  }
  for await (const problems of unloggedRecords({db, modules})) report(walk, problems)

  const late = await sealedLate(db, found.seals)
  let previous = noPrevious
  let after = ''
  for await (const seal of sealsUpTo(db, found.seals)) {
    if (seal.previous !== previous) report(walk, [ofSeal(seal, 'seal-unchained')])
    const leaves: CheckedLeaf[] = (await eventsWithIds(db, lateIdsOf(seal))).map(leafOf)
    for await (const some of checkedLeaves(walk, after, seal.lastEventId))
      leaves.push(...some.filter(({id}) => !late.has(id)))
    const covered = await verifySeal(walk, seal, leaves)
    await onSeal?.(seal, covered)
    previous = sealHash(seal)
    if (seal.lastEventId > after) after = seal.lastEventId
  }
  for await (const unsealed of checkedLeaves(walk, after, null)) report(walk, forgedAmong(unsealed, walk.macsFrom))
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
  const retired = (await retirements(db)).filter((event) => event.mac === eventMac(keys, event.id, eventContent(event)))
  return [publicKeyOf(keys), ...retired.map(({subjectId}) => subjectId)]
}

/** Reads a stretch of the trail, and reports what is wrong with its events in themselves. */
async function* checkedLeaves(walk: Walk, from: string, last: string | null): AsyncGenerator<CheckedLeaf[]> {
  const {db, keys, found} = walk
  for (let after: string | undefined = from; after !== undefined; ) {
    const events = await nextEvents(db, after, last, atOnce)
    const {problems, disposed} = await verifyEvents(db, events)
    found.events += events.length
    found.disposed += disposed
    report(walk, problems)
    yield events.map((event) => {
      const {id, mac} = event
      const content = eventContent(event)
      const isGenuine = mac !== null && mac === eventMac(keys, id, content)
      walk.hasSeenMac ||= isGenuine
      const lacksMac = !isGenuine && (walk.hasSeenMac || (mac !== null && walk.trustedKeys.length === 1))
      return {id, digest: digestOf(content, mac), isGenuine, lacksMac}
    })
    after = events[atOnce - 1]?.id
    // the embedded database is synchronous: let others have a turn
    await nextTurn()
  }
}

/** @returns the leaves without those of events that were merely committed late */
async function verifySeal(walk: Walk, seal: SealRow, leaves: CheckedLeaf[]): Promise<Leaf[]> {
  const isTrusted = walk.trustedKeys.includes(seal.publicKey) && isSigned(seal)
  if (isTrusted && rootOf(leaves) === seal.root) {
    report(walk, forgedAmong(leaves, walk.macsFrom))
    return leaves
  }
  if (!isTrusted) report(walk, [ofSeal(seal, 'seal-unsigned')])
  const sealed = decryptLeaves(walk.keys, seal.number, await leavesOfSeal(walk.db, seal.number))
  const {late = [], covered = []} = Object.groupBy(leaves, ({id, isGenuine}) =>
    sealed && isGenuine && !sealed.has(id) ? 'late' : 'covered',
  )
  for (const {id} of late) walk.found.late.push(id)
  const named = sealed ? differences(sealed, covered) : []
  const ids = new Set(named.map(({event}) => event))
  // without the list of leaves, the MACs still tell which events are not as they were written
  report(walk, [
    ...named,
    ...forgedAmong(
      covered.filter(({id}) => !ids.has(id)),
      sealed ? walk.macsFrom : '',
    ),
  ])
  if (named.length === 0 && rootOf(covered) !== seal.root) report(walk, [ofSeal(seal, 'seal-differs')])
  return covered
}

const forgedAmong = (leaves: readonly CheckedLeaf[], from: string | null): Problem[] =>
  leaves
    .filter(({id, lacksMac}) => lacksMac && from !== null && id >= from)
    .map(({id}) => ({event: id, problem: 'forged'}))

const ofSeal = ({number}: {number: number}, problem: TrailProblem): Problem => ({
  event: String(number),
  problem,
  record: 'Seal',
})

function report({found}: Walk, problems: readonly Problem[]): void {
  if (problems.length > 0) found.ok = false
  for (const problem of problems.slice(0, mostProblems - found.problems.length)) found.problems.push(problem)
}
