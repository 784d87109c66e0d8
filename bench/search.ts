// Compares the search with its raw SQL among a million findings and matters (or the number passed as an argument), and
// compares a write with and without the search index.

import {modules} from '#app/modules.ts'
import {insertMany} from '#core'
import {newId} from '#lib'
import {buildMatterSearchText} from '#modules/damrongtham/matter/matter.actions.ts'
import {search} from '#services/search'
import {parseSearchQuery} from '#services/search/query.ts'
import {findSearchHits} from '#services/search/sources.ts'
import {addDays} from '#thai'
import {depsWithDatabase, serve} from '../test/support/app.ts'
import {findingInput, setUpAuditInFieldwork} from '../test/support/modules/audit/findings.ts'
import {buildSearchUrl, runSearchIndexJob} from '../test/support/services/search.ts'
import {measureMedianTimes, median, reportBenchmark} from './ratio.ts'
import {captureStatements} from './statements.ts'

const count = Number(process.argv[2] ?? 1_000_000)
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close), is() {}} as unknown as Parameters<
  typeof setUpAuditInFieldwork
>[0]
const {deps, id, add, rowOf, auditor, governor, agency, address: path} = await setUpAuditInFieldwork(t)
const {db, clock} = deps
const model = await rowOf(await add())
const titles = ['ถนนเข้าหมู่บ้านขาด', 'หนี้นอกระบบ', 'แนวเขตที่ดินทับซ้อน', 'กลิ่นจากฟาร์มหมู', 'ไฟฟ้าตกทุกเย็น']
const dayOf = (nth: number) => addDays(clock.today(), -Math.floor(((count - nth) * 3650) / count))
const titleOf = (nth: number) => `${titles[(nth >> 2) % titles.length]} ${nth}`

function matterOf(nth: number) {
  const text = {title: titleOf(nth), what: 'ผู้ร้องเล่าความเดือดร้อนและสิ่งที่ขอให้ช่วย'}
  return {
    ...{id: newId(), unitId: id('จังหวัดมุกดาหาร'), fiscalYear: 2570, number: nth, receivedOn: dayOf(nth), ...text},
    ...{channel: '-', nature: 'complaint', urgent: 0, petitionerKind: 'person', replyWay: 'phone', mayShare: 0},
    ...{
      state: 'closed',
      recordedAt: clock.now(),
      recordedByName: '-',
      version: 1,
      searchText: buildMatterSearchText(text),
    },
  }
}
const findingOf = (nth: number) => ({
  ...model,
  ...{id: newId(), engagementId: null, number: nth, title: titleOf(nth), issuedOn: dayOf(nth), state: 'closed'},
})
for (let from = 0; from < count; from += 10_000) {
  const some = Array.from({length: Math.min(10_000, count - from)}, (_, at) => from + at)
  await db.transaction().execute(async (db) => {
    await insertMany(db, 'finding', some.filter((nth) => nth % 4 === 0).map(findingOf) as never)
    await insertMany(db, 'matter', some.filter((nth) => nth % 4 > 0).map(matterOf) as never)
  })
}
const began = performance.now()
await runSearchIndexJob(deps)
process.stdout.write(`${count} records were indexed in ${Math.round((performance.now() - began) / 1000)} s\n`)

const year = {from: addDays(clock.today(), -2000), to: addDays(clock.today(), -1635)}
const questions = [['ฟาร์ม'], ['นอกระบบ 4324'], [String(count - 4000)], ['ถน'], ['ทับซ้อน', year], ['ไม่มีคำนี้']] as const
for (const [q, days] of questions) {
  const question = {
    ...parseSearchQuery(q).readings[0],
    number: '',
    from: null,
    to: null,
    ...days,
    after: null,
    limit: 31,
    lang: 'th',
  } as const
  const ask = async () => {
    for (const kind of ['findings', 'matters'] as const)
      await findSearchHits(deps, governor.caller.ability, kind, [question])
  }
  const {count: statements, plainly} = await captureStatements(deps, ask)
  const [own = 0, bare = 0, page = 0] = await measureMedianTimes(ask, plainly, () =>
    governor.client.get(buildSearchUrl(q)),
  )
  const detail = `${own.toFixed(2)} and ${bare.toFixed(2)} ms; the page of all kinds ${page.toFixed(1)} ms`
  reportBenchmark({name: `${q} / its ${statements} statements`, ratio: own / bare, limit: 3, atLeast: false, detail})
}

const clientWithoutSearch = await serve(
  t,
  depsWithDatabase(db, {keys: deps.keys, modules: modules.filter((module) => module !== search)}),
)
const writers = [auditor.client, clientWithoutSearch.as(auditor.cookie)].map((client) => ({
  client,
  taken: [] as number[],
}))
for (let round = 0; round < 300; round++)
  for (const {client, taken} of round % 2 ? writers : writers.toReversed()) {
    const start = performance.now()
    const {status} = await client.post(`${path}/findings`, findingInput(agency))
    if (status !== 303) throw new Error(`a finding was answered with ${status}`)
    taken.push(performance.now() - start)
  }
const [indexed = 0, plain = 0] = writers.map(({taken}) => median(taken))
const detail = `${indexed.toFixed(2)} and ${plain.toFixed(2)} ms`
reportBenchmark({
  name: 'a new finding / without the search',
  ratio: indexed / plain,
  limit: 1.1,
  atLeast: false,
  detail,
})
for (const close of teardowns.reverse()) await close()
