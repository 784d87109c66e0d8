import test, {type ExecutionContext} from 'ava'
import {type Role, transact} from '#core'
import {tryDecryptNationalId} from '#modules/personnel'
import {confirmGrant, grantRole} from '#services/accounts'
import {revokeGrant} from '#services/accounts/role-grant/role-grant.actions.ts'
import {runJobs} from '#services/jobs'
import {confirmMandate, recordMandate} from '#services/mandates'
import type {Client} from '../../support/app.ts'
import {setUpComplaintCaseOffice, type TestOfficialClient} from '../../support/modules/integrity/dockets.ts'
import {
  findDocketFormUrl,
  scheduleDocketGuardJob,
  setCurrentDay,
  takeOverAccount,
} from '../../support/modules/integrity/secrecy.ts'
import {createTestPerson} from '../../support/people.ts'
import {createCookieBrowser, startTestIdentityProvider} from '../../support/services/provider.ts'

const reason = {reason: 'โทรสอบถามเจ้าตัวแล้ว'}
const statusOf = async (who: Client, path: string) => (await who.get(path)).status

async function changing(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, province, bySystem, colleague, governor} = office
  const second = await createTestPerson(deps, {roles: ['governor'], unitId: province, name: 'ผู้ยืนยัน'})
  await deps.db.deleteFrom('roleGrant').where('accountId', '=', second.accountId).execute()
  async function appoint({accountId}: TestOfficialClient, role: Role, fromDay = '2027-01-01') {
    const grant = {role, scopeKind: 'unit', scopeId: province, fromDay, toDay: null, reason: 'คำสั่ง'}
    const id = await bySystem((tx) => grantRole(tx, accountId, grant))
    await transact(deps, second.caller, (tx) => confirmGrant(tx, id, {version: 1}))
  }
  async function dismiss({accountId}: TestOfficialClient) {
    const grant = deps.db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId)
    const {id, version} = await grant.executeTakeFirstOrThrow()
    await bySystem((tx) => revokeGrant(tx, id, {version, reason: 'ย้าย', orderNumber: '1/2570'}))
  }
  async function standIn({accountId}: TestOfficialClient, kind: 'acting-for' | 'delegated', of = 'governor') {
    const order = {
      orderNumber: '1/2570',
      orderedOn: '2027-01-01',
      fromDay: '2027-01-01',
      toDay: null,
      position: 'ปลัดจังหวัด',
    }
    const input = {...order, kind, office: of, accountId, unitId: province, matters: [], agencies: [], limit: null}
    const id = await bySystem((tx) => recordMandate(tx, deps, input as never))
    await bySystem((tx) => confirmMandate(tx, id, {version: 1}))
  }
  return {...office, governor, appoint, dismiss, standIn, admin: await colleague('แอด ระบบ', ['administrator'])}
}

test('a new head of HR cannot read dockets that name them, even closed ones or when the role starts at midnight', async (t) => {
  const {docket, colleague, appoint, deps} = await changing(t)
  const now = await colleague('ใหม่ มารับ')
  const later = await colleague('หน้า เดือนหน้า')
  const naming = await docket({witnesses: 'ใหม่ มารับ, หน้า เดือนหน้า'})
  const other = await docket()
  await naming.put('screened', {end: 'closed', proposedOn: '2026-10-02'})
  await appoint(now, 'hr-head')
  await appoint(later, 'hr-head', '2027-01-16')
  setCurrentDay(deps, '2027-01-16')
  for (const who of [now, later])
    t.deepEqual([await statusOf(who, naming.address), await statusOf(who, other.address)], [404, 200])
})

test('a new acting governor cannot read dockets that name them', async (t) => {
  const {docket, colleague, standIn} = await changing(t)
  const acting = await colleague('แทน รักษาการ')
  const both = [await docket({witnesses: acting.name}), await docket()]
  for (const {put} of both) await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await standIn(acting, 'acting-for')
  t.deepEqual(await Promise.all(both.map(({address}) => statusOf(acting, address))), [404, 200])
})

test('a general delegation gives no access to a docket’s approval request, whichever office delegated', async (t) => {
  const {governor, docket, colleague, standIn} = await changing(t)
  const {put, send, page} = await docket()
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await send('grounds-decided', {grounds: 'none', words: 'ไม่พบหลักฐาน'})
  t.is(await statusOf(governor, (await page()).waiting[0].decision), 200)
  for (const [name, of] of [
    ['หนึ่ง รับมอบ', 'governor'],
    ['สอง รับมอบ', 'head-of-office'],
  ] as const) {
    const delegate = await colleague(name)
    await standIn(delegate, 'delegated', of)
    t.is(await statusOf(delegate, (await page()).waiting[0].decision), 404, of)
  }
})

