// The structured log, and the handler that writes a process's last error to it.
import {type DestinationStream, destination, type Logger, pino, stdSerializers} from 'pino'

/** Creates a log that writes one line of JSON for each entry, by default to standard output. */
export const createLog = (level: string, stream?: DestinationStream): Logger =>
  pino({level, serializers: {err: withoutStatement}}, stream)

/** Serialises an error without its SQL statement and values, so that names and ids are not logged. */
function withoutStatement(error: Error) {
  const {
    sql: _sql,
    sqlMessage: _message,
    ...serialised
  } = stdSerializers.err(error) as unknown as Record<string, unknown>
  return serialised
}

/**
 * Makes an uncaught error or unhandled rejection end the process with status 1, after one line in the log. Node's own
 * report is not JSON, and prints every property of the error, including an SQL statement with its values.
 */
export function exitOnUncaughtError(): void {
  const logAndExit = (message: string) => (thrown: unknown) => {
    try {
      const err = thrown instanceof Error ? thrown : new Error(String(thrown))
      // The line is written synchronously and whatever `LOG_LEVEL` says, because nothing else explains the exit.
      createLog('fatal', destination({sync: true})).fatal({err}, message)
    } finally {
      process.exit(1)
    }
  }
  process.on('uncaughtException', logAndExit('uncaught error'))
  process.on('unhandledRejection', logAndExit('unhandled rejection'))
}
