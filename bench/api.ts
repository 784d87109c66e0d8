// Reads every list of the API to its end, and reads and corrects an official, in an office with as many officials,
// positions and rule results as given, and ten times as much leave. Usage: `node bench/api.ts [officials]`
import {sql} from 'kysely'
import {serve} from '../test/support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../test/support/example.ts'
import {signedInClient} from '../test/support/people.ts'
import {disablePermissionReplay} from '../test/support/permissions/replay.ts'
import {createApiClient} from '../test/support/services/tokens.ts'
import {copiedRowIdSql, copyOfficials, copyRows} from './copy-rows.ts'
import {median, reportBenchmark} from './ratio.ts'

const officials = Number(process.argv[2] ?? 5000)
const readers: Record<string, string> = {audit: 'chief-auditor', committee: 'secretary', damrongtham: 'centre-head'}
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]

const deps = await createSeededTestDeps(t, exampleProvince)
const all = sql`1 = 1`
await copyOfficials(deps, officials)
await copyRows(deps, 'position', officials, {id: copiedRowIdSql('P'), number: sql`10000 + nth`}, all)
await sql`update official set position_id = concat('P', substr(id, 2)) where id like 'C%'`.execute(deps.db)
await copyRows(deps, 'finding', officials / 5, {id: copiedRowIdSql('F')}, sql`state = 'closed'`)
const owner = sql`concat('C', substr(concat(${'0'.repeat(25)}, 1 + nth % ${sql.lit(officials)}), -25))`
await copyRows(deps, 'official_leave', officials * 10, {id: copiedRowIdSql('D'), official_id: owner}, all)
disablePermissionReplay(deps)
const nobody = await serve(t, deps)

async function signIn(account: string) {
  const person = await signedInClient(deps, nobody, account)
  return {person, headers: {authorization: `Bearer ${(await createApiClient(person)).secret}`}}
}

async function time(send: () => ReturnType<typeof nobody.get>) {
  const started = performance.now()
  const answer = await send()
  if (answer.status >= 400) throw new Error(`${answer.status}: ${answer.text.slice(0, 300)}`)
  return {answer, ms: performance.now() - started}
}

async function medianOf(send: (round: number) => ReturnType<typeof nobody.get>): Promise<number> {
  const times: number[] = []
  for (let round = 0; round < 9; round++) times.push((await time(() => send(round))).ms)
  return median(times)
}

type Described = {get?: {tags: string[]; parameters: {name?: string}[]}}

for (const [path, {get}] of Object.entries<Described>((await nobody.get('/api/openapi.json')).json().paths)) {
  const takes = (name: string) => get?.parameters.some((each) => each.name === name)
  if (path.includes('{') || !takes('skip')) continue
  const {headers} = await signIn(readers[String(get?.tags[0])] ?? 'hr-head')
  for (const first of takes('changedSince') ? [path, `${path}?changedSince=2000-01-01`] : [path]) {
    const times: number[] = []
    let rows = 0
    for (let next: string | null = first; next;) {
      const {answer, ms} = await time(() => nobody.get(String(next), headers))
      times.push(ms)
      rows += answer.json().items.length
      next = answer.json().next
    }
    const seconds = (times.reduce((sum, ms) => sum + ms) / 1000).toFixed(2)
    const detail = `${rows} rows on ${times.length} pages in ${seconds} s; the slowest took ${Math.max(...times).toFixed(0)} ms`
    reportBenchmark({name: `ms a page of ${first}`, ratio: median(times), limit: 100, atLeast: false, detail})
  }
}

const {person, headers} = await signIn('hr-head')
const {id} = await deps.db.selectFrom('official').select('id').where('id', 'like', '0%').executeTakeFirstOrThrow()
const file = `/personnel/officials/${id}`
for (const path of ['/personnel/officials', file]) {
  const [program, page] = [await medianOf(() => nobody.get(path, headers)), await medianOf(() => person.get(path))]
  const detail = `${program.toFixed(1)} against ${page.toFixed(1)} ms`
  reportBenchmark({name: `${path} / its page`, ratio: program / page, limit: 1.5, atLeast: false, detail})
}
const correct = (round: number) =>
  nobody.postJson(`${file}/correction`, {phone: `042-000-10${round}`, reason: 'พิมพ์ผิด'}, headers)
const detail = `${officials} officials`
reportBenchmark({name: 'ms for a correction', ratio: await medianOf(correct), limit: 100, atLeast: false, detail})
for (const close of teardowns.reverse()) await close()
