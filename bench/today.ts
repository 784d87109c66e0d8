// Compares each demo user's Today page with their account page, in offices of 5,000 and 50,000 officials.
import {sql} from 'kysely'
import type {Deps} from '#core'
import {demoPeople} from '#example/people.ts'
import {type Client, serve} from '../test/support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../test/support/example.ts'
import {signedInClient} from '../test/support/people.ts'
import {copiedRowIdSql, copyOfficials, copyRows} from './copy-rows.ts'
import {median, reportBenchmark} from './ratio.ts'

const sizes = [5000, 50_000]
const findings = 30_000
const rounds = 25
/** The number of unmeasured rounds that let the JIT compiler warm up. */
const warmUpRounds = 15
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]

/** An SQL expression for a date within the thirty years before the example's today. */
const longAgo = sql`concat(1997 + nth % 30, '-', substr(101 + nth % 11, 2), '-', substr(101 + nth % 23, 2))`

async function office(officials: number): Promise<Deps> {
  const deps = await createSeededTestDeps(t, exampleProvince)
  await copyOfficials(deps, officials)
  await copyRows(deps, 'finding', findings, {id: copiedRowIdSql('F'), closed_on: longAgo}, sql`state = 'closed'`)
  return deps
}

/** Requests the pages in turn for many rounds, and returns each page's median response time in milliseconds. */
async function timesOf(client: Client, ...paths: string[]): Promise<number[]> {
  const taken = paths.map((): number[] => [])
  for (let round = 0; round < warmUpRounds + rounds; round++)
    for (const [at, path] of paths.entries()) {
      const before = performance.now()
      await client.get(path)
      taken[at]?.push(performance.now() - before)
    }
  return taken.map((all) => median(all.slice(warmUpRounds)))
}

for (const officials of sizes) {
  const deps = await office(officials)
  const nobody = await serve(t, deps)
  const measured = []
  for (const {account} of demoPeople) {
    const [today = Number.NaN, own = Number.NaN] = await timesOf(
      await signedInClient(deps, nobody, account),
      '/',
      '/account',
    )
    const detail = `${today.toFixed(1)} against ${own.toFixed(1)} ms; ${officials} more officials, ${findings} findings`
    const limit = account === 'official' ? 2 : 4
    measured.push({name: `Today / own account, ${account}`, ratio: today / own, limit, atLeast: false, detail})
  }
  measured.sort((one, other) => other.ratio - one.ratio)
  for (const [at, each] of measured.entries())
    if (at === 0 || each.limit === 2 || each.ratio > each.limit) reportBenchmark(each)
}
for (const close of teardowns.reverse()) await close()
