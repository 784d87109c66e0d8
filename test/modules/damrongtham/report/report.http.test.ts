import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {transact} from '#core'
import {fixedDateClock} from '#lib'
import {formatCellAsText, readSheets} from '#lib/sheets'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import {matterNatures, matterStates} from '#modules/damrongtham/matter/matter.ts'
import type {MatterTable} from '#modules/damrongtham/matter/tables.ts'
import {buildDistrictCounts, parseReportPeriod} from '#modules/damrongtham/report/report.ts'
import {addDays} from '#thai'
import {consoleCaller} from '../../../support/console.ts'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'

async function office(t: ExecutionContext) {
  const centre = await setUpDamrongthamCentre(t)
  const caller = await consoleCaller(centre.deps)
  return {
    ...centre,
    on: (day: string, id: string, changes: Partial<MatterTable>) =>
      transact({...centre.deps, clock: fixedDateClock(day)}, caller, async (tx) =>
        matters.change(tx, await matters.locked(tx, id, null), changes),
      ),
    report: async (query: string) => (await centre.governor.getJson(`/damrongtham/reports?${query}`)).json(),
  }
}

const topic = fc.constantFrom('หนี้สิน', 'ป่าไม้', 'คำที่เลิกใช้แล้ว', null)
const life = fc.record({
  start: fc.integer({min: 0, max: 100}),
  topic,
  nature: fc.constantFrom(...matterNatures),
  steps: fc.array(
    fc.record({
      after: fc.integer({min: 0, max: 30}),
      state: fc.constantFrom(...matterStates.filter((state) => state !== 'handed-over')),
      topic,
    }),
    {
      maxLength: 4,
    },
  ),
})

test('every monthly and annual report table matches an independent count', async (t) => {
  const {matter, on, report} = await office(t)
  const lives = []
  for (const {start, topic, nature, steps} of await fc.sample(life, {seed: 30, numRuns: 80})) {
    const receivedOn = addDays('2026-08-25', start)
    const {id} = await matter({receivedOn, topic, nature})
    const days = [{day: receivedOn, state: 'new', topic}]
    for (const {after, state, topic} of steps) {
      const day = addDays(days.at(-1)?.day ?? '', after)
      if (day > '2027-01-15' || (state === 'closed' && days.at(-1)?.state === 'closed')) break
      await on(day, id, {state, topic, closedOn: state === 'closed' ? day : null})
      days.push({day, state, topic})
    }
    lives.push({receivedOn, nature, days})
  }
  for (const [query, from, until] of [
    ['month=2026-09', '2026-09-01', '2026-09-30'],
    ['month=2026-10', '2026-10-01', '2026-10-31'],
    ['month=2026-11', '2026-11-01', '2026-11-30'],
    ['month=2026-12', '2026-12-01', '2026-12-31'],
    ['', '2027-01-01', '2027-01-15'],
    ['year=2569', '2025-10-01', '2026-09-30'],
    ['year=2570', '2026-10-01', '2027-01-15'],
  ] as const) {
    const apart: Record<string, number> = {}
    const add = (name: string) => Object.assign(apart, {[name]: (apart[name] ?? 0) + 1})
    for (const {receivedOn, nature, days} of lives) {
      const then = days.findLast(({day}) => day <= until)
      if (!then || (then.state === 'closed' && then.day < from)) continue
      const wasOpen = !['closed', 'joined'].includes(days.findLast(({day}) => day < from)?.state ?? 'closed')
      if (then.state === 'joined' && receivedOn >= from) add('joined')
      if (then.state === 'joined' && !wasOpen) continue
      const progress =
        {closed: 'closed', joined: 'left', answered: 'reported', checked: 'reported'}[then.state] ?? 'working'
      for (const column of [
        'all',
        progress,
        ...(receivedOn < from ? [wasOpen ? 'carried' : 'returned'] : ['received', nature]),
      ])
        for (const row of [then.topic, 'total']) add(`${row} ${column}`)
    }
    const {rows, total, movements: _, ...others} = (await report(query)).counts
    const cells = [...rows, {topic: 'total', ...total}].flatMap(({topic, ...row}) =>
      Object.entries(row).map(([column, count]) => [`${topic} ${column}`, count]),
    )
    t.deepEqual(Object.fromEntries([...cells, ...Object.entries(others)].filter(([, count]) => count)), apart, query)
    t.true(total.all > 10)
  }
})

