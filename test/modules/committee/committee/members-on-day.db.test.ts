import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {listCommitteeMembersOn} from '#modules/committee/committee/member.store.ts'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import {createMandateByOrder} from '#services/mandates'
import type {MandateFromOrderInput} from '#services/mandates/mandate-by-order.ts'
import {testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {insertTestCommittee, insertTestMember} from '../../../support/modules/committee/committees.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const committee = await insertTestCommittee(deps, id('สำนักงานจังหวัดมุกดาหาร'))
  const on = async (day: string) => listCommitteeMembersOn(deps.db, [committee], day)
  const acts = async (accountId: string, more: Partial<MandateFromOrderInput>) =>
    transact(deps, await consoleCaller(deps), (tx) =>
      createMandateByOrder(tx, {
        id: newId(),
        kind: 'acting-for',
        office: 'governor',
        accountId,
        position: 'รองผู้ว่าราชการจังหวัด',
        matters: null,
        amountLimit: null,
        unitId: id('จังหวัดมุกดาหาร'),
        agencies: '[]',
        fromDay: '2027-01-10',
        toDay: '2027-01-20',
        orderNumber: 'จังหวัดมุกดาหาร ที่ 12/2570',
        orderedOn: '2027-01-08',
        awaitsSecond: 0,
        orderId: newId(),
        ...more,
      }),
    )
  return {deps, id, committee, on, acts}
}

test('a member whose term has expired remains a member until the recorded end date of their seat', async (t) => {
  const {deps, committee, on} = await house(t)
  await insertTestMember(deps, committee, {
    name: 'ก',
    fromDay: '2021-05-01',
    toDay: '2024-04-30',
    endedOn: '2024-06-10',
  })
  await insertTestMember(deps, committee, {name: 'ข', fromDay: '2024-06-10'})
  const names = async (day: string) => (await on(day)).map(({name}) => name)
  t.deepEqual(await names('2021-04-30'), [])
  t.deepEqual(await names('2024-06-09'), ['ก'])
  t.deepEqual(await names('2024-06-10'), ['ข'])
})

test('the chair is listed first and the secretary last, and the secretary is not counted as a member', async (t) => {
  const {deps, committee, on} = await house(t)
  await insertTestMember(deps, committee, {capacity: 'secretary', name: 'ค'})
  await insertTestMember(deps, committee, {capacity: 'expert', name: 'ข'})
  await insertTestMember(deps, committee, {capacity: 'chair', name: 'ก'})
  t.deepEqual(
    (await on('2027-01-15')).map(({name, counted}) => [name, counted]),
    [
      ['ก', true],
      ['ข', true],
      ['ค', false],
    ],
  )
})

test('the governor’s committee seat belongs to the current governor; an acting governor is listed as substitute, or takes the seat if the post is vacant', async (t) => {
  const {deps, id, committee, on, acts} = await house(t)
  await insertTestMember(deps, committee, {capacity: 'chair', office: 'governor', name: 'ผู้ว่าราชการจังหวัด'})
  const deputy = await createTestPerson(deps, {name: 'นายรอง คนที่หนึ่ง'})
  await acts(deputy.accountId, {})
  t.like((await on('2027-01-09'))[0], {name: null, counted: false, standIn: null})
  t.like((await on('2027-01-10'))[0], {name: 'นายรอง คนที่หนึ่ง', counted: true, acting: true, accountId: deputy.accountId})
  const governor = await createTestPerson(deps, {
    roles: ['governor'],
    unitId: id('จังหวัดมุกดาหาร'),
    name: 'นายผู้ว่า เมืองมุก',
  })
  const [chair] = await on('2027-01-10')
  t.like(chair, {name: 'นายผู้ว่า เมืองมุก', acting: false, accountId: governor.accountId})
  t.is(chair?.standIn?.name, 'นายรอง คนที่หนึ่ง')
})

test('an ex officio seat resolves to the current post holder and their account', async (t) => {
  const {deps, id, committee, on, acts} = await house(t)
  const unitId = id('สำนักงานจังหวัดมุกดาหาร')
  const positionId = await transact(deps, await consoleCaller(deps), (tx) =>
    createPosition(tx, {...positionInput(unitId, {number: '77', positionType: 'อำนวยการ'}), since: null}),
  )
  await insertTestMember(deps, committee, {positionId, name: 'หัวหน้าสำนักงานจังหวัด'})
  t.like((await on('2027-01-15'))[0], {name: null, counted: false})
  const deputy = await createTestPerson(deps, {name: 'นายรักษาการ ในตำแหน่ง'})
  await acts(deputy.accountId, {kind: 'acting-in', office: 'head-of-office', unitId})
  t.like((await on('2027-01-15'))[0], {name: 'นายรักษาการ ในตำแหน่ง', acting: true})
  const officialId = await insertTestOfficial(deps, unitId, {positionNumber: '77', firstName: 'สมหญิง'})
  const {accountId} = await createTestPerson(deps, {officialId})
  t.like((await on('2027-01-15'))[0], {name: 'นายสมหญิง ใจดี', officialId, accountId, acting: false, counted: true})
})

test('a person with both an ex officio seat and a personal seat counts as one member', async (t) => {
  const {deps, id, committee, on} = await house(t)
  const unitId = id('สำนักงานจังหวัดมุกดาหาร')
  const officialId = await insertTestOfficial(deps, unitId, {positionNumber: '88'})
  const positionId = await transact(deps, await consoleCaller(deps), (tx) =>
    createPosition(tx, {...positionInput(unitId, {number: '88'}), since: null}),
  )
  await insertTestMember(deps, committee, {positionId})
  await insertTestMember(deps, committee, {officialId})
  t.deepEqual(
    (await on('2027-01-15')).map((seat) => [seat.officialId, seat.counted]),
    [
      [officialId, true],
      [officialId, false],
    ],
  )
})

test('the members of twenty committees are read with as many queries as those of two', async (t) => {
  const {deps, id} = await house(t)
  const committees: string[] = []
  for (let at = 0; at < 20; at++) {
    const committee = await insertTestCommittee(deps, id('สำนักงานจังหวัดมุกดาหาร'), {name: `คณะที่ ${at}`})
    await insertTestMember(deps, committee, {capacity: 'chair', office: 'governor'})
    await insertTestMember(deps, committee, {officialId: await insertTestOfficial(deps, id('สำนักงานจังหวัดมุกดาหาร'))})
    committees.push(committee)
  }
  const queries = countQueries(deps)
  const asked = async (ids: string[]) => {
    queries.reset()
    t.is((await listCommitteeMembersOn(deps.db, ids, '2027-01-15')).length, ids.length * 2)
    return queries.count()
  }
  // Warms the cache: data shared by all committees is read only on the first call.
  await asked(committees.slice(0, 1))
  t.is(await asked(committees), await asked(committees.slice(0, 2)))
})