test('an open docket moves to another case manager while the head of HR position is vacant, and then to the next head of HR', async (t) => {
  const {docket, colleague, appoint, dismiss, head, chief, deps} = await changing(t)
  const {address} = await docket()
  await dismiss(head)
  t.is(await statusOf(chief, address), 200)
  const next = await colleague('ใหม่ มารับ')
  await appoint(next, 'hr-head', '2027-01-16')
  setCurrentDay(deps, '2027-01-16')
  await scheduleDocketGuardJob(deps)
  await runJobs(deps)
  t.deepEqual([await statusOf(next, address), await statusOf(chief, address)], [200, 404])
})

test('recording a relative in either person’s personnel file excludes that relative from the docket at once', async (t) => {
  const {docket, head, officer, accused, colleague} = await changing(t)
  const clerk = await colleague('ทะเบียน ประวัติ', ['hr-head'])
  const {address} = await docket()
  const kin = async (of: TestOfficialClient, {name: relative}: TestOfficialClient) => {
    const entry = {kinship: 'sibling', relative, neededFor: 'investigator', basis: 'แจ้งเอง'}
    t.is((await clerk.post(`/personnel/officials/${of.officialId}/entries/family`, entry)).status, 303)
  }
  await kin(accused, officer)
  t.deepEqual([await statusOf(officer, address), await statusOf(head, address)], [404, 200])
  await kin(head, accused)
  t.deepEqual([await statusOf(head, address), await statusOf(clerk, address)], [404, 200])
})

test('a relative of the person complained about is excluded before any accused is recorded', async (t) => {
  const {docket, head, accused, colleague} = await changing(t)
  const clerk = await colleague('ทะเบียน ประวัติ', ['hr-head'])
  const entry = {kinship: 'spouse', relative: accused.name, neededFor: 'investigator', basis: 'แจ้งเอง'}
  await clerk.post(`/personnel/officials/${head.officialId}/entries/family`, entry)
  const {address} = await docket({against: 'คุณจำเลย สมมุติ ที่คลัง'}, [])
  t.deepEqual([await statusOf(head, address), await statusOf(clerk, address)], [404, 200])
})

test('an accused case manager stays excluded after their account is unlinked and renamed', async (t) => {
  const {docket, head, admin, colleague} = await changing(t)
  await colleague('รอง ดูแลคน', ['hr-head'])
  const {address} = await docket({}, [head])
  t.is((await admin.post(`/accounts/${head.accountId}/person`, {officialId: ''})).status, 303)
  t.is((await admin.post(`/accounts/${head.accountId}`, {name: 'คนอื่น ไกลเรื่อง', version: '2'})).status, 303)
  t.is(await statusOf(head, address), 404)
})

