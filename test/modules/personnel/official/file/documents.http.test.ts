import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {newId} from '#lib'
import {serve, testDeps} from '../../../../support/app.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../../support/pages/html.ts'
import {createTestPerson} from '../../../../support/people.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'

async function withPaper(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const unitId = id(treasuryOfficeName)
  const official = await insertOfficialFromForm(deps, 1, unitId)
  const server = await serve(t, deps)
  const as = async (role: Role | null, officialId: string | null = null) =>
    server.as(
      (await createTestPerson(deps, {roles: role ? [role] : [], unitId: role ? unitId : null, officialId})).cookie,
    )
  const officer = await as('hr-officer')
  const path = `/personnel/officials/${official.id}`
  const sent = await officer.upload(
    `${path}/documents`,
    {submission: newId()},
    {field: 'document', name: 'กพ7 สมชาย.pdf', bytes: sampleFileBytes.pdf},
  )
  t.is(sent.location, path)
  const {documents} = (await officer.getJson(path)).json()
  return {deps, official, address: path, as, officer, paper: documents.files[0]}
}

test('a personnel document is stored encrypted, and every download is recorded in the trail', async (t) => {
  const {deps, officer, paper, official} = await withPaper(t)
  t.is(paper.name, 'กพ7 สมชาย.pdf')
  const stored = await deps.db.selectFrom('file').selectAll().executeTakeFirstOrThrow()
  const chunk = await deps.db.selectFrom('fileChunk').selectAll().executeTakeFirstOrThrow()
  t.false(Buffer.from(chunk.bytes).includes('%PDF'))
  t.false(stored.name.includes('สมชาย'))
  const got = await officer.get(paper.href)
  t.true(got.text.startsWith('%PDF'))
  const events = await deps.db
    .selectFrom('event')
    .selectAll()
    .where('subject', '=', 'OfficialDocument')
    .orderBy('id')
    .execute()
  t.deepEqual(
    events.map(({type, subjectId}) => [type, subjectId]),
    [
      ['files.file.attached', official.id],
      ['files.file.downloaded', official.id],
    ],
  )
})

test('personnel documents are available only to users who may read the whole file', async (t) => {
  const {as, paper, address: path, official} = await withPaper(t)
  const readers: [Role | null, number][] = [
    ['hr-head', 200],
    ['agency-hr-clerk', 200],
    [null, 200],
    ['governor', 404],
    ['deputy-governor', 404],
    ['head-of-office', 404],
    ['unit-head', 404],
    ['auditor', 404],
    ['administrator', 404],
  ]
  for (const [role, status] of readers) {
    const reader = await as(role, role ? null : official.id)
    t.is((await reader.get(paper.href)).status, status, String(role))
    const page = await reader.get(path)
    t.is(page.text.includes('กพ7 สมชาย.pdf'), status === 200, String(role))
  }
})

test('an upload that is not a valid scan is rejected with an error at its field', async (t) => {
  const {officer, address: path, deps} = await withPaper(t)
  const wrong = await officer.upload(
    `${path}/documents`,
    {},
    {field: 'document', name: 'โปรแกรม.pdf', bytes: sampleFileBytes.exe},
  )
  t.is(wrong.status, 422)
  t.deepEqual(await listHtmlValidationErrors(wrong.text), [])
  t.true(wrong.text.includes('href="#f-document"'))
  t.is(
    (await officer.upload(`${path}/documents`, {}, {field: 'other', name: 'a.pdf', bytes: sampleFileBytes.pdf})).status,
    422,
  )
  t.is((await officer.post(`${path}/documents`)).status, 422)
  t.is((await deps.db.selectFrom('file').select('id').execute()).length, 1)
})

test('a document can be deleted only by a registrar, and only through the personnel file that it belongs to', async (t) => {
  const {officer, as, address: path, paper, deps, official} = await withPaper(t)
  const removal = `${path}/documents/${paper.id}/removal`
  t.is((await (await as(null, official.id)).post(removal)).status, 403)
  const other = await insertOfficialFromForm(deps, 2, official.unitId)
  t.is((await officer.post(`/personnel/officials/${other.id}/documents/${paper.id}/removal`)).status, 404)
  t.is((await officer.post(removal)).location, path)
  t.is((await officer.get(paper.href)).status, 404)
  t.is((await officer.post(removal)).status, 404)
})
