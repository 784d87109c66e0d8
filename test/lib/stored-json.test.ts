import {once} from 'node:events'
import test from 'ava'
import {z} from 'zod'
import {createImmutableJsonReader, type Json, readJson} from '#lib'

const createReader = () => createImmutableJsonReader('letter', z.object({subject: z.string(), pages: z.number()}))

test('a JSON column is read as its declared type, and a null column as null', (t) => {
  const rows: {months: Json<number[]> | null}[] = [{months: '[10,11]'}, {months: null}]
  const months: (number[] | null)[] = rows.map((row) => readJson(row.months))
  t.deepEqual(months, [[10, 11], null])
})

test('parsing a stored JSON snapshot preserves unknown fields and the order of the fields', (t) => {
  const json = '{"pages":2,"formerField":true,"subject":"Audit"}'
  t.is(JSON.stringify(createReader()(json)), json)
})

test('in the test environment, parsing a stored JSON snapshot that does not match its schema throws', (t) => {
  t.throws(() => createReader()('{"subject":"Audit"}'), {message: /letter .* at pages$/})
})

test('in production, a stored JSON snapshot that does not match its schema is returned anyway, with a warning that contains none of its values', async (t) => {
  const json = '{"subject":"Audit","pages":"secret"}'
  const warned = once(process, 'warning')
  process.env.NODE_ENV = 'production'
  try {
    t.is(JSON.stringify(createReader()(json)), json)
  } finally {
    process.env.NODE_ENV = 'test'
  }
  const [warning] = await warned
  t.is(warning.message, 'The stored letter does not match its schema at pages')
})
