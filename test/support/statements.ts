// Records the program's SQL that each test sends to the embedded database, and chooses from that record what runs again on
// MariaDB.
import {readFileSync} from 'node:fs'
import {getCallSites} from 'node:util'
import {DefaultQueryCompiler} from 'kysely'
import type {TestRecord} from './records.ts'
import {replayState, watchStatements} from './watch-statements.ts'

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

/** @returns a function that gives what was run since it was last called */
export function collectStatements(): () => Pick<TestRecord, 'queries' | 'statements'> {
  const sent = new Set<string>()
  let queries = 0
  const shapes = new Map<string, string>()
  const isOfTests = watchBuilders()
  watchStatements((sql, isRefused) => {
    // nothing is replayed on MariaDB
    if (replayState.isUnderWay) return
    queries += 1
    sent.add(sql)
    // what the database refuses a test shows a trigger or a key at work, whoever built it
    if (isRefused) sent.add(`refused: ${sql}`)
  })
  return () => {
    const ofProgram = [...sent].filter((sql) => !isOfTests(sql))
    const found = {queries, statements: [...new Set(ofProgram.map((sql) => shapes.getOrInsertComputed(sql, shapeOf)))]}
    sent.clear()
    queries = 0
    return found
  }
}

type Sender = Pick<TestRecord, 'file' | 'title' | 'always' | 'queries' | 'statements'>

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
  records: readonly Sender[],
  sourceOf = (file: string) => readFileSync(file, 'utf8'),
): string[] {
  const sources = new Map([...new Set(records.map(({file}) => file))].map((file) => [file, sourceOf(file)]))
  const isSender = ({file}: Sender) => !sendsLess.test(sources.get(file) ?? '')
  const mustRun = ({file, always}: Sender) =>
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
