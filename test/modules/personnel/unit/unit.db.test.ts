import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {type Caller, can, type Deps, loadRecordEvents, type Tx, transact} from '#core'
import {Refusal} from '#lib'
import {closeUnit, createUnit, mergeUnit, moveUnit, renameUnit} from '#modules/personnel/unit/unit.actions.ts'
import {newUnitFields} from '#modules/personnel/unit/unit.fields.ts'
import {findVisibleUnit, listUnitStates, listUnitsOnDate} from '#modules/personnel/unit/unit.store.ts'
import {collectUnitSubtree, type Unit, unitHierarchies} from '#modules/personnel/unit/unit.ts'
import {parseFields} from '#web'
import {testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../support/people.ts'

const today = '2027-01-15'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
const province = 'จังหวัดมุกดาหาร'
const auditUnit = 'หน่วยงานตรวจสอบภายใน'
const provincialOffice = 'สำนักงานจังหวัดมุกดาหาร'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t, {today})
  const {named, units} = await seedTestUnits(deps)
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId: named(province).id})
  const now = async (unit: Unit) => (await findVisibleUnit(deps.db, caller.ability, unit.id)) as Unit
  return {deps, named, units, caller, now}
}

const doing = <T>(deps: Deps, caller: Caller, act: (tx: Tx) => Promise<T>) => transact(deps, caller, act)

async function refusal(t: ExecutionContext, promise: Promise<unknown>): Promise<Refusal> {
  const error = await t.throwsAsync(promise, {instanceOf: Refusal})
  return error as Refusal
}

const keysOf = (error: Refusal) => [
  error.reason.key,
  ...error.problems.map(({field, message}) => `${field} ${message.key}`),
]

test('importing the same table of units again changes nothing', async (t) => {
  const {deps, units} = await office(t)
  const again = await seedTestUnits(deps)
  t.deepEqual(again.units, units)
  t.is(units.length, 51)
})

test('the internal audit unit belongs to the Provincial Office and reports to the province', async (t) => {
  const {named} = await office(t)
  t.is(named(auditUnit).parentId, named(provincialOffice).id)
  t.is(named(auditUnit).reportsToId, named(province).id)
})

test('the internal audit unit cannot be made to report to the Provincial Office', async (t) => {
  const {deps, named, caller} = await office(t)
  const place = {parentId: named(provincialOffice).id, reportsToId: null, since: today, version: 1}
  const error = await refusal(
    t,
    doing(deps, caller, (tx) => moveUnit(tx, named(auditUnit).id, place)),
  )
  t.deepEqual(keysOf(error), ['refusal.invalid', 'reportsToId personnel.unit.auditReportsToGovernor'])
})

test('a new unit exists from its opening date, and is immediately within the scope of roles over its parent', async (t) => {
  const {deps, named, caller} = await office(t)
  const input = parseFields(newUnitFields, {
    name: 'กลุ่มงานบัญชี',
    abbreviation: '',
    ministry: 'กระทรวงการคลัง',
    kind: 'group',
    parentId: named(treasury).id,
    reportsToId: '',
    since: '1/10/2569',
  })
  const before = await deps.db.selectFrom('account').select(['id', 'accessVersion']).execute()
  const id = await doing(deps, caller, (tx) => createUnit(tx, input))
  const after = await deps.db.selectFrom('account').select(['id', 'accessVersion']).execute()
  t.deepEqual(
    after.map(({accessVersion}) => accessVersion),
    before.map(({accessVersion}) => accessVersion + 1),
  )
  const ability = await deps.abilityOf(caller.actor)
  t.true(can(ability, 'open', 'Unit', {id}))
  t.is((await listUnitsOnDate(deps.db, '2026-09-30')).length, 51)
  t.is((await listUnitsOnDate(deps.db, '2026-10-01')).length, 52)
})

test('a renamed unit keeps its old name for dates before the renaming takes effect', async (t) => {
  const {deps, named, caller, now} = await office(t)
  const unit = named(treasury)
  const naming = {...unit, name: 'สำนักงานคลังและพัสดุ', manner: 'change' as const, since: '2026-10-01'}
  await doing(deps, caller, (tx) => renameUnit(tx, unit.id, naming))
  t.is((await now(unit)).name, 'สำนักงานคลังและพัสดุ')
  const nameOn = async (day: string) => (await listUnitsOnDate(deps.db, day)).find(({id}) => id === unit.id)?.name
  t.is(await nameOn('2026-09-30'), treasury)
  t.is(await nameOn('2026-10-01'), 'สำนักงานคลังและพัสดุ')
  const [event] = await loadRecordEvents(deps.db, 'Unit', unit.id)
  t.is(event?.type, 'personnel.unit.renamed')
  t.like(event?.payload, {before: {name: treasury}, after: {name: 'สำนักงานคลังและพัสดุ', since: '2026-10-01'}})
})

