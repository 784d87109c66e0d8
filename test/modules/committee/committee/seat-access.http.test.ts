import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {runJobs} from '#services/jobs'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
} from '../../../support/modules/committee/meetings.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../../support/people.ts'

const name = 'นายปัญญา รอบรู้'

async function office(t: ExecutionContext) {
  const made = await setUpCommitteeWithMembers(t, {kind: 'working-group', members: 2})
  const {deps, secretary, nobody, committeeId} = made
  const path = `/committees/${committeeId}`
  async function person(who: Parameters<typeof createTestPerson>[1] = {}) {
    const {accountId, cookie} = await createTestPerson(deps, who)
    return {accountId, accountName: accountId.toLowerCase(), client: nobody.as(cookie)}
  }
  const latestSeat = () =>
    deps.db.selectFrom('committeeMember').selectAll().orderBy('id', 'desc').executeTakeFirstOrThrow()
  async function appoint(fields: Record<string, string>) {
    const seat = {way: 'person', capacity: 'member', name, fromDay: '1/1/2570'}
    await postAcceptedForm(t, secretary, `${path}/members`, {...seat, ...fields})
    return (await latestSeat()).id
  }
  async function correctSeat(id: string, fields: Record<string, string>) {
    const seat = deps.db.selectFrom('committeeMember').select('version').where('id', '=', id)
    const version = String((await seat.executeTakeFirstOrThrow()).version)
    return (await secretary.post(`${path}/members/${id}/change`, {name, fromDay: '1/1/2570', ...fields, version}))
      .status
  }
  /** Submits a form of the seat that was entered last. */
  async function submit(form: string, fields: Record<string, string>) {
    const {id, version} = await latestSeat()
    await postAcceptedForm(t, secretary, `${path}/members/${id}/${form}`, {...fields, version: String(version)})
  }
  const correct = (accountName: string, fromDay = '1/1/2570') => submit('change', {name, accountName, fromDay})
  const statuses = (address: string, ...people: Awaited<ReturnType<typeof person>>[]) =>
    Array.fromAsync(people, async ({client}) => (await client.get(address)).status)
  return {...made, path, person, appoint, submit, correct, correctSeat, latestSeat, statuses}
}

test('access moves to a seat’s corrected username, and then to the successor', async (t) => {
  const {path, person, appoint, correct, statuses} = await office(t)
  const people = [await person(), await person(), await person()] as const
  const seatId = await appoint({accountName: people[0].accountName})
  t.deepEqual(await statuses(path, ...people), [200, 404, 404])
  await correct(people[1].accountName)
  t.deepEqual(await statuses(path, ...people), [404, 200, 404])
  await appoint({name: 'นางสืบ ต่อมา', accountName: people[2].accountName, replacesId: seatId, fromDay: '10/1/2570'})
  t.deepEqual(await statuses(path, ...people), [404, 404, 200])
})

test('emptying a seat’s username ends the account’s access', async (t) => {
  const {path, person, appoint, correct, statuses} = await office(t)
  const member = await person()
  await appoint({accountName: member.accountName})
  t.deepEqual(await statuses(path, member), [200])
  await correct('')
  t.deepEqual(await statuses(path, member), [404])
})

test('a username that is corrected on a future term applies to the running term too', async (t) => {
  const {path, person, appoint, submit, correct, statuses} = await office(t)
  const [wrong, right] = [await person(), await person()]
  await appoint({accountName: wrong.accountName})
  await submit('renewal', {fromDay: '1/6/2570'})
  t.deepEqual(await statuses(path, wrong, right), [200, 404])
  await correct(right.accountName, '1/6/2570')
  t.deepEqual(await statuses(path, wrong, right), [404, 200])
})

test('a member can be corrected until the successor’s first day', async (t) => {
  const {path, person, appoint, correctSeat, latestSeat, submit, statuses} = await office(t)
  const [wrong, right] = [await person(), await person()]
  const seatId = await appoint({accountName: wrong.accountName})
  const successor = {name: 'นางสืบ ต่อมา', accountName: wrong.accountName}
  await appoint({...successor, replacesId: seatId, fromDay: '1/3/2570'})
  t.is(await correctSeat(seatId, {accountName: right.accountName, fromDay: '1/3/2570'}), 422)
  t.is(await correctSeat(seatId, {accountName: right.accountName}), 303)
  t.deepEqual(await statuses(path, wrong, right), [404, 200])
  t.like(await latestSeat(), {name: successor.name, accountId: wrong.accountId})
  await submit('change', {...successor, fromDay: '15/1/2570'})
  t.is(await correctSeat(seatId, {accountName: wrong.accountName}), 409)
})

