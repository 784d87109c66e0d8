// Manages the connections to one database host and monitors its health.
import {setTimeout as pause} from 'node:timers/promises'
import type {Pool, PoolConnection} from 'mysql2'
import {isCached} from '../cached-texts.ts'
import {hostIsAway, noAnswer, withAdvice} from './errors.ts'

/** The hosts listed in one database URL, with their shared state. */
export type Servers = {hosts: Host[]; isCluster: boolean; answeredAt: number}

export type Host = {
  name: string
  servers: Servers
  pool: Pool
  /** A pool with one extra connection for health checks, which stays free when all other connections hang. */
  spare: Pool
  awayUntil: number
  /** The reject functions of all operations that are waiting for this host. */
  waiting: Set<(error: Error) => void>
  isWatched: boolean
  /** True if the node failed its last health check. */
  hasFailed: boolean
}

/** The query timeout. Only migrations need longer. */
const longestMs = 30_000
const passedOverMs = 10_000
/** A connection that was idle this long is pinged before it is used. */
const restedMs = 5000
const answerMs = 2000
/** A node that takes this long to answer gets a health check. */
const suspectMs = 1000

/**
 * Error codes after which a host is avoided for a while, because a retry would be slow or fail again. A refused
 * connection is not listed, since that host may be back at once.
 */
const slow = /^(ETIMEDOUT|EHOSTUNREACH|ER_UNKNOWN_COM_ERROR)$/

let patient = 0

/** Switches the query timeout off, for the whole process, while `act` runs. */
export async function withoutQueryTimeout<T>(act: () => Promise<T>): Promise<T> {
  patient++
  try {
    return await act()
  } finally {
    patient--
  }
}

/**
 * Ranks a host for new connections, lowest first: 0 is healthy, 1 recently timed out or lost a connection, and 2 failed
 * its health check.
 */
export const rankOf = (host: Host): number => (host.hasFailed ? 2 : Number(host.awayUntil > Date.now()))

/** Awaits a host's response. Rejects after `limit` milliseconds, or as soon as the host fails its health check. */
async function answerOf<T>(host: Host, answer: Promise<T>, limit: number | null): Promise<T> {
  const {promise, resolve, reject} = Promise.withResolvers<T>()
  answer.then(resolve, reject)
  const timer = limit === null ? undefined : setTimeout(() => reject(noAnswer()), limit)
  const doubt = host.servers.isCluster ? setInterval(() => watch(host), suspectMs) : undefined
  if (limit !== null) host.waiting.add(reject)
  try {
    return await promise
  } catch (error) {
    const isFailedNode = host.servers.isCluster && hostIsAway(error)
    if (isFailedNode || slow.test(String((error as {code?: string}).code))) host.awayUntil = Date.now() + passedOverMs
    if (isFailedNode) void watch(host)
    throw error
  } finally {
    clearTimeout(timer)
    clearInterval(doubt)
    host.waiting.delete(reject)
  }
}

type Shown = {Value: string}[]

const ownState = "show global status like 'wsrep_local_state_comment'"

/**
 * A state query that a node answers only after synchronising with the cluster. A node that wakes from a freeze would
 * otherwise report itself healthy for a while.
 */
const agreedState = `set statement wsrep_sync_wait=8 for ${ownState}`

/** Whether a node answers, belongs to the majority and has caught up with it. */
async function isSynced({spare}: Host, question: string): Promise<boolean> {
  const query = spare.promise().query(question)
  const answer = query.then(([rows]) => (rows as Shown)[0]?.Value === 'Synced').catch(() => false)
  return Promise.race([answer, pause(answerMs, false, {ref: false})])
}

/**
 * Checks a node's health, to distinguish a slow statement from a failed node. A failed node is avoided and polled until
 * it recovers.
 */
async function watch(host: Host): Promise<void> {
  if (host.isWatched) return
  host.isWatched = true
  // Check twice, because the first timeout may have been caused by a pause in this process.
  let isWell = (await isSynced(host, ownState)) || (await isSynced(host, ownState))
  while (!isWell && host.servers.hosts.includes(host)) {
    host.hasFailed = true
    if (host.servers.hosts.some((other) => !other.hasFailed)) for (const giveUp of host.waiting) giveUp(noAnswer())
    await pause(suspectMs, null, {ref: false})
    isWell = await isSynced(host, agreedState)
    if (isWell) host.awayUntil = 0
  }
  host.hasFailed = false
  host.isWatched = false
}

export type Line = {host: Host; connection: PoolConnection}

const usedAt = new WeakMap<PoolConnection, number>()

/** Sends a statement. Frequent ones are prepared, so that the server parses and plans them once and not every time. */
export async function ask({host, connection}: Line, text: string, values?: unknown, limit = longestMs) {
  const answer = new Promise<unknown>((resolve, reject) => {
    const done = (error: unknown, result: unknown) => (error ? reject(error) : resolve(result))
    if (isCached(text)) connection.execute(text, values as [], done)
    else connection.query(text, values as [], done)
  })
  usedAt.set(connection, Date.now())
  try {
    return await answerOf(host, answer, patient > 0 && limit === longestMs ? null : limit)
  } catch (error) {
    if (hostIsAway(error)) connection.destroy()
    throw error
  }
}

const modes = 'STRICT_ALL_TABLES,NO_ZERO_DATE,NO_ZERO_IN_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION'

/**
 * Session settings that give MySQL the defaults of MariaDB. Otherwise MySQL truncates `group_concat` at 1 kB, fails to
 * sort wide rows, and reports day-old table sizes.
 */
const onlyMysql = `/*!80003 , group_concat_max_len=1048576, sort_buffer_size=2097152,
  information_schema_stats_expiry=0 */`

async function setUp(line: Line): Promise<void> {
  // A transaction that waits for a lock fails after ten seconds.
  await ask(line, `set session sql_mode='${modes}', time_zone='+00:00', innodb_lock_wait_timeout=10 ${onlyMysql}`)
  await ask(line, 'set session transaction isolation level read committed')
  const [replication] = (await ask(line, "show global variables like 'wsrep_on'")) as Shown
  if (replication?.Value !== 'ON') return
  line.host.servers.isCluster = true
  // Make the node apply all of the cluster's commits before each read or write.
  await ask(line, 'set session wsrep_sync_wait=7')
}

/** Takes a connection from the host's pool. A new connection is initialised, and a long-idle one is pinged first. */
export async function lineTo(host: Host): Promise<Line> {
  const coming = new Promise<PoolConnection>((resolve, reject) =>
    host.pool.getConnection((error, connection) => (error ? reject(error) : resolve(connection))),
  )
  try {
    const line = {host, connection: await answerOf(host, coming, host.servers.isCluster ? longestMs : null)}
    const used = usedAt.get(line.connection)
    if (used === undefined) await setUp(line)
    else if (Date.now() - used >= restedMs) await ask(line, 'do 1', [], answerMs)
    return line
  } catch (error) {
    coming.then((connection) => connection.destroy()).catch(() => {})
    throw withAdvice(error, host.name)
  }
}
