import {readFileSync} from 'node:fs'
import test from 'ava'
import {addresses} from './support/addresses.ts'
import {auditWaysBack} from './support/ways-back/audit.ts'
import {committeeWaysBack} from './support/ways-back/committee.ts'
import {controlWaysBack} from './support/ways-back/control.ts'
import {performanceWaysBack} from './support/ways-back/performance.ts'
import {qualityWaysBack} from './support/ways-back/quality.ts'

const ways = Object.entries({
  ...auditWaysBack,
  ...committeeWaysBack,
  ...controlWaysBack,
  ...performanceWaysBack,
  ...qualityWaysBack,
})

test('each listed way back names a table, and forms that exist', (t) => {
  const tables = readFileSync('migrations/tables.txt', 'utf8').match(/^\w+/gm) as string[]
  const unknown = ways.flatMap(([table, way]) => [
    ...(tables.includes(table) ? [] : [table]),
    ...(Array.isArray(way) ? way.filter((path) => !(`POST ${path}` in addresses)) : []),
  ])
  t.deepEqual(unknown, [])
})
