import test from 'ava'
import {systemActor, transact} from '#core'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {insertCompliantOfficial, setUpProvinceWithAgency} from './support.ts'

test('changing more than five hundred records at once schedules a compliance check of all records of that type', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit)
  const caller = {actor: systemActor, ability: await deps.abilityOf(systemActor), address: null, requestId: null}
  await transact(deps, caller, async (tx) => {
    for (let place = 0; place < 501; place++)
      tx.record({
        type: 'personnel.official.corrected',
        subject: 'Official',
        subjectId: id.slice(0, 22) + String(1000 + place),
      })
  })
  const marks = await deps.db.selectFrom('checkPending').select(['subject', 'subjectId']).execute()
  t.deepEqual(marks, [{subject: 'official', subjectId: null}])
  t.like(await runComplianceCheck(deps), {judged: 4, changed: 4})
  t.deepEqual(await deps.db.selectFrom('checkPending').select('id').execute(), [])
})

test('importing more officials than the SQL parameter limit schedules a compliance check of all officials', async (t) => {
  const {deps} = await setUpProvinceWithAgency(t)
  const caller = {actor: systemActor, ability: await deps.abilityOf(systemActor), address: null, requestId: null}
  await transact(deps, caller, async (tx) => {
    for (let count = 0; count < 33_000; count++)
      tx.record({type: 'personnel.official.imported', subject: 'Official', subjectId: newId()})
    return null
  })
  const marks = await deps.db.selectFrom('checkPending').select(['subject', 'subjectId']).execute()
  t.deepEqual(
    marks.filter(({subject}) => subject === 'official').map(({subjectId}) => subjectId),
    [null],
  )
})
