import test from 'ava'
import {docketCorrectionReason} from '../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../support/modules/integrity/dockets.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../support/services/alerts.ts'
import {salaryReductionInput, setUpDisciplinaryDecisionOffice} from '../../support/services/disciplinary-decisions.ts'

const order = {...salaryReductionInput, inRegister: 'unreduced', onDay: '15/12/2569', letter: '21/2569'}

test('the chief auditor is alerted to a withdrawn docket and can reinstate it for its case manager', async (t) => {
  const {docket, colleague, head, officer, accused} = await setUpComplaintCaseOffice(t)
  const auditor = await colleague('ตรง ตรวจดี', ['chief-auditor'])
  const {address, page, put} = await docket()
  const mistake = await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await head.post(`${address}/steps/${mistake}/withdrawal`, {reason: docketCorrectionReason})
  await head.post(`${address}/withdrawal`, {reason: docketCorrectionReason})
  t.like((await readOpenAlerts(auditor))[0], {name: 'ถอนแฟ้มเรื่องร้องเรียนโดยระบุว่าบันทึกผิด', href: address})
  const {href} = (await page(auditor)).reinstatement
  t.is((await officer.post(href, {reason: docketCorrectionReason})).status, 403)
  t.is((await accused.post(href, {reason: docketCorrectionReason})).status, 404)
  t.deepEqual(listInvalidFields(await auditor.postJson(href, {})), ['reason'])
  t.is((await auditor.post(href, {reason: docketCorrectionReason})).status, 303)
  t.like(await page(), {state: 'received', reinstatement: null, withdrawnFor: null})
  t.is((await auditor.get(address)).status, 404)
  t.is((await head.post(href, {reason: docketCorrectionReason})).status, 409)
  t.regex(String(await readOpenAlertTexts(head)), /คืนสถานะแฟ้ม/)
})

test('reinstating a withdrawn docket does not restore an order whose number has been reused, even if an older Mukda release recorded the withdrawal', async (t) => {
  const {deps, minor, head, file} = await setUpDisciplinaryDecisionOffice(t)
  const {address, fromPaper, page} = await minor()
  const {state} = await page()
  await fromPaper('penalty-ordered', order)
  await head.post(`${address}/withdrawal`, {reason: docketCorrectionReason})
  await deps.db.updateTable('docketStep').set({details: '{}'}).where('kind', '=', 'entry-withdrawn').execute()
  t.is((await (await minor()).fromPaper('penalty-ordered', order)).status, 303)
  const {salary} = await file()
  t.is((await head.post(`${address}/reinstatement`, {reason: docketCorrectionReason})).status, 303)
  t.deepEqual([(await page()).state, (await file()).salary], [state, salary])
})

test('an action that hides an accusation or excludes an oversight officer raises an alert, but routine work does not', async (t) => {
  const {deps, docket, head, chief, governor} = await setUpComplaintCaseOffice(t)
  const latest = async () => (await readOpenAlertTexts(head))[0] ?? ''
  const {address, reference, put, take} = await docket()
  await take('note', {words: 'ก'})
  await (await docket()).take('joined', {reference})
  t.is(await latest(), '')

  await head.post(`${address}/bars/new`, {account: chief.accountId, why: 'kin', reason: docketCorrectionReason})
  t.regex(await latest(), /^ปิดกั้นไม่ให้ นายชาติ/)
  const bar = await deps.db.selectFrom('docketBar').select('id').where('why', '=', 'kin').executeTakeFirstOrThrow()
  await head.post(`${address}/bars/${bar.id}/lifting`, {reason: docketCorrectionReason})
  t.regex(await latest(), /^ยกเลิกการปิดกั้น/)
  const screen = () => put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await head.post(`${address}/steps/${await screen()}/withdrawal`, {reason: docketCorrectionReason})
  t.regex(await latest(), /^ถอนขั้นตอน/)
  await screen()
  await take('accused-died', {letter: '1'})
  t.regex(await latest(), /ไม่มีการลงนาม/)
  await (await docket()).take('joined', {reference})
  t.regex(await latest(), /^รวมเรื่อง/)
  t.is((await readOpenAlerts(governor)).filter(({id}) => id).length, 5)

  const other = await docket()
  await head.post(`${other.address}/accused/${other.accusedIds[0]}/removal`, {reason: docketCorrectionReason})
  t.regex(await latest(), /^นำชื่อ นายจำเลย/)
  await other.take('added', {words: chief.name})
  t.regex(await latest(), /^ปิดกั้นไม่ให้ นายชาติ/)
})
