// What a printout, a chart and a workbook say about themselves, because they are read without the page.
import test, {type ExecutionContext} from 'ava'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {parseSheet} from '../../support/formats/sheet.ts'
import {downloadWorkbookAsCsv} from '../../support/modules/integrity/traces.ts'
import {rowText} from '../../support/pages/list-rows.ts'
import {signedInClient} from '../../support/people.ts'

async function openOffice(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  return {deps, as: (account: string) => signedInClient(deps, nobody, account)}
}

const readPage = async (client: Client, href: string) => (await client.getJson(href)).json()

async function download({url, cookie}: Client, href: string) {
  const response = await fetch(url + href, {headers: {cookie: cookie ?? ''}})
  const name = decodeURIComponent(response.headers.get('content-disposition')?.split("''")[1] ?? '')
  const {rows} = name.endsWith('.xlsx') ? await parseSheet(await response.bytes()) : {rows: []}
  return {
    name,
    notes: rows.flatMap(({cells: [first]}) => (String(first).startsWith('* ') ? String(first) : [])).join('\n'),
  }
}

test('a workbook that an import reads states its filters, and a reader of some rows is told so', async (t) => {
  const {as} = await openOffice(t)
  const findings = await download(await as('chief-auditor'), '/audit/findings/export.xlsx?in.issuedOn=lastFiscalYear')
  t.regex(findings.notes, /ที่ยังไม่ยุติ\n.*ปีงบประมาณที่แล้ว/)
  t.regex((await download(await as('hr-head'), '/personnel/positions/export.xlsx?state=vacant')).notes, /ว่าง/)
  const leave = '/personnel/leave/officials/export.xlsx'
  t.regex((await download(await as('agency-clerk'), leave)).notes, /ไม่ใช่ทั้งจังหวัด/)
  t.notRegex((await download(await as('hr-head'), leave)).notes, /ไม่ใช่ทั้งจังหวัด/)
})

test('a report’s printout and workbook have its name, its year and the date', async (t) => {
  const hr = await (await openOffice(t)).as('hr-head')
  const page = await readPage(hr, (await hr.get('/reports/ready/leave.reports.daysLastYear')).location ?? '')
  t.regex((await hr.get(page.print)).text, /class="printed-head">วันลาปีงบประมาณ 2569 · จัดทำเมื่อ 15 มกราคม/)
  const {name, notes} = await download(hr, page.export.href)
  t.true(name.startsWith(page.title))
  t.regex(notes, /วันลาปีงบประมาณ 2569/)
})

