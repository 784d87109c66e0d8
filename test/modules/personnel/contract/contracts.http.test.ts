import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {countUnrenewedContracts} from '#modules/personnel/contract/contract.store.ts'
import {addMonths} from '#thai'
import {serve, testDay, testDeps} from '../../../support/app.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {cellOf, rowText} from '../../../support/pages/list-rows.ts'
import {createTestPerson} from '../../../support/people.ts'
import {loadCallerOfClient} from '../../../support/services/tasks.ts'

const path = '/personnel/officials/contracts'
const employee = {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''}

const thai = (day: string) => {
  const [year, month, date] = day.split('-').map(Number)
  return `${date}/${month}/${Number(year) + 543}`
}

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const served = await serve(t, deps)
  const as = async (role: Role, unitId = provinceId) =>
    served.as((await createTestPerson(deps, {roles: [role], unitId})).cookie)
  const hr = await as('hr-head')
  let number = 0
  const employed = async (firstName: string, to: string | null, from = '2023-10-01') => {
    number += 1
    const official = await insertOfficialFromForm(deps, number, id(treasuryOfficeName), {...employee, firstName})
    if (to !== null) {
      const body = {
        contractNumber: `${number}/2566`,
        payGroup: '',
        insured: '',
        validFrom: thai(from),
        validTo: thai(to),
      }
      const kept = await hr.post(`/personnel/officials/${official.id}/entries/contract`, body)
      t.is(kept.status, 303)
    }
    return official
  }
  return {deps, hr, as, employed, unitId: id(treasuryOfficeName)}
}

const names = (page: {items: {name: string}[]}) => page.items.map(({name}) => name.replace('นาย', '').split(' ')[0])

test('the list of expiring contracts covers exactly the next six months, with expired contracts first', async (t) => {
  const {hr, employed} = await house(t)
  await employed('เกินแล้ว', '2027-01-14')
  await employed('พอดี', addMonths(testDay, 6))
  await employed('ถัดไป', '2027-07-16')
  await employed('ไม่มี', null)
  const due = (await hr.getJson(path)).json()
  t.deepEqual(names(due), ['เกินแล้ว', 'พอดี'])
  t.regex(rowText(due.items[0]), /เกินกำหนด 1 วัน/)
  t.is(due.total, 2)
  t.deepEqual(names((await hr.getJson(`${path}?tab=later`)).json()), ['ถัดไป'])
  t.deepEqual(names((await hr.getJson(`${path}?from.endsOn=16/7/2570`)).json()), ['ถัดไป'])
  t.deepEqual(names((await hr.getJson(`${path}?tab=none`)).json()), ['ไม่มี'])
  t.regex((await hr.get(path)).text, /1\/2566/)
  t.regex((await hr.get('/')).text, /ใกล้ครบหรือครบกำหนดแล้ว/)
})

test('a contract that has a successor is not listed as expiring, and a pending renewal order is linked', async (t) => {
  const {deps, hr, employed} = await house(t)
  const renewed = await employed('ต่อแล้ว', '2027-03-31')
  await hr.post(`/personnel/officials/${renewed.id}/entries/contract`, {
    contractNumber: '9/2570',
    payGroup: '',
    insured: '',
    validFrom: '1/4/2570',
    validTo: '31/3/2574',
  })
  const waiting = await employed('รอ', '2027-03-31')
  const {location} = await hr.post('/personnel/orders', {kind: 'renew', subject: 'ต่อสัญญา', effectiveOn: '1/4/2570'})
  const order = location?.split('?')[0] ?? ''
  t.is((await hr.post(`${order}/lines`, {officialId: waiting.id, untilOn: '31/3/2574'})).status, 303)
  const page = (await hr.getJson(path)).json()
  t.deepEqual(names(page), ['รอ'])
  t.like(cellOf(page.items[0], 'order'), {text: 'ร่าง', href: order})
  const {ability} = await loadCallerOfClient(deps, hr)
  t.is(await countUnrenewedContracts(deps.db, ability, 'due', '2027-03-31'), 1)
  t.is(await countUnrenewedContracts(deps.db, ability, 'due', '2027-03-30'), 0)
})

test('the contract list is empty for users who may not read contracts, and only registrars can export it', async (t) => {
  const {as, employed, unitId} = await house(t)
  await employed('เกินแล้ว', '2027-01-14')
  const auditor = await as('auditor')
  t.deepEqual(names((await auditor.getJson(path)).json()), [])
  const clerk = await as('agency-hr-clerk', unitId)
  t.deepEqual(names((await clerk.getJson(path)).json()), ['เกินแล้ว'])
  t.is((await clerk.get(`${path}/export.xlsx`)).status, 200)
  const governor = await as('governor')
  t.is((await governor.get(`${path}/export.xlsx`)).status, 403)
})

test('the contract list runs the same number of queries however many contracts there are', async (t) => {
  const {hr, deps, employed} = await house(t)
  await employed('หนึ่ง', '2027-01-14')
  const queries = countQueries(deps)
  const asked = async () => {
    queries.reset()
    await hr.getJson(path)
    return queries.count()
  }
  await asked()
  const few = await asked()
  for (const name of ['สอง', 'สาม', 'สี่', 'ห้า']) await employed(name, '2027-02-01')
  await asked()
  t.is(await asked(), few)
})

test('the home page links to the contracts as soon as one in the user’s units is about to expire', async (t) => {
  const {hr, as, employed, unitId} = await house(t)
  const officer = await as('hr-officer', unitId)
  const isLinked = async (client: typeof hr) =>
    (await client.getJson('/')).json().footLinks.some(({href}: {href: string}) => href === path)
  await employed('ยังไม่ครบ', '2029-09-30')
  t.false(await isLinked(hr))
  await employed('ครบ', '2027-03-31')
  t.deepEqual([await isLinked(hr), await isLinked(officer)], [true, true])
})
