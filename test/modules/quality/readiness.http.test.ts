import {readFileSync} from 'node:fs'
import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {fixedDateClock, newId} from '#lib'
import {type Client, serve} from '../../support/app.ts'
import {countQueries} from '../../support/databases/queries.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {signedInClient} from '../../support/people.ts'

const closing: (() => unknown)[] = []
let house: {deps: Deps; chief: Client; governor: Client}

/** Seeds the example province once for all tests, and signs in the chief auditor and the governor. */
test.before(async () => {
  const t = {teardown: (close: () => unknown) => closing.push(close)} as unknown as ExecutionContext
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  house = {
    deps,
    chief: await signedInClient(deps, nobody, 'chief-auditor'),
    governor: await signedInClient(deps, nobody, 'governor'),
  }
})

test.after.always(async () => {
  for (const close of closing.reverse()) await close()
})

type Row = {code: string; text: string; lacking: string | null; others: string | null; change: {label: string}}

const rowsOf = async (query = '', edition = 'global-2024'): Promise<Map<string, Row>> => {
  const {groups} = (await house.chief.getJson(`/audit/quality?edition=${edition}${query}`)).json()
  return new Map(groups.flatMap(({standards}: {standards: Row[]}) => standards).map((row: Row) => [row.code, row]))
}

/**
 * The expected readiness percentage of each standard, calculated by hand from the example's records for the year up to
 * 15 January 2570.
 */
const byHand: Record<string, number> = {
  '1.1': 100, // The disputed findings were reported to the governor; yesterday's serious finding is not yet late.
  '1.2': 200 / 3, // One of three auditors has not acknowledged the code of ethics.
  '1.3': 0, // One of the six standards that need manually added evidence.
  '2.1': 100,
  '2.2': 200 / 3, // One of three auditors has also had procurement duties since October.
  '2.3': 100,
  '3.1': 0,
  '3.2': 0, // No auditor had 40 training hours in fiscal year 2569: they had 24, 30 and 12.
  '4.1': 100, // The audit unit did a self-assessment on 20 October 2569.
  '4.2': 100, // Seven programmes were approved before fieldwork; five reports had their working papers reviewed.
  '4.3': 100, // All eight closed findings were verified.
  '5.1': 0,
  '5.2': 100, // Four audit reports have received a decision, and all four were sent out.
  '6.1': 100,
  '6.2': 100, // The charter was reviewed on 30 December 2568, and is next due by the end of fiscal year 2570.
  '6.3': 100,
  '7.1': 100,
  '7.2': 0,
  '8.1': 100, // The annual report for fiscal year 2569 was approved on 16 November 2569.
  '8.2': 100,
  '8.3': 100, // October's self-assessment was reported to the governor on the same day.
  '8.4': 100, // The external assessment of 30 June 2565 is valid until 30 June 2570.
  '9.1': 100, // All seventeen auditable areas have a risk assessment for 2569 and 2570.
  '9.2': 100, // The long-term plan covers 2568 to 2571.
  '9.3': 100,
  '9.4': 75, // Standard 9.4 scores 75%: both annual plans are based on a risk assessment, but one was approved two days late.
  '9.5': 100,
  '10.1': 100,
  '10.2': 100,
  '10.3': 0,
  '11.1': 100,
  '11.2': 100,
  '11.3': 100, // Five reports met the two-month limit; two more are not due until February and March.
  '11.4': 0,
  '11.5': 100,
  '12.1': 100,
  '12.2': 100, // Counts the four items that remained in the 2569 plan, and that year's annual report.
  '12.3': 100,
  '13.1': 100,
  '13.2': 100,
  '13.3': 100,
  '13.4': 100,
  '13.5': 100,
  '13.6': 100,
  '14.1': 100,
  '14.2': 100,
  '14.3': 100,
  '14.4': 100,
  '14.5': 100,
  '14.6': 100,
  '15.1': 100,
  '15.2': (100 + 400 / 9) / 2, // All closed findings were verified, and four of the nine open ones were followed up within 60 days.
}

const shown = (percent: number): string => `${Math.floor(percent + 1e-9)}%`

type Crosswalk = {standards: {code: string; crosswalk?: string[]}[]}

test.serial('the example’s readiness matches a manual calculation for every standard', async (t) => {
  const rows = await rowsOf()
  const expected = Object.entries(byHand).map(([code, percent]) => [code, shown(percent)])
  t.deepEqual(
    [...rows].map(([code, {text}]) => [code, text]),
    expected,
  )
  t.regex(rows.get('1.2')?.lacking ?? '', /รับทราบจรรยาบรรณ/)
  t.regex(rows.get('7.2')?.lacking ?? '', /แนบคำสั่งแต่งตั้ง/)
})

