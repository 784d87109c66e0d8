import test, {type ExecutionContext} from 'ava'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'

async function withEntry(t: ExecutionContext) {
  const {deps, as, addUnits} = await setUpEmptyInstallation(t)
  const {id} = (await addUnits()).named('จังหวัดยโสธร')
  const hr = await as('hr-head', id)
  await hr.post('/registers', {})
  const path = (await hr.post('/registers/kinds', {nameTh: 'สันญา', nameEn: 'Contracts'})).location ?? ''
  await hr.post(`${path}/entries`, {label: 'เช่ารด', takenOn: '4/1/2570'})
  return {deps, hr, chief: await as('head-of-office', id), path, page: async () => (await hr.getJson(path)).json()}
}

const right = {label: 'เช่ารถ', takenOn: '5/1/2570', reason: 'พิมพ์ผิด', version: '1'}

test('a manual register entry can be corrected, and withdrawing it frees its number', async (t) => {
  const {hr, chief, path, page} = await withEntry(t)
  const correct = (await page()).items[0].actions[0].link.href
  t.is((await chief.post(correct, right)).status, 403)
  t.is((await hr.post(correct, {...right, takenOn: '5/12/2569'})).status, 422)
  t.is((await hr.post(correct, right)).status, 303)
  t.like((await page()).items[0], {label: 'เช่ารถ', takenOn: '2027-01-05'})
  t.is((await hr.post(correct, right)).status, 409)
  t.is((await hr.post(correct, {...right, withdraw: 'yes', version: '2'})).status, 303)
  t.is((await hr.get(correct)).status, 404)
  t.is((await hr.post(`${path}/late-entries`, {...right, number: '1'})).status, 303)
})

test('a document number that was issued for a record, such as an order, cannot be corrected directly in the number register', async (t) => {
  const {deps, hr, path} = await withEntry(t)
  await deps.db.updateTable('registerNumber').set({subject: 'Order'}).execute()
  for (const number of ['1', '2', 'x']) t.is((await hr.post(`${path}/entries/${number}`, right)).status, 404)
})

test('a register can be renamed, but not to the name of another register', async (t) => {
  const {hr, path, page} = await withEntry(t)
  const rename = async (nameTh: string) =>
    (await hr.post(`${path}/name`, {nameTh, nameEn: 'Contracts', version: '2'})).status
  t.deepEqual([await rename('คำสั่งจังหวัด'), await rename('สัญญา'), await rename('อื่น')], [422, 303, 409])
  t.is((await page()).title, 'สัญญา 2570')
})
