import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'
import {createApiClient} from '../../support/services/tokens.ts'

test('a program gets a year’s duties with their progress and next deadline, if its owner may read them', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const hr = await signedInClient(deps, nobody, 'hr-head')
  const program = await createApiClient(hr, {areas: ['duties']})
  const {items} = (await program.get('/duties')).json()
  const shown = (await hr.getJson('/duties')).json().kinds.filter(({href}: {href: string | null}) => href)
  t.is(items.length, shown.length)
  t.like(
    shown,
    items.map(({kind, href, counts}: Record<string, unknown>) => ({kind, href, counts})),
  )
  const [{id, dueOn, state}] = items
  const open = deps.db.selectFrom('dutyItem').select('dueOn').where('dutyId', '=', id).where('state', '=', 'open')
  t.deepEqual({dueOn, state}, {...(await open.orderBy('dueOn').executeTakeFirstOrThrow()), state: 'open'})
  const next = (await program.get('/duties?year=2575')).json()
  t.deepEqual([next.items, next.earlier.some((each: {id: string}) => each.id === id)], [[], true])
  const outsider = await createApiClient(nobody.as((await createTestPerson(deps)).cookie))
  t.is((await outsider.get('/duties')).status, 404)
})
