// Collects a sample of every kind of document: from the example province first, then from small offices.
import assert from 'node:assert/strict'
import type {ExecutionContext} from 'ava'
import {findSampleCandidates, type SampleCandidate} from './candidates.ts'
import {listDocumentKinds, listDocumentRoutes} from './kinds.ts'
import {disciplinarySampleOfficeBuilders} from './offices/dockets.ts'
import {exampleDocumentCreators, openExampleOffice} from './offices/example.ts'
import {assignSampleMemorandumNumbers} from './offices/memorandum-numbers.ts'
import type {SampleOffice} from './offices/office.ts'
import {openOrderSamplesOffice} from './offices/orders.ts'
import {singleSampleOfficeBuilders} from './offices/others.ts'
import {type DocumentSample, fetchDocumentSample} from './sample.ts'

export type SampleCollection = {
  samples: DocumentSample[]
  example: SampleOffice
  kinds: string[]
  /**
   * Error messages for the samples that could not be created or opened. One failure does not prevent the other samples.
   */
  failures: string[]
  /** Stops the servers and closes the databases, which the samples need for their Word files. */
  close(): Promise<void>
}

export const listDocumentKindsWithoutSample = ({
  kinds,
  samples,
}: Pick<SampleCollection, 'kinds' | 'samples'>): string[] =>
  kinds.filter((kind) => !samples.some((sample) => sample.kinds.includes(kind)))

export async function collectSamples(): Promise<SampleCollection> {
  const {t, close} = standaloneContext()
  const failures: string[] = []
  const recordFailure = (name: string) => (error: Error) => void failures.push(`${name}: ${error.message}`)
  const example = await openExampleOffice(t)
  for (const add of exampleDocumentCreators) await add(example).catch(recordFailure(add.name))
  const patterns = await listDocumentRoutes(example.deps)
  const samples = new Map<string, DocumentSample>()

  async function addSamplesOf(office: SampleOffice) {
    await assignSampleMemorandumNumbers(office).catch(recordFailure(assignSampleMemorandumNumbers.name))
    const candidates = [...(await findSampleCandidates(office.deps.db, patterns)), ...(office.extras ?? [])]
    for (const [name, alternatives] of Map.groupBy(candidates, ({name}) => name)) {
      if (samples.has(name)) continue
      const sample = await bestSample(office, alternatives).catch(recordFailure(name))
      if (sample) samples.set(name, sample)
    }
  }

  await addSamplesOf(example)
  for (const open of [openOrderSamplesOffice, ...disciplinarySampleOfficeBuilders, ...singleSampleOfficeBuilders])
    await open(t).then(addSamplesOf).catch(recordFailure(open.name))
  const sorted = [...samples.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  return {samples: sorted, example, kinds: await listDocumentKinds(example.deps), failures, close}
}

/**
 * Opens the candidate pages in turn and returns the first one that shows a finished document. A draft is returned only
 * if no candidate has an issued version.
 */
async function bestSample(
  office: SampleOffice,
  candidates: readonly SampleCandidate[],
): Promise<DocumentSample | null> {
  let draft: DocumentSample | null = null
  for (const candidate of candidates) {
    const sample = await fetchDocumentSample(office, candidate)
    if (sample && (sample.isArchived || !sample.kinds.some((kind) => kind.startsWith('template ')))) return sample
    draft ??= sample
  }
  return draft
}

/** Builds a substitute for AVA's test context, so that the fixtures in `test/support` can be used outside a test. */
function standaloneContext() {
  const teardowns: (() => unknown)[] = []
  const t = {
    teardown: (run: () => unknown) => teardowns.push(run),
    is: assert.equal,
    not: assert.notEqual,
    deepEqual: assert.deepEqual,
    like: assert.partialDeepStrictEqual,
    true: assert.ok,
    truthy: assert.ok,
    false: (value: unknown, message = 'Expected false') => assert.equal(value, false, message),
    regex: assert.match,
    notRegex: assert.doesNotMatch,
    fail: assert.fail,
    pass() {},
  } as unknown as ExecutionContext
  async function close() {
    for (const run of teardowns.toReversed()) await run()
  }
  return {t, close}
}
