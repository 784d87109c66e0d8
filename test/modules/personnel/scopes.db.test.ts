import test from 'ava'
import type {Deps} from '#core'
import {newId} from '#lib'
import {personnel} from '#modules/personnel'
import {testDeps} from '../../support/app.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'

const provincialOffice = 'สำนักงานจังหวัดมุกดาหาร'
const auditUnit = 'หน่วยงานตรวจสอบภายใน'

async function reach(deps: Deps, unitId: string): Promise<Set<string>> {
  const grant = {
    id: newId(),
    role: 'hr-head' as const,
    scopeKind: 'unit',
    scopeId: unitId,
    from: '2020-01-01',
    to: null,
  }
  const reached = await personnel.scopes?.unit?.(deps.db, [grant], deps.clock.today())
  return new Set(reached?.get(grant.id))
}

test('a role scoped to the Provincial Office does not cover the internal audit unit that belongs to it', async (t) => {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const reached = await reach(deps, named(provincialOffice).id)
  t.true(reached.has(named('กลุ่มงานอำนวยการ').id))
  t.is(named(auditUnit).parentId, named(provincialOffice).id)
  t.false(reached.has(named(auditUnit).id))
})

test('a role scoped to the province covers every unit that reports to it', async (t) => {
  const deps = await testDeps(t)
  const {named, units} = await seedTestUnits(deps)
  const reached = await reach(deps, named('จังหวัดมุกดาหาร').id)
  t.is(reached.size, units.length)
})

test('a role scoped to a unit without subunits covers only that unit', async (t) => {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  t.deepEqual([...(await reach(deps, named(auditUnit).id))], [named(auditUnit).id])
})

test('a role scoped to a unit covers the units merged into it, directly or indirectly', async (t) => {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const [first, second, third] = ['สำนักงานคลังจังหวัดมุกดาหาร', 'สำนักงานพาณิชย์จังหวัดมุกดาหาร', 'สำนักงานเกษตรจังหวัดมุกดาหาร'].map(
    (name) => named(name),
  )
  if (!first || !second || !third) return t.fail()
  const merged = (from: string, into: string, supersededAt: string | null = null) =>
    deps.db
      .insertInto('unitState')
      .values({
        id: newId(),
        unitId: from,
        validFrom: '2027-01-01',
        name: 'ก',
        abbreviation: null,
        parentId: null,
        reportsToId: null,
        ministry: 'ก',
        kind: 'agency',
        closed: 1,
        mergedIntoId: into,
        recordedAt: '2027-01-01T00:00:00.000Z',
        supersededAt,
      })
      .execute()
  await merged(first.id, second.id)
  await merged(second.id, third.id)
  await merged(named(auditUnit).id, third.id, '2027-01-02T00:00:00.000Z')
  const ofThird = await reach(deps, third.id)
  t.true([first, second, third].every(({id}) => ofThird.has(id)))
  t.false(ofThird.has(named(auditUnit).id))
  t.false((await reach(deps, first.id)).has(third.id))
})

const other = `name,abbreviation,parent,reports_to,ministry,kind
จังหวัดนครพนม,จ.นพ,,,กระทรวงมหาดไทย,province
สำนักงานจังหวัดนครพนม,สนจ.นพ,จังหวัดนครพนม,,กระทรวงมหาดไทย,provincial-office
หน่วยตรวจสอบภายในจังหวัดนครพนม,ตภจ.นพ,สำนักงานจังหวัดนครพนม,จังหวัดนครพนม,กระทรวงมหาดไทย,audit-unit
`

test('a role scoped to one province covers no unit of another province in the same database', async (t) => {
  const deps = await testDeps(t)
  const mukdahan = await seedTestUnits(deps)
  const both = await seedTestUnits(deps, other)
  const reached = await reach(deps, both.named('จังหวัดนครพนม').id)
  t.is(reached.size, 3)
  t.true(mukdahan.units.every(({id}) => !reached.has(id)))
  t.is((await reach(deps, both.named('จังหวัดมุกดาหาร').id)).size, mukdahan.units.length)
})

test('the scopes of several role assignments are resolved in one call, and an empty list gives an empty result', async (t) => {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const grants = [named(provincialOffice), named(auditUnit)].map(({id}) => ({
    id: newId(),
    role: 'hr-officer' as const,
    scopeKind: 'unit',
    scopeId: id,
    from: '2020-01-01',
    to: null,
  }))
  const reached = await personnel.scopes?.unit?.(deps.db, grants, deps.clock.today())
  t.deepEqual(
    grants.map(({id}) => reached?.get(id)?.length),
    [5, 1],
  )
  t.is((await personnel.scopes?.unit?.(deps.db, [], deps.clock.today()))?.size, 0)
})
