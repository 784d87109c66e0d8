import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

type Item = {id: string; href: string | null}

test('those who may read a personnel order find its mandate in the list, unless the order is secret to them', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  async function listInForce(username: string) {
    const client = await signedInClient(deps, nobody, username)
    const items: Item[] = (await client.getJson('/mandates?is.state=in-force')).json().items
    for (const {href} of items) t.is((await client.get(href ?? '')).status, 200, username)
    return items.map(({id}) => id)
  }
  const all = await listInForce('governor')
  t.not(all.length, 0)
  t.deepEqual(await listInForce('head-of-office'), all)
  t.deepEqual(await listInForce('hr-head'), all)

  await deps.db.updateTable('personnelOrder').set({secret: 1}).where('kind', '=', 'act-for').execute()
  t.deepEqual(await listInForce('head-of-office'), [])
  t.deepEqual(await listInForce('hr-head'), all)
})

test('the list of heads shows a secret acting order only to those who may read the order', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  await deps.db.updateTable('personnelOrder').set({secret: 1}).where('kind', '=', 'act-for').execute()
  const nobody = await serve(t, deps)
  for (const [username, total] of Object.entries({governor: 1, 'hr-head': 1, 'head-of-office': 0})) {
    const client = await signedInClient(deps, nobody, username)
    t.like((await client.getJson('/personnel/directory/heads?is.state=away')).json(), {total}, username)
  }
})
