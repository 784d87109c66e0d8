// What must hold of all tests together. It runs after them, because it reads their records.
import test from 'ava'
import {openAcrossAgencies, refusedByField} from './support/across-agencies.ts'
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

test('the forms that agencies use have refused the same role in another agency, and every exception is an address', (t) => {
  const forms = [...new Set(readRecords('agency-guarded'))].filter((address) => address.startsWith('POST'))
  t.true(forms.length >= 80, `Only ${forms.length} forms were tried.`)
  const areas = [
    ...['accounts', 'agreements', 'appraisals', 'assignments', 'audits', 'compliance', 'damrongtham', 'decisions'],
    ...['duties/control', 'duties/development', 'duties/items', 'indicators'],
    ...['personnel/imports', 'personnel/leave', 'personnel/liaison', 'personnel/officials', 'personnel/positions'],
  ]
  t.deepEqual(
    areas.filter((area) => !forms.some((address) => address.startsWith(`POST /${area}/`))),
    [],
  )
  t.deepEqual(
    [...openAcrossAgencies, ...refusedByField].filter((address) => !addresses[address]),
    [],
  )
})