test.serial(
  'the readiness of each Comptroller General’s standard is the mean of the global standards in its crosswalk',
  async (t) => {
    const {standards} = JSON.parse(readFileSync('rules/standards/comptroller-general-2561.json', 'utf8')) as Crosswalk
    const expected = standards.map(({code, crosswalk = []}) => {
      const sum = crosswalk.reduce((total, each) => total + (byHand[each] ?? Number.NaN), 0)
      return [code, shown(sum / crosswalk.length)]
    })
    const rows = await rowsOf('', 'comptroller-general-2561')
    t.deepEqual(
      [...rows].map(([code, {text}]) => [code, text]),
      expected,
    )
  },
)

test.serial(
  'readiness on a past date uses the records as of that date, and the current page shows the change since',
  async (t) => {
    const then = await rowsOf('&on=15/10/2569')
    t.is(then.get('6.2')?.text, '100%')
    t.is(then.get('7.1')?.text, '50%')
    t.is((await rowsOf()).get('7.1')?.change.label, 'เพิ่มขึ้น 50 จุด')
    const neverAssessed = await rowsOf('&on=1/6/2565')
    t.deepEqual(
      ['4.1', '8.3', '8.4'].map((code) => neverAssessed.get(code)?.text),
      ['0%', '0%', '0%'],
    )
    const {day} = (await house.chief.getJson('/audit/quality?on=31/2/2569')).json()
    t.truthy(day.problem)
    t.is(day.typed, '31/2/2569')
    t.truthy((await house.chief.getJson('/audit/quality?on=1/10/2599')).json().day.problem)
  },
)

test.serial('a standard’s readiness links to the records that it is based on', async (t) => {
  const page = (await house.chief.getJson('/audit/quality/standards/9.4')).json()
  const [inTime] = page.standards[0].sights.slice(1)
  t.deepEqual(
    inTime.against.items.map(({label}: {label: string}) => label),
    ['แผนการตรวจสอบประจำปี พ.ศ. 2570'],
  )
  for (const {href} of [...inTime.against.items, ...inTime.shows.items]) t.is((await house.chief.get(href)).status, 200)
  const late = (await house.governor.getJson('/audit/quality/standards/15.2')).json().standards[0]
  t.is(late.sights[0].against.items.length, 5)
  t.is(late.add, null)
  for (const {href} of late.sights[0].against.items) t.is((await house.governor.get(href)).status, 200)
})

test.serial(
  'the page of a Comptroller General’s standard lists the corresponding global standards with their readiness',
  async (t) => {
    const {groups} = (await house.chief.getJson('/audit/quality')).json()
    const codes: Row[] = groups.flatMap(({standards}: {standards: Row[]}) => standards)
    t.is(codes.find(({code}) => code === '1000')?.text, '100%')
    const page = (await house.chief.getJson('/audit/quality/standards/1000')).json()
    t.deepEqual(
      page.standards.map(({code, percent}: {code: string; percent: string}) => `${code} ${percent}`),
      ['6.1 100%', '6.2 100%'],
    )
    t.is((await house.chief.get('/audit/quality/standards/9999')).status, 404)
  },
)

test.serial('evidence that records cannot provide is added manually, and can be withdrawn with a reason', async (t) => {
  const {chief, governor} = house
  const form = '/audit/quality/standards/7.2/evidence/new'
  t.like((await chief.getJson(form)).json(), {
    title: 'เพิ่มหลักฐานสำหรับมาตรฐาน 7.2 คุณสมบัติของหัวหน้าหน่วยงานตรวจสอบภายใน',
    lead: 'แนบคำสั่งแต่งตั้งและหลักฐานแสดงคุณสมบัติของหัวหน้าหน่วยตรวจสอบภายใน',
  })
  const wrong = await chief.post(form, {conforms: '', words: ' ', fromDay: '32/1/2570', toDay: ''})
  t.is(wrong.status, 422)
  t.is(wrong.text.match(/class="field-error"/g)?.length, 3)
  t.is((await governor.post(form, {conforms: 'yes', words: 'คำสั่ง', fromDay: '1/1/2570'})).status, 403)
  const input = {conforms: 'yes', words: 'คำสั่งจังหวัดที่ 12/2568', fromDay: '1/1/2570', toDay: ''}
  t.is((await chief.post(form, input)).status, 303)
  t.is((await rowsOf()).get('7.2')?.text, '100%')
  t.is((await rowsOf('&on=31/12/2569')).get('7.2')?.text, '0%')
  const [added] = (await chief.getJson('/audit/quality/standards/7.2')).json().standards[0].evidence
  t.is((await chief.post(added.withdraw, {reason: '', version: '1'})).status, 422)
  t.is((await chief.post(added.withdraw, {reason: 'คำสั่งถูกยกเลิก', version: '1'})).status, 303)
  t.is((await chief.post(added.withdraw, {reason: 'อีกครั้ง', version: '2'})).status, 409)
  t.is((await rowsOf()).get('7.2')?.text, '0%')
  const page = (await chief.getJson('/audit/quality/standards/7.2')).json()
  t.regex(page.standards[0].evidence[0].withdrawn, /คำสั่งถูกยกเลิก/)
})

