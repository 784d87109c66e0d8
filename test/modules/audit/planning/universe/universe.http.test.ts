import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {newId} from '#lib'
import {countQueries} from '../../../../support/databases/queries.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {auditableInput, insertManyAuditables, riskScoreInput} from '../../../../support/modules/audit/auditables.ts'
import {type ListCell, parseListWorkbook, rowText} from '../../../../support/pages/list-rows.ts'

const list = '/audit/universe'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

async function universe(t: ExecutionContext) {
  const office = await setUpAuditOffice(t)
  const {auditor, id} = office
  const add = (more: Record<string, string> = {}, agency = treasury) =>
    postAndAssertAccepted(t, auditor, list, auditableInput(id(agency), more))
  return {...office, agency: id(treasury), add}
}

type Item = {id: string; name: string; agency: string; cells: ListCell[]}

/** All items of the list, page by page. */
async function allPages(who: TestPersonWithClient, from: string): Promise<Item[]> {
  const {items, pager} = await readPageJson(who, from)
  return pager.next === null ? items : [...items, ...(await allPages(who, pager.next))]
}

/** The cells of the exported workbook, without its headings. */
async function exported({client, cookie}: TestPersonWithClient, path: string) {
  const response = await fetch(client.url + path, {headers: {cookie}})
  const {rows} = await parseListWorkbook(Buffer.from(await response.arrayBuffer()))
  return rows.slice(1).map(({cells}) => cells)
}

test('an auditable area can be added with its budget, edited and removed', async (t) => {
  const {auditor, agency, add} = await universe(t)
  const path = await add({disbursed: '250,000.50', openFindings: '๒', lastAuditedOn: '15 มี.ค. 2568'})
  const page = await auditor.client.get(path)
  for (const payload of [/1,500,000 บาท/, /250,000\.50 บาท/, /15 มีนาคม พ\.ศ\. 2568/, /อยู่ในอำนาจหน้าที่/])
    t.regex(page.text, payload)
  const form = await auditor.client.get(`${path}/edit`)
  t.regex(form.text, /value="15\/3\/2568"/)
  await postAndAssertAccepted(t, auditor, path, {
    ...auditableInput(agency, {name: 'โครงการขุดลอกคลอง', disbursed: '0'}),
    version: '1',
  })
  t.is((await readPageJson(auditor, path)).title, 'โครงการขุดลอกคลอง')
  t.is((await auditor.client.post(`${path}/removal`, {})).status, 303)
  t.is((await auditor.client.get(path)).status, 404)
  t.is((await readPageJson(auditor, `${list}?year=2571`)).total, 0)
})

test('when two users edit one auditable area, the second gets a conflict and keeps the input', async (t) => {
  const {auditor, chief, agency, add} = await universe(t)
  const path = await add()
  t.is((await auditor.client.post(path, {...auditableInput(agency, {name: 'ของคนแรก'}), version: '1'})).status, 303)
  const second = await chief.client.post(path, {...auditableInput(agency, {name: 'ของคนที่สอง'}), version: '1'})
  t.is(second.status, 409)
  t.regex(second.text, /value="ของคนที่สอง"/)
  t.regex(second.text, /มีผู้อื่นแก้ไขข้อมูลนี้หลังจากที่ท่านเปิดหน้า/)
  t.is((await readPageJson(chief, path)).title, 'ของคนแรก')
})

