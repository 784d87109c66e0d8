import test, {type ExecutionContext} from 'ava'
import {type Tx, transact} from '#core'
import type {Refusal} from '#lib'
import {toOfficialFormValues} from '#modules/personnel/official/change/change.page.ts'
import {correctOfficial} from '#modules/personnel/official/official.actions.ts'
import {findVisibleOfficial} from '#modules/personnel/official/official-file.store.ts'
import {abolishPosition, createPosition, freezePosition} from '#modules/personnel/position/position.actions.ts'
import {closeUnit, mergeUnit} from '#modules/personnel/unit/unit.actions.ts'
import {serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../support/people.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const labour = 'สำนักงานแรงงานจังหวัดมุกดาหาร'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const caller = await consoleCaller(deps)
  const act = <T>(what: (tx: Tx) => Promise<T>) => transact(deps, caller, what)
  const post = (number: string, unit = treasury) =>
    act((tx) => createPosition(tx, {...positionInput(named(unit).id, {number}), since: null}))
  const move = async (id: string, positionNumber: string, more = {}) => {
    const row = await findVisibleOfficial(deps.db, caller.ability, id)
    if (!row) throw new Error('nobody')
    const way = {postingManner: 'change', postingSince: '1/1/2569'}
    const body = {
      ...toOfficialFormValues(row, 'th'),
      nationalId: '',
      version: String(row.version),
      reason: 'คำสั่ง',
      ...way,
    }
    return act((tx) =>
      correctOfficial(tx, deps.keys, id, {...body, positionNumber, ...more} as unknown as Record<string, string>),
    )
  }
  return {deps, named, caller, act, post, move}
}

const keysOf = (refusal: Refusal | undefined) => refusal?.problems.map(({message}) => message)

test('assigning an occupied position is rejected with the holder’s name, and succeeds once the holder has moved', async (t) => {
  const {deps, named, post, move} = await office(t)
  const holder = await insertTestOfficial(deps, named(treasury).id, {positionNumber: '1', firstName: 'สมศรี'})
  const other = await insertTestOfficial(deps, named(treasury).id, {positionNumber: '2'})
  for (const number of ['1', '2', '3']) await post(number)
  const refused = await t.throwsAsync<Refusal>(move(other, '1'))
  t.deepEqual(keysOf(refused), [{key: 'position.problem.heldByNamed', values: {name: 'นายสมศรี ใจดี'}}])
  await move(holder, '3')
  await t.notThrowsAsync(move(other, '1'))
})

test('an official cannot be assigned to a frozen or abolished position', async (t) => {
  const {deps, named, act, post, move} = await office(t)
  const official = await insertTestOfficial(deps, named(treasury).id, {positionNumber: '1'})
  const input = {since: deps.clock.today(), reason: 'มติ', version: 1}
  const frozen = await post('2')
  const gone = await post('3')
  await act((tx) => freezePosition(tx, frozen, input))
  await act((tx) => abolishPosition(tx, gone, input))
  t.is(keysOf(await t.throwsAsync<Refusal>(move(official, '2')))?.[0]?.key, 'position.problem.frozen')
  t.is(keysOf(await t.throwsAsync<Refusal>(move(official, '3')))?.[0]?.key, 'position.problem.abolished')
})

test('a unit with positions cannot be closed, and a merger moves its positions to the other unit from the merger date', async (t) => {
  const {deps, named, act, post} = await office(t)
  const id = await post('1', labour)
  const unit = named(labour)
  const since = deps.clock.today()
  const closing = act((tx) => closeUnit(tx, unit.id, {since, version: 1}))
  t.like(await t.throwsAsync<Refusal>(closing), {reason: {key: 'personnel.unit.notEmpty'}})
  await act((tx) => mergeUnit(tx, unit.id, {intoId: named(treasury).id, since, version: 1}))
  const row = await deps.db.selectFrom('position').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  t.is(row.unitId, named(treasury).id)
  const states = await deps.db
    .selectFrom('positionState')
    .select(['validFrom', 'unitId'])
    .where('positionId', '=', id)
    .where('supersededAt', 'is', null)
    .orderBy('validFrom')
    .execute()
  t.deepEqual(
    states.map(({validFrom, unitId}) => [validFrom, unitId]),
    [
      [null, unit.id],
      [since, named(treasury).id],
    ],
  )
})

test('a personnel file links to its position, names the position’s unit, and shows the governor’s powers with their legal basis', async (t) => {
  const {deps, named, post, move} = await office(t)
  const official = await insertTestOfficial(deps, named(treasury).id, {positionNumber: '1'})
  const unknown = await insertTestOfficial(deps, named(labour).id, {positionNumber: '2'})
  const id = await post('1')
  await move(official, '1', {unitId: named(labour).id})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: named('จังหวัดมุกดาหาร').id})
  const client = (await serve(t, deps)).as(cookie)
  const {text} = await client.get(`/personnel/officials/${official}`)
  t.true(text.includes(`/personnel/positions/${id}`))
  t.true(text.includes(`ตำแหน่งนี้สังกัด${treasury} แต่ผู้ครองตำแหน่งปฏิบัติงานที่${labour}`))
  t.true(text.includes('มาตรา 53'))
  const other = (await client.get(`/personnel/officials/${unknown}`)).text
  t.true(other.includes('ยังไม่ทราบว่าตำแหน่งนี้อยู่ในราชการส่วนภูมิภาคหรือส่วนกลาง'))
  t.true(other.includes('ข้อมูลไม่พอวินิจฉัย'))
})
