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
  const ascending = await readPageJson(auditor, (await readPageJson(auditor, list)).arrangement.headings.title.href)
  t.deepEqual(titlesOf(ascending), ['ขาดใบเสร็จ', 'ค่าเช่า', 'เงินยืม'])
  const {href} = ascending.arrangement.headings.title
  const descending = await readPageJson(auditor, href)
  t.deepEqual(titlesOf(descending), ['เงินยืม', 'ค่าเช่า', 'ขาดใบเสร็จ'])
  t.regex((await auditor.client.get(href)).text, /<th scope="col" aria-sort="descending"><a class="sort-link" href/)
  t.regex((await downloadWorkbookAsCsv(auditor.client, descending.export.href)).text, /เงินยืม.*\n.*ค่าเช่า.*\n.*ขาดใบเสร็จ/)
})

test('findings grouped by two columns show each group’s money owed, link to the group’s rows, and can be exported', async (t) => {
  const {auditor} = await threeFindings(t)
  const address = `${list}?origin=others&countBy=severity,dueOn`
  const page = await readPageJson(auditor, address)
  const [counts, owed] = page.counts.cross.tables
  t.deepEqual(counts.columns, ['ปีงบประมาณ 2570', 'ปีงบประมาณ 2571', 'รวม'])
  t.like(counts.lines, [
    {label: 'สูง', cells: [{text: '2'}, {text: '0'}, {text: '2'}]},
    {label: 'ต่ำ', cells: [{text: '0'}, {text: '1'}, {text: '1'}]},
  ])
  t.like(owed.lines, [{cells: [{text: '40,900'}]}, {cells: [{text: '0'}, {text: '0'}]}])
  const rows = await readPageJson(auditor, counts.lines[0].cells[0].href)
  t.deepEqual([titlesOf(rows), rows.total], [['ค่าเช่า', 'เงินยืม'], 2])
  t.is(rows.chips.length, 3)
  t.is((await auditor.client.get(address)).status, 200)
  const lines = (await downloadWorkbookAsCsv(auditor.client, page.export.href)).text.split('\n')
  t.deepEqual(lines.slice(1), ['สูง,ปีงบประมาณ 2570,2,40900', 'ต่ำ,ปีงบประมาณ 2571,1,0', 'รวม,,3,40900'])
  const table = (await downloadWorkbookAsCsv(auditor.client, page.counts.cross.export)).text.split('\n')
  t.deepEqual(table.slice(1, 4), ['สูง,2,0,2', 'ต่ำ,0,1,1', 'รวม,2,1,3'])
  t.deepEqual(table.slice(-3), ['สูง,40900,0,40900', 'ต่ำ,0,0,0', 'รวม,40900,0,40900'])
})

test('a date that cannot be read or that ends a range before its start is shown with its problem', async (t) => {
  const {auditor} = await threeFindings(t)
  for (const query of ['to.dueOn=soon', 'from.dueOn=1/1/2570&to.dueOn=1/1/2569']) {
    const {text} = await auditor.client.get(`${list}?${query}`)
    t.regex(text, /id="list-dates" open.*id="f-to-dueOn-error"/s, query)
  }
})

test('counts of findings say whether closed findings are included, and link to the other choice', async (t) => {
  const {auditor} = await threeFindings(t)
  const {scope} = await readPageJson(auditor, `${list}?countBy=issuedOn`)
  t.like(scope, {text: 'แสดงเฉพาะข้อตรวจพบที่ยังไม่ยุติ', href: `${list}?state=all&countBy=issuedOn`})
  t.regex((await auditor.client.get(scope.href)).text, /ทั้งที่ยังไม่ยุติและที่ยุติแล้ว \(3\)/)
})

test('changing or removing a filter keeps the list’s grouping', async (t) => {
  const {auditor} = await threeFindings(t)
  const page = await readPageJson(auditor, `${list}?origin=others&countBy=severity`)
  t.deepEqual(
    page.chips.map(({href}: Link) => href),
    [`${list}?countBy=severity`, `${list}?origin=others`],
  )
  t.deepEqual((await readPageJson(auditor, page.filters.href)).keep, [{name: 'countBy', value: 'severity'}])
})

test('a reader who may not open the list gets neither its counts nor their export', async (t) => {
  const {governor, head} = await threeFindings(t)
  for (const address of [`${list}?countBy=agency`, `${list}/export.xlsx?countBy=agency`])
    t.deepEqual([(await governor.client.get(address)).status, (await head.client.get(address)).status], [200, 403])
})
