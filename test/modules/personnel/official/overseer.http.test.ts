import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {importOfficials} from '#modules/personnel'
import {personnelFileMergePath} from '#modules/personnel/duplicate/former-file.ts'
import {listRoleHolderIds} from '#services/accounts'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {
  insertOfficialFromForm,
  newOfficialInput,
  postOfficialCorrection,
} from '../../../support/modules/personnel/official-form.ts'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../../../support/modules/personnel/personnel-file.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson, signedInClient} from '../../../support/people.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../../support/services/alerts.ts'

const left = {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '15/1/2570'}
const provincialOffice = 'สำนักงานจังหวัดมุกดาหาร'
const governor = 'ผู้ว่าราชการจังหวัด'

async function office(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  await desk.as({roles: ['head-of-office'], officialId: desk.official.id})
  const auditor = await desk.as({roles: ['chief-auditor']})
  const chiefs = async () => (await listRoleHolderIds(desk.deps.db, 'head-of-office', desk.deps.clock.today())).length
  return {...desk, chiefs, alerts: () => readOpenAlertTexts(auditor), top: desk.named(provincialOffice).id}
}

async function withdrawLatest({db}: Deps, hr: Client, table: 'officialStatus' | 'officialPosting') {
  const {id, officialId} = await db
    .selectFrom(table)
    .select(['id', 'officialId'])
    .orderBy('id', 'desc')
    .executeTakeFirstOrThrow()
  return (await hr.post(`/personnel/officials/${officialId}/changes/${id}/withdrawal`, {reason: 'ผิดคน'})).status
}

for (const table of ['officialStatus', 'officialPosting'] as const)
  test(`an ${table} change that ends the role of the Chief of the Provincial Office needs an order number and raises an alert, and withdrawing it restores the role`, async (t) => {
    const {deps, hr, official, top, chiefs, alerts} = await office(t)
    t.is((await postOfficialCorrection(hr, official.id, {phone: '042-611-111', orderNumber: ''})).status, 303)
    t.deepEqual(await alerts(), [])
    const change = table === 'officialStatus' ? left : {unitId: top, postingManner: 'change', postingSince: '15/1/2570'}
    const refused = await postOfficialCorrection(hr, official.id, {...change, orderNumber: ''})
    t.regex(refused.text, /รายการนี้มีผลต่อผู้ทำหน้าที่หัวหน้าสำนักงานจังหวัด[\s\S]*name="orderNumber"/)
    t.is(await chiefs(), 1)
    await postOfficialCorrection(hr, official.id, {...change, orderNumber: '9/2570'})
    t.is(await chiefs(), 0)
    t.regex((await alerts()).join(), /สมชาย ใจดี.*9\/2570/)
    t.is(await withdrawLatest(deps, hr, table), 303)
    t.is(await chiefs(), 1)
  })

test('an order that removes the Chief of the Provincial Office raises an alert that its author cannot dismiss, and cancelling it restores the role', async (t) => {
  const {hr, draft, record, enforce, chiefs} = await office(t)
  const at = await draft({kind: 'resign'})
  t.regex((await hr.get(at)).text, /รายการนี้มีผลต่อผู้ทำหน้าที่หัวหน้าสำนักงานจังหวัด/)
  await enforce(at)
  t.is(await chiefs(), 0)
  t.like(
    (await readOpenAlerts(hr)).find(({name}) => name.includes('77/2570')),
    {id: null},
  )
  t.like(
    (await readOpenAlerts(hr)).find(({name}) => name.includes('ผู้ทดสอบ')),
    {id: null},
    'nor that of his ended role',
  )
  const {location} = await record({kind: 'cancel', number: '78', correctsOrderId: at.slice(-26)})
  await enforce(location?.split('?')[0] ?? '')
  t.is(await chiefs(), 1)
})

test('removing somebody who is not on the signed order restores the role that the order ended', async (t) => {
  const {deps, hr, treasury, draft, enforce, page, chiefs} = await office(t)
  const at = await draft({kind: 'resign'})
  await hr.post(`${at}/lines`, {officialId: (await insertOfficialFromForm(deps, 2, treasury)).id})
  await enforce(at)
  t.is(await chiefs(), 0)
  const removal = `${at}/correction/lines/${(await page(at)).lines[0].id}/removal`
  const {version} = (await page(removal)).form
  t.is((await hr.post(removal, {reason: 'ไม่มีชื่อในคำสั่ง', version: String(version)})).status, 303)
  t.is(await chiefs(), 1)
})

test('withdrawing a departure does not restore a role that the administrator revoked', async (t) => {
  const {deps, as, hr, official, chiefs} = await office(t)
  const {id} = await deps.db
    .selectFrom('roleGrant')
    .select('id')
    .where('role', '=', 'head-of-office')
    .executeTakeFirstOrThrow()
  const admin = await as({roles: ['administrator']})
  await admin.post(`/accounts/grants/${id}/revocation`, {version: '1', reason: left.status, orderNumber: '9/2570'})
  await postOfficialCorrection(hr, official.id, left)
  t.is(await withdrawLatest(deps, hr, 'officialStatus'), 303)
  t.is(await chiefs(), 0)
})