test('a name and username that are corrected on the running term apply to its renewal too', async (t) => {
  const {person, appoint, submit, correctSeat, latestSeat} = await office(t)
  const [wrong, right] = [await person(), await person()]
  const seatId = await appoint({name: 'นายปัญา รอบรู้', accountName: wrong.accountName})
  await submit('renewal', {fromDay: '1/6/2570'})
  t.is(await correctSeat(seatId, {accountName: wrong.accountName}), 303)
  t.is(await correctSeat(seatId, {accountName: right.accountName}), 303)
  t.like(await latestSeat(), {fromDay: '2027-06-01', name, accountId: right.accountId})
})

test('an account’s page gives the committee as the scope of a member’s role', async (t) => {
  const {deps, committeeId, person, appoint} = await office(t)
  const [member, administrator] = [await person(), await person({roles: ['administrator']})]
  await appoint({accountName: member.accountName})
  const committee = deps.db.selectFrom('committee').select('name').where('id', '=', committeeId)
  const read = async ({accountId}: typeof member) => (await administrator.client.getJson(`/accounts/${accountId}`)).text
  t.true((await read(member)).includes(`"where":"${(await committee.executeTakeFirstOrThrow()).name}"`))
  t.true((await read(administrator)).includes('"where":"ทั้งระบบ"'))
})

test('a member whose name has an English title cannot open an item that concerns her', async (t) => {
  const {secretary, committeeId, person, appoint, statuses} = await office(t)
  const [concerned, other] = [await person(), await person()]
  await appoint({name: 'Assistant Professor Wanna Kaeokhong', accountName: concerned.accountName})
  await appoint({name: 'Assistant Professor Mali Simukda', accountName: other.accountName})
  const plan = {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้อง 1'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  const input = agendaItemInput({kind: '', parties: 'Mrs Wanna Kaeokhong'})
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, input)
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 1', sentOn: '5/1/2570', version: '1'})
  t.deepEqual(await statuses(item, concerned, other), [404, 200])
})