test.serial('the monitoring page shows each quarter’s figures, with links to the underlying records', async (t) => {
  const {chief, governor} = house
  const {charts, age} = (await chief.getJson('/audit/quality/monitoring')).json()
  const columns = (id: string) => charts.find((chart: {id: string}) => chart.id === id).columns
  const values = (id: string) => columns(id).map(({value}: {value: string | null}) => value)
  t.deepEqual(values('planCarriedOut'), ['3/5', '5/5', '0/4', '2/4', '3/4', '4/4', '0/4', '1/4'])
  t.deepEqual(values('reportInTime'), ['1/1', '2/2', null, '2/2', '2/2', '1/1', null, '1/1'])
  t.deepEqual(values('implemented'), ['2/5', '1/4', '1/5', '1/7', '1/16', '7/15', '0/10', '0/13'])
  t.deepEqual(values('training'), [null, null, null, '66', null, null, '60', null])
  t.is(age.rows.at(-1).value, '9 ข้อ')
  const page = (await governor.getJson(columns('implemented').at(-1).href)).json()
  const open = page.measures.find(({id}: {id: string}) => id === 'implemented').groups[0].items
  t.is(open.length, 12, 'the page shows twelve of the thirteen')
  t.is(open[0].note, 'ค้าง 582 วัน')
  for (const {href} of open) t.is((await governor.get(href)).status, 200)
  for (const quarter of ['2570-3', '2570-5', '2399-1', 'now'])
    t.is((await chief.get(`/audit/quality/monitoring/${quarter}`)).status, 404, quarter)
})

test.serial('each missing item appears once in the to-do list, however many standards require it', async (t) => {
  // Expect five to-do items for gaps found in the audit records, and six for standards whose evidence must be added by
  // hand.
  t.is((await house.chief.getJson('/audit/quality')).json().todo.length, 5 + 6)
  // By this date a whole fiscal year has passed without a review of the charter.
  const later = (await serve(t, {...house.deps, clock: fixedDateClock('2027-10-01')})).as(house.chief.cookie)
  const {todo} = (await later.getJson('/audit/quality')).json()
  const review = todo.find(({label}: {label: string}) => label === 'ทบทวนกฎบัตรภายในกำหนด')
  t.is(review.note, 'ยังไม่ครบ 1 จาก 1 รายการ · เกี่ยวข้องกับมาตรฐาน 2 ข้อ')
  t.is(review.href, '/audit/quality/standards/1000', 'by the standards the page is arranged by')
  const {todo: global} = (await later.getJson('/audit/quality?edition=global-2024')).json()
  const same = global.find(({label}: {label: string}) => label === 'ทบทวนกฎบัตรภายในกำหนด')
  t.is(same.href, '/audit/quality/standards/6.2?edition=global-2024')
})

test.serial(
  'readiness pages run the same number of queries however many engagements and findings there are',
  async (t) => {
    const {deps, chief} = house
    const queries = countQueries(deps)
    const cost = async (path: string) => {
      await chief.getJson(path)
      queries.reset()
      t.is((await chief.getJson(path)).status, 200)
      return queries.count()
    }
    const pages = ['/audit/quality?years=10', '/audit/quality/standards/15.2?years=10', '/audit/quality/monitoring']
    const few = []
    for (const page of pages) few.push(await cost(page))
    await writeFixtureInTransaction(deps, async (db) => {
      const engagements = await db.selectFrom('engagement').selectAll().execute()
      const findings = await db.selectFrom('finding').selectAll().where('engagementId', 'is not', null).execute()
      for (let round = 1; round <= 20; round++) {
        const ids = new Map(engagements.map(({id}) => [id, newId()]))
        for (const row of engagements)
          await db
            .insertInto('engagement')
            .values({...row, id: ids.get(row.id) ?? '', number: row.number + round * 20})
            .execute()
        for (const row of findings)
          await db
            .insertInto('finding')
            .values({...row, id: newId(), engagementId: ids.get(row.engagementId ?? '') ?? ''})
            .execute()
      }
    })
    const many = []
    for (const page of pages) many.push(await cost(page))
    t.deepEqual(many, few)
    t.true(Math.max(...many) <= 32, many.join())
  },
)
