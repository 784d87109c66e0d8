// One host of the database: its connections, and whether it serves.
import {setTimeout as pause} from 'node:timers/promises'
import type {Pool, PoolConnection} from 'mysql2'
import {isCached} from '../cached-texts.ts'
import {hostIsAway, noAnswer, withAdvice} from './errors.ts'

/** What the hosts of one address have in common. */
export type Servers = {hosts: Host[]; isCluster: boolean; answeredAt: number}

export type Host = {
  name: string
  servers: Servers
  pool: Pool
  /** One more connection, which is free when all others hang. */
  spare: Pool
  awayUntil: number
  /** For each who waits for an answer, the function that makes him give up. */
  waiting: Set<(error: Error) => void>
  isWatched: boolean
  /** The node was asked how it is, and is not well. */
  hasFailed: boolean
}

/** The query timeout. Only migrations need longer. */
const longestMs = 30_000
const passedOverMs = 10_000
/** A connection that was idle this long is pinged before it is used. */
const restedMs = 5000
const answerMs = 2000
/** A node that keeps somebody waiting this long is asked how it is. */
const suspectMs = 1000

/** After these errors a retry would be slow or fail again for a while. A host that refuses may be back at once. */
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

/** Lower is better. A node that was late once or lost a connection is still better than one that has failed. */
export const rankOf = (host: Host): number => (host.hasFailed ? 2 : Number(host.awayUntil > Date.now()))

/** Waits for an answer until the limit, or until the host is found to have failed. */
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

/** A node that wakes from a freeze believes for a while that all is well. This it answers only after hearing the others. */
const agreedState = `set statement wsrep_sync_wait=8 for ${ownState}`

/** Whether a node answers, belongs to the majority and has caught up with it. */
async function isSynced({spare}: Host, question: string): Promise<boolean> {
  const query = spare.promise().query(question)
  const answer = query.then(([rows]) => (rows as Shown)[0]?.Value === 'Synced').catch(() => false)
  return Promise.race([answer, pause(answerMs, false, {ref: false})])
}

/** Tells a slow statement from a failed node, which is passed over until it is well again. */
async function watch(host: Host): Promise<void> {
  if (host.isWatched) return
  host.isWatched = true
  // twice, because once it may have been this program that stood still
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

/** MariaDB's defaults. By its own, MySQL cuts a list of names at 1 kB, sorts no wide rows, and gives yesterday's sizes. */
const onlyMysql = `/*!80003 , group_concat_max_len=1048576, sort_buffer_size=2097152,
  information_schema_stats_expiry=0 */`

async function setUp(line: Line): Promise<void> {
  // a transaction that waits for a lock fails after ten seconds
  await ask(line, `set session sql_mode='${modes}', time_zone='+00:00', innodb_lock_wait_timeout=10 ${onlyMysql}`)
  await ask(line, 'set session transaction isolation level read committed')
  const [replication] = (await ask(line, "show global variables like 'wsrep_on'")) as Shown
  if (replication?.Value !== 'ON') return
  line.host.servers.isCluster = true
  // before it reads or writes, the node catches up with all that the cluster has committed
  await ask(line, 'set session wsrep_sync_wait=7')
}

/** A connection on which the host has answered lately. */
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