test('all validation errors are shown at once, each at its field', async (t) => {
  const {auditor, agency} = await universe(t)
  const wrong = {
    ...auditableInput(agency),
    kind: 'castle',
    name: ' ',
    budgetSource: 'bank',
    budget: 'มาก',
    disbursed: '-5',
  }
  const sent = await auditor.client.post(list, {
    ...wrong,
    lastAuditedOn: '31/2/2569',
    openFindings: '1.5',
    agencyId: '',
  })
  t.is(sent.status, 422)
  for (const field of [
    'kind',
    'name',
    'budgetSource',
    'budget',
    'disbursed',
    'lastAuditedOn',
    'openFindings',
    'agencyId',
  ])
    t.regex(sent.text, new RegExp(`href="#f-${field}"`), field)
  t.regex(sent.text, /value="31\/2\/2569"/)
  const between = {kind: 'fund', budgetSource: '', budget: '100', disbursed: '100.01'}
  const answer = await auditor.client.postJson(list, {...auditableInput(agency), ...between})
  t.is(answer.status, 422)
  t.regex(answer.text, /ต้องระบุแหล่งเงิน/)
  t.regex(answer.text, /ยอดเบิกจ่ายสูงกว่างบประมาณ/)
  const unknown = await auditor.client.post(list, auditableInput(newId()))
  t.is(unknown.status, 422)
  t.regex(unknown.text, /href="#f-agencyId"/)
  for (const odd of [{year: '9999'}, {year: ''}, {name: 'ก'.repeat(241)}, {agencyId: ['a', 'b']}])
    t.is((await auditor.client.post(list, {...auditableInput(agency), ...odd})).status, 422, JSON.stringify(odd))
})

test('submitting the same form twice adds one auditable area', async (t) => {
  const {auditor, agency} = await universe(t)
  const form = {...auditableInput(agency), submission: newId()}
  const first = await auditor.client.post(list, form)
  const second = await auditor.client.post(list, form)
  t.is(second.location, first.location)
  t.is((await readPageJson(auditor, `${list}?year=2571`)).total, 1)
})

test('a department’s budget is outside the audit unit’s remit, and the province’s budget is within it', async (t) => {
  const {auditor, add} = await universe(t)
  const outside = await add({budgetSource: 'department', name: 'ระบบของกรม'})
  await add({name: 'โครงการของจังหวัด'})
  t.regex((await auditor.client.get(outside)).text, /นอกอำนาจหน้าที่ของหน่วยนี้/)
  const {items} = await readPageJson(auditor, `${list}?year=2571`)
  t.deepEqual(
    items.map((item: Item) => [item.name, rowText(item).includes('นอกอำนาจหน้าที่')]),
    [
      ['โครงการของจังหวัด', false],
      ['ระบบของกรม', true],
    ],
  )
})

test('the list can be searched and filtered, and each filter has a chip that removes it', async (t) => {
  const {auditor, id, add} = await universe(t)
  await add({name: 'โครงการถนนสายบุญ'})
  await add({name: 'การใช้รถราชการ', kind: 'vehicles', budgetSource: 'interior'})
  const dear = await add({name: 'กองทุนยา', kind: 'fund', budgetSource: 'off-budget'}, health)
  await auditor.client.post(`${dear}/risk`, riskScoreInput('3'))
  const names = async (query: string) => {
    const {items, total} = await readPageJson(auditor, `${list}?year=2571&${query}`)
    t.is(total, items.length, query)
    return items.map(({name}: Item) => name)
  }
  t.deepEqual(await names(`q=${encodeURIComponent('ถนน')}`), ['โครงการถนนสายบุญ'])
  t.deepEqual(await names(`q=${encodeURIComponent('%')}`), [], 'a sign of the database is a sign like any other')
  t.deepEqual(await names(`agency=${id(health)}`), ['กองทุนยา'])
  t.deepEqual(await names('kind=vehicles'), ['การใช้รถราชการ'])
  t.deepEqual(await names('source=off-budget'), ['กองทุนยา'])
  t.deepEqual(await names('level=high'), ['กองทุนยา'])
  t.deepEqual(await names('level=low'), [])
  t.is((await names('level=none')).length, 2)
  t.is((await names('after=%00')).length, 3)
  t.is((await auditor.client.get('/audit/universe?kind=castle')).status, 422)
  const both = await readPageJson(auditor, `${list}?year=2571&kind=fund&source=off-budget`)
  t.deepEqual(
    both.chips.map(({label}: {label: string}) => label),
    ['ประเภท · กองทุน/เงินนอกงบประมาณ', 'แหล่งเงิน · เงินนอกงบประมาณ'],
  )
  t.is((await readPageJson(auditor, both.chips[0].href)).chips.length, 1)
  const none = await auditor.client.get(`${list}?year=2571&kind=fund&source=province`)
  t.true(none.text.includes(translator('th')('list.noneMatch')))
})

