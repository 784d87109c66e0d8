// Manages the connections to one database host and monitors its health.
import type {Duplex, Readable} from 'node:stream'
import {setTimeout as pause} from 'node:timers/promises'
import type {Pool, PoolConnection} from 'mysql2'
import {Refusal} from '#lib'
import {sumValueLengths} from '../batches.ts'
import {isReusableStatement} from '../cached-texts.ts'
import {databaseTimeoutError, isHostUnavailableError, PoolTimeoutError, withConnectionAdvice} from './errors.ts'

/** The hosts listed in one database URL, with their shared state. */
export type DatabaseServers = {hosts: DatabaseHost[]; isCluster: boolean; answeredAt: number}

export type DatabaseHost = {
  name: string
  servers: DatabaseServers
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
const queryTimeoutMs = 30_000
/** How long to wait for a free connection. It exceeds the query timeout, after which stuck queries free theirs. */
const poolTimeoutMs = 2 * queryTimeoutMs
const avoidHostMs = 10_000
/** A connection that was idle this long is pinged before it is used. */
const pingAfterIdleMs = 5000
const pingTimeoutMs = 2000
/** A node that takes this long to answer gets a health check. */
const healthCheckAfterMs = 1000

/**
 * Error codes after which a host is avoided for a while, because a retry would be slow or fail again. A refused
 * connection is not listed, since that host may be back at once.
 */
const lastingFailureCodes = /^(ETIMEDOUT|EHOSTUNREACH|ER_UNKNOWN_COM_ERROR)$/

let timeoutSuspensions = 0

/** Switches the query timeout off, for the whole process, while `act` runs. */
export async function withoutQueryTimeout<T>(act: () => Promise<T>): Promise<T> {
  timeoutSuspensions++
  try {
    return await act()
  } finally {
    timeoutSuspensions--
  }
}

/**
 * Ranks a host for new connections, lowest first: 0 is healthy, 1 recently timed out or lost a connection, and 2 failed
 * its health check.
 */
export const rankHostByHealth = (host: DatabaseHost): number =>
  host.hasFailed ? 2 : Number(host.awayUntil > Date.now())

/** Awaits a host's response. Rejects after `limit` milliseconds, or as soon as the host fails its health check. */
async function awaitHostResponse<T>(host: DatabaseHost, answer: Promise<T>, limit: number | null): Promise<T> {
  const {promise, resolve, reject} = Promise.withResolvers<T>()
  answer.then(resolve, reject)
  const timer = limit === null ? undefined : setTimeout(() => reject(databaseTimeoutError()), limit)
  const doubt = host.servers.isCluster ? setInterval(() => monitorHost(host), healthCheckAfterMs) : undefined
  if (limit !== null) host.waiting.add(reject)
  try {
    return await promise
  } catch (error) {
    const isFailedNode = host.servers.isCluster && isHostUnavailableError(error)
    if (isFailedNode || lastingFailureCodes.test(String((error as {code?: string}).code)))
      host.awayUntil = Date.now() + avoidHostMs
    if (isFailedNode) void monitorHost(host)
    throw error
  } finally {
    clearTimeout(timer)
    clearInterval(doubt)
    host.waiting.delete(reject)
  }
}

type StatusRows = {Value: string}[]

const localStateQuery = "show global status like 'wsrep_local_state_comment'"

/**
 * A state query that a node answers only after synchronising with the cluster. A node that wakes from a freeze would
 * otherwise report itself healthy for a while.
 */
const syncedStateQuery = `set statement wsrep_sync_wait=8 for ${localStateQuery}`

/**
 * Whether a database cluster node responds in time and reports the state 'Synced'. That state means that it is
 * connected to a majority of the nodes and is up to date.
 */
async function isSynced({spare}: DatabaseHost, question: string): Promise<boolean> {
  const query = spare.promise().query(question)
  const answer = query.then(([rows]) => (rows as StatusRows)[0]?.Value === 'Synced').catch(() => false)
  return Promise.race([answer, pause(pingTimeoutMs, false, {ref: false})])
}

/**
 * Checks a node's health, to distinguish a slow statement from a failed node. A failed node is avoided and polled until
 * it recovers.
 */
async function monitorHost(host: DatabaseHost): Promise<void> {
  if (host.isWatched) return
  host.isWatched = true
  // Retry the health check once. The first attempt may time out only because this process was paused, even though the
  // database host is healthy.
  let isWell = (await isSynced(host, localStateQuery)) || (await isSynced(host, localStateQuery))
  while (!isWell && host.servers.hosts.includes(host)) {
    host.hasFailed = true
    if (host.servers.hosts.some((other) => !other.hasFailed))
      for (const giveUp of host.waiting) giveUp(databaseTimeoutError())
    await pause(healthCheckAfterMs, null, {ref: false})
    isWell = await isSynced(host, syncedStateQuery)
    if (isWell) host.awayUntil = 0
  }
  host.hasFailed = false
  host.isWatched = false
}

export type HostConnection = {host: DatabaseHost; connection: PoolConnection}

/**
 * Closes a connection at once. The driver's `destroy` only ends the sending side, so the socket would stay open for as
 * long as the server is silent or has more rows to send.
 */
function closeConnection(connection: PoolConnection): void {
  connection.destroy()
  ;(connection as PoolConnection & {stream: Duplex}).stream.destroy()
}

const usedAt = new WeakMap<PoolConnection, number>()

/** The server's `max_allowed_packet`, which is fixed when a connection is opened. */
const maxStatementBytes = new WeakMap<PoolConnection, number>()

/**
 * Refuses a statement that the server would answer by closing the connection.
 * @throws Refusal too-large
 */
function assertStatementFits(connection: PoolConnection, text: string, values: unknown): void {
  const max = maxStatementBytes.get(connection)
  // A character takes at most three bytes, so only a long statement needs to be measured.
  if (!max || !Array.isArray(values) || 4 * (text.length + sumValueLengths(values)) < max) return
  if (Buffer.byteLength(connection.format(text, values)) + 1 >= max)
    throw new Refusal('too-large', {key: 'refusal.textTooLargeToStore'})
}

/** Sends a statement. Frequent ones are prepared, so that the server parses and plans them once and not every time. */
export async function sendStatement(
  {host, connection}: HostConnection,
  text: string,
  values?: unknown,
  limit = queryTimeoutMs,
) {
  assertStatementFits(connection, text, values)
  const answer = new Promise<unknown>((resolve, reject) => {
    const done = (error: unknown, result: unknown) => (error ? reject(error) : resolve(result))
    if (isReusableStatement(text)) connection.execute(text, values as [], done)
    else connection.query(text, values as [], done)
  })
  usedAt.set(connection, Date.now())
  try {
    return await awaitHostResponse(host, answer, timeoutSuspensions > 0 && limit === queryTimeoutMs ? null : limit)
  } catch (error) {
    if (isHostUnavailableError(error)) closeConnection(connection)
    throw error
  }
}

/**
 * Sends a query and yields its rows as they arrive. The query timeout applies to each wait for a row. Unless all rows
 * are read, the connection is closed, because its next statement would have to wait for the remaining rows.
 */
export async function* streamRows({host, connection}: HostConnection, text: string, values: []): AsyncGenerator {
  let stream: Readable | undefined
  let failure: Error | undefined
  let isComplete = false
  // The driver reports a lost connection to the connection only, and never ends the query's stream.
  function fail(error: Error): void {
    failure ??= error
    stream?.destroy(error)
  }
  connection.on('error', fail)
  try {
    const query = connection.query(text, values)
    if (failure) throw failure
    stream = query.stream()
    const rows = stream[Symbol.asyncIterator]()
    for (;;) {
      // A row that has already arrived needs no timer.
      const row = await (stream.readableLength > 0 ? rows.next() : awaitHostResponse(host, rows.next(), queryTimeoutMs))
      if (row.done) break
      yield row.value
    }
    isComplete = true
  } finally {
    connection.off('error', fail)
    if (!isComplete) closeConnection(connection)
  }
}

const modes = 'STRICT_ALL_TABLES,NO_ZERO_DATE,NO_ZERO_IN_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION'

/**
 * Session settings that give MySQL the defaults of MariaDB. Otherwise MySQL truncates `group_concat` at 1 kB, fails to
 * sort wide rows, and reports day-old table sizes.
 */
const onlyMysql = `/*!80003 , group_concat_max_len=1048576, sort_buffer_size=2097152,
  information_schema_stats_expiry=0 */`

async function setUp(line: HostConnection): Promise<void> {
  // A transaction that waits for a lock fails after ten seconds.
  await sendStatement(
    line,
    `set session sql_mode='${modes}', time_zone='+00:00', innodb_lock_wait_timeout=10 ${onlyMysql}`,
  )
  await sendStatement(line, 'set session transaction isolation level read committed')
  const [packet] = (await sendStatement(line, 'select @@max_allowed_packet as Value')) as StatusRows
  maxStatementBytes.set(line.connection, Number(packet?.Value))
  const [replication] = (await sendStatement(line, "show global variables like 'wsrep_on'")) as StatusRows
  if (replication?.Value !== 'ON') return
  line.host.servers.isCluster = true
  // Make the node apply all of the cluster's commits before each read or write.
  await sendStatement(line, 'set session wsrep_sync_wait=7')
}

/**
 * Waits for a pool's connection. Outside a cluster, a timeout does not count against the host, because a busy server is
 * no reason to write to another one.
 */
function awaitFreeConnection(host: DatabaseHost, coming: Promise<PoolConnection>): Promise<PoolConnection> {
  if (host.servers.isCluster) return awaitHostResponse(host, coming, queryTimeoutMs)
  const {promise, resolve, reject} = Promise.withResolvers<PoolConnection>()
  const timer = setTimeout(() => reject(new PoolTimeoutError()), poolTimeoutMs)
  coming.then(resolve, reject)
  return awaitHostResponse(host, promise, null).finally(() => clearTimeout(timer))
}

/** Takes a connection from the host's pool. A new connection is initialised, and a long-idle one is pinged first. */
export async function connectToHost(host: DatabaseHost): Promise<HostConnection> {
  const coming = new Promise<PoolConnection>((resolve, reject) =>
    host.pool.getConnection((error, connection) => (error ? reject(error) : resolve(connection))),
  )
  try {
    const line = {host, connection: await awaitFreeConnection(host, coming)}
    const used = usedAt.get(line.connection)
    if (used === undefined) await setUp(line)
    else if (Date.now() - used >= pingAfterIdleMs) await sendStatement(line, 'do 1', [], pingTimeoutMs)
    return line
  } catch (error) {
    coming.then(closeConnection).catch(() => {})
    throw withConnectionAdvice(error, host.name)
  }
}