test('after a password is set through a link, the account sees no docket or approval request until a case manager confirms it', async (t) => {
  const {docket, head, admin, colleague} = await changing(t)
  const member = await colleague('สอบ สวนดี')
  const both = [await docket(), await docket()]
  for (const {address: path} of both) await head.postJson(`${path}/duties/new`, {official: member.name})
  const [{put, send, page, address}, other] = both as [(typeof both)[0], (typeof both)[0]]
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await send('grounds-decided', {grounds: 'none', words: 'ไม่พบหลักฐาน'}, member)
  const paper = (await page()).waiting[0].decision
  const taker = await takeOverAccount(admin, member)
  t.deepEqual([await statusOf(taker, address), await statusOf(taker, paper)], [404, 404])
  for (const path of ['/', '/decisions/proposed', '/decisions/paper', '/trail'])
    for (const who of [taker, admin])
      t.notRegex(
        (await who.get(path)).text,
        /integrity\/(?!(gifts|own)")|\(ลับ\)|2570-[A-Z0-9]{7}|decisions\/\w{26}/,
        path,
      )
  t.regex((await head.get('/')).text, /ยืนยันบัญชีก่อนให้เปิดแฟ้ม/)
  await head.postJson(findDocketFormUrl(await page(), 'admission'), reason)
  t.deepEqual(await Promise.all([address, other.address, paper].map((each) => statusOf(taker, each))), [200, 200, 200])
})

test('signing in through an identity provider with an assigned official’s national ID opens no docket until a case manager confirms the account', async (t) => {
  const {docket, head, colleague, deps, nobody} = await changing(t)
  const member = await colleague('สอบ สวนดี')
  const {address: path, page} = await docket()
  await head.postJson(`${path}/duties/new`, {official: member.name})
  const file = deps.db.selectFrom('official').selectAll().where('id', '=', member.officialId)
  const provider = await startTestIdentityProvider(t, deps, nobody.url)
  provider.people.him = {pid: tryDecryptNationalId(deps.keys, await file.executeTakeFirstOrThrow())}
  const his = createCookieBrowser(nobody.url)
  await his.signOn('him')
  t.is((await his.go(path)).status, 404)
  await head.postJson(findDocketFormUrl(await page(), 'admission'), reason)
  t.is((await his.go(path)).status, 200)
})

test('an account linked to an official after their assignment opens no docket until a case manager confirms it', async (t) => {
  const {docket, head, admin, colleague, deps, nobody} = await changing(t)
  const member = await colleague('สอบ สวนดี')
  await admin.post(`/accounts/${member.accountId}/person`, {officialId: ''})
  const {address: path, page} = await docket()
  await head.postJson(`${path}/duties/new`, {official: member.name})
  t.is(findDocketFormUrl(await page(), 'admission'), '')
  const made = await createTestPerson(deps)
  t.is((await admin.post(`/accounts/${made.accountId}/person`, {officialId: member.officialId})).status, 303)
  t.is(await statusOf(nobody.as(made.cookie), path), 404)
  await head.postJson(findDocketFormUrl(await page(), 'admission'), reason)
  t.is(await statusOf(nobody.as(made.cookie), path), 200)
})

test('an officer loses a docket on leaving the HR group, and any assignee on leaving the service', async (t) => {
  const {docket, head, officer, dismiss, colleague, deps} = await changing(t)
  const left = await colleague('เกษียณ ไปแล้ว')
  const {address: path} = await docket()
  await head.postJson(`${path}/duties/new`, {official: left.name})
  await deps.db.updateTable('official').set({status: 'พ้นจากราชการ'}).where('id', '=', left.officialId).execute()
  await dismiss(officer)
  t.is(await statusOf(officer, path), 404)
  await scheduleDocketGuardJob(deps)
  await runJobs(deps)
  t.is(await statusOf(left, path), 404)
})

test('an officer whose HR role expired yesterday cannot open a docket until reassigned', async (t) => {
  const {docket, head, officer, deps} = await changing(t)
  const {address: path} = await docket()
  await deps.db.updateTable('roleGrant').set({toDay: '2027-01-15'}).where('accountId', '=', officer.accountId).execute()
  t.is(await statusOf(officer, path), 200)
  setCurrentDay(deps, '2027-01-16')
  t.is(await statusOf(officer, path), 404, 'before any job has run')
  await scheduleDocketGuardJob(deps)
  await runJobs(deps)
  await head.postJson(`${path}/duties/new`, {official: officer.name})
  await deps.db.updateTable('docketDuty').set({recordedAt: '2027-01-16T03:00:00.000Z'}).execute()
  t.is(await statusOf(officer, path), 200)
})

test('an official who has left the service cannot open a docket the next day, even before any job has run', async (t) => {
  const {docket, head, colleague, deps} = await changing(t)
  const left = await colleague('เกษียณ ไปแล้ว')
  const {address: path} = await docket()
  await head.postJson(`${path}/duties/new`, {official: left.name})
  t.is(await statusOf(left, path), 200)
  await deps.db.updateTable('official').set({status: 'พ้นจากราชการ'}).where('id', '=', left.officialId).execute()
  setCurrentDay(deps, '2027-01-16')
  t.is(await statusOf(left, path), 404)
})

test('a signer loses access to a docket’s approval request on leaving the position', async (t) => {
  const {docket, chief, governor, dismiss} = await changing(t)
  const {put, send, sign, page} = await docket()
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await send('grounds-decided', {grounds: 'serious', words: 'มีหลักฐานการโอนเงิน'})
  const paper = (await page()).waiting[0].decision
  await sign()
  for (const signer of [chief, governor]) {
    t.is(await statusOf(signer, paper), 200)
    await dismiss(signer)
    t.is(await statusOf(signer, paper), 404)
    t.notRegex((await signer.get('/decisions/signed')).text, /มีมูล/)
  }
})
