// Runs the load test once against one version of Mukda: replays the simulated users' clicks, and measures response
// time, CPU time and memory.
import {existsSync, readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {generateLoad} from '../officials-list/load.ts'
import {demoAccountRotationLength} from './office.ts'
import {createSimulatedBrowser, planClickSequence, replayClickSequence, type TimedPageRequest} from './person.ts'
import {createCpuTimeReader, peakMegabytes, pidWithChildren} from './usage.ts'
import {type BenchmarkedAppVersion, startVersionServer} from './version.ts'

export type LoadTestOptions = {count: number; walks: string[][]; seconds: number; onMariadb: boolean; byPage: boolean}
export type LoadTestPhase = {clicks: TimedPageRequest[]; processorMs: number}
/**
 * The results of one run. `alone` holds extra clicks made one at a time, so that CPU time can be attributed to each
 * page.
 */
export type LoadTestResult = {
  first: LoadTestPhase
  steady: LoadTestPhase
  megabytes: number
  alone: TimedPageRequest[]
  listsPerSecond: number
}

const afterStartMs = 5000
const firstMs = 30_000
const walkLength = 14

const list = `/personnel/officials?${new URLSearchParams({kind: 'ข้าราชการ', status: 'ปฏิบัติราชการ'})}`

/** The maximum number of planned click sequences. Further users reuse the sequences of users with the same roles. */
const maxWalks = 4 * demoAccountRotationLength

export async function loadOrPlanClickSequences(version: BenchmarkedAppVersion, people: number): Promise<string[][]> {
  const count = Math.min(people, maxWalks)
  const file = join(version.office, `walks-${count}.json`)
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8'))
  await using server = await startVersionServer(version, count)
  const walks: string[][] = []
  for (const [seed, person] of server.people.entries())
    walks.push(await planClickSequence(server.origin, person, seed, walkLength))
  writeFileSync(file, JSON.stringify(walks))
  return walks
}

export async function runLoadTest(
  version: BenchmarkedAppVersion,
  {count, walks, seconds, onMariadb, byPage}: LoadTestOptions,
): Promise<LoadTestResult> {
  await using server = await startVersionServer(version, count, onMariadb)
  const {origin, people, pid, serverPid} = server
  const walkOf = (nth: number) => walks[nth % walks.length] ?? []
  await pause(afterStartMs)
  const used = createCpuTimeReader([...pidWithChildren(pid), ...(serverPid ? [serverPid] : [])])
  const ticking = setInterval(used, 1000)
  const atStart = used()
  const steadyFrom = performance.now() + firstMs
  const [atSteady, byPerson] = await Promise.all([
    pause(firstMs).then(used),
    Promise.all(people.map((person, nth) => replayClickSequence(origin, person, walkOf(nth), nth, seconds * 1000))),
  ])
  clearInterval(ticking)
  const clicks = byPerson.flat()
  const first = {clicks: clicks.filter(({at}) => at < steadyFrom), processorMs: atSteady - atStart}
  const steady = {clicks: clicks.filter(({at}) => at >= steadyFrom), processorMs: used() - atSteady}
  const megabytes = peakMegabytes(pidWithChildren(pid))
  const alone: TimedPageRequest[] = []
  for (const [nth, person] of byPage ? people.entries() : []) {
    using browser = createSimulatedBrowser(origin, person)
    for (const step of walkOf(nth).slice(-2)) {
      const before = used()
      alone.push({...(await browser.click(step)), ms: used() - before})
    }
  }
  const officers = people.flatMap(({like, cookie}) => (like === 'hr-officer' ? cookie : [])).slice(0, 16)
  const lists = () => generateLoad(Number(new URL(origin).port), [list], officers, 3000)
  // the first round warms the code up
  const {perSecond} = await lists().then(lists)
  return {first, steady, megabytes, alone, listsPerSecond: perSecond}
}
