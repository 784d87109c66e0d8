import test, {type ExecutionContext} from 'ava'
import {postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {externalFindingInput} from '../../support/modules/audit/external-findings.ts'
import {setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'
import {downloadWorkbookAsCsv} from '../../support/modules/integrity/traces.ts'

type Link = {label: string; href: string}
const list = '/audit/findings'
const titlesOf = ({items}: {items: {title: string}[]}) => items.map(({title}) => title)

async function threeFindings(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  for (const [title, severity, toReturn, dueOn] of [
    ['ค่าเช่า', 'สูง', '900', '31/3/2570'],
    ['เงินยืม', 'สูง', '40,000', '30/4/2570'],
    ['ขาดใบเสร็จ', 'ต่ำ', '', '31/10/2570'],
  ] as const)
    await postAndAssertAccepted(
      t,
      office.auditor,
      `${list}/others`,
      externalFindingInput(office.agency, {title, severity, toReturn, dueOn}),
    )
  return office
}

test('a heading sorts the list, a second click reverses it, and the export keeps the order', async (t) => {
  const {auditor} = await threeFindings(t)
  const ascending = await readPageJson(auditor, (await readPageJson(auditor, list)).columns[0].sort.href)
  t.deepEqual(titlesOf(ascending), ['ขาดใบเสร็จ', 'ค่าเช่า', 'เงินยืม'])
  const {href} = ascending.columns[0].sort
  const descending = await readPageJson(auditor, href)
  t.deepEqual(titlesOf(descending), ['เงินยืม', 'ค่าเช่า', 'ขาดใบเสร็จ'])
  t.regex((await auditor.client.get(href)).text, /<th scope="col" aria-sort="descending"><a class="sort-link" href/)
  t.regex((await downloadWorkbookAsCsv(auditor.client, descending.export.href)).text, /เงินยืม.*\n.*ค่าเช่า.*\n.*ขาดใบเสร็จ/)
})

test('findings grouped by two columns show each group’s money owed, link to the group’s rows, and can be exported', async (t) => {
  const {auditor} = await threeFindings(t)
  const address = `${list}?origin=others&countBy=severity,dueOn`
  const page = await readPageJson(auditor, address)
  const {headings, lines} = page.summary
  t.deepEqual(headings, ['ปีงบประมาณ 2570', 'ปีงบประมาณ 2571', 'รวม'])
  t.like(lines, [
    {label: 'สูง', cells: [{text: '2'}, {text: '0'}, {text: '2'}]},
    {label: 'ต่ำ', cells: [{text: '0'}, {text: '1'}, {text: '1'}]},
  ])
  const owed = await readPageJson(auditor, `${address}&measure=sum:outstanding`)
  t.like(owed.summary.lines, [{cells: [{text: '40,900'}]}, {cells: [{text: '0'}, {text: '0'}]}])
  const rows = await readPageJson(auditor, lines[0].cells[0].href)
  t.deepEqual([titlesOf(rows), rows.total], [['ค่าเช่า', 'เงินยืม'], 2])
  t.is(rows.chips.length, 4)
  t.is((await auditor.client.get(address)).status, 200)
  const readTable = async (href: string) =>
    (await downloadWorkbookAsCsv(auditor.client, href)).text.split('\n').slice(1, 4)
  t.deepEqual(await readTable(page.export.href), ['สูง,2,0,2', 'ต่ำ,0,1,1', 'รวม,2,1,3'])
  t.deepEqual(await readTable(owed.export.href), [
    'สูง,"40,900.00",0.00,"40,900.00"',
    'ต่ำ,0.00,0.00,0.00',
    'รวม,"40,900.00",0.00,"40,900.00"',
  ])
})

test('a date that cannot be read or that ends a range before its start is shown with its problem', async (t) => {
  const {auditor} = await threeFindings(t)
  for (const query of ['to.dueOn=soon', 'from.dueOn=1/1/2570&to.dueOn=1/1/2569']) {
    const {text, status} = await auditor.client.get(`${list}?${query}`)
    t.is(status, 422)
    t.regex(text, /id="filters" open.*id="f-[\w-]*to[\w-]*-error"/is, query)
  }
})

test('counts of findings say that closed findings are left out, unless they are asked for', async (t) => {
  const {auditor} = await threeFindings(t)
  t.like(await readPageJson(auditor, `${list}?countBy=issuedOn`), {chips: [{label: 'สถานะ · ที่ยังไม่ยุติ'}]})
  const all = await readPageJson(auditor, `${list}?state=all&countBy=issuedOn`)
  t.like(all, {chips: [{label: 'สถานะ · ทั้งหมด รวมที่ยุติแล้ว'}]})
})

test('changing or removing a filter keeps the list’s grouping', async (t) => {
  const {auditor} = await threeFindings(t)
  const page = await readPageJson(auditor, `${list}?origin=others&countBy=severity`)
  t.deepEqual(
    page.chips.map(({href}: Link) => href),
    [`${list}?origin=others&countBy=severity&state=all`, `${list}?countBy=severity`, `${list}?origin=others`],
  )
  t.deepEqual((await readPageJson(auditor, page.filters.href)).filters.form.keep, [
    {name: 'countBy', value: 'severity'},
  ])
})

test('a reader who may not open the list gets neither its counts nor their export', async (t) => {
  const {governor, head} = await threeFindings(t)
  for (const address of [`${list}?countBy=agency`, `${list}/export.xlsx?countBy=agency`])
    t.deepEqual([(await governor.client.get(address)).status, (await head.client.get(address)).status], [200, 404])
})

test('rows that are filtered by a column state the list’s default, which one click lifts', async (t) => {
  const {auditor} = await threeFindings(t)
  const [chip] = (await readPageJson(auditor, `${list}?from.dueOn=2020-01-01`)).chips
  t.deepEqual(chip, {label: 'สถานะ · ที่ยังไม่ยุติ', href: `${list}?from.dueOn=2020-01-01&state=all`})
})
