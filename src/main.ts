// `npm start`: settings, database, migrations, jobs, the address; and a clean end.
import {readConfig} from '#core'
import {serve} from './app/serve.ts'
import {loadEnvironment, runOrExit} from './app/start.ts'

await runOrExit(async () => {
  await serve(readConfig(loadEnvironment()))
})