test('correcting a unit’s name replaces it for all past dates', async (t) => {
  const {deps, named, caller} = await office(t)
  const unit = named(treasury)
  const naming = {...unit, name: 'คลังจังหวัด', manner: 'correction' as const, since: null}
  await doing(deps, caller, (tx) => renameUnit(tx, unit.id, naming))
  t.is((await listUnitStates(deps.db, unit.id)).length, 1)
  t.is((await listUnitsOnDate(deps.db, '2000-01-01')).find(({id}) => id === unit.id)?.name, 'คลังจังหวัด')
})

test('a unit change cannot be dated in the future or before the previous change', async (t) => {
  const {deps, named, caller, now} = await office(t)
  const unit = named(treasury)
  const rename = async (since: string, name: string) =>
    doing(deps, caller, async (tx) => renameUnit(tx, unit.id, {...(await now(unit)), name, manner: 'change', since}))
  t.deepEqual(keysOf(await refusal(t, rename('2027-01-16', 'ก'))), ['refusal.invalid', 'since personnel.unit.dayAhead'])
  await rename('2026-10-01', 'ข')
  t.deepEqual(keysOf(await refusal(t, rename('2026-09-30', 'ค'))), [
    'refusal.invalid',
    'since personnel.unit.dayBeforeLast',
  ])
  await rename('2026-10-01', 'ง')
  t.deepEqual(
    (await listUnitStates(deps.db, unit.id)).map(({name}) => name),
    ['ง', treasury],
  )
})

test('changing a unit from a stale version gives a conflict that includes the current values', async (t) => {
  const {deps, named, caller} = await office(t)
  const unit = named(treasury)
  const naming = {...unit, manner: 'correction' as const, since: null}
  await doing(deps, caller, (tx) => renameUnit(tx, unit.id, {...naming, name: 'หนึ่ง'}))
  const error = await refusal(
    t,
    doing(deps, caller, (tx) => renameUnit(tx, unit.id, {...naming, name: 'สอง'})),
  )
  t.is(error.kind, 'conflict')
  t.like(error.detail, {theirs: {name: 'หนึ่ง', version: 2}})
})

test('a unit cannot be moved into its own subtree, in either the belongs-to or the reports-to tree', async (t) => {
  const {deps, named, caller} = await office(t)
  const group = named('กลุ่มงานควบคุมโรคติดต่อ')
  const place = {parentId: group.id, reportsToId: null, since: today, version: 1}
  const error = await refusal(
    t,
    doing(deps, caller, (tx) => moveUnit(tx, named(health).id, place)),
  )
  t.true(keysOf(error).includes('parentId personnel.unit.circle.belongs-to'))
  t.true(keysOf(error).includes('reportsToId personnel.unit.circle.reports-to'))
})

test('one agency’s head of HR cannot change another agency or move a unit out of their scope', async (t) => {
  const {deps, named} = await office(t)
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId: named(health).id})
  const group = named('กลุ่มงานควบคุมโรคติดต่อ')
  const away = {parentId: named(treasury).id, reportsToId: null, since: today, version: 1}
  const moved = await refusal(
    t,
    doing(deps, caller, (tx) => moveUnit(tx, group.id, away)),
  )
  t.is(moved.kind, 'forbidden')
  const closed = await refusal(
    t,
    doing(deps, caller, (tx) => closeUnit(tx, named(treasury).id, {since: today, version: 1})),
  )
  t.is(closed.kind, 'forbidden')
})

test('closing a unit that has staff or subunits is rejected with their counts', async (t) => {
  const {deps, named, caller} = await office(t)
  await insertTestOfficial(deps, named(health).id)
  const close = (name: string) => doing(deps, caller, (tx) => closeUnit(tx, named(name).id, {since: today, version: 1}))
  const error = await refusal(t, close(health))
  t.is(error.kind, 'conflict')
  t.deepEqual(error.reason, {key: 'personnel.unit.notEmpty', values: {people: 1, posts: 0, units: 4}})
  await close(treasury)
  t.is((await listUnitsOnDate(deps.db, today)).length, 50)
  t.is((await listUnitsOnDate(deps.db, '2027-01-14')).length, 51)
})

