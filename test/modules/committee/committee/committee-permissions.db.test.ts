import test from 'ava'
import {can, roles} from '#core'
import {newId} from '#lib'
import {committees, visibleCommittees} from '#modules/committee/committee/committee.store.ts'
import {searchSeatCandidates} from '#modules/committee/committee/member-record.store.ts'
import {testDeps} from '../../../support/app.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

const places = ['จังหวัดมุกดาหาร', 'สำนักงานจังหวัดมุกดาหาร', 'หน่วยงานตรวจสอบภายใน', 'สำนักงานคลังจังหวัดมุกดาหาร']

test('for every role and unit scope, the committee list contains exactly the committees that the user may read', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const rows: {id: string; unitId: string}[] = []
  for (const unitId of places.map(id))
    for (const closedOn of [null, '2026-12-31'])
      rows.push({id: await insertTestCommittee(deps, unitId, {closedOn, letter: closedOn}), unitId})
  const sees = new Set<string>()
  for (const role of roles)
    for (const place of places) {
      const scope = role === 'administrator' ? null : id(place)
      const {ability} = (await createTestPerson(deps, {roles: [role], unitId: scope})).caller
      const may = rows.filter((row) => can(ability, 'read', 'Committee', row)).map((row) => row.id)
      const listed = (await committees.all(deps.db, ability).execute()).map((row) => row.id)
      t.deepEqual(listed.sort(), [...may].sort(), `${role} over ${place}`)
      const open = await visibleCommittees(deps.db, ability, {kind: null, closed: false, text: ''})
      t.is(open.length, may.length / 2, `${role} over ${place}`)
      if (may.length > 0) sees.add(role)
    }
  t.deepEqual([...sees].sort(), ['committee-secretary', 'governor', 'head-of-office', 'hr-head'])
})

test('a member sees only their own committee, and only users who may appoint members can search for candidates', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const unitId = id('สำนักงานจังหวัดมุกดาหาร')
  const own = await insertTestCommittee(deps, unitId)
  await insertTestCommittee(deps, unitId)
  await insertTestOfficial(deps, unitId, {firstName: 'สมหญิง'})
  const {accountId, caller} = await createTestPerson(deps)
  const grant = {id: newId(), role: 'committee-member' as const, scopeKind: 'committee', scopeId: own}
  const actor = {...caller.actor, accountId, grants: [{...grant, from: '2027-01-01', to: null}]}
  const ability = await deps.abilityOf(actor)
  t.deepEqual(
    (await committees.all(deps.db, ability).execute()).map(({id}) => id),
    [own],
  )
  t.deepEqual(await searchSeatCandidates(deps.db, ability, 'สมหญิง', 5), [])
  const secretary = await createTestPerson(deps, {roles: ['committee-secretary'], unitId})
  t.is((await searchSeatCandidates(deps.db, secretary.caller.ability, 'สมหญิง', 5)).length, 1)
  const elsewhere = await createTestPerson(deps, {roles: ['committee-secretary'], unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')})
  t.deepEqual(await searchSeatCandidates(deps.db, elsewhere.caller.ability, 'สมหญิง', 5), [])
})