test('paging lists every auditable area once, sorted by agency and name', async (t) => {
  const {deps, unit, chief} = await universe(t)
  const words = ['ก่อสร้าง', 'เกษตร', 'แกะ', 'กุ้ง', 'ไก่', 'ขนส่ง']
  await insertManyAuditables(deps, unit, 120, (at, agencies) => ({
    agencyId: agencies[(at * 7) % 5] ?? '',
    name: `${words[at % words.length]} ${at % 40}`,
  }))
  const items = await allPages(chief, `${list}?year=2571`)
  t.is(new Set(items.map(({id}) => id)).size, 120)
  t.is(items.length, 120)
  const thai = new Intl.Collator('th')
  for (const [at, item] of items.slice(1).entries()) {
    const before = items[at] ?? item
    const agency = thai.compare(before.agency, item.agency)
    t.true(agency < 0 || (agency === 0 && thai.compare(before.name, item.name) <= 0), `${before.name} | ${item.name}`)
  }
  const html = await chief.client.get(`${list}?year=2571`)
  t.regex(html.text, /ปีงบประมาณ 2571 มีเรื่องที่ตรวจสอบได้ 120 เรื่อง/)
  t.regex(html.text, /after&#x3D;[^"]*" rel="next"/)
})

test('the export contains exactly the rows of the filtered list, and a name that looks like a formula is exported as text', async (t) => {
  const {chief, add} = await universe(t)
  await add({name: '=HYPERLINK("http://x")', kind: 'vehicles', budgetSource: '', lastAuditedOn: '1 ต.ค. 2568'})
  const road = await add({name: 'โครงการถนน', budget: '1,234.50'})
  await chief.client.post(`${road}/risk`, riskScoreInput('2'))
  const all = await exported(chief, `${list}/export.xlsx?year=2571`)
  t.deepEqual(
    all.map((cells) => [cells[0], cells[1], cells[2], cells[4] ?? null, cells[10] ?? null]),
    [
      [treasury, 'การใช้ยานพาหนะ', '=HYPERLINK("http://x")', 1_500_000, null],
      [treasury, 'โครงการ', 'โครงการถนน', 1234.5, 2],
    ],
  )
  t.deepEqual(all[0]?.[7], {date: '2025-10-01'})
  t.is((await exported(chief, `${list}/export.xlsx?year=2571&kind=project`)).length, 1)
  t.is((await exported(chief, `${list}/export.xlsx?year=2570`)).length, 0)
  const {items: said} = await readPageJson(chief, '/trail?type=audit.universe.exported')
  t.is(said.length, 3, 'whoever took the universe along stands in the trail')
})

test('copying the previous year adds each auditable area once and skips those of closed agencies', async (t) => {
  const {chief, auditor, id, add, staff, merge} = await universe(t)
  const road = await add({name: 'โครงการถนน'})
  await auditor.client.post(`${road}/risk`, riskScoreInput('3'))
  await add({name: 'โครงการของหน่วยที่ยุบ'}, health)
  await merge(health, treasury)
  await postAndAssertAccepted(t, chief, `${list}/copies/2572`)
  const {items} = await readPageJson(chief, `${list}?year=2572`)
  t.deepEqual(
    items.map((item: Item & {risk: unknown}) => [item.name, item.risk]),
    [['โครงการถนน', null]],
  )
  const page = await chief.client.get(`${list}/${items[0].id}`)
  t.regex(page.text, /ผลการประเมินปีงบประมาณ 2571: 3\.00/)
  t.regex((await chief.client.get(`${list}/${items[0].id}/risk`)).text, /ปีก่อน: ผู้ตรวจสอบ/)
  t.is((await readPageJson(chief, `${list}?year=2572`)).copy, null, 'nothing is left to copy')
  const again = await chief.client.post(`${list}/copies/2572`, {})
  t.is(again.status, 409)
  t.regex(again.text, /ไม่มีเรื่องใหม่ให้คัดลอก/)
  t.is((await readPageJson(chief, `${list}?year=2572`)).total, 1)
  for (const odd of ['1', 'x', '9999']) t.true((await chief.client.post(`${list}/copies/${odd}`, {})).status < 500, odd)
  const head = await staff('unit-head', 'สาธารณสุขจังหวัด', {unitId: id(treasury)})
  t.true([403, 404].includes((await head.client.post(`${list}/copies/2573`, {})).status))
})

test('copying last year’s auditable areas is offered only while some are uncopied, and an area whose copy was renamed is not offered again', async (t) => {
  const {chief, id, add, merge} = await universe(t)
  const offered = async () => (await readPageJson(chief, `${list}?year=2572`)).copy !== null
  t.false(await offered(), 'last year is empty')
  await add({name: 'โครงการถนน'})
  await add({name: 'โครงการสถานีอนามัย'}, health)
  t.true(await offered())
  await postAndAssertAccepted(t, chief, `${list}/copies/2572`)
  t.false(await offered())
  const {items} = await readPageJson(chief, `${list}?year=2572`)
  const copied = `${list}/${items[0].id}`
  await postAndAssertAccepted(t, chief, copied, {
    ...auditableInput(id(treasury), {name: 'โครงการถนนสายใหม่', year: ''}),
    version: '1',
  })
  t.false(await offered(), 'a copy that is called otherwise is still the copy')
  const late = await add({name: 'โครงการขุดบ่อ'}, health)
  t.true(await offered(), 'something came to last year')
  await postAndAssertAccepted(t, chief, `${late}/removal`)
  t.false(await offered())
  await add({name: 'โครงการขุดบ่อ'}, health)
  await merge(health, treasury)
  t.false(await offered(), 'its agency is closed')
})

test('a list page takes three queries at any list size, and the first page takes two until the data changes', async (t) => {
  const {deps, unit, chief, add} = await universe(t)
  await insertManyAuditables(deps, unit, 60, (at) => ({name: `เรื่อง ${at}`}))
  const beginning = `${list}?year=2571`
  const {next} = (await readPageJson(chief, beginning)).pager
  const queries = countQueries(deps)
  const cost = async (path: string) => {
    queries.reset()
    t.is((await chief.client.get(path)).status, 200)
    return queries.count()
  }
  await cost(beginning)
  t.is(await cost(beginning), 2)
  t.is(await cost(next), 3)
  await insertManyAuditables(deps, unit, 300, (at) => ({name: `อีกเรื่อง ${at}`}))
  t.is(await cost(beginning), 8, 'with the track records of all things')
  t.is(await cost(beginning), 2)
  t.is(await cost(next), 3)
  t.is(await cost(`${beginning}&kind=project`), 4, 'and counts')
  t.is(await cost(`${beginning}&kind=project`), 2)
  await add({name: 'กกก เรื่องใหม่'})
  t.true((await readPageJson(chief, `${beginning}&kind=project`)).items.some(({name}: Item) => name === 'กกก เรื่องใหม่'))
})

test('the filter form shows the chosen values, and keeps the year and the search', async (t) => {
  const {auditor, agency, add} = await universe(t)
  await add()
  const address = /href="([^"]+filters[^"]*)"/.exec(
    (await auditor.client.get(`${list}?year=2571&kind=project&q=ถนน`)).text,
  )
  const page = await auditor.client.get((address?.[1] ?? '').replaceAll('&#x3D;', '=').replaceAll('&amp;', '&'))
  t.regex(page.text, /<option value="project" selected>/)
  t.regex(page.text, new RegExp(`<option value="${agency}">`))
  t.regex(page.text, /name="year" value="2571"/)
  t.regex(page.text, /name="q" value="ถนน"/)
})

test('the export’s Content-Disposition header has the real file name if it is ASCII, and otherwise a fallback name plus a UTF-8 name', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const named = async (lang: string) =>
    (await chief.client.get(`${list}/export.xlsx?year=2571&lang=${lang}`)).headers.get('content-disposition') ?? ''
  t.is(await named('en'), 'attachment; filename="Audit universe, FY 2028 (2571) 2027-01-15.xlsx"')
  t.regex(await named('th'), /filename="workbook.xlsx"; filename\*=UTF-8''%E0/)
})
