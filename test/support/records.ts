// What the processes of a run note for its later passes, in the folder that the runner names in TEST_RECORDS.
import {randomUUID} from 'node:crypto'
import {appendFileSync, readdirSync, readFileSync} from 'node:fs'
import {join} from 'node:path'

/** `always`: the test runs on MariaDB even if others send all its statements. `once`: it never runs there. */
export type TestRecord = {
  file: string
  title: string
  ms: number
  slow: boolean
  once: boolean
  always: boolean
  queries: number
  statements: string[]
  /** The places in the source that refused it something. */
  refusals: string[]
}

type Records = {
  tests: TestRecord
  /** An accepted form, with the tables that it wrote. */
  forms: {path: string; tables: string[]}
  /** An address that refused those who may not use it, and served the same request to somebody who may. */
  guarded: string
  /** The title of a test that belongs to another pass. */
  deferred: string
}

// not the process id, because the records of several machines may be put together
const fileName = randomUUID()

export function record<Kind extends keyof Records>(kind: Kind, value: Records[Kind]): void {
  const folder = process.env.TEST_RECORDS
  if (folder) appendFileSync(join(folder, `${fileName}.${kind}`), `${JSON.stringify(value)}\n`)
}

export const recordsFolder = join('node_modules', '.cache', 'mukda-test', 'records')

export const readRecords = <Kind extends keyof Records>(kind: Kind): Records[Kind][] =>
  readdirSync(recordsFolder)
    .filter((name) => name.endsWith(`.${kind}`))
    .flatMap((name) => readFileSync(join(recordsFolder, name), 'utf8').split('\n').slice(0, -1))
    .map((row) => JSON.parse(row))

/** One record for each test, also if it has run twice. */
export const recordedTests = (): TestRecord[] => [
  ...new Map(readRecords('tests').map((test) => [test.title, test])).values(),
]
