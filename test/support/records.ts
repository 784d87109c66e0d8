// What the processes of a run note for `whole-run.ts`, in the folder that the runner names in TEST_RECORDS.
import {randomUUID} from 'node:crypto'
import {appendFileSync, readdirSync, readFileSync} from 'node:fs'
import {join} from 'node:path'

type Records = {
  /** An accepted form, with the tables that it wrote. */
  forms: {path: string; tables: string[]}
  /** An address that refused those who may not use it, and served the same request to somebody who may. */
  guarded: string
  /** An address that served somebody of one agency, and refused the same request from the same role in another agency. */
  'agency-guarded': string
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