test('a closing that is recorded late counts in the month of its closing date', async (t) => {
  const {matter, on, report} = await office(t)
  const {id} = await matter({receivedOn: '2026-11-20'})
  await on('2027-01-05', id, {state: 'answered'})
  await on('2027-01-06', id, {state: 'closed', closedOn: '2026-12-30'})
  t.like((await report('month=2026-11')).counts.total, {received: 1, working: 1, closed: 0})
  t.like((await report('month=2026-12')).counts.total, {carried: 1, working: 0, closed: 1})
  t.like((await report('month=2027-01')).counts.total, {all: 0})
})

test('handing a matter over to HR also removes its topic from past reports', async (t) => {
  const {matter, on, report, deps} = await office(t)
  const {id} = await matter({receivedOn: '2026-11-20'})
  await on('2027-01-05', id, {state: 'handed-over', topic: null})
  t.like((await report('month=2026-11')).counts.rows.at(-1), {topic: null, received: 1})
  t.deepEqual(await deps.db.selectFrom('matterStanding').select('topic').distinct().execute(), [{topic: null}])
})

test('an invalid or future period defaults to the current month', (t) => {
  for (const params of [{month: '2027-02'}, {month: '2026-13'}, {month: '0000-01'}, {year: '2571'}, {year: 'x'}])
    t.deepEqual(parseReportPeriod(params, '2027-01-15'), {
      year: 2570,
      month: '2027-01',
      from: '2027-01-01',
      until: '2027-01-15',
    })
})

test('no suppressed small count can be derived from the chart’s totals', async (t) => {
  const places = ['ก', 'ข', 'ค'].map((district) => ({district, subdistricts: ['1', '2', '3']}))
  const counts = fc.array(fc.integer({min: 0, max: 9}), {minLength: 9, maxLength: 9})
  for (const some of await fc.sample(counts, {seed: 30, numRuns: 300})) {
    const groups = some.map((count, at) => ({
      district: 'กขค'[at % 3] ?? '',
      subdistrict: `${1 + Math.floor(at / 3)}`,
      count,
    }))
    const origins = buildDistrictCounts(groups, places, 5)
    const all = {count: some.reduce((sum, count) => sum + count), subdistricts: origins}
    for (const {count, subdistricts: parts} of [all, ...origins]) {
      if (count === null) t.deepEqual(parts, [])
      t.false(parts.some((part) => part.count && part.count < 5))
      const left = parts.reduce((rest, part) => rest - (part.count ?? 0), count ?? 0)
      t.true(left === 0 || (left >= 5 && parts.filter((part) => part.count === null).length > 1))
    }
  }
})

test('the memorandum, letter, Word file and workbook have the same figures as the report page', async (t) => {
  const {matter, officer} = await office(t)
  await matter()
  await matter({receivedOn: '2026-12-01'})
  for (const [paper, to] of Object.entries({memo: 'ผู้ว่าราชการจังหวัด', letter: 'ปลัดกระทรวงมหาดไทย'})) {
    const {text} = await officer.get(`/damrongtham/reports/${paper}`)
    t.regex(text.replace(/<[^>]+>/g, ''), new RegExp(`เรียน ${to}.*มีเรื่องยกมา 1 เรื่อง รับใหม่ 1 เรื่อง รวม 2 เรื่อง`, 's'))
    t.is((await officer.get(`/damrongtham/reports/${paper}?as=word`)).status, 200)
  }
  const file = await fetch(`${officer.url}/damrongtham/reports/export.xlsx`, {headers: {cookie: officer.cookie ?? ''}})
  const [sheet] = await readSheets(await file.bytes())
  const rows = sheet?.rows.map(({cells}) => cells.map(formatCellAsText).join(' '))
  t.true(rows?.includes('ถนน น้ำ และไฟฟ้า 1 0 0 0 0 0 0 0 0 1 1 2 2 0 0'))
})

