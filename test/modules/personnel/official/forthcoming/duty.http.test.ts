import test, {type ExecutionContext} from 'ava'
import {loadRecordEvents, type Role, transact} from '#core'
import {fixedDateClock, newId} from '#lib'
import {applyDueChangesNightly} from '#modules/personnel/official/forthcoming/forthcoming.actions.ts'
import {findAccountActor} from '#services/accounts'
import type {JobRun} from '#services/jobs'
import {createMandateByOrder} from '#services/mandates'
import {consoleCaller} from '../../../../support/console.ts'
import {setUpAuditOffice} from '../../../../support/modules/audit/audit-office.ts'
import {postOfficialCorrection} from '../../../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

const left = (status: string) => ({status, statusManner: 'change', statusSince: '15/1/2570'})
const moved = (unitId: string, postingSince: string) => ({unitId, postingManner: 'change', postingSince})

/** Sets up an official of `unit` who has `role`, and the head of HR, who records changes to that official. */
async function holder(t: ExecutionContext, role: Role, unit = treasury) {
  const office = await setUpAuditOffice(t)
  const officialId = await insertTestOfficial(office.deps, office.id(unit))
  const hr = await office.staff('hr-head', 'ฝ่ายบุคคล')
  const own = await office.staff(role, 'ผู้มีหน้าที่', {unitId: office.id(unit), officialId})
  const rolesOf = async (day = office.deps.clock.today()) =>
    (await findAccountActor(office.deps.db, own.accountId, day))?.grants.map((grant) => grant.role)
  return {...office, officialId, hr, own, rolesOf}
}

test('an official who leaves service loses roles and sessions from that date, and the trail records the reason', async (t) => {
  const {deps, officialId, hr, own, rolesOf} = await holder(t, 'agency-hr-clerk')
  t.is((await own.client.get('/personnel/officials/workbook/export.csv')).status, 200)
  t.is((await postOfficialCorrection(hr.client, officialId, left('พ้นจากราชการ'))).status, 303)
  t.is((await own.client.getJson('/personnel/officials/workbook/export.csv')).status, 401)
  t.deepEqual(await rolesOf(), [])
  const grant = await deps.db
    .selectFrom('roleGrant')
    .select('id')
    .where('accountId', '=', own.accountId)
    .executeTakeFirstOrThrow()
  const [event] = await loadRecordEvents(deps.db, 'RoleGrant', grant.id)
  t.like(event, {type: 'identity.role-grant.revoked'})
  t.is(event?.payload?.reason, 'พ้นจากราชการ')
})

test('a suspension ends an official’s roles, but an ordinary correction of the file does not', async (t) => {
  const {officialId, hr, own, rolesOf} = await holder(t, 'agency-hr-clerk')
  t.is((await postOfficialCorrection(hr.client, officialId, {phone: '042-611-111'})).status, 303)
  t.deepEqual(await rolesOf(), ['agency-hr-clerk'])
  t.is((await own.client.get('/personnel/officials')).status, 200)
  t.is((await postOfficialCorrection(hr.client, officialId, left('พักราชการ'))).status, 303)
  t.deepEqual(await rolesOf(), [])
})

test('an auditor who moves to another agency loses access to audits from the date of the move', async (t) => {
  const {deps, id, officialId, hr, own, rolesOf} = await holder(t, 'auditor', 'หน่วยงานตรวจสอบภายใน')
  t.is((await own.client.get('/audit/engagements')).status, 200)
  t.is((await postOfficialCorrection(hr.client, officialId, moved(id(treasury), '20/1/2570'))).status, 303)
  t.deepEqual(await rolesOf(), ['auditor'], 'not before that day')
  const later = {...deps, clock: fixedDateClock('2027-01-20')}
  await applyDueChangesNightly(later, {
    caller: await consoleCaller(deps),
    signal: new AbortController().signal,
  } as JobRun)
  t.deepEqual(await rolesOf('2027-01-20'), [])
  t.is((await own.client.get('/audit/engagements')).status, 404)
  t.is((await own.client.get('/')).status, 200, 'he still signs in for his own file')
})

test('the nightly job ends the roles of an official who left service before roles were ended automatically', async (t) => {
  const {deps, officialId, rolesOf} = await holder(t, 'agency-hr-clerk')
  await deps.db.updateTable('official').set({status: 'พ้นจากราชการ'}).where('id', '=', officialId).execute()
  t.deepEqual(await rolesOf(), ['agency-hr-clerk'])
  await applyDueChangesNightly(deps, {
    caller: await consoleCaller(deps),
    signal: new AbortController().signal,
  } as JobRun)
  t.deepEqual(await rolesOf(), [])
})

