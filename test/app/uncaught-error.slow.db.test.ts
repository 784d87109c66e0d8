// Each long-running entry point is started with a preloaded module that fails when the test asks for it.
import {fork} from 'node:child_process'
import {once} from 'node:events'
import {writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {text} from 'node:stream/consumers'
import {pathToFileURL} from 'node:url'
import test, {type ExecutionContext} from 'ava'
import {readConfig} from '#core'
import {freshDatabaseUrl, onceOf} from '../support/database.ts'
import {tempFolder} from '../support/system/folder.ts'

const testOnce = onceOf(test)

/** It adds no listener for messages, because the first listener would take the configuration that a worker waits for. */
const failOnRequest = `process.stdin.on('data', (bytes) => {
  const how = String(bytes)
  const error = Object.assign(new Error('unexpected'), {sql: 'select witness', sqlMessage: 'witness'})
  if (how === 'throw') throw error
  if (how === 'reject') Promise.reject(error)
  if (how === 'rejectWithNull') Promise.reject(null)
})`

function startEntry(t: ExecutionContext, file: string, env: NodeJS.ProcessEnv = {}) {
  const preload = join(tempFolder(t), 'fail.mjs')
  writeFileSync(preload, failOnRequest)
  const execArgv = ['--import=./src/quick-start.js', `--import=${pathToFileURL(preload)}`]
  const child = fork(pathToFileURL(file), {
    execArgv,
    env: {...process.env, DATA_DIR: tempFolder(t), PORT: '0', PROCESSES: '1', LOG_LEVEL: 'silent', ...env},
    serialization: 'advanced',
    silent: true,
  })
  t.teardown(() => void child.kill('SIGKILL'))
  let output = ''
  const printed = new Promise((resolve) =>
    child.stdout?.on('data', (chunk) => {
      output += chunk
      resolve(null)
    }),
  )
  const ended = Promise.all([once(child, 'close'), child.stderr && text(child.stderr)])

  /** Makes the process fail, and returns its exit status, its last log line and all that it printed. */
  async function fail(how: string) {
    child.stdin?.write(how)
    const [[status], errors] = await ended
    const line = output.split('\n').findLast((each) => each.startsWith('{'))
    return {status, logged: JSON.parse(line ?? '{}'), all: output + errors}
  }
  return {child, printed, fail}
}

testOnce('the server logs an uncaught error without its SQL statement, and exits with 1', async (t) => {
  const server = startEntry(t, 'src/main.ts', {DATABASE_URL: await freshDatabaseUrl()})
  await server.printed
  const {status, logged, all} = await server.fail('throw')
  t.like({status, logged}, {status: 1, logged: {level: 60, msg: 'uncaught error', err: {message: 'unexpected'}}})
  t.regex(logged.err.stack, /\n +at /)
  t.notRegex(all, /witness/)
})

testOnce('a worker process logs an unhandled rejection, and exits with 1', async (t) => {
  const worker = startEntry(t, 'src/app/serve.worker.ts')
  worker.child.send(readConfig({DATA_DIR: tempFolder(t), DATABASE_URL: await freshDatabaseUrl(), LOG_LEVEL: 'silent'}))
  await once(worker.child, 'message')
  t.like(await worker.fail('reject'), {status: 1, logged: {msg: 'unhandled rejection', err: {message: 'unexpected'}}})
})

testOnce('the demo logs a rejection whose reason is not an error, and exits with 1', async (t) => {
  const demo = startEntry(t, 'src/demo.ts')
  await demo.printed
  t.like(await demo.fail('rejectWithNull'), {status: 1, logged: {msg: 'unhandled rejection', err: {message: 'null'}}})
})
