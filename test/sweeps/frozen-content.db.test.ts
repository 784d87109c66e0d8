import test from 'ava'
import {migrate} from '#core'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {assertFrozenContentMatchesSchemas} from '../support/releases/frozen-content.ts'
import {openReleasedDatabase} from '../support/releases/released.ts'
import {lastReleasedFormat} from '../support/releases/released-formats.ts'

test.serial(
  'all stored document snapshots in a database of the last released format match their schemas after migration',
  async (t) => {
    const db = await openReleasedDatabase(t, lastReleasedFormat)
    await migrate(db)
    await assertFrozenContentMatchesSchemas(t, db)
  },
)

test.serial('all stored document snapshots in the example province match their schemas', async (t) => {
  t.timeout(300_000)
  const {db} = await createSeededTestDeps(t, exampleProvince)
  await assertFrozenContentMatchesSchemas(t, db)
})
