// `npm run bench` runs every measurement, one after another. Each prints what it found and the limit.
import {spawnSync} from 'node:child_process'
import {join} from 'node:path'

const measures = [
  'start',
  'people',
  'pages',
  'today',
  'digests',
  'officials-list',
  'staff-lists',
  'dockets',
  'matters',
  'change',
  'seals',
  'compliance',
  'import',
  'ledger',
  'schedule',
  'pack',
  'salary',
  'report-flood',
  'mail',
  'search',
]

for (const measure of measures) {
  process.stdout.write(`\n── ${measure}\n`)
  const {status} = spawnSync(process.execPath, [join(import.meta.dirname, `${measure}.ts`)], {stdio: 'inherit'})
  if (status !== 0) process.exitCode = 1
}