test('adding or removing a governor who has no account raises an alert, whichever form is used', async (t) => {
  const {deps, hr, top, alerts, send} = await office(t)
  const {id} = await insertOfficialFromForm(deps, 2, top)
  await insertOfficialFromForm(deps, 3, top)
  const promoted = {positionTitle: governor, postingManner: 'correction'}
  t.is((await postOfficialCorrection(hr, id, {...promoted, orderNumber: ''})).status, 422)
  const post = Object.entries(positionInput(top, {number: '1003'})).filter(([, value]) => value)
  const {location} = await hr.postJson('/personnel/positions', Object.fromEntries(post))
  const ways = [
    () => postOfficialCorrection(hr, id, promoted),
    () => postOfficialCorrection(hr, id, {...left, statusSince: '1/3/2570'}),
    () => send(`/personnel/officials/${id}/voiding`, {reason: 'ผิดคน'}),
    () => hr.post('/personnel/officials', newOfficialInput(4, top, {firstName: 'วิชัย', positionTitle: governor})),
    () => send(`${location}/change`, {title: governor, manner: 'correction', reason: 'พิมพ์ผิด'}),
  ]
  for (const [at, way] of ways.entries()) {
    t.true((await way()).status < 400)
    t.is((await alerts()).length, at + 1)
  }
})

test('a merger of personnel files is rejected if it would remove an oversight officer', async (t) => {
  const {deps, hr, official, treasury, chiefs, send} = await office(t)
  const twin = await insertOfficialFromForm(deps, 2, treasury, {positionNumber: '1001'})
  await postOfficialCorrection(hr, twin.id, left)
  const merge = () => send(personnelFileMergePath(twin.id, official.id), {reason: 'แฟ้มซ้ำ'})
  t.regex((await merge()).text, /จะทำให้ผู้กำกับดูแลพ้นหน้าที่/)
  await withdrawLatest(deps, hr, 'officialStatus')
  t.deepEqual([(await merge()).status, await chiefs()], [303, 1])
})

test('the first import raises no alert, while a later import cannot remove a governor and raises an alert when it adds one', async (t) => {
  const deps = await testDeps(t)
  const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  const auditor = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['chief-auditor'], unitId})).cookie)
  const send = async (...rows: ReturnType<typeof personnelWorkbookRow>[]) =>
    importOfficials(deps, await consoleCaller(deps), await buildPersonnelWorkbook(rows), {})
  const top = {unit: provincialOffice, positionTitle: governor}
  await send(personnelWorkbookRow(1, top), personnelWorkbookRow(2))
  t.deepEqual(await readOpenAlertTexts(auditor), [])
  await send(
    personnelWorkbookRow(1, {...top, status: left.status}),
    personnelWorkbookRow(2, {status: left.status}),
    personnelWorkbookRow(3, top),
  )
  const gone = await deps.db
    .selectFrom('official')
    .select('positionTitle')
    .where('status', '=', 'พ้นจากราชการ')
    .execute()
  t.deepEqual(
    gone.map(({positionTitle}) => positionTitle === governor),
    [false],
  )
  t.is((await readOpenAlertTexts(auditor)).length, 1)
})

test('a case against the head of HR returns to the Chief of the Provincial Office once the Chief’s recorded departure is withdrawn', async (t) => {
  const {deps, docket, head, chief, nobody} = await setUpComplaintCaseOffice(t)
  const {address} = await docket({}, [head])
  const desk = async () => (await deps.db.selectFrom('docket').select('desk').executeTakeFirstOrThrow()).desk
  await postOfficialCorrection(head, chief.officialId, left)
  t.is(await desk(), 'governor')
  await withdrawLatest(deps, head, 'officialStatus')
  t.is(await desk(), 'head-of-office')
  t.is((await (await signedInClient(deps, nobody, chief.accountId.toLowerCase())).get(address)).status, 200)
})

test('an account with no linked official cannot change a personnel file that has the account holder’s name', async (t) => {
  const {deps, hr, official, as} = await setUpPersonnelOrderOffice(t)
  const {firstName, surname} = await deps.db
    .selectFrom('official')
    .selectAll()
    .where('id', '=', official.id)
    .executeTakeFirstOrThrow()
  const untied = await as({roles: ['hr-head'], name: `นาง${firstName} ${surname}`})
  const statusFor = async (client: Client) =>
    (await client.get(`/personnel/officials/${official.id}/correction`)).status
  t.deepEqual([await statusFor(untied), await statusFor(hr)], [403, 200])
})
