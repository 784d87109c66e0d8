// Figures of audits, committees and referrals that must agree with another page, or with the title of their report.
import test, {type ExecutionContext} from 'ava'
import {attendanceList} from '#modules/committee/attendance/attendance.list.ts'
import {referralList} from '#modules/damrongtham/link/link.list.ts'
import {type List, readyReportPath} from '#services/lists'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {readAllRows} from '../../support/pages/list-rows.ts'
import {signedInClient} from '../../support/people.ts'

async function signIn(t: ExecutionContext, account: string) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), account)
  return {deps, client, read: async (href: string) => (await client.getJson(href)).json()}
}

const reportPath = (list: List, title: string) =>
  readyReportPath(list, list.reports?.find((report) => report.title === title) ?? {title, query: {}})

test('the example’s annual reports agree with the records, and a report’s page says when they no longer do', async (t) => {
  const {deps, client, read} = await signIn(t, 'chief-auditor')
  const reports = await deps.db.selectFrom('annualAuditReport').select('id').orderBy('fiscalYear').execute()
  const paths = reports.map(({id}) => `/audit/annual-reports/${id}`)
  t.is(paths.length, 2)
  for (const path of paths) {
    const {figures, differences} = await read(path)
    t.notRegex(figures.unitStatus[0].text, /ไม่มีบันทึก/)
    t.is(differences, null)
  }
  const latest = paths.at(-1) ?? ''
  t.like((await read(latest)).figures, {issued: 15, openOfOthers: 1})
  await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set({severity: 'ต่ำ'}).execute())
  const {differences} = await read(latest)
  t.true(differences.items.length > 0)
  t.true((await client.get(latest)).text.includes(differences.title))
  t.false((await client.get(`${latest}/print`)).text.includes(differences.title))
})

test('the page of readiness shows the self-assessment’s score as the list of assessments does', async (t) => {
  const {client} = await signIn(t, 'chief-auditor')
  t.regex((await client.get('/audit/quality/assessments')).text, /98\.7/)
  t.regex((await client.get('/audit/quality')).text, /ผลประเมินตนเอง\W*98\.7%/)
})

test('the report of attendance shows last year’s meetings when last year’s period is chosen', async (t) => {
  const {deps, read} = await signIn(t, 'secretary')
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('meeting').set({heldOn: '2026-09-01'}).where('heldOn', '=', '2026-10-14').execute(),
  )
  const url = new URL(reportPath(attendanceList, 'memberAttendance.reports.byMember'), 'http://x')
  url.searchParams.set('in.heldOn', 'lastFiscalYear')
  t.true((await read(url.pathname + url.search)).summary?.total.count > 0)
})

test('the report of the slowest agencies counts an overdue letter of any age', async (t) => {
  const {deps, read} = await signIn(t, 'centre-head')
  const countOverdue = async () =>
    (await read(reportPath(referralList, 'link.reports.daysToAnswer'))).summary.total.cells[3].value
  const overdue = await countOverdue()
  t.true(overdue > 0)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('link').set({sentOn: '2024-01-10'}).where('state', '=', 'sent').execute(),
  )
  t.is(await countOverdue(), overdue)
})

test('the workbook of referrals is logged', async (t) => {
  const {client} = await signIn(t, 'centre-head')
  t.is((await client.get('/damrongtham/links/export.xlsx')).status, 200)
  t.regex((await client.get('/trail?type=damrongtham.referrals.exported')).text, /ส่งออกรายการหนังสือส่งต่อ/)
})

test('the list of seats leaves out fact-finding committees', async (t) => {
  const {deps, client} = await signIn(t, 'secretary')
  const before = await readAllRows(client, '/committees/seats')
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('committee').set({kind: 'fact-finding'}).where('kind', '=', 'ethics').execute(),
  )
  t.is((await readAllRows(client, '/committees/seats')).length, before.length - 11)
})

test('an agency’s row on the province’s page counts the staff of its work groups too', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const {id} = await deps.db.selectFrom('unit').select('id').where('kind', '=', 'province').executeTakeFirstOrThrow()
  const {parts} = (await hr.getJson(`/personnel/units/${id}`)).json()
  const office = parts.rows.find(({name}: {name: string}) => name === 'สำนักงานจังหวัดมุกดาหาร')
  const {total} = (await hr.getJson(`/personnel/officials?unit=${office.href.split('/').at(-1)}`)).json()
  t.is(office.people, total)
})
