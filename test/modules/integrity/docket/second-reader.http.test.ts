import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {integrity} from '#modules/integrity'
import {insertGrantWithAuditEvent} from '#services/accounts/role-grant/role-grant.actions.ts'
import {runJobs} from '#services/jobs'
import {changeSetting} from '#services/settings'
import {consoleCaller} from '../../../support/console.ts'
import {setUpComplaintPortal} from '../../../support/modules/integrity/complaints.ts'
import {docketCorrectionReason} from '../../../support/modules/integrity/docket-corrections.ts'
import type {TestOfficialClient} from '../../../support/modules/integrity/dockets.ts'
import {disablePermissionReplay} from '../../../support/permissions/replay.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../../support/services/alerts.ts'

const promise = /ระบบจะส่งเรื่องให้ผู้ที่ไม่เกี่ยวข้องแทน/
const elsewhere = /ปลัดกระทรวงมหาดไทย/

/** Sets up an office in which the head of HR is the only person in the chain of command with an open account. */
async function smallOffice(t: ExecutionContext) {
  const office = await setUpComplaintPortal(t)
  const {deps, colleague, chief, governor, officer} = office
  disablePermissionReplay(deps)
  const set = ({accountId}: TestOfficialClient, changes: {closedAt?: string | null; lastSignInAt?: null}) =>
    deps.db.updateTable('account').set(changes).where('id', '=', accountId).execute()
  for (const who of [chief, governor, officer]) await set(who, {closedAt: deps.clock.now()})
  const admin = await colleague('แอด ระบบ', ['administrator'])
  const health = async (check = 'cases') =>
    (await admin.getJson('/health')).json().checks.find(({name}: {name: string}) => name === check)
  return {...office, admin, set, health, addAuditor: () => colleague('ตรง ตรวจดี', ['chief-auditor'])}
}

test('the chief auditor manages a complaint against the head of HR, and cannot read other complaints', async (t) => {
  const {deps, report, head, admin, nobody, health, addAuditor} = await smallOffice(t)
  const auditor = await addAuditor()
  t.regex((await nobody.get('/report')).text, promise)
  const {address, reference, elsewhere} = await report({named: 'hr-head'})
  t.is(elsewhere, null)
  t.true((await auditor.get('/')).text.includes(reference))
  for (const who of [head, admin]) t.is((await who.get(address)).status, 404)
  t.is((await auditor.get((await report()).address)).status, 404)
  t.like(await health(), {ok: true})

  t.is((await auditor.post(`${address}/accused/new`, {official: head.name})).status, 303)
  const sent = await auditor.postJson(`${address}/steps/new/screened`, {end: 'closed', words: 'ไม่มีพยาน'})
  t.is(sent.status, 200, sent.text)
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  t.regex((await auditor.get(`/decisions/${id}`)).text, new RegExp(`/decisions/${id}/paper`))
  t.is((await head.get(`/decisions/${id}`)).status, 404)
})

test('if nobody can handle complaints against the head of HR, the public page tells complainants to go elsewhere, and such a case waits for the first eligible appointee', async (t) => {
  const {deps, pass, report, nobody, head, accused, health, addAuditor} = await smallOffice(t)
  const {text} = await nobody.get('/report')
  t.deepEqual([promise.test(text), elsewhere.test(text)], [false, true])
  const before = await health()
  const {address, visitor} = await report({named: 'hr-head'})
  t.regex((await visitor.get('/report/follow')).text, elsewhere)
  t.like(before, {ok: false, pending: false})
  t.deepEqual(await health(), before, 'the administrator cannot tell that one has come')
  const grievance = {aggrieved: accused.name, cause: 'below', superior: head.name, title: 'ก', what: 'ข'}
  const days = {causeKnownOn: '20/12/2569', receivedOn: '15/1/2570'}
  t.is((await head.post('/integrity/grievances/new', {...grievance, ...days})).status, 303)

  const auditor = await addAuditor()
  await integrity.start?.(deps)
  pass(600)
  await runJobs(deps)
  t.is((await auditor.get(address)).status, 200)
  t.deepEqual([(await readOpenAlerts(auditor)).length, await readOpenAlerts(head)], [2, []])
  t.notRegex((await visitor.get('/report/follow')).text, elsewhere)
  t.like(await health(), {ok: true})

  const both = await report({named: 'hr-head', against: 'หัวหน้าหน่วยตรวจสอบภายใน'})
  t.is((await auditor.get(both.address)).status, 404)
  t.deepEqual(await health(), before)
})

