// Plays ten years of the simulated office, and saves its database after the first and after the tenth year. Usage:
// `history.ts <folder>`. The simulation's monthly checks are left out, because only the records are needed.
import {mkdirSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {sql} from 'kysely'
import {awaitPendingAccessLogWrites} from '#core'
import {simulationStartDay} from '../../test/tools/simulation/office.ts'
import {SimulationRun} from '../../test/tools/simulation/play.ts'
import {stories} from '../../test/tools/simulation/stories/all.ts'
import {comparedYears, lastDayOfHistory} from './offices.ts'

const [folder = ''] = process.argv.slice(2)
const simulation = new SimulationRun({seed: 3, years: Math.max(...comparedYears), storyNames: Object.keys(stories)})
const {office} = simulation
office.playsAllStories = true

async function saveOffice(dataDir: string): Promise<void> {
  const {db, keys} = office.program.deps
  await awaitPendingAccessLogWrites()
  mkdirSync(dataDir, {recursive: true})
  await sql`vacuum into ${join(dataDir, 'mukda.db')}`.execute(db)
  const secret = Object.entries(keys).map(([name, key]) => `${name}=${key.toString('base64url')}\n`)
  writeFileSync(join(dataDir, 'secret'), secret.join(''), {mode: 0o600})
}

await simulation.start()
for (const day of simulation.days) {
  const years = comparedYears.find((count) => lastDayOfHistory(count) === day)
  if (!years && !simulation.hasWorkOn(day)) continue
  if (day > simulationStartDay) await office.wake(day, {withForecast: years !== undefined})
  await simulation.takeTurns(day)
  const [failure] = simulation.failures
  if (failure) throw new Error(`${failure.day}, ${failure.story}: ${failure.message}`)
  if (day.endsWith('-12-01')) process.stderr.write(`  simulated up to ${day}\n`)
  if (years) await saveOffice(join(folder, String(years)))
}
await office.program.stop()
