import test, {type ExecutionContext} from 'ava'
import {type Role, recordKinds, translator} from '#core'
import {approvalResponsibilities} from '#services/approvals/responsibilities.ts'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {replaceAccountRoles} from '../../support/people.ts'
import {loadCurrentCaller, readApprovalPage, signRequestOnScreen} from '../../support/services/paper-office.ts'
import {requestIdFromPath, sampleScanUpload, setUpPaperSigningOffice} from '../../support/services/pen-office.ts'
import {signatureScan, submitSignatureForm} from '../../support/services/signatures.ts'

const pay = /31,230/

/** The head of HR has proposed an order about one official. */
async function proposedOrder(t: ExecutionContext, {route = 'governor', showsPay = true} = {}) {
  const office = await setUpPaperSigningOffice(t)
  const as = (role: Role) => office.staff(role, `ผู้ใช้ ${role}`, {unitId: office.id('จังหวัดมุกดาหาร')})
  const hr = await as('hr-head')
  const head = await as('head-of-office')
  const heading = {kind: showsPay ? 'salary' : 'relocate', subject: 'ทดสอบ', effectiveOn: '1/2/2570'}
  const order = (await hr.client.post('/personnel/orders', heading)).location?.split('?')[0] ?? ''
  const officialId = await insertTestOfficial(office.deps, office.home, {salary: 3_000_000})
  const line: Record<string, string> = showsPay ? {toSalary: '31230'} : {toUnitId: office.id('สำนักงานคลังจังหวัดมุกดาหาร')}
  t.is((await hr.client.post(`${order}/lines`, {officialId, ...line})).status, 303)
  const paper = (await hr.client.post(`${order}/proposal`, {route, note: ''})).location ?? ''
  const approve = (by: TestPersonWithClient) =>
    office.record(paper, {signer: office.governorId, outcome: 'approve', signedOn: '15/1/2570'}, by)
  async function hides(who: TestPersonWithClient, subject: string, path: string) {
    const {ability} = await loadCurrentCaller(office.deps, who)
    return recordKinds(office.deps).get(subject)?.hidesFiles?.(office.deps, ability, requestIdFromPath(path))
  }
  return {...office, as, hr, head, order, paper, approve, hides}
}