test('a role assigned after a move is not ended by later corrections of the file', async (t) => {
  const {id, officialId, hr, deps, rolesOf} = await holder(t, 'auditor', 'หน่วยงานตรวจสอบภายใน')
  t.is((await postOfficialCorrection(hr.client, officialId, moved(id(treasury), '10/1/2570'))).status, 303)
  t.deepEqual(await rolesOf(), [])
  const again = {revokedAt: null, revokedBy: null, role: 'unit-head', fromDay: '2027-01-12'} as const
  await deps.db.updateTable('roleGrant').set(again).where('revokedAt', 'is not', null).execute()
  t.is((await postOfficialCorrection(hr.client, officialId, {phone: '042-611-111'})).status, 303)
  t.deepEqual(await rolesOf(), ['unit-head'])
})

test('a transfer ends the official’s acting appointments in the old office, and the administrator and unit head see that the role is vacant', async (t) => {
  const {deps, id, officialId, hr, own, staff} = await holder(t, 'agency-hr-clerk')
  const admin = await staff('administrator', 'ผู้ดูแลระบบ')
  const head = await staff('unit-head', 'คลังจังหวัดมุกดาหาร', {unitId: id(treasury)})
  const undone = async () => (await admin.client.getJson('/accounts')).json().undone
  t.is(await undone(), null)
  await transact(deps, await consoleCaller(deps), (tx) =>
    createMandateByOrder(tx, {
      ...{id: newId(), kind: 'acting-for', office: 'unit-head', accountId: own.accountId, position: 'คลังจังหวัด'},
      ...{matters: null, amountLimit: null, unitId: id(treasury), agencies: '[]', awaitsSecond: 0, orderId: newId()},
      ...{fromDay: '2027-01-01', toDay: null, orderNumber: 'มห 1/2570', orderedOn: '2027-01-01'},
    }),
  )
  t.is((await postOfficialCorrection(hr.client, officialId, moved(id('สำนักงานจังหวัดมุกดาหาร'), '10/1/2570'))).status, 303)
  t.is((await deps.db.selectFrom('mandate').select('endedOn').executeTakeFirstOrThrow()).endedOn, '2027-01-10')
  const {items} = await undone()
  t.is(items.length, 1)
  t.regex(items[0].text, /สำนักงานคลังจังหวัดมุกดาหาร ผู้ทำหน้าที่คนเดิมคือ ผู้มีหน้าที่/)
  const tiles = (await admin.client.getJson('/')).json()
  t.regex(JSON.stringify(tiles), /หาผู้รับหน้าที่ต่อในบทบาทที่ว่าง/)
  const office = `/personnel/units/${id(treasury)}`
  t.true((await head.client.get('/')).text.includes(`href="${office}"`), 'his own office, and nothing of the accounts')
  t.regex((await head.client.get(office)).text, /บทบาทที่ยังไม่มีผู้รับหน้าที่ต่อ[\s\S]*คนเดิมคือ ผู้มีหน้าที่/)
  await staff('agency-hr-clerk', 'ผู้รับช่วง', {unitId: id(treasury)})
  t.notRegex((await head.client.get(office)).text, /ยังไม่มีผู้รับหน้าที่ต่อ/)
  t.is(await undone(), null)
})

test('a departure recorded late ends the role as of the departure date, and follows a correction of that date', async (t) => {
  const {deps, officialId, hr, own, staff} = await holder(t, 'unit-head')
  const admin = await staff('administrator', 'ผู้ดูแลระบบ')
  const grants = deps.db.selectFrom('roleGrant').select('id').where('accountId', '=', own.accountId)
  const path = `/accounts/grants/${(await grants.executeTakeFirstOrThrow()).id}`
  const lastDay = async () => (await admin.client.getJson(path)).json().lastDay
  t.is(
    (await postOfficialCorrection(hr.client, officialId, {...left('พ้นจากราชการ'), statusSince: '1/10/2569'})).status,
    303,
  )
  t.is(await lastDay(), '2026-09-30')
  t.is(
    (await postOfficialCorrection(hr.client, officialId, {statusManner: 'correction', statusSince: '1/11/2569'}))
      .status,
    303,
  )
  t.is(await lastDay(), '2026-10-31')
})
