import test from 'ava'
import {awaitPipelinedStatements, insertMany, transact} from '#core'
import {newId} from '#lib'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

test('when one statement passed to awaitPipelinedStatements fails, all of them are rolled back', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller} = await createTestPerson(deps)
  const row = () => ({id: newId(), accountId: null, at: '', location: null})
  const taken = row()
  const rows = Array.from({length: 20}, row)
  const act = transact(deps, caller, ({db}) =>
    awaitPipelinedStatements([
      insertMany(db, 'submission', [taken, taken]),
      ...rows.map((each) => insertMany(db, 'submission', [each])),
    ]),
  )
  await t.throwsAsync(act, {message: /unique|duplicate/i})
  await transact(deps, caller, ({db}) => insertMany(db, 'submission', [taken]))
  t.deepEqual(await deps.db.selectFrom('submission').selectAll().execute(), [taken])
})
