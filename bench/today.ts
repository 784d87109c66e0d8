// Measures everybody's first page in an office with 1,000 and in one with 100,000 officials, each with 30,000 findings: it
// may not get slower with the office. The rows are copies of those in the example province, on the embedded database.
import {type RawBuilder, sql} from 'kysely'
import type {Deps} from '#core'
import {serve} from '../test/support/app.ts'
import {exampleProvince, seeded} from '../test/support/example.ts'
import {signedIn} from '../test/support/people.ts'
import {median, report} from './ratio.ts'

const sizes = [1000, 100_000]
const findings = 30_000
const rounds = 25
/** Rounds before these, until the program has been compiled. */
const toWarmUp = 15
const closing: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => closing.push(close)} as unknown as Parameters<typeof serve>[0]

/** What a copy has of its own. `nth` is its number. */
type Own = Record<string, RawBuilder<unknown>>

/** Adds `count` copies of the rows that meet a condition, taking these in turn. */
async function copy({db}: Deps, table: string, count: number, own: Own, where: RawBuilder<unknown>): Promise<void> {
  const columns = (await db.introspection.getTables()).find(({name}) => name === table)?.columns ?? []
  const names = columns.map(({name}) => sql.ref(name))
  const values = columns.map(({name}) => own[name] ?? sql.ref(`model.${name}`))
  await sql`insert into ${sql.table(table)} (${sql.join(names)})
    with recursive copies (nth) as (select 1 union all select nth + 1 from copies where nth < ${count}),
    model as materialized (select *, row_number() over (order by id) - 1 as place from ${sql.table(table)} where ${where})
    select ${sql.join(values)} from copies
    cross join model on model.place = nth % (select count(*) from model)`.execute(db)
}

const id = (letter: string) => sql`${letter} || printf('%025d', nth)`
/** A day in the thirty years before the one on which the example province is looked at. */
const longAgo = sql`date('2027-01-14', '-' || (nth % 10950) || ' days')`

async function office(officials: number): Promise<Deps> {
  const deps = await seeded(t, exampleProvince)
  const others = sql`unit_id not in (select id from unit where kind = 'audit-unit')`
  // one in 35 retires each year
  const retiresOn = sql`date('2026-10-01', '+' || (nth % 35) || ' years')`
  const own = {id: id('C'), national_id_index: sql`printf('%064d', nth)`, retires_on: retiresOn}
  await copy(deps, 'official', officials, own, others)
  const contract = {id: id('E'), entry_id: id('E'), official_id: id('C')}
  await copy(deps, 'official_entry', officials, contract, sql`kind = 'contract' and superseded_at is null`)
  const result = {id: id('R'), subject_id: id('C')}
  await copy(deps, 'rule_result', officials, result, sql`subject = 'official' and ${others}`)
  await copy(deps, 'finding', findings, {id: id('F'), closed_on: longAgo}, sql`state = 'closed'`)
  return deps
}

const offices: Deps[] = []
for (const officials of sizes) offices.push(await office(officials))
const portals = await Promise.all(offices.map((deps) => serve(t, deps)))
for (const account of ['hr-officer', 'chief-auditor']) {
  const clients = await Promise.all(portals.map((portal, at) => signedIn(offices[at] as Deps, portal, account)))
  const taken = clients.map((): number[] => [])
  for (let round = 0; round < toWarmUp + rounds; round++)
    for (const [at, client] of clients.entries()) {
      const before = process.cpuUsage()
      await client.get('/')
      const {user, system} = process.cpuUsage(before)
      taken[at]?.push((user + system) / 1000)
    }
  const [few = Number.NaN, many = Number.NaN] = taken.map((all) => median(all.slice(toWarmUp)))
  const detail = `${sizes.join(' and ')} officials, ${findings} findings`
  report({name: `my work of ${account}, ms`, ratio: many, limit: 50, atLeast: false, detail})
  report({
    name: `my work of ${account}, large office / small office`,
    ratio: many / few,
    limit: 1.3,
    atLeast: false,
    detail,
  })
}
for (const close of closing.reverse()) await close()
