import test from 'ava'
import {emptyDatabaseUrl, onceOf} from '../support/database.ts'
import {createInstallation, declareRollbackTest} from '../support/releases/installation.ts'
import {lastReleasedFormat} from '../support/releases/released-formats.ts'

declareRollbackTest(test, lastReleasedFormat)

onceOf(test)('an empty database is migrated without a pre-upgrade backup', async (t) => {
  const {run, copies} = createInstallation(t, await emptyDatabaseUrl())
  t.like(await run(['trail', 'verify']), {code: 0, err: 'Creating the tables for a new database.\n'})
  t.deepEqual(copies(), [])
})
