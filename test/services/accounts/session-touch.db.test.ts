import {mock} from 'node:test'
import test from 'ava'
import {addMs} from '#lib'
import {createSessionActivityRecorder} from '#services/accounts/session/session.store.ts'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

test('a session’s last-seen time is written after a delay during steady use, and immediately after a pause', async (t) => {
  const deps = await testDeps(t)
  await createTestPerson(deps)
  const read = () => deps.db.selectFrom('session').select(['id as sessionId', 'lastSeenAt']).executeTakeFirstOrThrow()
  const touch = createSessionActivityRecorder(deps)
  const afterPause = addMs(deps.clock.now(), 30 * 60_000)
  await touch(await read(), afterPause)
  t.like(await read(), {lastSeenAt: afterPause})

  const soon = addMs(afterPause, 2 * 60_000)
  mock.timers.enable({apis: ['setTimeout']})
  await touch(await read(), soon)
  t.like(await read(), {lastSeenAt: afterPause})
  mock.timers.runAll()
  mock.timers.reset()
  while ((await read()).lastSeenAt === afterPause) await new Promise(setImmediate)
  t.like(await read(), {lastSeenAt: soon})
})