test('what has a secret row is marked as secret, and is not once that row is left out', async (t) => {
  const {deps, as} = await openOffice(t)
  await deps.db.updateTable('personnelOrder').set({secret: 1}).where('state', '=', 'in-force').execute()
  await deps.db
    .updateTable('agendaItem')
    .set({secrecy: 'secret'})
    .where('id', '=', (await deps.db.selectFrom('resolutionTask').select('itemId').executeTakeFirstOrThrow()).itemId)
    .execute()
  async function listMarks(client: Client, href: string) {
    const page = await readPage(client, href)
    const table = await readPage(client, (await readPage(client, page.arrange.href)).arrange.panel.groups.at(-1).href)
    const workbook = await download(client, page.export.href)
    const chart = await download(client, table.summaryChart.download)
    return [
      Boolean(table.secret),
      /\(ลับ\)/.test(workbook.name),
      /^\* ลับ/.test(workbook.notes),
      /\(ลับ\)/.test(chart.name),
    ]
  }
  const lists = {
    '/resolutions': 'secretary',
    '/resolutions/tasks?show=all': 'secretary',
    '/personnel/orders?sort=-secret': 'hr-head',
  }
  for (const [href, account] of Object.entries(lists)) {
    const client = await as(account)
    t.deepEqual(await listMarks(client, href), [true, true, true, true], href)
    const {secret} = await readPage(client, `${href.split('?')[0]}?show=all&print=all`)
    const {items} = await readPage(client, secret.without.replace('is.secret=no', 'is.secret=yes'))
    for (const item of items) t.regex(rowText(item), /\| ลับ/, href)
    t.deepEqual(await listMarks(client, secret.without), [false, false, false, false], href)
  }
  const secretary = await as('secretary')
  const ofMeetings = ['/meetings', '/meetings/attendance', '/committees']
  const listSecrecy = () =>
    Promise.all(ofMeetings.map(async (href) => Boolean((await readPage(secretary, href)).secret)))
  t.deepEqual(await listSecrecy(), [false, false, false])
  await deps.db.updateTable('committee').set({kind: 'fact-finding'}).execute()
  t.deepEqual(await listSecrecy(), [true, true, true])
  const hr = await as('hr-head')
  const {orderId} = await deps.db
    .selectFrom('mandate')
    .select('orderId')
    .where('orderId', 'is not', null)
    .executeTakeFirstOrThrow()
  for (const secret of [0, 1]) {
    await deps.db
      .updateTable('personnelOrder')
      .set({secret})
      .$if(secret === 1, (all) => all.where('id', '=', orderId))
      .execute()
    t.is(Boolean((await readPage(await as('governor'), '/mandates?print=all')).secret), secret === 1)
  }
  for (const href of ['/integrity/complaints', '/integrity/cases', '/compliance/results'])
    t.regex((await download(hr, `${href}/export.xlsx`)).name, /\(ลับ\)/, href)
  t.regex((await download(hr, '/compliance/results/export.xlsx?excepted=yes')).name, /^ผลการตรวจ/)
  t.notRegex((await download(hr, '/compliance/results/export.xlsx?rule=civil-service/retirement-date')).name, /\(ลับ\)/)
})

test('a table offers other periods, gives shares, and says when a state brings in rows that it left out', async (t) => {
  const centre = await (await openOffice(t)).as('centre-head')
  const matters = '/damrongtham/matters'
  const {periods} = await readPage(centre, `${matters}?in.receivedOn=thisFiscalYear&countBy=channel`)
  const lastYear = periods.find(({label}: {label: string}) => label === 'ปีงบประมาณที่แล้ว')
  t.is(lastYear.href, `${matters}?in.receivedOn=lastFiscalYear&countBy=channel`)
  t.like((await readPage(centre, lastYear.href)).summary, {
    total: {count: 76},
    lines: {0: {count: 24, cells: {0: {share: '32%'}}}},
  })

  const byQuarter = await readPage(centre, `${matters}?countBy=receivedOn:quarter`)
  t.true(
    byQuarter.summary.lines.every(
      ({count, cells}: {count: number; cells: {value: unknown}[]}) => count > 0 || cells[0]?.value === 0,
    ),
  )
  const byState = await readPage(centre, `${matters}?countBy=receivedOn:quarter,state`)
  const included = byState.summary.total.count - byQuarter.summary.total.count
  t.regex(byState.notes.join('\n'), new RegExp(`นับรวม.* ${included} รายการ`))
})

test('a table of a period before the records begin has an unknown total, on the page and in its downloads', async (t) => {
  const hr = await (await openOffice(t)).as('hr-head')
  const forms = '/personnel/leave/records'
  for (const period of ['in.fromDay=lastFiscalYear', 'is.fromDay=2568'])
    for (const table of ['fromDay:month,kind&measure=sum:days', 'fromDay:quarter', 'kind']) {
      const query = `${period}&countBy=${table}`
      const {summary, summaryChart} = await readPage(hr, `${forms}?${query}`)
      t.is(summary?.total.cells.at(-1).text ?? 'ไม่ทราบ', 'ไม่ทราบ', query)
      t.regex((await downloadWorkbookAsCsv(hr, `${forms}/export.xlsx?${query}`)).text, /^รวม,ไม่ทราบ/m, query)
      if (summaryChart) t.is((await hr.get(summaryChart.download)).status, 200, query)
    }
  t.true((await readPage(hr, `${forms}?in.fromDay=thisFiscalYear&countBy=kind`)).summary.total.cells[0].value > 0)
})
