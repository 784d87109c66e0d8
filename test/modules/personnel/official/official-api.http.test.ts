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
  t.deepEqual(pluckIds(items), pluckIds((await hr.getJson(`${officials}?to.lastDay=2028-09-30`)).json().items))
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

test('changes come in pages that hold each official once, and all come again after a restore', async (t) => {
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
  t.like(pages, {length: 6, 5: {nextChangedSince: pages[0].nextChangedSince, isFullCopy: false}})
  t.deepEqual(pluckIds((await program.get(pages[0].next)).json().items), pluckIds(pages[1].items), 'after the reading')
  const event = await db.selectFrom('event').selectAll().executeTakeFirstOrThrow()
  await db
    .insertInto('event')
    .values({...event, id: newId(), type: 'backup.file.restored'})
    .execute()
  const later = pages[0].nextChangedSince.replace(/^\d{4}/, '2099')
  const again = await readAllPages(program, `${officials}?changedSince=${later}`)
  t.like(again, {length: 6, 0: {isFullCopy: true}, 5: {isFullCopy: true}})
  const afterwards = again[5].nextChangedSince.replace(/^\d{4}/, '2099')
  for (const since of [afterwards, '2099-01-01'])
    t.like((await program.get(`${officials}?changedSince=${since}`)).json(), {isFullCopy: false, next: null})
  t.true((await program.get(`${officials}?changedSince=2020-01-01`)).json().isFullCopy)
})

test('a program gets a full copy when a unit has left its reach', async (t) => {
  const {deps, nobody, hr, program} = await openOffice(t)
  const {id, unitId} = await deps.db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'unitId'])
    .where('unit.name', 'like', 'กลุ่ม%')
    .executeTakeFirstOrThrow()
  const units = (await readAllPages(program, '/personnel/units')).flatMap(({items}) => items)
  const {parentId} = units.find((unit) => unit.id === unitId)
  const other = units.find((unit) => unit.id !== parentId && /^สำนักงาน.+จังหวัดมุกดาหาร$/.test(unit.name))
  const {cookie} = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: parentId})
  const clerk = await createApiClient(nobody.as(cookie))
  const read = async (since: string) => (await clerk.get(`${officials}?changedSince=${since}`)).json()
  const first = await read('2000-01-01')
  t.true(pluckIds(first.items).includes(id))
  t.false((await read(first.nextChangedSince)).isFullCopy)
  const placing = `/personnel/units/${unitId}/placing`
  const {version} = (await hr.getJson(placing)).json().form
  t.is((await hr.post(placing, {version: String(version), parentId: other.id, since: '2027-01-04'})).status, 303)
  const second = await read(first.nextChangedSince)
  t.deepEqual([second.isFullCopy, pluckIds(second.items).includes(id)], [true, false])
  t.false((await read(second.nextChangedSince)).isFullCopy)
})

test('a new entry in a file, such as a training, is a change of its official', async (t) => {
  const {deps, hr, program} = await openOffice(t)
  const [{id}] = (await program.get(`${officials}?status=in-service`)).json().items
  const since = addMs(deps.clock.now(), 1)
  const isChanged = async () =>
    (await readAllPages(program, `${officials}?changedSince=${since}`)).some(({items}) => pluckIds(items).includes(id))
  t.false(await isChanged())
  const entry = {course: 'การพัสดุ', trainingKind: 'course', validFrom: '2026-12-01'}
  t.is((await hr.post(`${officials}/${id}/entries/training`, entry)).status, 303)
  t.true(await isChanged())
})

test('a correction asks before it drops a probation or replaces a retirement date that was entered by hand', async (t) => {
  const {deps, program} = await openOffice(t)
  const {unitId} = await deps.db.selectFrom('official').select('unitId').executeTakeFirstOrThrow()
  const {id} = (await program.postJson(officials, newOfficialInput(8902, unitId))).json()
  const correct = (fields: object) => program.postJson(`${officials}/${id}/correction`, {reason: 'พิมพ์ผิด', ...fields})
  t.is((await correct({birthDate: '1986-03-05'})).status, 200)
  t.is((await correct({retiresOn: '2050-10-01', onProbationSince: '2026-12-01'})).status, 200)
  for (const fields of [
    {birthDate: '1987-03-05'},
    {personnelType: 'Government employee', postingManner: 'correction'},
  ]) {
    const asked = await correct(fields)
    t.like(asked.json().error.questions, {length: 1})
    t.is((await correct({...fields, answers: answerAll(asked)})).status, 200)
  }
  t.like((await program.get(`${officials}/${id}`)).json(), {retiresOn: '2047-10-01', onProbationSince: null})
})