const isOnToday = async ({client}: TestPersonWithClient) =>
  /\/decisions\/(proposed|paper#documents)/.test((await client.getJson('/')).text)

test('access to a pending approval request passes from the former head of HR to the successor', async (t) => {
  const {deps, as, hr, paper, approve} = await proposedOrder(t)
  await replaceAccountRoles(deps, hr.accountId)
  const successor = await as('hr-head')
  for (const end of ['', '/print', '/paper', '/recall']) {
    t.is((await hr.client.get(paper + end)).status, 404, end)
    t.is((await successor.client.get(paper + end)).status, 200, end)
  }
  for (const path of ['/decisions/proposed', '/decisions/paper', '/trail']) {
    t.notRegex((await hr.client.get(path)).text, /ขออนุมัติออกคำสั่ง/)
    t.regex((await successor.client.get(path)).text, /ขออนุมัติออกคำสั่ง/)
  }
  t.deepEqual([await isOnToday(hr), await isOnToday(successor)], [false, true])
  t.is((await approve(hr)).status, 404)
  t.is((await approve(successor)).status, 303)
})

test('a new chief auditor can recall the predecessor’s request to approve the charter, but an auditor and the former chief cannot', async (t) => {
  const {deps, chief, auditor, staff} = await setUpPaperSigningOffice(t)
  const made = await chief.client.post('/audit/charter', {text: 'ข้อ 1'})
  const {location} = await chief.client.post(`${made.location}/proposal`, {route: 'governor', note: ''})
  await replaceAccountRoles(deps, chief.accountId)
  const recall = async ({client}: TestPersonWithClient) =>
    (await client.post(`${location}/recall`, {reason: 'แก้ไข', version: '1'})).status
  t.is(await recall(chief), 404)
  t.is(await recall(auditor), 403)
  t.is(await recall(await staff('chief-auditor', 'คนใหม่')), 303)
})

test('a former approver still sees the requests that they signed, but not their content', async (t) => {
  const office = await proposedOrder(t)
  const governor = await office.as('governor')
  await signRequestOnScreen(office, governor, office.paper, {outcome: 'approve'})
  t.regex((await governor.client.get(office.paper)).text, pay)
  await replaceAccountRoles(office.deps, governor.accountId)
  t.is((await readApprovalPage(governor, office.paper)).document, null)
  t.is((await readApprovalPage(governor, '/decisions/signed')).items.length, 1)
})

test('the Chief of the Provincial Office sees no salaries in an order’s memorandum, and cannot open its scans', async (t) => {
  const office = await proposedOrder(t, {route: 'head-of-office'})
  const {hr, head, chief, paper, order, hides} = office
  for (const path of [paper, `${paper}/print`, `/decisions/folder/print?papers=${requestIdFromPath(paper)}`]) {
    t.regex((await hr.client.get(path)).text, pay)
    const {status, text} = await head.client.get(path)
    t.is(status, 200)
    t.notRegex(text, /31,230|30,000/)
  }
  await signRequestOnScreen(office, head, paper, {outcome: 'agree'})
  t.is((await office.approve(hr)).status, 303)
  const {action} = await readApprovalPage(hr, (await readApprovalPage(hr, order)).scan)
  t.is((await hr.client.upload(action, {}, {...sampleScanUpload, field: 'file'})).status, 303)
  await office.deps.db.updateTable('personnelOrder').set({issued: 1}).execute()
  const governor = await office.as('governor')
  for (const path of [paper, order]) {
    const [{href}] = (await readApprovalPage(hr, path)).files
    t.is((await governor.client.get(href)).status, 200)
    t.is((await head.client.get(href)).status, 404)
    const {text} = await head.client.get(path)
    t.regex(text, /มีไฟล์แนบ แต่ไม่แสดง/)
    t.false(text.includes(href) || text.includes(sampleScanUpload.name))
  }
  t.deepEqual([await hides(chief, 'Decision', paper), await hides(chief, 'Order', order)], [true, true])
})

test('the scan of an order without salaries is open to every reader of the order', async (t) => {
  const office = await proposedOrder(t, {route: 'head-of-office', showsPay: false})
  const {hr, head, chief, paper, order, hides} = office
  await signRequestOnScreen(office, head, paper, {outcome: 'agree'})
  await office.approve(hr)
  t.is((await head.client.get((await readApprovalPage(hr, paper)).files[0].href)).status, 200)
  t.deepEqual([await hides(chief, 'Decision', paper), await hides(chief, 'Order', order)], [false, false])
})

test('a delegate sees an order’s salaries only while it awaits their decision', async (t) => {
  const office = await proposedOrder(t)
  const deputy = await office.as('deputy-governor')
  await office.mandate(deputy, {}, await office.as('governor'))
  t.regex((await deputy.client.get(office.paper)).text, pay)
  t.is((await signRequestOnScreen(office, deputy, office.paper, {outcome: 'approve'})).status, 303)
  t.notRegex((await deputy.client.get(office.paper)).text, pay)
})

test('a scan that covers several approval requests can be opened only by users who may read all of those requests', async (t) => {
  const {as, clerk, paper, waiting, governorId} = await proposedOrder(t)
  const purchase = await waiting()
  const papers = [paper, purchase].map((each) => `${requestIdFromPath(each)}.1`)
  const signed = {papers, 'signer-governor': governorId, 'signedOn-governor': '15/1/2570'}
  t.is((await (await as('front-office')).client.upload('/decisions/folder', signed, sampleScanUpload)).status, 303)
  const governor = await as('governor')
  const [{href}] = (await readApprovalPage(governor, purchase)).files
  t.is((await governor.client.get(href)).status, 200)
  t.is((await clerk.client.get(href)).status, 404)
  await submitSignatureForm(clerk.client, (await readApprovalPage(clerk, purchase)).addScan, {}, signatureScan)
  const [shared, own] = (await readApprovalPage(clerk, purchase)).files
  t.is(shared.href, '')
  t.is((await clerk.client.get(own.href)).status, 200)
})

test('an approval request returned for revision is listed in the submitter’s handover, and appears on the successor’s Today page', async (t) => {
  const {deps, as, hr, chief, paper, record, governorId} = await proposedOrder(t)
  const returned = {signer: governorId, outcome: 'return', returnTo: '0', words: 'แก้ไข', signedOn: '15/1/2570'}
  t.is((await record(paper, returned, hr)).status, 303)
  await replaceAccountRoles(deps, hr.accountId)
  const successor = await as('hr-head')
  const holder = {officialId: '', accountId: hr.accountId, name: ''}
  const [item] = await approvalResponsibilities['approval-request'].of(
    deps.db,
    holder,
    '2027-01-15',
    translator('th'),
    deps,
  )
  t.is(item?.href, paper)
  t.deepEqual([item?.mayRead(successor.caller.ability), item?.mayRead(chief.caller.ability)], [true, false])
  t.true(await isOnToday(successor))
})
