// Measures what the invariants add to an import of 5,000 officials, and to a second import that changes every salary.

import {mkdtempSync, readFileSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {withDeps} from '#app/cli/command.ts'
import {findAllViolations, transact} from '#core'
import {writeWorkbook} from '#lib/sheets'
import {importOfficials, parseUnitsCsv, seedUnits} from '#modules/personnel'
import {changeSetting} from '#services/settings'
import {exampleUnits, generatedHeadings, generateOfficials} from './officials-generator.ts'
import {median, reportBenchmark, reportDuration} from './ratio.ts'

const count = 5000
const rounds = 5
const units = parseUnitsCsv(readFileSync(new URL('../src/modules/personnel/unit/units-mukdahan.csv', import.meta.url)))

const rows = generateOfficials(count, exampleUnits())
const salary = generatedHeadings.indexOf('เงินเดือน')
const raised = rows.map((row) => row.with(salary, String(Number(row[salary]) + 10)))
const workbooks = await Array.fromAsync([rows, raised], (each) =>
  writeWorkbook({sheet: 'บุคลากร', headings: generatedHeadings, rows: each}),
)

async function measureProcessorMs(act: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage()
  await act()
  const {user, system} = process.cpuUsage(before)
  return (user + system) / 1000
}

/** Returns the processor time of both imports, and of the nightly check, in a new embedded database. */
async function measure(isChecked: boolean): Promise<number[]> {
  const folder = mkdtempSync(join(tmpdir(), 'mukda-bench-'))
  Object.assign(process.env, {DATA_DIR: folder, DATABASE_URL: `sqlite:${join(folder, 'mukda.db')}`})
  try {
    return await withDeps(async (all, caller) => {
      const deps = isChecked ? all : {...all, invariants: []}
      await transact(deps, caller, (tx) => seedUnits(tx, units))
      const limit = {value: count, from: null, to: null, reason: 'benchmark', version: 0}
      await transact(deps, caller, (tx) => changeSetting(tx, 'imports.movedRows', limit))
      const imports = await Array.fromAsync(workbooks, (bytes) =>
        measureProcessorMs(async () => {
          const {created, changed} = await importOfficials(deps, caller, bytes, {alone: true})
          if (created + changed < 0.9 * count) throw new Error(`only ${created + changed} rows were imported`)
        }),
      )
      return [...imports, await measureProcessorMs(() => findAllViolations(all.db, all.invariants, all.clock.today()))]
    })
  } finally {
    rmSync(folder, {recursive: true})
  }
}

await measure(true)
const runs: [number[], number[]][] = []
for (let round = 0; round < rounds; round++) runs.push([await measure(true), await measure(false)])
const medianOf = (side: 0 | 1, at: number) => median(runs.map((run) => run[side][at] ?? Number.NaN))
for (const [at, name] of ['a first import', 'an import of changed salaries'].entries()) {
  const detail = `${Math.round(medianOf(0, at))} ms against ${Math.round(medianOf(1, at))} ms of processor time`
  const ratio = medianOf(0, at) / medianOf(1, at)
  reportBenchmark({name: `${name}, with and without invariants`, ratio, limit: 1.1, atLeast: false, detail})
}
reportDuration('the nightly check of 5,000 officials', medianOf(0, 2))
