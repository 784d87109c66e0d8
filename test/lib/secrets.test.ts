import {randomBytes} from 'node:crypto'
import {readFileSync, statSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test from 'ava'
import {blindIndex, decryptFieldText, encryptFieldText, readKeys} from '#lib'
import {isWindows, tempFolder} from '../support/system/folder.ts'

test('the key file is created once, is readable only by its owner, and gives the same keys when read again', (t) => {
  const folder = tempFolder(t)
  const file = join(folder, 'own', 'secret')
  const made = readKeys(file)
  if (!isWindows) t.is(statSync(file).mode & 0o777, 0o600)
  t.deepEqual(readKeys(file), made)
  writeFileSync(file, readFileSync(file, 'utf8').slice(10))
  t.throws(() => readKeys(file), {message: /put back the file/})
})

test('an encrypted value decrypts only with the same key and field name, and only if it is unaltered', (t) => {
  const key = {field: randomBytes(32)}
  const sealed = encryptFieldText(key, 'official.nationalId', '1234567890121')
  t.is(decryptFieldText(key, 'official.nationalId', sealed), '1234567890121')
  t.not(encryptFieldText(key, 'official.nationalId', '1234567890121'), sealed)
  t.throws(() => decryptFieldText(key, 'official.phone', sealed))
  t.throws(() => decryptFieldText({field: randomBytes(32)}, 'official.nationalId', sealed))
  const altered = `${sealed.slice(0, -6)}${sealed.at(-6) === 'A' ? 'B' : 'A'}${sealed.slice(-5)}`
  t.throws(() => decryptFieldText(key, 'official.nationalId', altered))
})

test('a blind index is deterministic, and depends on both the key and the field name', (t) => {
  const index = randomBytes(32)
  t.is(blindIndex({index}, 'id', '1'), blindIndex({index}, 'id', '1'))
  t.not(blindIndex({index}, 'id', '1'), blindIndex({index}, 'other', '1'))
  t.not(blindIndex({index}, 'id', '1'), blindIndex({index: randomBytes(32)}, 'id', '1'))
})
