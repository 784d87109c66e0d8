// Runs the Mukda server on `DATABASE_URL` as a benchmark's child process, until the parent tells it to stop.
import {randomBytes} from 'node:crypto'
import type {AddressInfo} from 'node:net'
import {pino} from 'pino'
import {createApp} from '#app/app.ts'
import {createDeps} from '#app/deps.ts'
import {modules} from '#app/modules.ts'
import {readConfig} from '#core'
import {enableEarlyGarbageCollection} from '#lib'

const {createServer} = process.getBuiltinModule('node:http')

const keys = {field: randomBytes(32), index: randomBytes(32), file: randomBytes(32)}
const deps = createDeps(readConfig({...process.env, LOG_LEVEL: 'info'}, {demo: false}), modules, {
  keys,
  log: pino({level: 'error'}),
})
const server = createServer(createApp(deps).callback())
server.keepAliveTimeout = 60_000
enableEarlyGarbageCollection()
server.listen(0, '127.0.0.1', () => process.send?.({port: (server.address() as AddressInfo).port}))
// Exits when the parent process has ended.
process.on('disconnect', () => process.exit())
process.on('message', (message) => {
  if (message === 'memory') process.send?.({rss: process.memoryUsage.rss()})
  else if (message === 'processor') process.send?.(process.cpuUsage())
  else process.exit(0)
})
