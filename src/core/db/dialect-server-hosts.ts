// One pool for each host. Each connection comes from the first host that works: one that refuses, hangs, or has left
// its cluster is passed over for a while.
import type {MysqlPool, MysqlPoolConnection} from 'kysely'
import type {Pool, PoolConnection} from 'mysql2'
import {isCached} from './cached-texts.ts'

/** Errors that mean this host cannot serve now and the next one should be tried. */
const elsewhere =
  /^(ECONNREFUSED|ECONNRESET|ETIMEDOUT|EHOSTUNREACH|ENOTFOUND|ENOENT|PROTOCOL_CONNECTION_LOST|ER_CON_COUNT_ERROR|ER_UNKNOWN_COM_ERROR|ER_SERVER_SHUTDOWN)$/

export const hostIsAway = (error: unknown): boolean => {
  const {code, message} = (error ?? {}) as {code?: string; message?: string}
  return elsewhere.test(String(code)) || (message?.endsWith('in closed state') ?? false)
}

const passedOverMs = 10_000

/** After these errors a retry would be slow or fail again for a while. A host that refuses may be back at once. */
const slow = /^(ETIMEDOUT|EHOSTUNREACH|ER_UNKNOWN_COM_ERROR)$/

/** The query timeout. Only migrations need longer. */
const longestMs = 30_000

/** A connection that was idle this long is pinged before it is used. */
const restedMs = 5000
const answerMs = 2000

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

type Host = {pool: Pool; awayUntil: number}
const passOver = (host: Host, error: unknown): void => {
  if (slow.test(String((error as {code?: string}).code))) host.awayUntil = Date.now() + passedOverMs
}

type Callback = (error: unknown, ...rest: unknown[]) => void
type Ask = (text: unknown, ...rest: unknown[]) => unknown
type Known = {usedAt: number; plainly: Ask}

const known = new WeakMap<PoolConnection, Known>()

const noAnswer = () => Object.assign(new Error('the database does not answer'), {code: 'ETIMEDOUT'})

/** Wraps a callback with a timeout, which destroys the connection and calls back with an error. */
function within(limit: number, connection: PoolConnection, callback: Callback): Callback {
  const timer = setTimeout(() => {
    connection.destroy()
    end(noAnswer())
  }, limit)
  let isOver = false
  const end: Callback = (...args) => {
    clearTimeout(timer)
    if (!isOver) callback(...args)
    isOver = true
  }
  return end
}

/**
 * Makes a connection prepare frequent statements, so that the server parses and plans them once and not every time, and
 * notices when its host no longer serves.
 */
function furnish(host: Host, connection: PoolConnection): Known {
  const query = connection.query.bind(connection) as Ask
  const execute = connection.execute.bind(connection) as Ask
  const its: Known = {usedAt: 0, plainly: query}
  const ask: Ask = (text, values, callback) => {
    its.usedAt = Date.now()
    const run = typeof text === 'string' && isCached(text) ? execute : query
    if (typeof callback !== 'function') return run(text, values)
    const noted: Callback = (error, ...rest) => {
      if (error) passOver(host, error)
      callback(error, ...rest)
    }
    return run(text, values, patient > 0 ? noted : within(longestMs, connection, noted))
  }
  Object.assign(connection, {query: ask})
  known.set(connection, its)
  return its
}

/** Calls back once the host has answered on this connection, if it has not done so lately. */
function ready(host: Host, connection: PoolConnection, callback: Callback): void {
  const its = known.get(connection) ?? furnish(host, connection)
  const rested = Date.now() - its.usedAt
  its.usedAt = Date.now()
  if (rested < restedMs) callback(null)
  else its.plainly('select 1', within(answerMs, connection, callback))
}

export function poolOver(pools: readonly Pool[]): MysqlPool {
  const hosts = pools.map((pool): Host => ({pool, awayUntil: 0}))
  return {
    getConnection(callback) {
      const now = Date.now()
      const order = [...hosts].sort((a, b) => Number(a.awayUntil > now) - Number(b.awayUntil > now))
      const ask = (at: number) => {
        const host = order[at]
        if (!host) return
        const failed = (error: unknown) => {
          passOver(host, error)
          if (hostIsAway(error) && at + 1 < order.length) ask(at + 1)
          else callback(error, undefined as never)
        }
        host.pool.getConnection((error, connection: PoolConnection) => {
          if (error) return failed(error)
          ready(host, connection, (error) => {
            if (!error) return callback(undefined, connection as unknown as MysqlPoolConnection)
            connection.destroy()
            failed(error)
          })
        })
      }
      ask(0)
    },
    end(callback) {
      Promise.all(hosts.map(({pool}) => pool.promise().end())).then(() => callback(undefined), callback)
    },
  }
}
