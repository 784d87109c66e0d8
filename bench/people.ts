// A load test that simulates many simultaneous users. It runs only on Linux; see docs/operating/performance.md for the
// method. Usage:
// `node bench/people.ts [people ...] [--against <commit>] [--mariadb] [--runs 3] [--seconds 90] [--officials 5000]
// [--slowest]`
import {mkdtempDisposableSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {parseArgs} from 'node:util'
import type {TimedPageRequest} from './people/person.ts'
import {type LoadTestPhase, type LoadTestResult, loadOrPlanClickSequences, runLoadTest} from './people/run.ts'
import {prepareCommitForLoadTest, prepareWorkingTreeForLoadTest} from './people/version.ts'
import {median} from './ratio.ts'

const {values: options, positionals} = parseArgs({
  options: {
    against: {type: 'string'},
    runs: {type: 'string'},
    seconds: {type: 'string', default: '90'},
    officials: {type: 'string', default: '5000'},
    mariadb: {type: 'boolean', default: false},
    slowest: {type: 'boolean'},
  },
  allowPositionals: true,
})
const counts = positionals.length > 0 ? positionals.map(Number) : [options.mariadb ? 300 : 500]
const rounds = Number(options.runs ?? (options.against ? 3 : 1))

const printLine = (line: string) => process.stdout.write(`${line}\n`)
const total = (clicks: TimedPageRequest[]) => clicks.reduce((sum, {ms}) => sum + ms, 0)
const percentile = (clicks: TimedPageRequest[], share: number): number =>
  clicks.map(({ms}) => ms).sort((a, b) => a - b)[Math.floor(clicks.length * share)] ?? Number.NaN
const clicksOf = ({first, steady}: LoadTestResult) => [...first.clicks, ...steady.clicks]
/**
 * Returns the failed clicks. A 404 is not a failure, because a few planned URLs refer to events and jobs that existed
 * only during the planning run.
 */
const errorsIn = (clicks: TimedPageRequest[]) => clicks.filter(({status}) => status !== 200 && status !== 404)

const figuresOfPhase = (name: string, {clicks, processorMs}: LoadTestPhase) => ({
  [`${name}: clicks`]: clicks.length,
  [`${name}: errors`]: errorsIn(clicks).length,
  [`${name}: median, ms`]: percentile(clicks, 0.5),
  [`${name}: p95, ms`]: percentile(clicks, 0.95),
  [`${name}: processor ms a click`]: processorMs / clicks.length,
})

const figuresOf = (one: LoadTestResult): Record<string, number> => ({
  ...figuresOfPhase('first 30 s', one.first),
  ...figuresOfPhase('steady', one.steady),
  'both: processor ms a click': (one.first.processorMs + one.steady.processorMs) / clicksOf(one).length,
  'both: not found': clicksOf(one).filter(({status}) => status === 404).length,
  'peak memory, MB': one.megabytes,
  'list of officials, pages a second': one.listsPerSecond,
})

/** Prints one value for each version, and the ratio of the second to the first. */
function printRow(name: string, values: number[], note = ''): void {
  const [earlier, later] = values
  const ratio = earlier && later !== undefined ? (later / earlier).toFixed(2) : ''
  printLine(
    `${name.padEnd(64)}${values.map((value) => value.toFixed(1).padStart(9)).join('')}${ratio.padStart(7)}  ${note}`,
  )
}

function printPages(title: string, byVersion: TimedPageRequest[][]): void {
  const byPage = byVersion.map((clicks) => Map.groupBy(clicks, ({page}) => page))
  const costliest = [...(byPage.at(-1) ?? [])].sort(([, one], [, other]) => total(other) - total(one))
  printLine(`\n${title}`)
  for (const [page, {length}] of costliest.slice(0, 30))
    printRow(
      page,
      byPage.map((pages) => total(pages.get(page) ?? []) / length),
      `${length} clicks`,
    )
}

function print(byVersion: LoadTestResult[][]): void {
  const figures = byVersion.map((runs) => runs.map(figuresOf))
  for (const name of Object.keys(figures[0]?.[0] ?? {})) {
    const values = figures.map((runs) => runs.map((each) => each[name] ?? Number.NaN))
    const spread = values.map((each) => each.map((value) => value.toFixed(1)).join(' ')).join(' | ')
    printRow(name, values.map(median), rounds > 1 ? spread : '')
  }
  printPages(
    'processor ms a click, by page',
    byVersion.map((runs) => runs.flatMap(({alone}) => alone)),
  )
  if (options.slowest)
    printPages(
      'mean ms under load, by page',
      byVersion.map((runs) => runs.flatMap(clicksOf)),
    )
  const errors = errorsIn(byVersion.at(-1)?.flatMap(clicksOf) ?? [])
  for (const [kind, {length}] of Map.groupBy(errors, ({status, page}) =>
    status === 503 ? 'busy' : `${status} ${page}`,
  ))
    printLine(`error: ${kind}, ${length} times`)
  if (errors.length > 0) process.exitCode = 1
}

using folder = mkdtempDisposableSync(join(tmpdir(), 'mukda-people-'))
const earlier = options.against ? prepareCommitForLoadTest(options.against, options.officials) : undefined
const working = prepareWorkingTreeForLoadTest(folder.path, options.officials, earlier)
const versions = earlier ? [earlier, working] : [working]
for (const count of counts) {
  const walks = await loadOrPlanClickSequences(earlier ?? working, count)
  const load = {count, walks, seconds: Number(options.seconds), onMariadb: options.mariadb}
  const runs = versions.map((): LoadTestResult[] => [])
  for (let round = 0; round < rounds; round++)
    for (const [at, version] of versions.entries())
      runs[at]?.push(await runLoadTest(version, {...load, byPage: round === rounds - 1}))
  const office = `${count} people, ${options.officials} officials, ${options.mariadb ? 'MariaDB' : 'embedded'}`
  printLine(`\n${office}, median of ${rounds}: ${versions.map(({name}) => name).join(', ')}`)
  print(runs)
}