test('an account that has never signed in does not count as an alternative case manager', async (t) => {
  const {report, nobody, governor, set, health, addAuditor} = await smallOffice(t)
  await set(governor, {closedAt: null, lastSignInAt: null})
  t.notRegex((await nobody.get('/report')).text, promise)
  t.regex((await report({named: 'hr-head'})).elsewhere.text, elsewhere)
  t.like(await health(), {ok: false, pending: true})
  const auditor = await addAuditor()
  t.is((await auditor.get((await report({named: 'hr-head', title: 'อีกเรื่อง'})).address)).status, 200)
})

test('appointing another backup case manager, or granting a role that takes a case away from the backup manager, raises an alert', async (t) => {
  const {deps, province, report, colleague, head, accused} = await smallOffice(t)
  const scope = {scopeKind: 'unit', scopeId: province, fromDay: '2027-01-01', toDay: null, reason: null} as const
  const grant = async ({accountId}: TestOfficialClient, role: 'chief-auditor' | 'deputy-governor') =>
    transact(deps, await consoleCaller(deps), (tx) =>
      insertGrantWithAuditEvent(tx, accountId, {role, ...scope}, {awaitsSecond: 0, waived: null}),
    )
  const auditor = await colleague('ตรง ตรวจดี')
  await grant(auditor, 'chief-auditor')
  t.notRegex(String(await readOpenAlertTexts(head)), /จึงอ่านแฟ้ม/)
  await grant(accused, 'chief-auditor')
  t.regex(String(await readOpenAlertTexts(auditor)), /จึงอ่านแฟ้ม/)
  await report({named: 'hr-head'})
  await grant(accused, 'deputy-governor')
  t.regex(String(await readOpenAlertTexts(auditor)), /เรื่องลับ/)
  t.notRegex(String(await readOpenAlertTexts(head)), /เรื่องลับ|เปลี่ยนผู้ดูแล/)
})

test('a case manager cannot exclude from a case the only person who would be alerted if the case were withdrawn', async (t) => {
  const {docket, head, accused, addAuditor} = await smallOffice(t)
  const auditor = await addAuditor()
  const {address} = await docket()
  const bar = {account: auditor.accountId, why: 'kin', reason: docketCorrectionReason}
  t.is((await head.post(`${address}/bars/new`, bar)).status, 409)
  t.is((await head.post(`${address}/withdrawal`, {reason: docketCorrectionReason})).status, 303)
  const {version} = (await head.getJson(`${address}/correction`)).json().form
  const renamed = {title: auditor.name, category: 'duty', reason: docketCorrectionReason, version}
  t.is((await head.postJson(`${address}/correction`, renamed)).status, 409)
  t.is((await head.postJson(`${address}/correction`, {...renamed, title: 'อื่น'})).status, 200)
  t.like(await readOpenAlerts(auditor), [{href: address}])
  t.is(
    (await head.post(`${(await docket({}, [accused, auditor])).address}/withdrawal`, {reason: docketCorrectionReason}))
      .status,
    409,
  )
})

test('the centre’s public page and the system status page warn when the centre has no staff', async (t) => {
  const {bySystem, nobody, colleague, health} = await smallOffice(t)
  t.like(await health('matters'), {ok: true})
  await bySystem((tx) =>
    changeSetting(tx, 'centre.open', {value: 'on', from: null, to: null, reason: docketCorrectionReason, version: 0}),
  )
  const state = async () => [(await health('matters')).ok, (await nobody.get('/tell')).text.includes('ยังไม่มีเจ้าหน้าที่')]
  t.deepEqual(await state(), [false, true])
  await colleague('ศูนย์ รับฟัง', ['centre-officer'])
  t.deepEqual(await state(), [true, false])
})
