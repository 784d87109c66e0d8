import test from 'ava'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput, readFormVersion} from '../../../../support/modules/audit/external-findings.ts'
import {findingInput, setUpAuditInFieldwork} from '../../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {downloadWorkbookAsCsv} from '../../../../support/modules/integrity/traces.ts'
import {createTestPerson} from '../../../../support/people.ts'

type Person = Parameters<typeof readPageJson>[0]
const list = '/audit/findings'
const finance = 'การเงินและบัญชี'
const systems = 'ระบบสารสนเทศ'

const categoryOf = async (who: Person, finding: string) =>
  (await readPageJson(who, finding)).facts.find(({label}: {label: string}) => label === 'หมวดข้อตรวจพบ')?.value

test('a draft’s category is chosen, changed and cleared on the form of the draft', async (t) => {
  const {auditor, agency, engagementId} = await setUpAuditInFieldwork(t)
  const add = `/audit/engagements/${engagementId}/findings`
  t.is((await auditor.client.post(add, findingInput(agency, {category: 'ไม่มีในรายการ'}))).status, 422)
  const finding = await postAndAssertAccepted(t, auditor, add, findingInput(agency, {category: finance}))
  async function edit(more: Record<string, string>) {
    const version = await readFormVersion(auditor, `${finding}/edit`)
    await postAndAssertAccepted(t, auditor, finding, findingInput(agency, {...more, version}))
    return categoryOf(auditor, finding)
  }
  t.is(await edit({title: 'ชื่อใหม่', category: finance}), finance)
  t.is((await auditor.client.post(`${finding}/category`, {category: systems, version: '2'})).status, 409)
  t.is(await edit({category: systems}), systems)
  t.is(await edit({category: ''}), undefined)
})

test('an issued finding gets a category without an amendment, and the list filters and counts by it', async (t) => {
  const {auditor, agency, issued} = await setUpAuditedAgency(t)
  await issued()
  const [{href}] = (await readPageJson(auditor, list)).items
  await postAndAssertAccepted(t, auditor, `${list}/others`, externalFindingInput(agency))
  const version = await readFormVersion(auditor, `${href}/category`)
  await postAndAssertAccepted(t, auditor, `${href}/category`, {category: finance, version})
  t.is(await categoryOf(auditor, href), finance)
  t.like((await readPageJson(auditor, href)).history[0], {what: 'เปลี่ยนหมวดข้อตรวจพบ'})
  t.like(await readPageJson(auditor, `${list}?category=${finance}`), {
    items: {length: 1, 0: {href, category: finance}},
    chips: [{label: `หมวดข้อตรวจพบ · ${finance}`}],
  })
  t.like((await readPageJson(auditor, `${list}?countBy=category`)).summary.lines, [
    {label: finance, count: 1},
    {count: 1},
  ])
})

test('a category that the office has removed stays on its findings, in the filter and in the export', async (t) => {
  const {deps, auditor, agency} = await setUpAuditedAgency(t)
  const input = externalFindingInput(agency, {category: finance})
  const finding = await postAndAssertAccepted(t, auditor, `${list}/others`, input)
  const administrator = auditor.client.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const renamed = {value: 'การเงิน', reason: 'เปลี่ยนชื่อหมวด'}
  t.is((await administrator.post('/settings/audit.findingCategories', renamed)).status, 303)
  t.is((await auditor.client.post(`${list}/others`, input)).status, 422)
  const version = await readFormVersion(auditor, `${finding}/correction`)
  const correction = externalFindingInput(agency, {title: 'ส่งหมวดเดิม', category: finance, reason: 'พิมพ์ผิด', version})
  await postAndAssertAccepted(t, auditor, `${finding}/correction`, correction)
  t.is(await categoryOf(auditor, finding), finance)
  t.true((await auditor.client.getJson(`${list}?panel=filters`)).text.includes(finance))
  t.true((await downloadWorkbookAsCsv(auditor.client, `${list}/export.xlsx`)).text.includes(finance))
})
