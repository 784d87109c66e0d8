import {readFileSync} from 'node:fs'
import {availableParallelism} from 'node:os'
import {join} from 'node:path'

/**
 * A benchmark result with the limit that it must meet. `ratio` is either an absolute measurement or the quotient of two
 * measurements from the same run. `atLeast` makes the limit a minimum instead of a maximum.
 */
export type BenchmarkResult = {name: string; ratio: number; limit: number; atLeast: boolean; detail: string}

export const median = (values: number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN

const rounds = 7

/**
 * Returns the fastest of as many runs as fit into 40 ms. There are at least two runs, because the first is slowed by
 * the preceding action.
 */
async function fastestRunMs(act: () => Promise<unknown>): Promise<number> {
  const durations: number[] = []
  for (const until = performance.now() + 40; durations.length < 2 || performance.now() < until;) {
    const start = performance.now()
    await act()
    durations.push(performance.now() - start)
  }
  return Math.min(...durations)
}

export async function measureMedianTimes(...acts: (() => Promise<unknown>)[]): Promise<number[]> {
  const durations = acts.map((): number[] => [])
  for (let round = 0; round < rounds; round++)
    for (const [at, act] of acts.entries()) durations[at]?.push(await fastestRunMs(act))
  return durations.map(median)
}

/** Prints a ratio with its limit. The exit status is 1 if a limit is missed. */
export function reportBenchmark({name, ratio, limit, atLeast, detail}: BenchmarkResult): void {
  const holds = atLeast ? ratio >= limit : ratio <= limit
  const line = `${holds ? 'holds' : 'MISSES'}  ${name}: ${ratio.toFixed(2)} (${atLeast ? 'at least' : 'at most'} ${limit}; ${detail}; ${availableParallelism()} cores)`
  process.stdout.write(`${line}\n`)
  if (!holds) process.exitCode = 1
}

/** Prints the duration of a long job for which there is no limit, because nobody has to wait for it. */
export function reportDuration(name: string, ms: number): void {
  process.stdout.write(`takes  ${name}: ${(ms / 1000).toFixed(1)} s\n`)
}

/** Prints the peak memory of a job. It has no limit, because it is a small part of the memory that a server needs. */
export function reportMemory(name: string, megabytes: number): void {
  process.stdout.write(`needs  ${name}: ${Math.round(megabytes)} MB\n`)
}

type Package = {scripts: {start: string}}

/** Reads the Node.js flags of the `npm start` script from the Mukda checkout in the folder `tree`. */
export function readStartFlags(tree: string): string[] {
  const {scripts} = JSON.parse(readFileSync(join(tree, 'package.json'), 'utf8')) as Package
  return scripts.start.split(' ').filter((word) => word.startsWith('--'))
}

export const startFlags = readStartFlags(join(import.meta.dirname, '..'))
