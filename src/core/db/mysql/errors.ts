// Classifies the database errors that affect only one host, and retries while a cluster recovers from them.
import {setTimeout as pause} from 'node:timers/promises'

/** Errors that mean this host cannot serve now and the next one should be tried. */
const hostUnavailableCodes =
  /^(ECONNREFUSED|ECONNRESET|EPIPE|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|ENOTFOUND|ENOENT|PROTOCOL_CONNECTION_LOST|ER_CON_COUNT_ERROR|ER_UNKNOWN_COM_ERROR|ER_SERVER_SHUTDOWN|ER_CLIENT_INTERACTION_TIMEOUT|HANDSHAKE_SSL_ERROR|HANDSHAKE_NO_SSL_SUPPORT)$/

const connectionKilled = 1927

type Fault = {code?: string; errno?: number; message?: string}

export const isHostUnavailableError = (error: unknown): boolean => {
  const {code, errno, message} = (error ?? {}) as Fault
  return (
    hostUnavailableCodes.test(String(code)) ||
    errno === connectionKilled ||
    (message?.endsWith('in closed state') ?? false)
  )
}

export const databaseTimeoutError = (message = 'the database does not answer', cause?: unknown) =>
  Object.assign(new Error(message, {cause}), {code: 'ETIMEDOUT'})

/** All connections to the host stayed in use for too long. */
export class PoolTimeoutError extends Error {
  readonly code = 'POOL_TIMEOUT'
  override message = 'no connection to the database became free'
}

const urls = 'DATABASE_URL and MIGRATION_DATABASE_URL'

const advice: Record<string, string> = {
  HANDSHAKE_SSL_ERROR: `Its certificate must be valid and name this host; that check cannot be switched off. For an authority of your own, add ssl-ca=FILE to ${urls}`,
  HANDSHAKE_NO_SSL_SUPPORT: `Give the server a certificate (ssl_cert, ssl_key), or take the options for TLS out of ${urls}`,
  ER_SECURE_TRANSPORT_REQUIRED: `Add ssl=true or ssl-ca=FILE to ${urls}`,
  // A server also returns this error when a user who requires TLS connects without it.
  ER_ACCESS_DENIED_ERROR: `Check user and password in ${urls}. If the server demands TLS, they need ssl=true or ssl-ca=FILE`,
}

/** Adds the host name and troubleshooting advice to a connection error. */
export function withConnectionAdvice(error: unknown, host: string): unknown {
  const {code = '', message = ''} = error as Fault
  if (!advice[code]) return error
  const reason = message.replace(/(; if the root CA.*|[.\s]+)$/, '')
  return Object.assign(new Error(`no connection to the database at ${host}: ${reason}. ${advice[code]}`), {code})
}

/** Error codes of a cluster node that lost a write conflict with another node, or lost contact with the cluster. */
const clusterConflictCodes = /^ER_(LOCK_DEADLOCK|ERROR_DURING_COMMIT|QUERY_INTERRUPTED)$/

const transientErrors = new WeakSet<object>()

/** Marks a cluster node's error as transient if a retry can succeed. */
export function markIfTransient(error: unknown, isFirstStatement = false): void {
  const {code = ''} = error as Fault
  // A lock timeout on the first statement means that the node could not catch up with the cluster.
  const isBehind = isFirstStatement && code === 'ER_LOCK_WAIT_TIMEOUT'
  if (isHostUnavailableError(error) || clusterConflictCodes.test(code) || isBehind) transientErrors.add(error as object)
}

/** How long to retry during a failover. A cluster takes about six seconds to evict an unresponsive node. */
export const failoverRetryTimeoutMs = 20_000

/** Retries `act` while a cluster recovers from a failure. With a single server, `act` runs only once. */
export async function retryDuringFailover<T>(act: () => Promise<T>): Promise<T> {
  let until: number | undefined
  for (let attempt = 1; ; attempt++) {
    try {
      return await act()
    } catch (error) {
      until ??= Date.now() + failoverRetryTimeoutMs
      // Remove the transient mark, so that an outer retry loop does not repeat the whole wait.
      if (!transientErrors.delete(error as object) || Date.now() > until) throw error
      await pause(Math.min(2 ** attempt * 5, 300) * Math.random())
    }
  }
}
