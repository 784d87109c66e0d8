import test from 'ava'
import {migrate} from '#core'
import {assertFrozenContentMatchesSchemas} from '../support/releases/frozen-content.ts'
import {openReleasedDatabase} from '../support/releases/released.ts'
import {olderReleasedFormats} from '../support/releases/released-formats.ts'

for (const format of olderReleasedFormats)
  test.serial(
    `all stored document snapshots in a database of release format ${format} match their schemas after migration`,
    async (t) => {
      const db = await openReleasedDatabase(t, format)
      await migrate(db)
      await assertFrozenContentMatchesSchemas(t, db)
    },
  )
