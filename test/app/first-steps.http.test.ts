import test from 'ava'
import {listBuiltInHolidayYears} from '#thai'
import type {Client} from '../support/app.ts'
import {countQueries} from '../support/databases/queries.ts'
import {insertTestCommittee, insertTestMember} from '../support/modules/committee/committees.ts'
import {insertOfficialFromForm} from '../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {setUpEmptyInstallation} from '../support/services/new-office.ts'

type Step = {href: string; isDone: boolean}
const stepsOf = async (client: Client): Promise<Step[]> =>
  (await client.getJson('/')).json().firstSteps.flatMap(({rows}: {rows: Step[]}) => rows)
const ticksOf = async (client: Client) => (await stepsOf(client)).map(({isDone}) => Number(isDone)).join('')

test('in a new office the auditor, HR officer and secretary each get their own getting-started checklist, and all its links work', async (t) => {
  const {deps, as, start, addUnits} = await setUpEmptyInstallation(t)
  const {named} = await addUnits()
  const province = named('จังหวัดยโสธร').id
  const people = [
    await as('auditor', province),
    await as('hr-officer', province),
    await as('committee-secretary', province),
  ]
  const ticks = async () => Promise.all(people.map(ticksOf))
  t.deepEqual(await ticks(), ['', '', ''], 'an office that names no first day has been at work')
  await start()
  t.deepEqual(await ticks(), ['000000', '1000', '000'])
  t.is(await ticksOf(await as('governor', province)), '')
  for (const client of people)
    for (const {href} of await stepsOf(client)) t.true([200, 303].includes((await client.get(href)).status), href)
  await insertTestOfficial(deps, named('หน่วยงานตรวจสอบภายใน').id)
  t.deepEqual(await ticks(), ['100000', '1101', '000'])
})

test('the step of importing contracts stays open while government employees have none', async (t) => {
  const {deps, as, start, addUnits} = await setUpEmptyInstallation(t)
  await start()
  const {named} = await addUnits()
  const hr = await as('hr-officer', named('จังหวัดยโสธร').id)
  const employee = {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''}
  const {id} = await insertOfficialFromForm(deps, 1, named('หน่วยงานตรวจสอบภายใน').id, employee)
  t.is(await ticksOf(hr), '1100')
  const contract = {contractNumber: '1', validFrom: '1/10/2567', validTo: '30/9/2571'}
  await hr.post(`/personnel/officials/${id}/entries/contract`, contract)
  t.is(await ticksOf(hr), '1101')
})

test('getting-started items are ticked automatically, and the completed checklist disappears and runs no more queries', async (t) => {
  const {deps, as, start, addUnits} = await setUpEmptyInstallation(t)
  await start()
  const province = (await addUnits()).named('จังหวัดยโสธร').id
  const secretary = await as('committee-secretary', province)
  const committeeId = await insertTestCommittee(deps, province)
  await insertTestMember(deps, committeeId)
  t.is(await ticksOf(secretary), '110')
  await secretary.post('/meetings', {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: 'ศาลากลาง'})
  const queries = countQueries(deps)
  t.is(await ticksOf(secretary), '')
  const whileOpen = queries.count()
  queries.reset()
  await ticksOf(secretary)
  t.true(queries.count() < whileOpen)
})

test('the administrator is warned of a missing holiday table from two months before the new year until it is entered', async (t) => {
  const last = Math.max(...listBuiltInHolidayYears())
  const year = String(last + 544)
  const isTold = async (client: Client) => (await client.get('/')).text.includes(`ตารางวันหยุดราชการปี ${year}`)
  t.false(await isTold((await setUpEmptyInstallation(t, {today: `${last}-10-31`})).admin))
  const {admin, as} = await setUpEmptyInstallation(t, {today: `${last}-11-01`})
  t.true(await isTold(admin))
  t.false(await isTold(await as('governor', null)))
  const table = {year, days: `1/1/${year} วันขึ้นปีใหม่`, reason: 'ตามประกาศ'}
  t.is((await admin.post('/settings/holidays/years', table)).status, 303)
  t.false(await isTold(admin))
})
