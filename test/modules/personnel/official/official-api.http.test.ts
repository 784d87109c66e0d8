import test, {type ExecutionContext} from 'ava'
import {inBatches} from '#core'
import {addMs, newId, pluckIds} from '#lib'
import {serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {newOfficialInput} from '../../../support/modules/personnel/official-form.ts'
import {createTestPerson, signedInClient} from '../../../support/people.ts'
import {type ApiClient, answerAll, createApiClient, readAllPages} from '../../../support/services/tokens.ts'

const officials = '/personnel/officials'

async function openOffice(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const hr = await signedInClient(deps, nobody, 'hr-head')
  return {deps, nobody, hr, program: await createApiClient(hr)}
}

test('a misspelt filter is refused, and the right one gives the rows of the page', async (t) => {
  const {hr, program} = await openOffice(t)
  const {status, json} = await program.get(`${officials}?retireOnTo=2028-09-30&lang=en`)
  t.deepEqual([status, json().error.fields], [422, {retireOnTo: 'This name is unknown. Did you mean “retiresOnTo”?'}])
  const path = `${officials}?retiresOnTo=2028-09-30&status=in-service`
  const {items} = (await program.get(path)).json()
  t.true(items.length > 0 && items.length < 50)
  t.deepEqual(pluckIds(items), pluckIds((await hr.getJson(path)).json().items))
})

test('a reader gets only the fields and columns that the role may see, and no token gets a national ID', async (t) => {
  const {deps, nobody, program} = await openOffice(t)
  const auditor = await createApiClient(await signedInClient(deps, nobody, 'auditor'))
  const listed = (await program.get(`${officials}?columns=salary&sort=-salary`)).json().items[0]
  t.is((await program.get(`${officials}/${listed.id}`)).json().salary, listed.cells[0].value)
  const seen = (await auditor.get(`${officials}/${listed.id}`)).json()
  t.deepEqual([seen.title, 'salary' in seen, 'birthDate' in seen, 'phone' in seen], [listed.name, false, false, false])
  for (const query of ['columns=salary', 'sort=salary', 'ageFrom=50', 'from.birthDate=1970-01-01'])
    t.is((await auditor.get(`${officials}?${query}`)).status, 422, query)
  t.is((await auditor.get(`${officials}?sort=level`)).status, 200)
  t.is((await program.get(`${officials}?columns=nationalId`)).status, 422)
})

test('`changedSince` gives a changed official, and names one who moved away or was voided only to those who knew the file', async (t) => {
  const {deps, nobody, hr, program} = await openOffice(t)
  const units = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('name', 'like', 'สำนักงาน%จังหวัดมุกดาหาร')
    .limit(3)
    .execute()
  const [from = '', to = '', other = ''] = pluckIds(units)
  const clerkOf = async (unitId: string) =>
    createApiClient(nobody.as((await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId})).cookie))
  const [former, next, stranger] = [await clerkOf(from), await clerkOf(to), await clerkOf(other)]
  // The example's records are dated in its own time, which may be later than now.
  const changesOf = async (who: ApiClient, since: string, filter = '') => {
    const pages = await readAllPages(who, `${officials}?changedSince=${since}${filter}`)
    return [pages.flatMap(({items}) => pluckIds(items)), pages.flatMap(({removed}) => removed)].map((ids) =>
      ids.includes(id),
    )
  }
  const {id} = (await program.postJson(officials, newOfficialInput(8901, from))).json()
  t.deepEqual(await changesOf(former, addMs(deps.clock.now(), -60_000)), [true, false])
  const since = addMs(deps.clock.now(), 1)
  await program.get(`${officials}/${id}`)
  t.deepEqual(await changesOf(former, since), [false, false], 'reading a file does not change it')
  const move = {unitId: to, postingManner: 'change', postingSince: '2027-01-04', reason: 'ย้าย'}
  const path = `${officials}/${id}/correction`
  const moved = await program.postJson(path, move)
  if (moved.status === 409) await program.postJson(path, {...move, answers: answerAll(moved)})
  t.deepEqual(await changesOf(next, since), [true, false])
  t.deepEqual(await changesOf(former, since), [false, true])
  t.deepEqual(await changesOf(stranger, since), [false, false])
  t.deepEqual(await changesOf(program, since, `&unit=${from}`), [false, true])
  const {version} = (await program.get(`${officials}/${id}`)).json()
  t.is((await hr.post(`${officials}/${id}/voiding`, {version: String(version), reason: 'บันทึกผิดคน'})).status, 303)
  t.deepEqual(
    [await changesOf(next, since), await changesOf(stranger, since)],
    [
      [false, true],
      [false, false],
    ],
  )
})

test('changes come in pages that hold each official once, and a restore since then is reported', async (t) => {
  const {deps, program} = await openOffice(t)
  const {db} = deps
  const model = await db.selectFrom('official').selectAll().executeTakeFirstOrThrow()
  const copies = Array.from({length: 700}, (_, nth) => ({
    ...model,
    id: newId(),
    nationalIdIndex: String(nth).padStart(64, '0'),
  }))
  await inBatches(copies, (batch) => db.insertInto('official').values(batch).execute(), 100)
  const pages = await readAllPages(program, `${officials}?changedSince=2000-01-01`)
  const stored = pluckIds(await db.selectFrom('official').select('id').execute())
  t.deepEqual(pages.flatMap(({items}) => pluckIds(items)).sort(), stored.sort())
  t.like(pages, {length: 6, 5: {nextChangedSince: pages[0].nextChangedSince, restoredAt: null}})
  t.deepEqual(pluckIds((await program.get(pages[0].next)).json().items), pluckIds(pages[1].items), 'after the reading')
  const event = await db.selectFrom('event').selectAll().executeTakeFirstOrThrow()
  await db
    .insertInto('event')
    .values({...event, id: newId(), type: 'backup.file.restored'})
    .execute()
  t.truthy((await program.get(`${officials}?changedSince=${pages[0].nextChangedSince}`)).json().restoredAt)
  t.is((await program.get(`${officials}?changedSince=2099-01-01`)).json().restoredAt, null)
})
