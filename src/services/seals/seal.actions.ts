// Creates seals of the audit trail, outside the transactions that write events, so that no writer waits for a seal.
import {setImmediate as nextTurn} from 'node:timers/promises'
import {encodeTime} from 'ulid'
import {type Deps, isAwaitingRestore, isRestoring, retryOnLockConflict, type Tx} from '#core'
import {hasClockJumped, pluckIds, requireTrustedClock, systemNow} from '#lib'
import {
  buildSealLeaf,
  calculateEventsMerkleRoot,
  encryptSealedEventDigests,
  hasValidEventMac,
  type StoredEvent,
} from './leaves.ts'
import {
  eventsWithIds,
  findNewestTrailSeal,
  findSealCoveringEvent,
  insertSeal,
  keyRetiredEventType,
  listEventsBetweenIds,
  loadLateSealedEventIds,
  sealBatchSize,
  sealByNumber,
  selectSealPublicKeys,
} from './seal.store.ts'
import {
  calculateTrailSealMac,
  deriveSealPublicKey,
  formatShortTrailSeal,
  noPreviousSealHash,
  type Seal,
  sealHash,
  signSeal,
} from './seal.ts'
import type {SealRow} from './tables.ts'

type SealDeps = Pick<Deps, 'db' | 'keys'>

/**
 * Signs and stores the next seal, covering `events`.
 * @returns false if another process stored the next seal first
 */
async function appendSeal({db, keys}: SealDeps, last: SealRow | undefined, events: StoredEvent[], isLate = false) {
  requireTrustedClock()
  // Use the system time, as event ids do, even if Mukda is configured to assume another date.
  const sealedAt = new Date(systemNow()).toISOString()
  const leaves = events.map(buildSealLeaf)
  const seal = signSeal(keys, {
    number: (last?.number ?? 0) + 1,
    events: (last?.events ?? 0) + events.length,
    sealedAt,
    since: last?.since ?? sealedAt,
    root: calculateEventsMerkleRoot(leaves),
    previous: last ? sealHash(last) : noPreviousSealHash,
  })
  const row = {
    ...seal,
    lastEventId: (isLate ? last?.lastEventId : events.at(-1)?.id) ?? '',
    lateIds: isLate ? JSON.stringify(pluckIds(events)) : null,
    leaves: encryptSealedEventDigests(keys, seal.number, leaves),
    mac: events.every((event) => hasValidEventMac(keys, event)) ? calculateTrailSealMac(keys, seal) : null,
  }
  try {
    await retryOnLockConflict(() => insertSeal(db, row))
    return true
  } catch (error) {
    if (await sealByNumber(db, seal.number)) return false
    throw error
  }
}

/** Seals the events up to a timestamp in milliseconds. Safe to run in several processes at once. */
export async function sealEventsUntil(deps: SealDeps, time: number, signal?: AbortSignal): Promise<void> {
  // Do not seal during a restore, which inserts the backup's own seals after its events.
  while (!signal?.aborted && !hasClockJumped() && !(await isRestoring(deps.db))) {
    const last = await findNewestTrailSeal(deps.db)
    const events = await listEventsBetweenIds(deps.db, last?.lastEventId ?? '', encodeTime(time + 1), sealBatchSize)
    if (events.length === 0) return
    await appendSeal(deps, last, events)
    await nextTurn()
  }
}

/**
 * Seals all committed events. An empty trail also gets a seal.
 * @returns the newest seal
 */
export async function sealTrail(deps: SealDeps): Promise<Seal> {
  requireTrustedClock()
  await sealEventsUntil(deps, systemNow())
  const seal = await findNewestTrailSeal(deps.db)
  if (seal) return seal
  await appendSeal(deps, undefined, [])
  return sealTrail(deps)
}

/**
 * Creates seals (signed checkpoints) for audit events that were committed only after their id range had been sealed.
 * Pass only events that trail verification has found to be genuine.
 */
export async function sealLateCommittedEvents(deps: SealDeps, ids: readonly string[]): Promise<void> {
  for (let at = 0; at < ids.length;) {
    const last = await findNewestTrailSeal(deps.db)
    const sealed = await loadLateSealedEventIds(deps.db, last?.number ?? 0)
    const events = await eventsWithIds(
      deps.db,
      ids.slice(at, at + sealBatchSize).filter((id) => !sealed.has(id)),
    )
    if (events.length === 0 || (await appendSeal(deps, last, events, true))) at += sealBatchSize
  }
}

/**
 * Returns the one-line printable form of the first audit trail seal (signed checkpoint) that covers this id, and
 * creates the seal if none exists yet. A seal cannot be created inside a transaction or after a clock jump, so the
 * result is then null.
 */
export async function getPrintableTrailSeal(deps: SealDeps, id: string): Promise<string | null> {
  const known = await findSealCoveringEvent(deps.db, id)
  if (known) return formatShortTrailSeal(known)
  if (hasClockJumped() || (deps.db as {isTransaction?: boolean}).isTransaction) return null
  const newest = await sealTrail(deps)
  return formatShortTrailSeal((await findSealCoveringEvent(deps.db, id)) ?? newest)
}

/**
 * Keeps old audit trail seals verifiable after the installation's keys were lost and replaced. It records one audit
 * event for each old public signing key. These events are authenticated with the new keys, so verification can trust
 * the old keys that they name.
 */
export async function retireSigningKeys(tx: Tx, {keys}: SealDeps): Promise<void> {
  for (const {publicKey} of await selectSealPublicKeys(tx.db))
    if (publicKey !== deriveSealPublicKey(keys))
      tx.record({type: keyRetiredEventType, subject: 'Seal', subjectId: publicKey})
}

const sealIntervalMs = 10 * 60_000
/** Events younger than this are left for the next seal, because earlier events may still be in open transactions. */
const settledMs = 30_000

/**
 * Seals the trail soon after startup and then every ten minutes, aligned to the clock so that several processes create
 * no extra seals. Returns a function that stops the timer.
 */
export function startPeriodicSealing(deps: Deps): () => Promise<void> {
  const closing = new AbortController()
  let running = Promise.resolve()
  let timer = setTimeout(tick, settledMs).unref()
  function tick() {
    timer = setTimeout(tick, sealIntervalMs - (systemNow() % sealIntervalMs)).unref()
    running = running
      .then(async () => {
        if (!(await isAwaitingRestore(deps))) await sealEventsUntil(deps, systemNow() - settledMs, closing.signal)
      })
      .catch((err) => deps.log.error({err}, 'sealing the trail'))
  }
  return () => {
    closing.abort()
    clearTimeout(timer)
    return running
  }
}
