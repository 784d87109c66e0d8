import {join} from 'node:path'
import {type Config, readConfig} from '#core'
import {systemClock} from '#lib'
import {fingerprintOf, startAfresh} from './demo-copy.ts'
import {createDeps} from './deps.ts'
import {modules} from './modules.ts'
import {prepare} from './prepare.ts'
import {serve} from './serve.ts'
import {loadEnvironment, runOrExit} from './start.ts'

/** The legal day in the demo, unless `TODAY` says otherwise: within fiscal year 2570. */
const exampleDay = '2027-01-15'

await runOrExit(async () => {
  const input = loadEnvironment()
  const {DATABASE_URL: _own, SECRET_FILE: _secret, MIGRATION_DATABASE_URL: _owner, PROCESSES: _many, ...others} = input
  const configIn = (folder: string) =>
    readConfig({LOG_LEVEL: 'warn', TODAY: exampleDay, ...others, DATA_DIR: folder}, {demo: true})
  // a folder of its own inside the data folder, so that an office's own data are never overwritten
  const config = configIn(join(input.DATA_DIR || 'data', 'demo'))
  process.umask(0o077)
  const fingerprint = fingerprintOf(join(import.meta.dirname, '..', '..'), config.today ?? systemClock().today())
  await startAfresh(config.dataDir, fingerprint, (folder) => writeProvince(configIn(folder)))
  const url = await serve(config)
  process.stdout.write(`\nOpen ${url} and choose who you are.\n`)
})

async function writeProvince(config: Config): Promise<void> {
  process.stdout.write('Mukda: preparing the example province. Later starts skip this.\n')
  const {giveAddresses, writeExample} = await import('#example')
  const deps = createDeps(config, modules)
  await prepare(deps)
  await writeExample(deps, (name, at, of) => process.stdout.write(`  ${at}/${of} ${name}\n`))
  await giveAddresses(deps)
  await deps.db.destroy()
}
