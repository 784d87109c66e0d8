// A child process for testing a crash in the middle of a transaction. It applies the personnel orders due today, prints
// a line just before the commit, and then hangs until it is killed.

import {openDatabase} from '#core'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import type {JobRun} from '#services/jobs'
import {depsWithDatabase} from '../../app.ts'
import {consoleCaller} from '../../console.ts'

const deps = depsWithDatabase(openDatabase(process.argv[2] ?? ''))
const stops = {
  async listen() {
    process.stdout.write('before the commit\n')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  },
}
const run = {caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun
await applyOrders({...deps, listeners: [...deps.listeners, stops]}, run)
