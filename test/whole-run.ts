// What must hold of all tests together. It runs after them, because it reads their records.
import test from 'ava'
import {addresses} from './support/addresses.ts'
import {correctedBy} from './support/correctable.ts'
import {readRecords} from './support/records.ts'
import {isReplayed} from './support/replay.ts'

const writes = readRecords('forms')

test('every form has refused those who may not send it, and taken the same input from somebody who may', (t) => {
  const guarded = new Set(readRecords('guarded'))
  const forms = Object.keys(addresses).filter((address) => address.startsWith('POST') && isReplayed(address))
  t.true(forms.length > 800)
  t.deepEqual(
    forms.filter((address) => !guarded.has(address)),
    [],
  )
})

test('for every table, a test has sent one of its corrections, and the form has written that table', (t) => {
  const unproven = Object.entries(correctedBy).flatMap(([table, way]) => {
    if (!Array.isArray(way)) return []
    const listed = new RegExp(`^(${way.join('|').replace(/:\w+/g, '[^/]+')})$`)
    return writes.some(({path, tables}) => tables.includes(table) && listed.test(path)) ? [] : table
  })
  t.deepEqual(unproven, [])
})
