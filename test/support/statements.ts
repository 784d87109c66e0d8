// Records the SQL that each test sends to the embedded database, and chooses from that record what runs again on MariaDB.
import {appendFileSync, readdirSync, readFileSync} from 'node:fs'
import {join} from 'node:path'
import {DatabaseSync} from 'node:sqlite'

/** `always`: the test runs on MariaDB even if others send all its statements. */
export type TestRecord = {file: string; title: string; always: boolean; statements: string[]}

/** Lists of values, and of rows, are the same statement whatever their length. */
const shapeOf = (sql: string): string =>
  sql
    .replace(/\s+/g, ' ')
    .replace(/\?(, \?)+/g, '?')
    .replace(/(\([^()]*\))(, \1)+/g, '$1')

/** Appends each test to a file in `folder`, with the statements that were prepared between its `begin` and its `end`. */
export function recordStatements(folder: string) {
  const sent = new Set<string>()
  const {prepare} = DatabaseSync.prototype
  DatabaseSync.prototype.prepare = function (sql, ...options) {
    sent.add(sql)
    return prepare.call(this, sql, ...options)
  }
  return {
    begin: () => sent.clear(),
    end(test: Omit<TestRecord, 'statements'>) {
      const statements = [...new Set([...sent].map(shapeOf))]
      appendFileSync(join(folder, `${process.pid}.jsonl`), `${JSON.stringify({...test, statements})}\n`)
    },
  }
}

/** One record for each test, also if it has run twice. */
export function readRecords(folder: string): TestRecord[] {
  const records = readdirSync(folder)
    .filter((name) => name.endsWith('.jsonl'))
    .flatMap((name) => readFileSync(join(folder, name), 'utf8').split('\n').slice(0, -1))
    .map((row): TestRecord => JSON.parse(row))
  return [...new Map(records.map((record) => [record.title, record])).values()]
}

/**
 * Files that the record does not describe: they write SQL or migrate, start programs, share a database among their tests,
 * or do other things on a server.
 */
const runsWhole =
  /from 'kysely'|emptyDatabaseUrl|releasedDatabase|child_process|test\.before|\bruns\(|TEST_DATABASE_SERVER/

const isOfDatabase = /[\\/](db|database)[\\/]/

/** The titles of the tests that need not run on MariaDB, because tests that do run there send all their statements. */
export function redundantOnServer(records: readonly TestRecord[]): string[] {
  const files = new Set(records.map(({file}) => file))
  const whole = new Set(
    [...files].filter((file) => isOfDatabase.test(file) || runsWhole.test(readFileSync(file, 'utf8'))),
  )
  // whole files count for nothing here, since they may send less to a server
  const candidates = records
    .filter(({file}) => !whole.has(file))
    .sort((a, b) => b.statements.length - a.statements.length || a.title.localeCompare(b.title))
  const senders = new Map<string, number>()
  for (const sql of candidates.flatMap(({statements}) => statements)) senders.set(sql, (senders.get(sql) ?? 0) + 1)

  const redundant: string[] = []
  for (const {title, always, statements} of candidates.reverse()) {
    if ((always && statements.length > 0) || statements.some((sql) => senders.get(sql) === 1)) continue
    for (const sql of statements) senders.set(sql, (senders.get(sql) ?? 0) - 1)
    redundant.push(title)
  }
  return redundant
}
