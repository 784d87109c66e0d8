// Draws reproducible samples: the same population, size, method and seed give the same items
// (docs/reference/sampling.md).
import {createHash, randomInt} from 'node:crypto'
import {readJson} from '#lib'
import type {SamplingPlan} from '../../analytics/sampling/statistics.ts'

export const sampleMethods = ['random', 'interval'] as const
type SampleMethod = (typeof sampleMethods)[number]

export const maxPopulationSize = 1_000_000
export const maxSampleItems = 2000
/**
 * The maximum number of items in a population given as a list or workbook. Such a population is stored with the working
 * paper.
 */
export const maxPopulationLines = 50_000

export type SampleDrawParams = {count: number; size: number; method: SampleMethod; seed: string}

/**
 * An audit sample as stored in a working paper. If the auditor supplied a list of items to sample from, `lines` holds
 * that whole list.
 */
export type Sample = SampleDrawParams & {
  population: 'numbers' | 'list' | 'workbook'
  /** The file and column the population was read from. */
  source: string | null
  lines: string[] | null
  /** The SHA-256 hash of the population, written one item per line. */
  populationHash: string | null
  plan?: SamplingPlan
  drawn: {number: number; text: string | null}[]
  drawnOn: string
  drawnByName: string
}

/** Generates a random seed of ten digits, which is easy to read aloud and to enter again. */
export const generateSampleSeed = (): string => String(randomInt(1_000_000_000, 10_000_000_000))

/** Draws distinct numbers from 1 to `count`, in ascending order. */
export function drawSample({count, size, method, seed}: SampleDrawParams): number[] {
  const below = createSeededGenerator(seed)
  return method === 'random' ? drawRandom(count, size, below) : drawByInterval(count, size, below(count))
}

/** Draws a simple random sample by a partial Fisher-Yates shuffle. Only the swapped positions are stored. */
function drawRandom(count: number, size: number, below: (limit: number) => number): number[] {
  const moved = new Map<number, number>()
  const drawn: number[] = []
  for (let place = 0; place < size; place++) {
    const other = place + below(count - place)
    drawn.push((moved.get(other) ?? other) + 1)
    moved.set(other, moved.get(place) ?? place)
  }
  return drawn.sort((a, b) => a - b)
}

/**
 * Draws a systematic sample: items at a fixed interval of `count / size`, from a random start within the first
 * interval. Integer arithmetic avoids rounding errors.
 */
const drawByInterval = (count: number, size: number, begin: number): number[] =>
  Array.from({length: size}, (_, step) => Number((BigInt(begin) + BigInt(step) * BigInt(count)) / BigInt(size)) + 1)

/**
 * Creates a seeded generator of uniformly distributed integers below a limit. It reads 32-bit words from the SHA-256
 * hashes of `seed:0`, `seed:1` and so on. A limit above 2^32, such as a sum in satang, uses two words.
 */
function createSeededGenerator(seed: string): (limit: number) => number {
  let block = Buffer.alloc(0)
  let blocks = 0
  let at = 0
  const next = () => {
    if (at === block.length) {
      block = createHash('sha256').update(`${seed}:${blocks++}`).digest()
      at = 0
    }
    at += 4
    return block.readUInt32BE(at - 4)
  }
  return (limit) => {
    const isWide = limit > 2 ** 32
    const all = isWide ? 2n ** 64n : 2n ** 32n
    const fair = all - (all % BigInt(limit))
    for (;;) {
      const number = isWide ? (BigInt(next()) << 32n) + BigInt(next()) : BigInt(next())
      if (number < fair) return Number(number % BigInt(limit))
    }
  }
}

export const hashPopulationLines = (lines: readonly string[]): string =>
  createHash('sha256').update(lines.join('\n')).digest('hex')

export const parseStoredSample = (json: string | null): Sample | null => (json === null ? null : readJson<Sample>(json))
