// A connection pool with failover. Each connection comes from the first working host, skipping hosts that refuse
// connections, hang or have left the cluster.
import {setTimeout as pause} from 'node:timers/promises'
import type {MysqlPool, MysqlPoolConnection} from 'kysely'
import {hostIsAway, noAnswer, notePassing, outlastFailure} from './errors.ts'
import {ask, type Line, lineTo, rankOf, type Servers} from './host.ts'

async function firstLine(servers: Servers): Promise<Line> {
  let failure: unknown
  for (const host of servers.hosts.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    try {
      return await lineTo(host)
    } catch (error) {
      if (!hostIsAway(error)) throw error
      failure = error
    }
  }
  failure ??= noAnswer()
  if (servers.isCluster && servers.hosts.length > 0) notePassing(failure)
  throw failure
}

const changesNothing = /^\s*\(*(select|with|begin)\b/i

/**
 * Wraps a connection for Kysely. If its first statement is a read or `begin` and the node fails, the statement is
 * retried transparently on another node.
 */
function movable(servers: Servers, first: Line): MysqlPoolConnection {
  let line = first
  let isHeld = true
  let isFresh = true
  const release = () => {
    if (isHeld) line.connection.release()
    isHeld = false
  }
  async function send(text: string, values: unknown, mayMove: boolean) {
    if (!isHeld) line = await firstLine(servers)
    isHeld = true
    try {
      const result = await ask(line, text, values)
      servers.answeredAt = Date.now()
      return result
    } catch (error) {
      if (!servers.isCluster) throw error
      notePassing(error, mayMove)
      if (mayMove) release()
      throw error
    }
  }
  function query(text: string, values: [], callback?: (error: unknown, result?: unknown) => void) {
    const mayMove = isFresh && changesNothing.test(text)
    isFresh = false
    // Without a callback, the rows are streamed.
    if (!callback) return line.connection.query(text, values)
    const sent = mayMove ? outlastFailure(() => send(text, values, true)) : send(text, values, false)
    return sent.then((result) => callback(null, result), callback)
  }
  return {query, release} as unknown as MysqlPoolConnection
}

export const poolOver = (servers: Servers): MysqlPool => ({
  getConnection(callback) {
    outlastFailure(() => firstLine(servers)).then(
      (line) => callback(undefined, movable(servers, line)),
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
