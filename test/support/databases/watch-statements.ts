// Lets tests observe every SQL statement that this thread runs on SQLite.
import {StatementSync} from 'node:sqlite'

type Listener = (sql: string, isRefused: boolean, values: readonly unknown[]) => void

/** Whether a request is being replayed as an unauthorised user. Statements during a replay are not the test's own. */
export const permissionReplayState = {isUnderWay: false}

const listeners = new Set<Listener>()
const texts = new WeakMap<StatementSync, string>()

// Hook into execution rather than `prepare`, because a prepared statement is reused by many tests.
for (const name of ['all', 'run', 'iterate'] as const) {
  const original = StatementSync.prototype[name]
  StatementSync.prototype[name] = function (this: StatementSync, ...values: unknown[]) {
    let isRefused = true
    try {
      const result = Reflect.apply(original, this, values)
      isRefused = false
      return result
    } finally {
      for (const listener of listeners) listener(textOf(this), isRefused, values)
    }
  }
}

const textOf = (statement: StatementSync) => texts.getOrInsertComputed(statement, () => statement.sourceSQL)

/**
 * Calls `listener` for every statement from now on.
 * @returns A function that stops the watching.
 */
export function watchSqlStatements(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const parseWrittenTableName = (sql: string): string | undefined =>
  /^(?:insert (?:or \w+ )?into|update|delete from) ["`]?(\w+)/.exec(sql)?.[1]
