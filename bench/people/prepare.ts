// Prepares a database, running in the source tree of the measured version: `prepare.ts <database url> [<folder>
// [<officials>]]`. It migrates the database and, with a folder, runs the nightly jobs. With a number of officials, it
// first creates the database from the example province.
import {copyFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {migrate, openDatabase} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {depsWithDatabase} from '../../test/support/app.ts'
import {loadPrebuiltExampleDatabase} from '../../test/support/example/example-image.ts'
import {exampleEncryptionKeys} from '../../test/support/example.ts'
import {copyOfficials} from '../copy-rows.ts'

const [url = '', folder, officials] = process.argv.slice(2)
if (officials) copyFileSync((await loadPrebuiltExampleDatabase('example')).file, url.slice('sqlite:'.length))
const deps = depsWithDatabase(openDatabase(url), {keys: exampleEncryptionKeys})
await migrate(deps.db)
if (officials) {
  const examples = await deps.db.selectFrom('official').select('id').execute()
  await copyOfficials(deps, Number(officials) - examples.length)
}
if (folder) {
  const secret = Object.entries(exampleEncryptionKeys).map(([name, key]) => `${name}=${key.toString('base64url')}\n`)
  writeFileSync(join(folder, 'secret'), secret.join(''), {mode: 0o600})
  await runComplianceCheck(deps, {full: true})
  for (const module of deps.modules) await module.start?.(deps)
  await runJobs(deps)
  for (const module of deps.modules) await module.stop?.(deps)
}
await deps.db.destroy()
