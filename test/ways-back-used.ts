// Runs after all tests on the embedded database, because it reads what their forms wrote.
import test from 'ava'
import {ways} from './support/all-ways-back.ts'
import {readFormWrites} from './support/form-writes.ts'

const writes = readFormWrites(String(process.env.TEST_FORM_WRITES))

test('for every table, a test has sent one of its ways back, and the form has written that table', (t) => {
  const unproven = Object.entries(ways).flatMap(([table, way]) => {
    if (!Array.isArray(way)) return []
    const listed = new RegExp(`^(${way.join('|').replace(/:\w+/g, '[^/]+')})$`)
    return writes.some(({path, tables}) => tables.includes(table) && listed.test(path)) ? [] : table
  })
  t.deepEqual(unproven, [])
})
