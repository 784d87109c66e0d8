// The entry point of `npm start`: reads the configuration, migrates the database, starts the jobs and the server, and
// shuts down cleanly.
import {readConfig} from '#core'
import {listFolderProblems} from '#services/health'
import {exitOnUncaughtError} from './app/log.ts'
import {serve} from './app/serve.ts'
import {loadEnvironment, runOrExit} from './app/start.ts'

exitOnUncaughtError()
await runOrExit(async () => {
  const config = readConfig(loadEnvironment())
  // Folder problems are only warnings, because a missing backup disk must not stop the server from starting.
  for (const line of await listFolderProblems(config, 'en')) process.stderr.write(`Mukda: ${line}\n`)
  await serve(config)
})
