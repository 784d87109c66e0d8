// A process that answers the requests which the main one passes on. Jobs, mail and sealing stay with the main process.

import {once} from 'node:events'
import type {AddressInfo} from 'node:net'
import {awaitPendingAccessLogWrites, type Config} from '#core'
import {enableEarlyGarbageCollection} from '#lib'
import {loadBuiltInRuleCatalogue} from '#modules/compliance'
import {startTrustedTimePolling} from '#services/health'
import {createApp} from './app.ts'
import {createDeps} from './deps.ts'
import {exitOnUncaughtError} from './log.ts'
import {modules} from './modules.ts'
import {warmUp} from './warm-up.ts'

const {createServer} = process.getBuiltinModule('node:http')

exitOnUncaughtError()
// Ignore the signals that Ctrl+C and systemd send to all processes. A worker exits when its IPC channel closes, which
// also happens if the main process is killed.
for (const signal of ['SIGTERM', 'SIGINT']) process.on(signal, () => {})
if (!process.connected) process.exit(0)
const disconnected = once(process, 'disconnect')
void disconnected.then(() => setTimeout(() => process.exit(1), 10_000))

const [config] = (await once(process, 'message')) as [Config]
const deps = createDeps({...config, metricsToken: null, trustedProxies: ['127.0.0.1']}, modules)
const stopWatching = await startTrustedTimePolling(deps)
const started = modules.filter(({name}) => name !== 'mail' && name !== 'seals')
for (const module of started) await module.start?.(deps)
loadBuiltInRuleCatalogue(deps)
// Timeouts are disabled here, because the main process enforces them.
const server = createServer({requestTimeout: 0, keepAliveTimeout: 0}, createApp(deps, {shedsLoad: true}).callback())
await once(server.listen(0, '127.0.0.1'), 'listening')
enableEarlyGarbageCollection()
if (process.connected) process.send?.((server.address() as AddressInfo).port)
warmUp(deps).catch((err) => process.connected && deps.log.error({err}, 'warm-up'))

await disconnected
server.close()
await stopWatching()
await awaitPendingAccessLogWrites()
for (const module of started) await module.stop?.(deps)
await deps.db.destroy()
process.exit(0)
