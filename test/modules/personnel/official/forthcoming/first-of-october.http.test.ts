import test, {type ExecutionContext} from 'ava'
import {type Role, transact} from '#core'
import {fixedDateClock, newId} from '#lib'
import {importOfficials} from '#modules/personnel/import/import-officials.ts'
import {findAccountActor} from '#services/accounts'
import {runJobs, scheduleJob} from '#services/jobs'
import {createMandateByOrder} from '#services/mandates'
import {serve} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {
  type Fields,
  insertOfficialFromForm,
  postOfficialCorrection,
  prefilledValues,
} from '../../../../support/modules/personnel/official-form.ts'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../../../../support/modules/personnel/personnel-file.ts'
import {createTestPerson} from '../../../../support/people.ts'

const october = '2027-10-01'
const elsewhere = {status: 'รับราชการที่อื่น'}
const sixty = {birthDate: '5/3/2510'}

/** Sets up an official with an account, an administrator who assigns roles, and a second person who confirms them. */
async function office(t: ExecutionContext, file: Fields = {}, roles: Role[] = []) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, province: unitId, treasury} = desk
  const {id} = await insertOfficialFromForm(deps, 2, treasury, {firstName: 'มานะ', ...file})
  const {accountId} = await createTestPerson(deps, {officialId: id, roles, unitId})
  const admin = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const second = await desk.as({roles: ['chief-auditor']})
  const grants = deps.db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId).orderBy('id', 'desc')
  async function decide(verb: string, client = second) {
    const {id, version} = await grants.executeTakeFirstOrThrow()
    t.is(
      (await client.post(`/accounts/grants/${id}/${verb}`, {version: String(version), reason: 'ตามคำสั่ง'})).status,
      303,
    )
  }
  return {
    ...desk,
    ...{id, admin, second, decide},
    moveIn: (effectiveOn = '1/10/2570') =>
      desk.inForce(
        {kind: 'move-in', number: '78', effectiveOn},
        {officialId: id, toUnitId: treasury, toPositionNumber: '55'},
      ),
    async grant(role: Role) {
      t.is(
        (await admin.post(`/accounts/${accountId}/grants`, {role, unitId, fromDay: '1/10/2570', reason: 'ตามคำสั่ง'}))
          .status,
        303,
      )
      await decide('confirmation')
    },
    mandate: async (fromDay: string) =>
      transact(deps, await consoleCaller(deps), (tx) =>
        createMandateByOrder(tx, {
          ...{id: newId(), kind: 'acting-for', office: 'governor', accountId, position: 'รองผู้ว่าราชการจังหวัด'},
          ...{matters: null, amountLimit: null, unitId, agencies: '[]', awaitsSecond: 0, orderId: newId()},
          ...{fromDay, toDay: null, orderNumber: '1/2570', orderedOn: '2027-01-01'},
        }),
      ),
    async night(day: string) {
      Object.assign(deps.clock, {today: fixedDateClock(day).today})
      for (const kind of ['personnel.take-effect', 'personnel.apply-orders']) {
        await scheduleJob(deps.db, {kind})
        await runJobs(deps)
      }
    },
    async powers() {
      const actor = (await findAccountActor(deps.db, accountId, deps.clock.today()))!
      return [...actor.grants.map(({role}) => role), ...actor.mandates.map(({kind}) => kind)]
    },
  }
}

for (const who of ['newcomer', 'returner'])
  test(`a ${who} keeps the role and mandate assigned in advance for their new position`, async (t) => {
    const o = await (who === 'newcomer' ? office(t, elsewhere) : office(t, {}, ['auditor']))
    if (who === 'returner') await o.inForce({kind: 'move-out'}, {officialId: o.id, otherOffice: 'จังหวัดนครพนม'})
    await o.grant('governor')
    await o.mandate(october)
    await o.night('2027-09-01')
    await o.moveIn()
    t.is((await postOfficialCorrection(o.hr, o.id, {phone: '042-611-111'})).status, 303)
    await o.night(october)
    t.deepEqual(await o.powers(), ['governor', 'acting-for'])
    t.notRegex((await o.second.get('/alerts')).text, /สิ้นสุด/)
  })

test('a role granted in advance to an incoming official is revoked on its start date if no transfer order exists, and restored once the order is recorded', async (t) => {
  const o = await office(t, elsewhere)
  await o.grant('governor')
  await o.night(october)
  t.deepEqual(await o.powers(), [])
  await o.moveIn()
  t.deepEqual(await o.powers(), ['governor'])
})

