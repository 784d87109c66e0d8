import {rmSync} from 'node:fs'
import {join} from 'node:path'
import {readConfig} from '#core'
import {giveAddresses, writeExample} from '#example'
import {serve} from './serve.ts'
import {loadEnvironment, runOrExit} from './start.ts'

/** The legal day in the demo, unless `TODAY` says otherwise: within fiscal year 2570. */
const exampleDay = '2027-01-15'

await runOrExit(async () => {
  const input = loadEnvironment()
  // a folder of its own inside the data folder, so that an office's own data are never overwritten
  const folder = join(input.DATA_DIR || 'data', 'demo')
  const {DATABASE_URL: _own, SECRET_FILE: _secret, MIGRATION_DATABASE_URL: _owner, ...others} = input
  const config = readConfig({LOG_LEVEL: 'warn', TODAY: exampleDay, ...others, DATA_DIR: folder}, {demo: true})
  for (const file of ['mukda.db', 'mukda.db-wal', 'mukda.db-shm', 'secret'])
    rmSync(join(config.dataDir, file), {force: true})
  const url = await serve(config, async (deps) => {
    process.stdout.write('Mukda: preparing the example province ...\n')
    await writeExample(deps)
    await giveAddresses(deps)
  })
  process.stdout.write(`\nOpen ${url} and choose who you are.\n`)
})
