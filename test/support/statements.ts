// Records the program's SQL that each test sends to the embedded database, and chooses from that record what runs again on
// MariaDB.
import {appendFileSync, readdirSync, readFileSync} from 'node:fs'
import {join} from 'node:path'
import {StatementSync} from 'node:sqlite'
import {getCallSites} from 'node:util'
import {DefaultQueryCompiler} from 'kysely'
import {recordFormWrites} from './form-writes.ts'

/** `always`: the test runs on MariaDB even if others send all its statements. */
export type TestRecord = {file: string; title: string; always: boolean; queries: number; statements: string[]}

/** What `visible` writes for one comparison, and for several joined. */
const comparison = /\((`\w+`\.`\w+`) is (?:not )?null(?: (?:and|or) \1 [a-z <=>]+(?:\(\?\)|\?))?\)|\(1 = [01]\)/g
const joined = /\((?:not )?§(?: (?:and not|and|or) §)*\)/g

const withoutPermissions = (sql: string): string => {
  const shorter = sql.replace(comparison, '§').replace(joined, '§')
  return shorter === sql ? sql : withoutPermissions(shorter)
}

/**
 * A statement is the same whatever the length of its lists, and whoever reads: the conditions of permissions are tried on
 * both databases by `visible.test.ts`.
 */
const shapeOf = (sql: string): string =>
  withoutPermissions(sql.replace(/\s+/g, ' ').replace(/\?(, \?)+/g, '?')).replace(/(\([^()]*\))(, \1)+/g, '$1')

/** Returns whether only tests have built a query, to arrange or to look at rows. Such SQL is not the program's. */
function watchBuilders(): (sql: string) => boolean {
  const isOfTests = new Map<string, boolean>()
  const {compileQuery} = DefaultQueryCompiler.prototype
  DefaultQueryCompiler.prototype.compileQuery = function (...args) {
    const compiled = compileQuery.apply(this, args)
    if (isOfTests.get(compiled.sql) === false) return compiled
    const builder = getCallSites(14).find(
      ({scriptName}) => !/node_modules|camel-case|\/statements\.ts/.test(scriptName),
    )
    isOfTests.set(compiled.sql, builder?.scriptName.startsWith(new URL('..', import.meta.url).href) === true)
    return compiled
  }
  return (sql) => isOfTests.get(sql) === true
}

/** Appends each test to a file in `folder`, with the statements that were run between its `begin` and its `end`. */
export function recordStatements(folder: string) {
  const sent = new Set<string>()
  // what the database refuses a test shows a trigger or a key at work, whoever built it
  const refused = new Set<string>()
  let queries = 0
  const shapes = new Map<string, string>()
  const texts = new WeakMap<StatementSync, string>()
  const isOfTests = watchBuilders()
  const noteWrite = recordFormWrites(folder)
  // not at `prepare`, because a prepared statement serves many tests
  for (const name of ['all', 'run', 'iterate'] as const) {
    const original = StatementSync.prototype[name]
    StatementSync.prototype[name] = function (this: StatementSync, ...values: unknown[]) {
      queries += 1
      const sql = texts.getOrInsertComputed(this, () => this.sourceSQL)
      sent.add(sql)
      noteWrite(sql)
      try {
        return Reflect.apply(original, this, values)
      } catch (error) {
        refused.add(`refused: ${sql}`)
        throw error
      }
    }
  }
  return {
    begin() {
      sent.clear()
      refused.clear()
      queries = 0
    },
    end(test: Omit<TestRecord, 'queries' | 'statements'>) {
      const ofProgram = [...sent].filter((sql) => !isOfTests(sql))
      const statements = [...new Set([...ofProgram, ...refused].map((sql) => shapes.getOrInsertComputed(sql, shapeOf)))]
      const record = {...test, always: test.always && queries > 0, queries, statements}
      appendFileSync(join(folder, `${process.pid}.jsonl`), `${JSON.stringify(record)}\n`)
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
 * Files that the record does not describe: they write SQL, start programs, share a database among their tests, or ask for a
 * server.
 */
const runsWhole = /from 'kysely'|child_process|test\.before|TEST_DATABASE_SERVER/

const isOfDatabase = /[\\/](db|database)[\\/]/

/** Files whose tests may send less to a server than the record says. */
const sendsLess = /\bruns\(|\bisServer\(|TEST_DATABASE_SERVER/

/** The titles of the tests that need not run on MariaDB, because tests that do run there send all their statements. */
export function redundantOnServer(
  records: readonly TestRecord[],
  sourceOf = (file: string) => readFileSync(file, 'utf8'),
): string[] {
  const sources = new Map([...new Set(records.map(({file}) => file))].map((file) => [file, sourceOf(file)]))
  const isSender = ({file}: TestRecord) => !sendsLess.test(sources.get(file) ?? '')
  const mustRun = ({file, always}: TestRecord) =>
    always || isOfDatabase.test(file) || runsWhole.test(sources.get(file) ?? '')
  const senders = new Map<string, number>()
  for (const sql of records.filter(isSender).flatMap(({statements}) => statements))
    senders.set(sql, (senders.get(sql) ?? 0) + 1)

  const redundant: string[] = []
  const longestFirst = records
    .filter((record) => !mustRun(record))
    .sort((a, b) => b.queries - a.queries || a.title.localeCompare(b.title))
  for (const record of longestFirst) {
    const own = Number(isSender(record))
    if (record.statements.some((sql) => (senders.get(sql) ?? 0) === own)) continue
    for (const sql of record.statements) senders.set(sql, (senders.get(sql) ?? 0) - own)
    redundant.push(record.title)
  }
  return redundant
}
