import test, {type ExecutionContext} from 'ava'
import {generateAccountName} from '#services/accounts/invitation/invitation.ts'
import {loadMailContent} from '#services/mail/mail.store.ts'
import {serve, testDeps} from '../../support/app.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../support/people.ts'

const path = '/accounts/from-register'
const password = {password: 'ข้าวเหนียวริมโขง 2570', passwordAgain: 'ข้าวเหนียวริมโขง 2570'}

type Slip = {name: string; accountName: string; link: string}

async function register(t: ExecutionContext, {demo = false} = {}) {
  const deps = await testDeps(t, {demo})
  const client = await serve(t, deps)
  const {named} = await seedTestUnits(deps)
  const province = named('จังหวัดมุกดาหาร').id
  const office = named('ที่ทำการปกครองจังหวัดมุกดาหาร').id
  const treasury = named('สำนักงานคลังจังหวัดมุกดาหาร').id
  const head = await insertTestOfficial(deps, office, {
    firstName: 'หัวหน้า',
    positionType: 'อำนวยการ',
    positionLevel: 'สูง',
  })
  const clerk = await insertTestOfficial(deps, named('กลุ่มงานความมั่นคง').id, {
    firstName: 'มาลี',
    email: 'Malee@office.example',
  })
  const plain = await insertTestOfficial(deps, office, {firstName: 'สมพร', email: null})
  await insertTestOfficial(deps, office, {firstName: 'พ้นแล้ว', status: 'พ้นจากราชการ'})
  await insertTestOfficial(deps, treasury, {firstName: 'คลัง'})
  const admin = client.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const hrOver = async (unitId: string) =>
    client.as((await createTestPerson(deps, {roles: ['hr-officer'], unitId})).cookie)
  async function slips(who: typeof admin, form: object, to = path): Promise<Slip[]> {
    const answer = await who.postJson(to, form)
    t.is(answer.status, 201, answer.text)
    return answer.json().offices.flatMap((each: {slips: Slip[]}) => each.slips)
  }
  const opens = async (slip?: Slip) => (await client.get(new URL(slip?.link ?? '').pathname)).status === 200
  const grants = () =>
    deps.db
      .selectFrom('roleGrant')
      .innerJoin('account', 'account.id', 'accountId')
      .select(['officialId', 'role', 'scopeId', 'awaitsSecond'])
      .where('officialId', 'is not', null)
      .orderBy('role')
      .execute()
  return {deps, client, province, office, treasury, head, clerk, plain, admin, hrOver, slips, opens, grants}
}

const malee = 'มาลี ใจดี'

const names = (slips: Slip[]) => slips.map(({name}) => name.replace(/^นาย| ใจดี$/g, ''))

test('one form creates accounts and invitation slips for an office and its groups, and assigns the head and contact roles', async (t) => {
  const {deps, client, province, office, head, clerk, admin, slips, grants} = await register(t)
  await createTestPerson(deps, {roles: ['governor'], unitId: province})
  const form = {[`take-${office}`]: 'yes', [`head-${office}`]: 'หัวหน้า ใจดี', [`contact-${office}`]: malee}
  const made = await slips(admin, {...form, contactRoles: ['auditee-contact']})
  t.deepEqual(names(made), ['มาลี', 'สมพร', 'หัวหน้า'])
  t.deepEqual([made[0]?.accountName, made[1]?.accountName], ['malee', 'user1'])
  t.deepEqual(await grants(), [
    {officialId: clerk, role: 'auditee-contact', scopeId: office, awaitsSecond: 0},
    {officialId: head, role: 'unit-head', scopeId: office, awaitsSecond: 1},
  ])
  t.is((await client.post(new URL(made[2]?.link ?? '').pathname, password)).status, 303)
})

test('the invitation form suggests only the likely unit head, and looks up an entered name within that office', async (t) => {
  const {deps, office, treasury, head, admin, slips, grants} = await register(t)
  await insertTestOfficial(deps, office, {positionType: 'อำนวยการ', positionLevel: 'ต้น', positionTitle: 'รองปลัดจังหวัด'})
  await insertTestOfficial(deps, treasury, {firstName: 'มาลี', positionNumber: '77'})
  const namesake = await insertTestOfficial(deps, office, {firstName: 'มาลี', positionNumber: '77'})
  const page = await admin.getJson(path)
  t.notRegex((await admin.get(path)).text, /มาลี/)
  t.regex(page.json().items[0].count, /5\D+5/)
  const form = {
    [`take-${office}`]: 'yes',
    [`head-${office}`]: page.json().items[0].head.value,
    contactRoles: ['auditee-contact'],
  }
  t.regex((await admin.postJson(path, {...form, [`contact-${office}`]: 'มาลี ใจดี'})).text, /มากกว่าหนึ่งคน.*\(77\)/)
  await slips(admin, {...form, [`contact-${office}`]: 'มาลี ใจดี (77)'})
  t.like(await grants(), [{officialId: namesake}, {officialId: head}])
  t.is((await admin.getJson(path)).json().items[0].head.value, '')
  const {items, act} = (await admin.getJson(`${path}/${office}?from=3`)).json()
  t.deepEqual([items.length, act.total], [2, 5])
})

