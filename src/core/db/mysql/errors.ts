// Which errors of a server concern one host only, and waiting for a cluster to get over them.
import {setTimeout as pause} from 'node:timers/promises'

/** Errors that mean this host cannot serve now and the next one should be tried. */
const elsewhere =
  /^(ECONNREFUSED|ECONNRESET|EPIPE|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|ENOTFOUND|ENOENT|PROTOCOL_CONNECTION_LOST|ER_CON_COUNT_ERROR|ER_UNKNOWN_COM_ERROR|ER_SERVER_SHUTDOWN|ER_CLIENT_INTERACTION_TIMEOUT|HANDSHAKE_SSL_ERROR|HANDSHAKE_NO_SSL_SUPPORT)$/

const connectionKilled = 1927

type Fault = {code?: string; errno?: number; message?: string}

export const hostIsAway = (error: unknown): boolean => {
  const {code, errno, message} = (error ?? {}) as Fault
  return elsewhere.test(String(code)) || errno === connectionKilled || (message?.endsWith('in closed state') ?? false)
}

export const noAnswer = (message = 'the database does not answer', cause?: unknown) =>
  Object.assign(new Error(message, {cause}), {code: 'ETIMEDOUT'})

const urls = 'DATABASE_URL and MIGRATION_DATABASE_URL'

const advice: Record<string, string> = {
  HANDSHAKE_SSL_ERROR: `Its certificate must be valid and name this host; that check cannot be switched off. For an authority of your own, add ssl-ca=FILE to ${urls}`,
  HANDSHAKE_NO_SSL_SUPPORT: `Give the server a certificate (ssl_cert, ssl_key), or take the options for TLS out of ${urls}`,
  ER_SECURE_TRANSPORT_REQUIRED: `Add ssl=true or ssl-ca=FILE to ${urls}`,
  // this is also how a server refuses a user who must come with TLS
  ER_ACCESS_DENIED_ERROR: `Check user and password in ${urls}. If the server demands TLS, they need ssl=true or ssl-ca=FILE`,
}

/** Adds the host and what to do to an error in connecting. */
export function withAdvice(error: unknown, host: string): unknown {
  const {code = '', message = ''} = error as Fault
  if (!advice[code]) return error
  const reason = message.replace(/(; if the root CA.*|[.\s]+)$/, '')
  return Object.assign(new Error(`no connection to the database at ${host}: ${reason}. ${advice[code]}`), {code})
}

/** What a node says when it has lost against another one, or has lost the others. */
const outvoted = /^ER_(LOCK_DEADLOCK|ERROR_DURING_COMMIT|QUERY_INTERRUPTED)$/

const passing = new WeakSet<object>()

/** Notes an error of a cluster's node, if another try can succeed. */
export function notePassing(error: unknown, isFirstStatement = false): void {
  const {code = ''} = error as Fault
  // this is also how a node says that it could not catch up with the others
  const isBehind = isFirstStatement && code === 'ER_LOCK_WAIT_TIMEOUT'
  if (hostIsAway(error) || outvoted.test(code) || isBehind) passing.add(error as object)
}

/** A cluster takes some six seconds to give up a silent node. */
export const failoverMs = 20_000

/** Runs `act` again while a cluster gets over a failure. With a single server it runs once. */
export async function outlastFailure<T>(act: () => Promise<T>): Promise<T> {
  let until: number | undefined
  for (let attempt = 1; ; attempt++) {
    try {
      return await act()
    } catch (error) {
      until ??= Date.now() + failoverMs
      // the note is used up, so that a caller further out does not wait all over again
      if (!passing.delete(error as object) || Date.now() > until) throw error
      await pause(Math.min(2 ** attempt * 5, 300) * Math.random())
    }
  }
}
