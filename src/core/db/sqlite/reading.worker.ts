// Answers the questions of `readingThread` on a connection of its own.
import {flushCompileCache} from 'node:module'
import {DatabaseSync, type StatementSync} from 'node:sqlite'
import {parentPort, workerData} from 'node:worker_threads'
import type {Answer, Failure, Question} from './reading-thread.ts'

// a thread is ended from outside, so it would take the types from this file anew each time
flushCompileCache()

const db = new DatabaseSync(String(workerData), {timeout: 1000, returnArrays: true})
db.exec('PRAGMA query_only = ON')

function answer({text, values}: Question): Answer | Failure {
  const begun = performance.now()
  let prepared: (StatementSync & Partial<Disposable>) | undefined
  try {
    prepared = db.prepare(text)
    return {rows: prepared.all(...(values as never[])) as unknown as unknown[][], ms: performance.now() - begun}
  } catch (error) {
    return {failure: {...(error as object), message: (error as Error).message}}
  } finally {
    // Node.js 24 cannot close a statement
    prepared?.[Symbol.dispose]?.()
  }
}

parentPort?.on('message', (question: Question) => parentPort?.postMessage(answer(question)))
