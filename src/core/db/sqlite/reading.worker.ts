// The worker behind `createQueryWorkerClient`. It runs queries on its own read-only connection.
import {flushCompileCache} from 'node:module'
import {DatabaseSync, type StatementSync} from 'node:sqlite'
import {parentPort, workerData} from 'node:worker_threads'
import type {WorkerQuery, WorkerQueryFailure, WorkerQueryResult} from './reading-thread.ts'

// Save the compile cache now. The thread is terminated from outside, so Node.js would otherwise strip this file's types
// again at every start.
flushCompileCache()

const db = new DatabaseSync(String(workerData), {timeout: 1000, returnArrays: true})
db.exec('PRAGMA query_only = ON')

function runQuery({text, values}: WorkerQuery): WorkerQueryResult | WorkerQueryFailure {
  const begun = performance.now()
  let prepared: (StatementSync & Partial<Disposable>) | undefined
  try {
    prepared = db.prepare(text)
    return {rows: prepared.all(...(values as never[])) as unknown as unknown[][], ms: performance.now() - begun}
  } catch (error) {
    return {failure: {...(error as object), message: (error as Error).message}}
  } finally {
    // Node.js 26.0 cannot close a statement, so the call is optional.
    prepared?.[Symbol.dispose]?.()
  }
}

parentPort?.on('message', (question: WorkerQuery) => parentPort?.postMessage(runQuery(question)))
