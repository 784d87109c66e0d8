import test from 'ava'
import duties from '../../../src/modules/audit/planning/universe/office-duties.json' with {type: 'json'}
import {setUpAuditOffice, type TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  approveInput,
  extractFormErrors,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../support/modules/audit/audit-plans.ts'
import {auditableInput} from '../../support/modules/audit/auditables.ts'

const page = '/audit/universe/duties'

type Field = {
  name: string
  label: string
  options: {value: string; label: string; fixed: boolean; help: string | null}[]
}

const fields = async (who: TestPersonWithClient): Promise<Field[]> =>
  (await readPageJson(who, `${page}?year=2571`)).form.list

test('auditors can add several duties of the Provincial Office to the audit universe at once, each under its responsible work group', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const form = await auditor.client.get(`${page}?year=2571`)
  t.regex(form.text, /<legend[^>]*>ภารกิจของกลุ่มงานอำนวยการ/)
  t.regex(
    (await auditor.client.get('/audit/universe?year=2571')).text,
    /href="\/audit\/universe\/duties\?year&#x3D;2571"/,
  )
  const chosen = {year: '2571', administration: ['administration-10', 'administration-11'], office: 'office-1'}
  t.is(await postAndAssertAccepted(t, auditor, page, chosen), '/audit/universe?year=2571&kind=duty')
  const {items} = await readPageJson(auditor, '/audit/universe?year=2571&kind=duty')
  t.deepEqual(
    items.map(({name, agency}: {name: string; agency: string}) => [name, agency]).sort(),
    [
      ['งานการเงินและบัญชี ในฐานะ กรม/จังหวัด/สำนักงานจังหวัด', 'กลุ่มงานอำนวยการ สำนักงานจังหวัดมุกดาหาร'],
      ['งานพัสดุของสำนักงานจังหวัด', 'กลุ่มงานอำนวยการ สำนักงานจังหวัดมุกดาหาร'],
      ['แปลงยุทธศาสตร์การพัฒนาระดับชาติไปเป็นยุทธศาสตร์การพัฒนาจังหวัดในพื้นที่', 'สำนักงานจังหวัดมุกดาหาร'],
    ].sort(),
  )
  const history = JSON.stringify((await readPageJson(auditor, items[0].href)).history)
  t.regex(history, /เพิ่มเรื่องในขอบเขตงานตรวจสอบ/)
})

test('a duty that is already in the year’s audit universe is marked and not added again, even if it was entered by hand', async (t) => {
  const {auditor, id} = await setUpAuditOffice(t)
  const name = 'งานพัสดุของ สำนักงานจังหวัด'
  await postAndAssertAccepted(
    t,
    auditor,
    '/audit/universe',
    auditableInput(id('กลุ่มงานอำนวยการ'), {kind: 'duty', name, budgetSource: ''}),
  )
  const marked = async () => (await fields(auditor)).flatMap(({options}) => options).filter(({fixed}) => fixed)
  t.deepEqual(
    (await marked()).map(({value, help}) => [value, help]),
    [['administration-10', 'เพิ่มในปีนี้แล้ว']],
  )
  t.regex((await auditor.client.get(`${page}?year=2571`)).text, /value="administration-10" checked disabled/)
  t.regex((await auditor.client.get(`${page}?year=2571&lang=en`)).text, /Already added for this year/)
  await postAndAssertAccepted(t, auditor, page, {
    year: '2571',
    administration: ['administration-10', 'administration-11'],
  })
  await postAndAssertAccepted(t, auditor, page, {
    year: '2571',
    administration: ['administration-10', 'administration-11'],
  })
  t.is((await readPageJson(auditor, '/audit/universe?year=2571')).total, 2)
  t.is((await marked()).length, 2)
})

test('adding duties is rejected with an empty selection, after the year’s plan is submitted, and for users who are not auditors', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, governor, staff, agency, plan, propose} = office
  const none = await auditor.client.post(page, {year: '2571', administration: 'administration-99'})
  t.is(none.status, 422)
  t.regex(extractFormErrors(none.text), /เลือกอย่างน้อยหนึ่งภารกิจ/)
  t.regex(
    extractFormErrors((await auditor.client.post(`${page}?lang=en`, {year: '2571'})).text),
    /Choose at least one duty/,
  )
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: agency})
  const one = {year: '2571', office: 'office-1'}
  for (const who of [governor, head]) t.true([403, 404].includes((await who.client.post(page, one)).status))
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  const paper = await propose()
  t.is((await auditor.client.post(page, one)).status, 409)
  t.is((await auditor.client.get(`${page}?year=2571`)).status, 409)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  t.deepEqual((await readPageJson(auditor, '/audit/universe?year=2571')).links, [])
})

test('the duties of a group that no longer exists are assigned to the Provincial Office itself', async (t) => {
  const {auditor, merge} = await setUpAuditOffice(t)
  await merge('กลุ่มงานศูนย์ดำรงธรรมจังหวัด', 'กลุ่มงานอำนวยการ')
  const labels = (await fields(auditor)).map(({label}) => label)
  t.is(labels.filter((label) => label === 'ภารกิจของสำนักงานจังหวัดมุกดาหาร').length, 2)
  await postAndAssertAccepted(t, auditor, page, {year: '2571', damrongdhama: 'damrongdhama-3'})
  t.is((await readPageJson(auditor, '/audit/universe?year=2571')).items[0].agency, 'สำนักงานจังหวัดมุกดาหาร')
})

test('the name field of an auditable area suggests the Provincial Office’s duties', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const {text} = await auditor.client.get('/audit/universe/new?year=2571')
  t.regex(text, /<input[^>]*name="name"[^>]* list="f-name-list"/)
  t.regex(text, /<datalist id="f-name-list">.*<option value="งานรัฐพิธี ราชพิธี">/)
})

test('every predefined duty is unique and is a valid name for an auditable area', (t) => {
  const all = duties.groups.flatMap((group) => group.duties)
  t.true(all.every((name) => name === name.trim() && name.length <= 240))
  t.is(new Set(all).size, all.length)
})
