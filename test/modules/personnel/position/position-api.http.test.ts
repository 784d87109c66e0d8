import test from 'ava'
import {pluckIds} from '#lib'
import {serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {createTestPerson, signedInClient} from '../../../support/people.ts'
import {createApiClient, readAllPages} from '../../../support/services/tokens.ts'

test('the lists of units, positions and orders have the rows of their pages, in the same order', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const hr = await signedInClient(deps, nobody, 'hr-head')
  const program = await createApiClient(hr)
  const queries = {
    units: ['', 'on=2026-01-01'],
    positions: ['', 'order=title&state=occupied', 'state=vacant&sort=-vacantSince', 'q=นักวิชาการ&level=ชำนาญการ'],
    orders: ['', 'order=effective&year=2569', 'state=applied&sort=-people'],
  }
  for (const [list, each] of Object.entries(queries))
    for (const query of each) {
      const path = `/personnel/${list}?${new URLSearchParams(query)}`
      const shown = []
      for (let next = path; next; next = shown.at(-1).pager?.next) shown.push((await hr.getJson(next)).json())
      const ids = (await readAllPages(program, path)).flatMap(({items}) => pluckIds(items))
      t.true(ids.length > 0, path)
      t.deepEqual(
        ids,
        shown.flatMap(({items}) => pluckIds(items)),
        path,
      )
    }
})

test('an agency’s clerk gets the staff counts and positions of that agency only', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const hr = await createApiClient(await signedInClient(deps, nobody, 'hr-head'))
  const [own, other] = (await hr.get('/personnel/units'))
    .json()
    .items.filter(({kind, people}: {kind: string; people: number}) => kind === 'agency' && people > 0)
  const {cookie} = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: own.id})
  const clerk = await createApiClient(nobody.as(cookie))
  const read = async ({id, name}: {id: string; name: string}, who = clerk) => [
    (await who.get(`/personnel/units?q=${encodeURIComponent(name)}`)).json().items[0].people,
    (await who.get(`/personnel/positions?unit=${id}`)).json().total > 0,
  ]
  t.deepEqual(
    [await read(own), await read(other), await read(other, hr)],
    [
      [own.people, true],
      [null, false],
      [other.people, true],
    ],
  )
})