test('officials who have left service do not prevent closing a unit', async (t) => {
  const {deps, named, caller, now} = await office(t)
  await insertTestOfficial(deps, named(treasury).id, {status: 'พ้นจากราชการ'})
  await doing(deps, caller, (tx) => closeUnit(tx, named(treasury).id, {since: today, version: 1}))
  t.is((await now(named(treasury))).closedOn, today)
})

test('merging a unit moves its staff and subunits to the target unit from the merger date, and closes it', async (t) => {
  const {deps, named, caller, now} = await office(t)
  const early = await insertTestOfficial(deps, named(health).id, {positionSince: '2020-01-01'})
  const late = await insertTestOfficial(deps, named(health).id, {positionSince: '2027-01-10'})
  const input = {intoId: named(treasury).id, since: '2027-01-01', version: 1}
  await doing(deps, caller, (tx) => mergeUnit(tx, named(health).id, input))
  t.is((await now(named(health))).closedOn, '2027-01-01')
  const group = await now(named('กลุ่มงานควบคุมโรคติดต่อ'))
  t.is(group.parentId, named(treasury).id)
  t.is(group.reportsToId, named(treasury).id)
  const people = await deps.db
    .selectFrom('official')
    .select(['id', 'unitId', 'version', 'positionSince'])
    .orderBy('id')
    .execute()
  t.true(people.every(({unitId, version}) => unitId === named(treasury).id && version === 2))
  const postings = await deps.db
    .selectFrom('officialPosting')
    .select(['officialId', 'validFrom', 'unitId', 'positionSince'])
    .where('supersededAt', 'is', null)
    .orderBy('validFrom')
    .execute()
  const of = (id: string) =>
    postings.filter(({officialId}) => officialId === id).map(({validFrom, unitId}) => [validFrom, unitId])
  t.deepEqual(of(early), [
    ['2020-01-01', named(health).id],
    ['2027-01-01', named(treasury).id],
  ])
  t.deepEqual(of(late), [['2027-01-10', named(treasury).id]])
  const [event] = await loadRecordEvents(deps.db, 'Official', early)
  t.like(event, {
    type: 'personnel.official.moved',
    payload: {after: {unitId: named(treasury).id, postingSince: '2027-01-01'}},
  })
})

test('a unit cannot be merged into itself or into one of its subunits', async (t) => {
  const {deps, named, caller} = await office(t)
  const merge = (intoId: string) =>
    doing(deps, caller, (tx) => mergeUnit(tx, named(health).id, {intoId, since: today, version: 1}))
  for (const into of [named(health), named('กลุ่มงานควบคุมโรคติดต่อ')])
    t.true(keysOf(await refusal(t, merge(into.id))).some((key) => key.startsWith('intoId ')))
})

test('of two concurrent moves that would put two units under each other, only one succeeds', async (t) => {
  const {deps, named, caller} = await office(t)
  const a = named(treasury)
  const b = named(health)
  const move = (unit: Unit, to: Unit) =>
    doing(deps, caller, (tx) => moveUnit(tx, unit.id, {parentId: to.id, reportsToId: null, since: today, version: 1}))
  const both = await Promise.allSettled([move(a, b), move(b, a)])
  t.deepEqual(both.map(({status}) => status).sort(), ['fulfilled', 'rejected'])
})

test('after any sequence of moves, every unit still descends from the province, both by parent unit and by reporting line', async (t) => {
  const {deps, units} = await office(t)
  const caller = await consoleCaller(deps)
  const some = units.slice(0, 8)
  await fc.assert(
    fc.property(
      fc.constantFrom(...some),
      fc.constantFrom(...some),
      fc.constantFrom(...some),
      async (unit, parent, superior) => {
        const current = await findVisibleUnit(deps.db, caller.ability, unit.id)
        const place = {parentId: parent.id, reportsToId: superior.id, since: today, version: current?.version ?? 0}
        await doing(deps, caller, (tx) => moveUnit(tx, unit.id, place)).catch((error) => {
          if (!(error instanceof Refusal)) throw error
        })
        const all = await deps.db.selectFrom('unit').selectAll().execute()
        const root = all.find(({kind}) => kind === 'province')?.id ?? ''
        for (const tree of unitHierarchies) t.is(collectUnitSubtree(all, root, tree).size, all.length)
      },
    ),
    {numRuns: 25},
  )
})