test('inviting again keeps unused invitation slips valid, and selecting an official replaces their slip', async (t) => {
  const {office, clerk, admin, slips, opens} = await register(t)
  const [first] = await slips(admin, {[`take-${office}`]: 'yes'})
  t.deepEqual(names(await slips(admin, {all: 'yes'})), ['คลัง'])
  t.is((await admin.postJson(path, {all: 'yes'})).status, 409)
  t.true(await opens(first))
  const [again] = await slips(admin, {ids: [clerk]}, `${path}/${office}`)
  t.deepEqual([await opens(first), await opens(again), again?.accountName], [false, true, 'malee'])
})

test('a missing selection, or an official from another office, is reported at its field', async (t) => {
  const {office, treasury, admin} = await register(t)
  const fields = async (form: object) => Object.keys((await admin.postJson(path, form)).json().error.fields)
  t.deepEqual(await fields({}), ['all'])
  t.deepEqual(await fields({all: 'yes', [`head-${treasury}`]: malee, [`contact-${office}`]: malee}), [
    `head-${treasury}`,
    'contactRoles',
  ])
})

test('HR can invite only ordinary officials of its own units, and cannot assign roles', async (t) => {
  const {deps, office, treasury, head, plain, hrOver, slips, grants} = await register(t)
  const hr = await hrOver(office)
  const {accountId} = await createTestPerson(deps, {officialId: plain, roles: ['auditee-contact'], unitId: office})
  await deps.db.updateTable('account').set({lastSignInAt: null}).where('id', '=', accountId).execute()
  t.is((await hr.postJson(path, {all: 'yes', [`head-${office}`]: malee})).status, 422)
  for (const id of [head, plain]) t.is((await hr.postJson(`${path}/${office}`, {ids: [id]})).status, 409)
  t.is((await hr.getJson(`${path}/${treasury}`)).status, 404)
  t.deepEqual(names(await slips(hr, {all: 'yes'})), ['มาลี'])
  t.is((await grants()).length, 1)
})

test('no invitation slip can be created for an account that is already in use', async (t) => {
  const {deps, office, clerk, admin} = await register(t)
  await createTestPerson(deps, {officialId: clerk})
  t.is((await admin.postJson(`${path}/${office}`, {ids: [clerk]})).status, 409)
})

test('an invitation slip that HR printed stops working when its account gets a role', async (t) => {
  const {deps, office, clerk, admin, hrOver, slips, opens} = await register(t)
  const [slip] = await slips(await hrOver(office), {ids: [clerk]}, `${path}/${office}`)
  const {id} = await deps.db
    .selectFrom('account')
    .select('id')
    .where('officialId', '=', clerk)
    .executeTakeFirstOrThrow()
  await admin.postJson(`/accounts/${id}/grants`, {role: 'auditor', unitId: office, fromDay: '15/1/2570', reason: 'ย้าย'})
  t.false(await opens(slip))
})

test('invitations are emailed to ordinary officials who have an email address, and everyone else gets a printed slip', async (t) => {
  const {deps, office, treasury, admin, slips} = await register(t, {demo: true})
  t.deepEqual(names(await slips(admin, {[`take-${treasury}`]: 'yes', delivery: 'mail'})), [])
  const form = {[`take-${office}`]: 'yes', [`contact-${office}`]: malee, contactRoles: ['centre-contact']}
  t.deepEqual(names(await slips(admin, {...form, delivery: 'mail'})), ['มาลี', 'สมพร', 'หัวหน้า'])
  const mails = await deps.db.selectFrom('mail').select('id').execute()
  t.is(mails.length, 1)
  const mail = await loadMailContent(deps.db, deps.keys, mails[0]?.id ?? '')
  for (const text of [mail?.subject, mail?.text]) t.regex(text ?? '', /(?=.*ระบบมุกดา)(?=.*สำนักงานจังหวัด)/s)
})

test('a generated username is always unique, and falls back to a numbered name if the email address is unusable', (t) => {
  t.is(generateAccountName('saraban@a.example', new Set(['saraban', 'saraban2'])), 'saraban3')
  t.is(generateAccountName('มาลี@a.example', new Set(['user1'])), 'user2')
})
