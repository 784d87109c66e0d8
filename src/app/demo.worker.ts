// Generates the example province in a worker thread, so that the progress page stays responsive.

import {parentPort, workerData} from 'node:worker_threads'
import {type Config, connectWithoutDiskSync, openDatabase} from '#core'
import {seedEmailAddresses, seedExampleProvince} from '#example'
import {startExampleClock} from './demo-clock.ts'
import {createDeps} from './deps.ts'
import {modules} from './modules.ts'
import {prepareDatabase} from './prepare.ts'

const config: Config = workerData
const deps = createDeps(config, modules, {db: openDatabase(config.databaseUrl, connectWithoutDiskSync)})
try {
  await startExampleClock(deps.db, deps.clock.today())
  await prepareDatabase(deps)
  await seedExampleProvince(deps, (step, at, of) => parentPort?.postMessage({step, at, of}))
  await seedEmailAddresses(deps)
} finally {
  await deps.db.destroy()
}
