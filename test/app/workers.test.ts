import test from 'ava'
import {readConfig} from '#core'

test('PROCESSES defaults to 1, and a higher value requires a database server', (t) => {
  const DATABASE_URL = 'mysql://127.0.0.1/mukda'
  t.is(readConfig({DATABASE_URL}).processes, 1)
  t.is(readConfig({DATABASE_URL, PROCESSES: '3'}).processes, 3)
  t.is(readConfig({}).processes, 1)
  t.throws(() => readConfig({PROCESSES: '2'}), {message: /needs MariaDB/})
  t.throws(() => readConfig({DATABASE_URL, PROCESSES: '0'}), {message: /PROCESSES="0"/})
})
