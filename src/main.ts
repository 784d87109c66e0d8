// `npm start`: settings, database, migrations, jobs, the address; and a clean end.
import {readConfig} from '#core'
import {folderTroubles} from '#services/health'
import {serve} from './app/serve.ts'
import {loadEnvironment, runOrExit} from './app/start.ts'

await runOrExit(async () => {
  const config = readConfig(loadEnvironment())
  // only a warning, because a backup disk that is away must not close the office
  for (const line of await folderTroubles(config, 'en')) process.stderr.write(`Mukda: ${line}\n`)
  await serve(config)
})
