// `npm start`: settings, database, migrations, jobs, the address; and a clean end.
import {readConfig} from '#core'
import {serve} from './app/serve.ts'
import {loadEnvironment, orExplain} from './app/start.ts'

await orExplain(async () => {
  await serve(readConfig(loadEnvironment()))
})
