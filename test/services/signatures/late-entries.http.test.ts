import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import type {Client} from '../../support/app.ts'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'

type Item = {href: string | null; act: string; days: number}

const listOf = async (reader: Client, query = ''): Promise<Item[]> =>
  (await reader.getJson(`/recorded-later${query}`)).json().items
const gapsFor = async (reader: Client, query = '') => (await listOf(reader, query)).map(({days}) => String(days))

/**
 * Sets up an office where, on 15 January, HR uses an ordinary form to register documents dated 4, 13 and 15 January.
 */
async function backDated(t: ExecutionContext) {
  const office = await setUpEmptyInstallation(t)
  const {id} = (await office.addUnits()).named('จังหวัดยโสธร')
  const hr = await office.as('hr-head', id)
  const register = (await hr.post('/registers/kinds', {nameTh: 'สัญญา', nameEn: 'Contracts'})).location ?? ''
  for (const day of [4, 13, 15]) await hr.post(`${register}/entries`, {label: 'เช่ารถ', takenOn: `${day}/1/2570`})
  return {...office, id, hr, register, auditor: await office.as('auditor', id)}
}

test('a backdated entry from an ordinary form is listed with its delay in days, and linked only for users who may read the record', async (t) => {
  const {as, id, auditor, register} = await backDated(t)
  t.deepEqual(await gapsFor(auditor), ['2', '11'])
  t.deepEqual(await gapsFor(auditor, '?over=7'), ['11'])
  t.like((await listOf(auditor))[0], {href: null})
  t.like((await listOf(await as('head-of-office', id)))[0], {href: register, act: 'ออกเลข'})
})

test('a correction appears in the list of backdated entries if it makes the record’s date earlier, but not if it keeps the date', async (t) => {
  const {hr, auditor, register} = await backDated(t)
  const fields = {label: 'เช่าเรือ', reason: 'พิมพ์ผิด', version: '1'}
  t.is((await hr.post(`${register}/entries/1`, {...fields, takenOn: '4/1/2570'})).status, 303)
  t.is((await hr.post(`${register}/entries/3`, {...fields, takenOn: '10/1/2570'})).status, 303)
  t.deepEqual(await gapsFor(auditor), ['5', '2', '11'])
})

test('an auditor of another province sees none of this province’s backdated entries', async (t) => {
  const {deps, as, id} = await backDated(t)
  const own = await deps.db.selectFrom('unit').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  const other = newId()
  await deps.db
    .insertInto('unit')
    .values({...own, id: other, provinceId: other, name: 'จังหวัดเลย', abbreviation: 'จ.ลย'})
    .execute()
  t.deepEqual(await listOf(await as('auditor', other)), [])
})

test('backdated entries of secret records neither appear nor affect pagination for a governor who may not read them', async (t) => {
  const {deps, as, id} = await backDated(t)
  const governor = await as('governor', id)
  const entry = await deps.db.selectFrom('lateEntry').selectAll().orderBy('id', 'desc').executeTakeFirstOrThrow()
  const secret = Array.from({length: 600}, () => ({...entry, id: newId(), subject: 'Docket'}))
  await deps.db.insertInto('lateEntry').values(secret).execute()
  t.deepEqual(await gapsFor(governor), ['2', '11'])
  t.deepEqual(await gapsFor(governor, '?from=1'), ['11'])
})

test('a backdated entry about a petition hidden from the governor is omitted from the governor’s list, but the auditor sees how late it was entered', async (t) => {
  const {deps, as, id, auditor} = await backDated(t)
  await deps.db.updateTable('lateEntry').set({subject: 'Matter'}).execute()
  t.deepEqual(await gapsFor(await as('governor', id)), [])
  t.deepEqual(await gapsFor(auditor), ['2', '11'])
})
