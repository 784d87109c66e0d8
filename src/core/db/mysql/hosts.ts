// A connection pool with failover. Each connection comes from the first working host, skipping hosts that refuse
// connections, hang or have left the cluster.
import {setTimeout as pause} from 'node:timers/promises'
import type {MysqlPool, MysqlPoolConnection} from 'kysely'
import {databaseTimeoutError, isHostUnavailableError, markIfTransient, retryDuringFailover} from './errors.ts'
import {
  connectToHost,
  type DatabaseServers,
  type HostConnection,
  rankHostByHealth,
  sendStatement,
  streamRows,
} from './host.ts'

async function connectToBestHost(servers: DatabaseServers): Promise<HostConnection> {
  let failure: unknown
  for (const host of servers.hosts.toSorted((a, b) => rankHostByHealth(a) - rankHostByHealth(b))) {
    try {
      return await connectToHost(host)
    } catch (error) {
      if (!isHostUnavailableError(error)) throw error
      failure = error
    }
  }
  failure ??= databaseTimeoutError()
  if (servers.isCluster && servers.hosts.length > 0) markIfTransient(failure)
  throw failure
}

const changesNothing = /^\s*\(*(select|with|begin)\b/i

/**
 * Wraps a connection for Kysely. If its first statement is a read or `begin` and the node fails, the statement is
 * retried transparently on another node.
 */
function withFailover(servers: DatabaseServers, first: HostConnection): MysqlPoolConnection {
  let line = first
  let isHeld = true
  let isFresh = true
  const release = () => {
    if (isHeld) line.connection.release()
    isHeld = false
  }
  async function send(text: string, values: unknown, mayMove: boolean) {
    if (!isHeld) line = await connectToBestHost(servers)
    isHeld = true
    try {
      const result = await sendStatement(line, text, values)
      servers.answeredAt = Date.now()
      return result
    } catch (error) {
      if (!servers.isCluster) throw error
      markIfTransient(error, mayMove)
      if (mayMove) release()
      throw error
    }
  }
  function query(text: string, values: [], callback?: (error: unknown, result?: unknown) => void) {
    const mayMove = isFresh && changesNothing.test(text)
    isFresh = false
    // Without a callback, Kysely calls `stream` and iterates over its result.
    if (!callback) return {stream: () => streamRows(line, text, values)}
    const sent = mayMove ? retryDuringFailover(() => send(text, values, true)) : send(text, values, false)
    return sent.then((result) => callback(null, result), callback)
  }
  return {query, release} as unknown as MysqlPoolConnection
}

export const createFailoverPool = (servers: DatabaseServers): MysqlPool => ({
  getConnection(callback) {
    retryDuringFailover(() => connectToBestHost(servers)).then(
      (line) => callback(undefined, withFailover(servers, line)),
      (error) => callback(error, undefined as never),
    )
  },
  end(callback) {
    const pools = servers.hosts.splice(0).flatMap(({pool, spare}) => [pool, spare])
    const ended = Promise.allSettled(pools.map((pool) => pool.promise().end()))
    // Stop waiting after five seconds, because a hung host never closes its connections.
    void Promise.race([ended, pause(5000, null, {ref: false})]).then(() => callback(undefined))
  },
})