test('auditors see counts by agency and topic, including on the risk pages, but never a matter', async (t) => {
  const {matter, as, district, named} = await office(t)
  const auditor = await as('auditor')
  const first = await matter()
  const second = await matter()
  const gone = await matter({topic: 'ป่าไม้'})
  await first.put({state: 'sent', agencyId: district})
  await second.put({state: 'closed', outcome: 'not-solved', closedOn: '2027-01-15', agencyId: district})
  await gone.put({state: 'handed-over', agencyId: named('สำนักงานที่ดินจังหวัดมุกดาหาร').id})
  const counts = {all: 2, open: 1, notSolved: 1}
  t.deepEqual((await auditor.getJson('/damrongtham/reports/agencies')).json().agencies, [
    {id: district, name: 'ที่ทำการปกครองอำเภอดอนตาล', ...counts, topics: [{name: 'ถนน น้ำ และไฟฟ้า', ...counts}]},
  ])
  for (const page of ['/audit/risk', '/audit/risk/grid'])
    t.regex((await auditor.get(page)).text, /id="centre-matters".*ที่ทำการปกครองอำเภอดอนตาล/s)
  const pastYear = (await auditor.get('/audit/risk?year=2569')).text
  t.regex(pastYear, /id="centre-matters".*ไม่มีเรื่องที่ส่งต่อให้หน่วยงานตั้งแต่ 1 ต[^<]*2567 ถึง 30 ก[^<]*2569/s)
  for (const page of [first.address, '/damrongtham/reports']) t.is((await auditor.get(page)).status, 404)
})

test('the report’s list of most frequent topics includes either all or none of the topics that are tied', async (t) => {
  const {matter, officer} = await office(t)
  const mostFrequent = async () =>
    /มากที่สุด ได้แก่ ([^<]*)/.exec((await officer.get('/damrongtham/reports/memo')).text)?.[1]
  for (const topic of ['หนี้สิน', 'หนี้สิน', 'ที่ทำกิน', 'ป่าไม้']) await matter({topic})
  t.is(await mostFrequent(), 'หนี้สิน 2 เรื่อง ที่ทำกิน 1 เรื่อง ป่าไม้ 1 เรื่อง')
  await matter({topic: 'สวัสดิการ'})
  t.is(await mostFrequent(), 'หนี้สิน 2 เรื่อง')
})

test('the yearly chart hides a count from which the monthly charts would give a hidden one', async (t) => {
  const {matter, report} = await office(t)
  const received = {
    '2026-10-05': {ดอนตาล: 5, คำชะอี: 5, หว้านใหญ่: 5},
    '2026-11-05': {ดอนตาล: 1, คำชะอี: 5, หว้านใหญ่: 6},
  }
  for (const [receivedOn, districts] of Object.entries(received))
    for (const [district, count] of Object.entries(districts))
      for (let at = 0; at < count; at += 1) await matter({receivedOn, district, subdistrict: null}, null)
  async function counts(query: string) {
    const {origins} = await report(query)
    return ['ดอนตาล', 'คำชะอี', 'หว้านใหญ่'].map(
      (name) => origins.find((each: {name: string}) => each.name === name).count,
    )
  }
  t.deepEqual(await counts('month=2026-10'), [5, 5, 5])
  t.deepEqual(await counts('month=2026-11'), [null, null, 6])
  t.deepEqual(await counts('year=2570'), [null, null, 11])
})
