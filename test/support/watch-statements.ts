// Shows tests every statement that this thread runs on the embedded database.
import {StatementSync} from 'node:sqlite'

type Listener = (sql: string, isRefused: boolean, values: readonly unknown[]) => void

/** While an intruder's request is under way, the statements are not the test's own. */
export const replayState = {isUnderWay: false}

const listeners = new Set<Listener>()
const texts = new WeakMap<StatementSync, string>()

// not at `prepare`, because a prepared statement serves many tests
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

/** @returns the function that ends the watch */
export function watchStatements(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const writtenTable = (sql: string): string | undefined =>
  /^(?:insert (?:or \w+ )?into|update|delete from) ["`]?(\w+)/.exec(sql)?.[1]
