// Compares the Damrongtham centre's desk page, search and monthly report with their raw SQL, among 100,000 matters.
import type {Compilable} from 'kysely'
import {insertMany, rawQuery} from '#core'
import {newId} from '#lib'
import {
  loadMatterQueueSummary,
  openMatterCountsQuery,
  priorityMattersQuery,
  statesAwaitingCentre,
} from '#modules/damrongtham/desk/desk.store.ts'
import {buildMatterListQuery, buildMatterQueryValues, listMattersOnPage} from '#modules/damrongtham/list/list.store.ts'
import {type MatterListQuery, matterListPath} from '#modules/damrongtham/list/list.ts'
import {buildMatterSearchText} from '#modules/damrongtham/matter/matter.actions.ts'
import {openMatterStates} from '#modules/damrongtham/matter/matter.ts'
import {buildPetitionerIndexes} from '#modules/damrongtham/matter/petitioner.ts'
import {loadCentreOptionLists} from '#modules/damrongtham/option-lists.ts'
import {buildMatterCountQuery, countMatters} from '#modules/damrongtham/report/report.store.ts'
import {buildMatterCounts, centreReportPath, parseReportPeriod} from '#modules/damrongtham/report/report.ts'
import {addDays, endOfTime, fiscalYearOf} from '#thai'
import {countQueries} from '../test/support/databases/queries.ts'
import {setUpDamrongthamCentre} from '../test/support/modules/damrongtham/centre.ts'
import {createTestPerson} from '../test/support/people.ts'
import {updateStatistics} from './copy-rows.ts'
import {measureMedianTimes, reportBenchmark} from './ratio.ts'

const count = 100_000
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<
  typeof setUpDamrongthamCentre
>[0]
const {deps, province, nobody} = await setUpDamrongthamCentre(t)
const {db, clock, keys} = deps
const today = clock.today()
const {places, topics, channels} = await loadCentreOptionLists(db, today)
const titles = ['ถนนเข้าหมู่บ้านขาด', 'หนี้นอกระบบ', 'แนวเขตที่ดินทับซ้อน', 'กลิ่นจากฟาร์มหมู', 'ไฟฟ้าตกทุกเย็น']
const pick = <T>(list: readonly T[], nth: number) => list[nth % list.length] as T

/** Ten years of matters. Those of the last two months are open. */
const rows = Array.from({length: count}, (_, nth) => {
  const age = Math.floor(((count - nth) * 3650) / count)
  const receivedOn = addDays(today, -age)
  const {district, subdistricts} = pick(places, nth)
  const text = {title: `${pick(titles, nth)} ${nth}`, what: 'ผู้ร้องเล่าความเดือดร้อนและสิ่งที่ขอให้ช่วย '.repeat(6).trim()}
  return {
    ...{id: newId(), unitId: province, fiscalYear: fiscalYearOf(receivedOn), number: nth + 1, receivedOn, ...text},
    ...{
      channel: pick(channels, nth),
      nature: 'complaint',
      topic: pick(topics, nth >> 3),
      urgent: Number(nth % 97 === 0),
    },
    ...{district, subdistrict: pick(subdistricts, nth >> 3), petitionerKind: 'person', replyWay: 'phone', mayShare: 0},
    ...{recordedAt: clock.now(), recordedByName: '-', version: 1, searchText: buildMatterSearchText(text)},
    state: nth % 50 === 0 ? 'handed-over' : age > 60 ? 'closed' : pick(openMatterStates, nth),
  }
})
const petitioners = rows.map(({id}, nth) => ({
  id: newId(),
  matterId: id,
  receiptHash: String(nth).padStart(64, '0'),
  ...buildPetitionerIndexes(keys, {name: `สมชาย ใจดี${nth % 30_000}`, phone: null}),
}))
const statusPeriods = rows.flatMap(({id: matterId, topic, nature, state, receivedOn}) => {
  const stood = (fromDay: string, toDay: string, progress: string, closedOn: string | null = null) => ({
    ...{id: newId(), matterId, topic, nature},
    ...{fromDay, toDay, progress, closedOn},
  })
  const end = addDays(receivedOn, 20)
  return state === 'closed'
    ? [stood('1900-01-01', addDays(end, -1), 'working'), stood(end, endOfTime, 'closed', end)]
    : [stood('1900-01-01', endOfTime, 'working')]
})
await db.transaction().execute(async (db) => {
  await insertMany(db, 'matter', rows as never)
  await insertMany(db, 'matterStanding', statusPeriods as never)
  await insertMany(db, 'petitioner', petitioners as never)
})
await updateStatistics(deps.db, 'matter', 'matter_standing', 'petitioner')

const {caller, cookie} = await createTestPerson(deps, {roles: ['centre-officer'], unitId: province})
const officer = nobody.as(cookie)
const {ability} = caller
const queries = countQueries(deps)

async function compare(path: string, read: () => Promise<unknown>, statements: Compilable[]): Promise<void> {
  const compiled = statements.map((each) => each.compile())
  const plainly = () => Promise.all(compiled.map(({sql, parameters}) => rawQuery(db, sql, parameters)))
  const [own = 0, bare = 0, page = 0] = await measureMedianTimes(read, plainly, () => officer.get(path))
  queries.reset()
  await officer.get(path)
  const detail = `${own.toFixed(2)} and ${bare.toFixed(2)} ms; the page ${page.toFixed(1)} ms in ${queries.count()} queries`
  reportBenchmark({name: `${decodeURIComponent(path)} / its SQL`, ratio: own / bare, limit: 2, atLeast: false, detail})
}

const deskQueries = [
  openMatterCountsQuery(db, ability),
  ...statesAwaitingCentre.map((state) => priorityMattersQuery(db, ability, state)),
]
await compare('/damrongtham', () => loadMatterQueueSummary(db, ability), deskQueries)
const searches: MatterListQuery[] = [
  {},
  {q: 'ฟาร์ม'},
  {q: 'นอกระบบ 4321'},
  {q: '99999/2570'},
  {state: 'open', district: 'ดอนตาล'},
  {state: 'closed', year: '2563'},
]
for (const query of searches)
  await compare(matterListPath(query), () => listMattersOnPage(db, ability, query), [
    buildMatterListQuery(db, ability, buildMatterQueryValues(query)),
  ])

for (const period of [{}, {month: '2024-03'}, {year: '2569'}].map((params) => parseReportPeriod(params, today))) {
  const table = async () => buildMatterCounts(await countMatters(db, ability, period), topics)
  await compare(centreReportPath(period), table, [buildMatterCountQuery(db, ability, period)])
}

for (const typed of [{name: 'สมชาย ใจดี123'}, {what: 'ฟาร์มหมูส่งกลิ่น', place: 'ดอนตาล ป่าไร่'}]) {
  const [ms = 0] = await measureMedianTimes(() => officer.postJson('/damrongtham/matters/alike', typed))
  reportBenchmark({
    name: `while typing ${Object.keys(typed)}, ms`,
    ratio: ms,
    limit: 100,
    atLeast: false,
    detail: `${count} matters`,
  })
}
for (const close of teardowns.reverse()) await close()
