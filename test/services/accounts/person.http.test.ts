import test from 'ava'
import type {Deps} from '#core'
import {newId} from '#lib'
import {officialSearchIndex} from '#services/accounts'
import {createPasswordAccount, insertStandaloneUnit, setUpAccountsOffice} from './office.ts'

/** Inserts an official as the personnel module would. */
async function official(deps: Deps, firstName: string, surname: string, unitId: string): Promise<string> {
  const id = newId()
  const day = '2010-10-01'
  await deps.db
    .insertInto('official')
    .values({
      id,
      nationalIdSealed: 'sealed',
      nationalIdIndex: id.toLowerCase().padEnd(64, '0'),
      title: 'นาย',
      firstName,
      surname,
      sortKey: id,
      searchText: `${firstName} ${surname}`,
      shelf: 0,
      formerNames: null,
      birthDate: '1985-01-01',
      enteredOn: day,
      personnelType: 'civil-servant',
      positionTitle: 'นักวิชาการคลัง',
      unitId,
      status: 'serving',
      probationEvaluations: 0,
      probationExtended: 0,
      probationExtendedAgain: 0,
      createdAt: deps.clock.now(),
      changedAt: deps.clock.now(),
      version: 1,
    } as never)
    .execute()
  await deps.db.transaction().execute(async (db) => {
    await officialSearchIndex.note(db, 0, `${firstName} ${surname}`)
    await officialSearchIndex.write({db})
  })
  return id
}

test('the administrator links an account to an official found by name, and an official cannot have two accounts', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const officialId = await official(deps, 'สมชาย', 'ทองดี', await insertStandaloneUnit(deps))
  const one = await createPasswordAccount(deps, 'one')
  const two = await createPasswordAccount(deps, 'two')
  const found = (await admin.getJson(`/accounts/${one.accountId}/person?q=${encodeURIComponent('ทองดี สม')}`)).json()
  t.is(found.people.length, 1)
  t.like(found.people[0], {id: officialId, name: 'นายสมชาย ทองดี', unit: 'สำนักงานคลังจังหวัดมุกดาหาร'})
  t.notRegex(JSON.stringify(found), /1985|sealed|2010-10-01/)
  t.is((await admin.post(`/accounts/${one.accountId}/person`, {officialId})).status, 303)
  const taken = await admin.post(`/accounts/${two.accountId}/person`, {officialId})
  t.is(taken.status, 422)
  t.regex(taken.text, /ชื่อผู้ใช้ one/)
  t.is((await admin.post(`/accounts/${two.accountId}/person`, {officialId: newId()})).status, 422)
  t.is((await admin.post(`/accounts/${one.accountId}/person`, {officialId: ''})).status, 303)
  t.is((await admin.post(`/accounts/${two.accountId}/person`, {officialId})).status, 303)
  t.regex((await admin.get(`/accounts/${two.accountId}`)).text, /นายสมชาย ทองดี/)
})

test('an account can be linked to an official when it is created', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const officialId = await official(deps, 'สมชาย', 'ทองดี', await insertStandaloneUnit(deps))
  const form = await admin.get(`/accounts/new?official=${officialId}`)
  t.regex(form.text, /value="นายสมชาย ทองดี"/)
  const made = await admin.postJson('/accounts', {accountName: 'somchai', name: 'นายสมชาย ทองดี', officialId})
  t.is(made.status, 201)
  const row = await deps.db.selectFrom('account').selectAll().where('accountName', '=', 'somchai').executeTakeFirst()
  t.is(row?.officialId, officialId)
})
