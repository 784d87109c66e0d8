import test from 'ava'
import {expectedSchemaLines} from '#core'
import {housekeepingTables} from '#core/transaction.ts'
import {correctionRoutesByTable} from '../support/history/correctable.ts'
import {accessByRoute} from '../support/permissions/addresses.ts'

const tables = expectedSchemaLines().map((line) => line.split(' ')[0] ?? '')

test('every table of office records has a form to correct or withdraw its rows, or a documented reason for having none', (t) => {
  t.deepEqual(
    tables.filter((table) => !(table in correctionRoutesByTable || housekeepingTables.has(table))),
    [],
  )
})

test('every entry in the list of corrections refers to an existing table and existing forms', (t) => {
  const unknown = Object.entries(correctionRoutesByTable).flatMap(([table, way]) => [
    ...(tables.includes(table) ? [] : [table]),
    ...(Array.isArray(way) ? way.filter((path) => !(`POST ${path}` in accessByRoute)) : []),
  ])
  t.deepEqual(unknown, [])
})
