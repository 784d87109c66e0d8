// Compares the docket lists with their raw SQL, among 20,000 complaints and 3,000 cases. Also measures rechecking all
// dockets when a post holder changes.

import {insertMany, rawQuery} from '#core'
import {newId} from '#lib'
import {
  buildDocketListQuery,
  buildDocketQueryValues,
  listDocketsOnPage,
} from '#modules/integrity/docket/list/list.store.ts'
import {type DocketListName, parseDocketListQuery, parseDocketSearch} from '#modules/integrity/docket/list/list.ts'
import {syncDocketAccess} from '#modules/integrity/docket/watch/watch.ts'
import {findAccountActor} from '#services/accounts'
import {addDays} from '#thai'
import {countQueries} from '../test/support/databases/queries.ts'
import {setUpComplaintCaseOffice, type TestOfficialClient} from '../test/support/modules/integrity/dockets.ts'
import {updateStatistics} from './copy-rows.ts'
import {median, reportBenchmark} from './ratio.ts'

const complaints = 20_000
const cases = 3000
const rounds = 9
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<
  typeof setUpComplaintCaseOffice
>[0]
const {deps, province, bySystem, head, officer, governor, colleague} = await setUpComplaintCaseOffice(t)
const investigator = await colleague('สอบ สวนดี')
const today = deps.clock.today()
const count = complaints + cases
const recorded = {recordedAt: deps.clock.now(), recordedByName: '-'}
const subjects = ['เรียกรับเงินจากผู้รับจ้าง', 'มาทำงานสายเป็นประจำ', 'ใช้รถราชการในกิจส่วนตัว', 'พูดจาไม่สุภาพต่อประชาชน']

/** Ten years of dockets. Those of the last six months are open, and one in a hundred concerns the head of HR. */
const dockets = Array.from({length: count}, (_, nth) => {
  const age = Math.floor(((count - nth) * 3650) / count)
  const receivedOn = addDays(today, -age)
  const isCase = nth % 23 < 3
  return {
    ...recorded,
    ...({kind: 'complaint', channel: 'letter', category: 'duty', anonymous: 0, version: 1} as const),
    id: newId(),
    unitId: province,
    reference: `2570-${nth}`,
    title: `${subjects[nth % subjects.length]} ${nth}`,
    what: 'ผู้ร้องเล่าพฤติการณ์ วัน เวลา และสถานที่โดยละเอียด '.repeat(10).trim(),
    receivedOn,
    desk: nth % 100 === 0 ? ('head-of-office' as const) : ('hr-head' as const),
    state: age > 180 ? ('final' as const) : ('investigating' as const),
    caseOn: isCase ? receivedOn : null,
    closedOn: age > 180 ? addDays(receivedOn, 90) : null,
  }
})
const rowsForEveryNth = <Row>(every: number, row: (nth: number) => Row) =>
  dockets.flatMap(({id}, nth) => (nth % every === 0 ? {...recorded, ...row(nth), id: newId(), docketId: id} : []))
const personColumns = ({accountId, officialId, name}: TestOfficialClient) => ({accountId, officialId, name})
const accused = (nth: number) => ({officialId: newId(), name: `นายสมชาย${nth % 4000} ใจดี`})
await deps.db.transaction().execute(async (db) => {
  await insertMany(db, 'docket', dockets as never)
  await insertMany(db, 'accused', rowsForEveryNth(1, accused) as never)
  await insertMany(db, 'docketBar', rowsForEveryNth(1, (nth) => ({...accused(nth), why: 'accused'})) as never)
  await insertMany(db, 'docketBar', rowsForEveryNth(100, () => ({...personColumns(head), why: 'named'})) as never)
  await insertMany(db, 'docketDuty', rowsForEveryNth(3, () => ({...personColumns(officer), duty: 'officer'})) as never)
  await insertMany(
    db,
    'docketDuty',
    rowsForEveryNth(230, () => ({...personColumns(investigator), duty: 'investigator'})) as never,
  )
})
await updateStatistics(deps.db, 'docket', 'accused', 'docket_bar', 'docket_duty')

async function timeOf(act: () => Promise<unknown>): Promise<number> {
  const start = performance.now()
  await act()
  return performance.now() - start
}

const measuredLists: [DocketListName, Record<string, string>][] = [
  ['complaints', {}],
  ['cases', {state: 'all'}],
  ['complaints', {year: '2565'}],
  ['complaints', {words: 'สมชาย1234'}],
]
const {db} = deps
const queries = countQueries(deps)
for (const [name, who] of Object.entries({head, officer, governor, investigator})) {
  const ability = await deps.abilityOf((await findAccountActor(db, who.accountId, today)) as never)
  for (const [list, query] of measuredLists) {
    const wanted = query.words ? parseDocketSearch(query.words) : parseDocketListQuery(list, query)
    const path = `/integrity/${list}?${new URLSearchParams(query)}`
    const openPage = () => (query.words ? who.post(`/integrity/${list}`, query) : who.get(path))
    const {sql, parameters} = buildDocketListQuery(db, ability, wanted, buildDocketQueryValues(wanted)).compile()
    const acts = [() => listDocketsOnPage(db, ability, wanted), () => rawQuery(db, sql, parameters), openPage]
    const taken = acts.map((): number[] => [])
    // Each action runs twice in a row, because its first run is slowed by the preceding action.
    for (let round = 0; round < rounds; round++)
      for (const [at, act] of acts.entries()) taken[at]?.push(Math.min(await timeOf(act), await timeOf(act)))
    const [own = 0, bare = 0, page = 0] = taken.map(median)
    queries.reset()
    await openPage()
    const detail = `${own.toFixed(2)} and ${bare.toFixed(2)} ms; the page ${page.toFixed(1)} ms in ${queries.count()} queries`
    reportBenchmark({
      name: `${decodeURI(path)} as ${name} / its SQL`,
      ratio: own / bare,
      limit: 2,
      atLeast: false,
      detail,
    })
  }
}
const renamed = [{type: 'identity.account.renamed', subject: 'Account', subjectId: governor.accountId}]
const seconds = (await timeOf(() => bySystem((tx) => syncDocketAccess(tx, renamed)))) / 1000
reportBenchmark({
  name: 'all dockets after a change of office, s',
  ratio: seconds,
  limit: 3,
  atLeast: false,
  detail: `${count} dockets`,
})
for (const close of teardowns.reverse()) await close()