test('a member’s recusal moves to the corrected username', async (t) => {
  const {secretary, committeeId, person, appoint, correct, statuses} = await office(t)
  const [wrong, right] = [await person(), await person()]
  const memberId = await appoint({accountName: wrong.accountName})
  const plan = {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้อง 1'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({kind: ''}))
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 1', sentOn: '5/1/2570', version: '1'})
  await postAcceptedForm(t, secretary, `${item}/recusals`, {memberId, way: 'declared', ground: 'kin'})
  await correct(right.accountName)
  t.deepEqual([await statuses(meeting, right), await statuses(item, right)], [[200], [404]])
})

test('an official’s seat follows the account that is linked to the official', async (t) => {
  const {deps, unitId, path, person, appoint, statuses} = await office(t)
  const officialId = await insertTestOfficial(deps, unitId, {firstName: 'ประจำ', surname: 'ที่นั่ง'})
  const [wrong, right] = [await person({officialId}), await person()]
  const {client: administrator} = await person({roles: ['administrator']})
  await appoint({way: 'official', name: '', officialId})
  t.deepEqual(await statuses(path, wrong, right), [200, 404])
  await postAcceptedForm(t, administrator, `/accounts/${wrong.accountId}/person`, {officialId: ''})
  await postAcceptedForm(t, administrator, `/accounts/${right.accountId}/person`, {officialId})
  await runJobs(deps)
  t.deepEqual(await statuses(path, wrong, right), [404, 200])
})

test('a role that the administrator revoked is not given back by a change to another seat', async (t) => {
  const {deps, path, person, appoint, statuses} = await office(t)
  const [member, other] = [await person(), await person()]
  const {client: administrator} = await person({roles: ['administrator']})
  await appoint({accountName: member.accountName})
  const grants = deps.db.selectFrom('roleGrant').select('id').where('accountId', '=', member.accountId)
  const {id} = await grants.executeTakeFirstOrThrow()
  await postAcceptedForm(t, administrator, `/accounts/grants/${id}/revocation`, {reason: 'ถูกสวมรอย', version: '1'})
  await appoint({name: 'นางอื่น อีกคน', accountName: other.accountName})
  t.deepEqual(await statuses(path, member, other), [404, 200])
})

test('the mandate that an order gave ends when its account is unlinked from the official', async (t) => {
  const {deps, unitId, person} = await office(t)
  const {accountId} = await person({officialId: await insertTestOfficial(deps, unitId)})
  const {client: administrator} = await person({roles: ['administrator']})
  const hr = await person({roles: ['hr-head'], unitId})
  const head = {kind: 'salary', subject: 'คำสั่ง', effectiveOn: '1/4/2570', cites: '', delegationCited: 'yes'}
  const orderId = (await postAcceptedForm(t, hr.client, '/personnel/orders', head)).split('/').at(-1) ?? ''
  const mandate = {kind: 'acting-for', office: 'unit-head', accountId, unitId, position: 'หัวหน้า', version: 1}
  const dates = {fromDay: '2027-01-01', orderNumber: '1/2570', orderedOn: '2027-01-01', recordedAt: deps.clock.now()}
  const row = {...mandate, ...dates, agencies: '[]', awaitsSecond: 0, recordedByName: 'งานบุคคล'}
  await deps.db
    .insertInto('mandate')
    .values([
      {...row, id: newId(), orderId},
      {...row, id: newId()},
    ] as never)
    .execute()
  await postAcceptedForm(t, administrator, `/accounts/${accountId}/person`, {officialId: ''})
  t.deepEqual(await deps.db.selectFrom('mandate').select('endedOn').orderBy('id').execute(), [
    {endedOn: '2027-01-15'},
    {endedOn: null},
  ])
})

async function enterAllMembers(
  t: ExecutionContext,
  namesakes: number,
  [accountHolder, member] = ['ดร.ปัญญา รอบรู้', name],
) {
  const {deps, unitId, secretary, person} = await office(t)
  const accounts = await Array.fromAsync({length: namesakes}, () => person({name: accountHolder}))
  const path = `/committees/${await insertTestCommittee(deps, unitId, {kind: 'working-group'})}`
  const row = {'name-member_1': member, 'post-member_1': 'อาจารย์', invite: 'yes', fromDay: '1/1/2570', version: '0'}
  const send = (confirmed: string) => secretary.post(`${path}/members/all`, {...row, confirmed})
  const countAccounts = async () => (await deps.db.selectFrom('account').select('id').execute()).length
  return {accounts, path, send, countAccounts, before: await countAccounts()}
}

test('entering all members offers the existing account of the same name, and makes no second one', async (t) => {
  const {accounts, path, send, countAccounts, before} = await enterAllMembers(t, 1)
  const question = await send('none')
  t.true(question.text.includes(`มีบัญชีผู้ใช้ ${accounts[0]?.accountName} อยู่แล้ว`))
  t.is((await accounts[0]?.client.get(path))?.status, 404)
  t.is((await send(/name="confirmed" value="(\w+)"/.exec(question.text)?.[1] ?? '')).status, 303)
  t.is((await accounts[0]?.client.get(path))?.status, 200)
  t.is(await countAccounts(), before)
})

test('entering all members names the accounts if several have the name, and invites if none has', async (t) => {
  const several = await enterAllMembers(t, 2)
  const refusal = await several.send('none')
  t.is(refusal.status, 422)
  for (const {accountName} of several.accounts) t.true(refusal.text.includes(accountName))
  const none = await enterAllMembers(t, 0)
  t.is((await none.send('none')).status, 201)
  t.is(await none.countAccounts(), none.before + 1)
})

test('entering all members finds an existing account under another English title', async (t) => {
  const {accounts, send} = await enterAllMembers(t, 1, ['Dr Mali Simukda, M.D.', 'Assistant Professor Mali Simukda'])
  t.true((await send('none')).text.includes(`มีบัญชีผู้ใช้ ${accounts[0]?.accountName} อยู่แล้ว`))
})
