// The two offices that are compared. They take some minutes to build, and are kept in the temporary folder.
import {execFileSync} from 'node:child_process'
import {cpSync, existsSync, renameSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {readKeys} from '#lib'
import {addDays, dayInFiscalYear} from '../../test/tools/simulation/model/days.ts'
import {enlargeOffice} from './enlarge.ts'
import {type BenchOffice, runProgram} from './program.ts'

/** The lengths of history that are compared, in fiscal years. */
export const comparedYears = [1, 10] as const

/** Both histories end on 1 December, so that the offices are at the same point of their yearly work. */
export const lastDayOfHistory = (years: number): string => dayInFiscalYear(2570 + years, '12-01')

const keptOfficesFolder = join(tmpdir(), 'mukda-years')

export const embeddedDatabaseUrl = (dataDir: string): string => `sqlite:${join(dataDir, 'mukda.db')}`

/** Returns the folder `name`, which `build` fills unless an earlier run has finished it. */
async function buildOnce(name: string, build: (folder: string) => unknown): Promise<string> {
  const folder = join(keptOfficesFolder, name)
  if (existsSync(folder)) return folder
  process.stderr.write(`Building ${folder} ...\n`)
  const unfinished = `${folder}.unfinished`
  rmSync(unfinished, {recursive: true, force: true})
  await build(unfinished)
  renameSync(unfinished, folder)
  return folder
}

/** Builds the data folder of an office, and returns the office on the day after the end of its history. */
export async function prepareOffice(years: number, officials: number): Promise<BenchOffice> {
  const history = await buildOnce('history', (folder) =>
    execFileSync(process.execPath, [join(import.meta.dirname, 'history.ts'), folder], {stdio: 'inherit'}),
  )
  const day = lastDayOfHistory(years)
  const dataDir = await buildOnce(`${officials}-officials-${years}-years`, async (folder) => {
    cpSync(join(history, String(years)), folder, {recursive: true})
    enlargeOffice(join(folder, 'mukda.db'), readKeys(join(folder, 'secret')), officials)
    // A first night seals and indexes the copied records, so that the measured night is an ordinary one.
    const office = {dataDir: folder, databaseUrl: embeddedDatabaseUrl(folder), day}
    await runProgram(office, '18:00', 'bench/years/night.ts', '--first')
  })
  return {dataDir, databaseUrl: embeddedDatabaseUrl(dataDir), day: addDays(day, 1)}
}
