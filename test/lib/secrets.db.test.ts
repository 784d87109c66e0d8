import {randomBytes} from 'node:crypto'
import test from 'ava'
import {registerOrVerifyKeys} from '#core'
import {freshDatabase} from '../support/database.ts'

test('the encryption key check fails if the keys differ from those first used with the database', async (t) => {
  const db = await freshDatabase(t)
  const keys = () => ({field: randomBytes(32), index: randomBytes(32), file: randomBytes(32)})
  const own = keys()
  await registerOrVerifyKeys(db, own, 'secret')
  await t.notThrowsAsync(registerOrVerifyKeys(db, own, 'secret'))
  await t.throwsAsync(registerOrVerifyKeys(db, keys(), 'secret'), {message: /holds other keys/})
})
