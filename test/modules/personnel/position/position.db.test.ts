import test, {type ExecutionContext} from 'ava'
import {can, roles, type Tx, transact} from '#core'
import {Refusal} from '#lib'
import {
  abolishPosition,
  changePosition,
  createPosition,
  freezePosition,
  unfreezePosition,
} from '#modules/personnel/position/position.actions.ts'
import {
  listPositionHistoryRows,
  loadCurrentPositionHolders,
  loadPositionHoldings,
  positions,
} from '#modules/personnel/position/position.store.ts'
import {testDeps} from '../../../support/app.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../support/people.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const unitId = named(treasury).id
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId: named('จังหวัดมุกดาหาร').id})
  const act = <T>(what: (tx: Tx) => Promise<T>) => transact(deps, caller, what)
  const refused = async (what: (tx: Tx) => Promise<unknown>) => {
    const error = await t.throwsAsync(act(what), {instanceOf: Refusal})
    return [error?.kind, error?.reason.key, ...(error?.problems ?? []).map(({field}) => field)]
  }
  const row = (id: string) => deps.db.selectFrom('position').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  return {deps, named, unitId, act, refused, row, ability: caller.ability}
}

test('a new position is linked to officials with its number, but not across staff categories or departments', async (t) => {
  const {deps, unitId, act, ability, named} = await office(t)
  const holder = await insertTestOfficial(deps, unitId, {positionNumber: '1001'})
  const twin = await insertTestOfficial(deps, unitId, {
    positionNumber: '7',
    personnelType: 'พนักงานราชการ',
    positionType: null,
    positionLevel: null,
  })
  const id = await act((tx) => createPosition(tx, {...positionInput(unitId), since: null}))
  const other = await act((tx) => createPosition(tx, {...positionInput(unitId, {number: '7'}), since: null}))
  t.is((await loadCurrentPositionHolders(deps.db, ability, [id], deps.clock.today())).get(id)?.[0]?.id, holder)
  t.is((await loadCurrentPositionHolders(deps.db, ability, [other], deps.clock.today())).size, 0, twin)
  const elsewhere = positionInput(named(health).id, {department: 'สำนักงานปลัด', ministry: 'กระทรวงสาธารณสุข'})
  await act((tx) => createPosition(tx, {...elsewhere, since: null}))
  const late = await insertTestOfficial(deps, named(health).id, {positionNumber: '1001'})
  const {positionId} = await deps.db
    .selectFrom('official')
    .select('positionId')
    .where('id', '=', late)
    .executeTakeFirstOrThrow()
  t.not(positionId, null)
  t.not(positionId, id)
  const [holding] = (await loadPositionHoldings(deps.db, [id])).get(id) ?? []
  t.like(holding, {officialId: holder, from: '2022-04-01', to: null})
})

test('a duplicate position number within a department is rejected at its field', async (t) => {
  const {unitId, act, refused} = await office(t)
  await act((tx) => createPosition(tx, {...positionInput(unitId), since: null}))
  t.deepEqual(await refused((tx) => createPosition(tx, {...positionInput(unitId), since: null})), [
    'invalid',
    'refusal.invalid',
    'number',
  ])
})

test('a change to a position applies from its date and keeps the history, while a correction replaces the value', async (t) => {
  const {deps, unitId, act, refused, row, named} = await office(t)
  const id = await act((tx) => createPosition(tx, {...positionInput(unitId), since: '2020-10-01'}))
  const input = {...positionInput(named(health).id), reason: 'ตัดโอนตำแหน่ง', version: 1}
  await act((tx) => changePosition(tx, id, {...input, manner: 'change', since: '2026-10-01'}))
  await act((tx) =>
    changePosition(tx, id, {...input, title: 'เจ้าพนักงาน', manner: 'correction', since: null, version: 2}),
  )
  const states = await listPositionHistoryRows(deps.db, id)
  t.deepEqual(
    states.map(({validFrom, unitId, title}) => [validFrom, unitId, title]),
    [
      ['2026-10-01', named(health).id, 'เจ้าพนักงาน'],
      ['2020-10-01', unitId, 'นักวิชาการเงินและบัญชี'],
    ],
  )
  const before = {...input, number: '9', manner: 'change' as const, since: '2019-01-01', version: 3}
  t.deepEqual(await refused((tx) => changePosition(tx, id, before)), ['invalid', 'refusal.invalid', 'since'])
  t.is((await refused((tx) => changePosition(tx, id, {...before, version: 1})))[0], 'conflict')
  t.is((await row(id)).version, 3)
})

test('a position can be frozen and unfrozen with a reason, and can be abolished only while it is vacant', async (t) => {
  const {deps, unitId, act, refused, row} = await office(t)
  const id = await act((tx) => createPosition(tx, {...positionInput(unitId), since: null}))
  const input = {since: '2027-01-01', reason: 'มาตรการบริหารกำลังคน'}
  await act((tx) => freezePosition(tx, id, {...input, version: 1}))
  t.is((await refused((tx) => freezePosition(tx, id, {...input, version: 2})))[1], 'position.problem.frozenAlready')
  await act((tx) => unfreezePosition(tx, id, {...input, version: 2}))
  const holder = await insertTestOfficial(deps, unitId, {positionNumber: '1001'})
  t.is((await refused((tx) => abolishPosition(tx, id, {...input, version: 3})))[1], 'position.problem.occupied', holder)
  const empty = await act((tx) => createPosition(tx, {...positionInput(unitId, {number: '1002'}), since: null}))
  await act((tx) => abolishPosition(tx, empty, {...input, version: 1}))
  t.is((await row(empty)).abolishedOn, '2027-01-01')
  t.is((await refused((tx) => freezePosition(tx, empty, {...input, version: 2})))[1], 'position.problem.isAbolished')
})

test('for every role, the position list matches the row-level permission, and only registrars can edit positions', async (t) => {
  const {deps, named, act} = await office(t)
  const units = ['จังหวัดมุกดาหาร', treasury, health, 'หน่วยงานตรวจสอบภายใน'].map((name) => named(name))
  for (const [at, unit] of units.entries())
    await act((tx) => createPosition(tx, {...positionInput(unit.id, {number: String(at + 1)}), since: null}))
  const rows = await deps.db.selectFrom('position').selectAll().orderBy('id').execute()
  for (const role of roles)
    for (const unit of units.slice(0, 2)) {
      const {caller} = await createTestPerson(deps, {roles: [role], unitId: unit.id})
      const listed = await positions.all(deps.db, caller.ability).execute()
      t.deepEqual(
        listed.map(({id}) => id).sort(),
        rows.filter((row) => can(caller.ability, 'read', 'Position', row)).map(({id}) => id),
        role,
      )
      const keeps = rows.some((row) => can(caller.ability, 'edit', 'Position', row))
      t.is(keeps, ['hr-head', 'hr-officer', 'agency-hr-clerk'].includes(role), role)
    }
})