for (const entered of ['before', 'after'])
  test(`a role and mandate that start before the arrival begin with it, if the order is entered ${entered} their first day`, async (t) => {
    const o = await office(t, elsewhere)
    await o.grant('governor')
    await o.mandate(october)
    if (entered === 'before') await o.moveIn('11/10/2570')
    await o.night(october)
    if (entered === 'after') await o.moveIn('11/10/2570')
    await o.night('2027-10-10')
    t.deepEqual(await o.powers(), [])
    for (const day of ['2027-10-11', '2027-10-12']) {
      await o.night(day)
      t.deepEqual(await o.powers(), ['governor', 'acting-for'])
    }
    const grants = o.deps.db.selectFrom('roleGrant').select('fromDay').where('role', '=', 'governor')
    const starts = await grants.unionAll(o.deps.db.selectFrom('mandate').select('fromDay')).execute()
    t.deepEqual(starts, [{fromDay: '2027-10-11'}, {fromDay: '2027-10-11'}])
  })

const extensions: Record<string, Fields | null> = {
  'a corrected birth date': {birthDate: '5/3/2511'},
  'a later leaving': {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '1/10/2571', orderNumber: '5/2570'},
  'an order': null,
}
for (const [name, fields] of Object.entries(extensions))
  test(`roles and mandates end on the retirement date, and are restored by ${name}`, async (t) => {
    const o = await office(t, sixty, ['head-of-office'])
    const isAsked = async () => (await o.hr.get('/')).text.includes('ผู้ที่ถึงวันเกษียณแล้ว')
    const inOffice = [['head-of-office', 'acting-for'], false]
    await o.mandate('2027-01-01')
    await o.night('2027-09-30')
    t.deepEqual([await o.powers(), await isAsked()], inOffice)
    await o.night(october)
    t.is((await postOfficialCorrection(o.hr, o.id, {phone: '042-611-111'})).status, 303)
    t.deepEqual([await o.powers(), await isAsked()], [[], true])
    t.regex((await o.second.get('/alerts')).text, /เจ้าของบัญชีเกษียณอายุ/)
    t.regex((await o.hr.get('/personnel/officials/retirements')).text, /มานะ/)
    if (fields) t.is((await postOfficialCorrection(o.hr, o.id, fields)).status, 303)
    else await o.inForce({kind: 'retire', effectiveOn: '1/10/2571'}, {officialId: o.id})
    await o.night('2027-10-02')
    t.deepEqual([await o.powers(), await isAsked()], inOffice)
  })

test('a role assigned after the retirement date is not ended by the nightly job', async (t) => {
  const o = await office(t, sixty)
  await o.mandate('2027-01-01')
  await o.night(october)
  t.deepEqual(await o.powers(), [])
  await o.grant('head-of-office')
  await o.night('2027-10-02')
  t.deepEqual(await o.powers(), ['head-of-office'])
})

test('bringing forward an oversight officer’s retirement requires an order number and raises an alert', async (t) => {
  const o = await office(t, {}, ['head-of-office'])
  for (const fields of [sixty, {retiresOn: '1/10/2570'}] as Fields[])
    t.regex((await postOfficialCorrection(o.hr, o.id, {...fields, orderNumber: ''})).text, /โปรดระบุเลขที่และวันที่ของคำสั่ง/)
  t.is((await postOfficialCorrection(o.hr, o.official.id, {...sixty, orderNumber: ''})).status, 303)
  t.is((await postOfficialCorrection(o.hr, o.id, {...sixty, orderNumber: '9/2570'})).status, 303)
  t.regex((await o.second.get('/alerts')).text, /9\/2570/)
})

test('an import cannot bring forward an oversight officer’s retirement', async (t) => {
  const {deps, province: unitId} = await setUpPersonnelOrderOffice(t)
  const send = async (birthDate: string) =>
    importOfficials(
      deps,
      await consoleCaller(deps),
      await buildPersonnelWorkbook([7, 8].map((at) => personnelWorkbookRow(at, {birthDate}))),
    )
  const unchanged = () => deps.db.selectFrom('official').select('id').where('birthDate', '=', '1977-03-05').execute()
  await send('5/3/2520')
  const {id} = (await unchanged())[1]!
  await createTestPerson(deps, {officialId: id, roles: ['governor'], unitId})
  await send('5/3/2510')
  t.deepEqual(await unchanged(), [{id}])
})

test('the handover page and its printout show the current status of the successor’s role assignment', async (t) => {
  const o = await office(t)
  await o.as({roles: ['auditor'], officialId: o.official.id})
  const path = `/personnel/officials/${o.official.id}/handover`
  const form = prefilledValues((await o.admin.getJson(path)).json().form)
  t.is((await o.admin.post(path, {...form, successor: 'มานะ ใจดี', fromDay: '1/10/2570'})).status, 303)
  async function says(words: RegExp) {
    for (const each of [path, `${path}/print`]) t.regex((await o.hr.getJson(each)).text, words)
  }
  await says(/รอผู้ยืนยันบทบาท/)
  await o.decide('refusal')
  await says(/บทบาทของผู้รับมอบไม่ได้รับการยืนยัน/)
  await o.grant('auditor')
  await says(/ยืนยันแล้ว ยังไม่มีผล/)
  await o.decide('revocation', o.admin)
  await says(/ถูกยกเลิกในภายหลัง/)
})
