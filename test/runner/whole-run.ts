// Coverage checks across the whole test run. They run after all other tests, because they read the records that those
// tests write.
import test from 'ava'
import {correctionRoutesByTable} from '../support/history/correctable.ts'
import {routesOpenAcrossAgencies, routesValidatingAgencyInForm} from '../support/permissions/across-agencies.ts'
import {accessByRoute} from '../support/permissions/addresses.ts'
import {isReplayedAsUnauthorisedUser} from '../support/permissions/replay.ts'
import {readRunRecords} from './records.ts'

const writes = readRunRecords('forms')

test('during the test run, every form rejected unauthorised users and accepted the same input from an authorised user', (t) => {
  const guarded = new Set(readRunRecords('guarded'))
  const forms = Object.keys(accessByRoute).filter(
    (address) => address.startsWith('POST') && isReplayedAsUnauthorisedUser(address),
  )
  t.true(forms.length > 800)
  t.deepEqual(
    forms.filter((address) => !guarded.has(address)),
    [],
  )
})

test('for every correctable table, some test submitted one of its correction forms, and that form wrote to the table', (t) => {
  const unproven = Object.entries(correctionRoutesByTable).flatMap(([table, way]) => {
    if (!Array.isArray(way)) return []
    const listed = new RegExp(`^(${way.join('|').replace(/:\w+/g, '[^/]+')})$`)
    return writes.some(({path, tables}) => tables.includes(table) && listed.test(path)) ? [] : table
  })
  t.deepEqual(unproven, [])
})

test('during the test run, agency forms rejected users with the same role from another agency, and every route exempt from this check exists', (t) => {
  const forms = [...new Set(readRunRecords('agency-guarded'))].filter((address) => address.startsWith('POST'))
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
    [...routesOpenAcrossAgencies, ...routesValidatingAgencyInForm].filter((address) => !accessByRoute[address]),
    [],
  )
})
