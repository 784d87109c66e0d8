// Opens the pages of the example province while every write fails as it does on a full disk.
import test from 'ava'
import {isDatabaseServer} from '#core'
import {crawlPages} from '../browser/walk.ts'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {parseWrittenTableName, watchSqlStatements} from '../support/databases/watch-statements.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'
import {advanceClockMinutes} from '../support/services/smtp.ts'

/** Between them, these accounts reach the pages of all modules. */
const readers = ['hr-head', 'chief-auditor', 'governor', 'centre-head', 'secretary', 'admin', 'official']

/** The routes that show sensitive data or hand out a copy, and so refuse when they cannot log the access. */
const loggedReads = [
  /\.(xlsx|csv)\??$/,
  /^\/integrity\/(dockets\/:id|own)/,
  /^\/personnel\/officials\/:id/,
  /^\/audit\/auditors\/:id\/kin/,
  /^\/duties\/privacy\/requests\/:id\/copy/,
  // A pack with confidential items is a numbered copy.
  /^\/meetings\/:id\/pack$/,
]

onceOf(test)('on a full disk every page opens, except those whose reading must be logged', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  if (isDatabaseServer(deps.db)) return t.pass('only the embedded database can be made to fail')
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const clients = await Array.fromAsync(readers, (account) => signedInClient(deps, nobody, account))
  // A session that was not used for a while records its next use.
  advanceClockMinutes(deps, 10)
  let written = new Set<string>()
  let isFull = true
  t.teardown(
    watchSqlStatements((sql) => {
      const table = parseWrittenTableName(sql)
      if (!table || !isFull) return
      written.add(table)
      throw Object.assign(new Error('database or disk is full'), {errcode: 13})
    }),
  )
  const opened = new Set<string>()
  const refused = new Map<string, string>()
  for (const client of clients) {
    async function get(address: string) {
      written = new Set()
      const first = await client.get(address)
      // A refused page is opened again with room on the disk, to find the pages that it links to.
      isFull = false
      const {headers, text} = first.status === 507 && !/\.(xlsx|csv)/.test(address) ? await client.get(address) : first
      isFull = true
      return {status: () => first.status, headers: () => Object.fromEntries(headers), text: async () => text}
    }
    const pages = crawlPages({get}, deps, 'th', ({path}) => (path.startsWith('/help') ? 0 : 1))
    for await (const {pattern, status} of pages)
      if (status < 500) opened.add(pattern)
      else refused.set(pattern, `${pattern} ${status} ${[...written]}`)
  }
  const unexpected = [...refused].filter(([pattern]) => !loggedReads.some((each) => each.test(pattern)))
  t.deepEqual(
    unexpected.map(([, line]) => line),
    [],
  )
  t.true(opened.size > 400 && opened.has('/overview') && opened.has('/compliance'), `${opened.size} routes`)
  t.true(refused.has('/integrity/dockets/:id'), 'a complaint is not shown without its log')
})
