// The records that test processes write for `whole-run.ts` to check. They go into the folder named by `TEST_RECORDS`.
import {randomUUID} from 'node:crypto'
import {appendFileSync, readdirSync, readFileSync} from 'node:fs'
import {join} from 'node:path'

type Records = {
  /** A form that a test submitted successfully: its URL path, and the database tables that the submission wrote to. */
  forms: {path: string; tables: string[]}
  /**
   * A route whose permission check was confirmed during the test run. It rejected a request from unauthorised users,
   * and accepted the same request from an authorised user.
   */
  guarded: string
  /**
   * A route that accepted a request from a user of one agency, and rejected the same request from a user with the same
   * role in another agency.
   */
  'agency-guarded': string
}

/**
 * This process's file name. It is random rather than the process id, because the records of several machines may be
 * merged.
 */
const fileName = randomUUID()

export function writeRunRecord<Kind extends keyof Records>(kind: Kind, value: Records[Kind]): void {
  const folder = process.env.TEST_RECORDS
  if (folder) appendFileSync(join(folder, `${fileName}.${kind}`), `${JSON.stringify(value)}\n`)
}

export const runRecordsFolder = join('node_modules', '.cache', 'mukda-test', 'records')

export const readRunRecords = <Kind extends keyof Records>(kind: Kind): Records[Kind][] =>
  readdirSync(runRecordsFolder)
    .filter((name) => name.endsWith(`.${kind}`))
    .flatMap((name) => readFileSync(join(runRecordsFolder, name), 'utf8').split('\n').slice(0, -1))
    .map((row) => JSON.parse(row))
