import {randomBytes} from 'node:crypto'
import test from 'ava'
import {type Caller, type Deps, loadRecordEvents, transact} from '#core'
import type {Refusal} from '#lib'
import {attachUploads, files, type NewFile, removeFile, storeFile, streamFileContent} from '#services/files'
import {runJobs, scheduleJob} from '#services/jobs'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {toUpload} from '../../support/services/uploads.ts'

const text = (megabytes: number) => Buffer.alloc(megabytes * 1024 * 1024, 'ก')

const store = (deps: Deps, caller: Caller, more: Partial<NewFile> = {}) =>
  transact(deps, caller, (tx) =>
    storeFile(tx, {name: 'รายงาน.pdf', bytes: sampleFileBytes.pdf, subject: 'Paper', subjectId: 'p1', ...more}),
  )

async function whole(deps: Deps, id: string): Promise<Buffer> {
  const pieces: Buffer[] = []
  for await (const piece of streamFileContent(deps, id)) pieces.push(piece)
  return Buffer.concat(pieces)
}

test('a file of several chunks is read back unchanged, with or without encryption', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const bytes = Buffer.concat([Buffer.from('%PDF-1.7\n'), randomBytes(700_000)])
  for (const more of [{}, {sealWith: deps.keys}]) {
    const id = await store(deps, caller, {bytes, ...more})
    t.true(bytes.equals(await whole(deps, id)))
    const chunks = await deps.db.selectFrom('fileChunk').select('bytes').where('fileId', '=', id).execute()
    t.is(chunks.length, 3)
  }
})

test('uploading the same file to a record again does not store a duplicate, with or without encryption', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const uploads = [{field: 'files', name: 'รายงาน.pdf', bytes: sampleFileBytes.pdf}].map(toUpload)
  for (const more of [{subjectId: 'plain'}, {subjectId: 'sealed', sealWith: deps.keys}]) {
    const attach = () =>
      transact(deps, caller, (tx) => attachUploads(tx, uploads, {subject: 'Paper', unitId: null, ...more}))
    t.deepEqual([(await attach()).kept, await attach()], [1, {kept: 0, repeated: ['รายงาน.pdf']}])
  }
})

test('neither the content nor the name of an encrypted file is stored in plain text', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const id = await store(deps, caller, {name: 'ลับมาก.txt', bytes: Buffer.from('ความลับ'), sealWith: deps.keys})
  const row = await deps.db.selectFrom('file').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  const chunk = await deps.db.selectFrom('fileChunk').select('bytes').where('fileId', '=', id).executeTakeFirstOrThrow()
  t.notRegex(JSON.stringify(row) + JSON.stringify(await loadRecordEvents(deps.db, 'Paper', 'p1')), /ลับ/)
  t.false(Buffer.from(chunk.bytes).includes('ลับ'))
  const others = {...deps, keys: {...deps.keys, file: randomBytes(32)}}
  await t.throwsAsync(whole(others, id), undefined, 'another key does not open it')
})

test('reading a file fails if a chunk was altered or deleted in the database', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const bytes = Buffer.concat([Buffer.from('%PDF-1.7\n'), Buffer.alloc(300_000)])
  const changed = await store(deps, caller, {bytes})
  const cut = await store(deps, caller, {bytes})
  await deps.db
    .updateTable('fileChunk')
    .set({bytes: Buffer.alloc(256 * 1024, 1)})
    .where('fileId', '=', changed)
    .where('position', '=', 0)
    .execute()
  await deps.db.deleteFrom('fileChunk').where('fileId', '=', cut).where('position', '=', 1).execute()
  await t.throwsAsync(whole(deps, changed), {message: /is not what was stored/})
  await t.throwsAsync(whole(deps, cut), {message: /lacks chunk 1/})
})

test('a file above the size limit is rejected, and the office can change the limit', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const problem = async (megabytes: number) =>
    ((await t.throwsAsync(store(deps, caller, {name: 'a.txt', bytes: text(megabytes)}))) as Refusal).problems[0]
  t.like(await problem(26), {field: 'file', message: {key: 'file.tooLarge', values: {megabytes: 25, size: 26}}})
  const payload = {setBy: null, setByName: 'x', setAt: deps.clock.now(), reason: null, toDay: null, version: 1}
  await deps.db
    .insertInto('setting')
    .values({
      id: '01ARZ3NDEKTSV4RRFFQ69G5FAV',
      settingKey: 'files.megabytes',
      value: '1',
      fromDay: '2020-01-01',
      ...payload,
    })
    .execute()
  t.like(await problem(2), {message: {values: {megabytes: 1, size: 2}}})
})

test('an executable named as a PDF is rejected and not stored', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const refusal = (await t.throwsAsync(store(deps, caller, {bytes: sampleFileBytes.exe, field: 'evidence'}))) as Refusal
  t.like(refusal.problems[0], {field: 'evidence', message: {key: 'file.otherKind', values: {found: 'exe'}}})
  t.is((await deps.db.selectFrom('file').select('id').execute()).length, 0)
})

test('attaching and removing a file appear in the record’s history', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const id = await store(deps, caller)
  await transact(deps, caller, (tx) => removeFile(tx, id, 'แนบผิดเรื่อง'))
  const history = await loadRecordEvents(deps.db, 'Paper', 'p1')
  t.deepEqual(
    history.map(({type}) => type),
    ['files.file.removed', 'files.file.attached'],
  )
  t.like(history[0]?.payload, {reason: 'แนบผิดเรื่อง', before: {file: 'รายงาน.pdf'}})
  t.is((await deps.db.selectFrom('fileChunk').select('fileId').execute()).length, 0)
})

test('the nightly job deletes only expired files, and records each deletion in the audit trail', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const ago = (hours: number) => new Date(Date.now() - hours * 3_600_000).toISOString()
  const expired = await store(deps, caller, {expiresAt: ago(1), subjectId: 'old'})
  const kept = await store(deps, caller, {expiresAt: ago(-1)})
  const forever = await store(deps, caller)
  const job = await scheduleJob(deps.db, {kind: 'files.forget'})
  await runJobs(deps)
  const left = await deps.db.selectFrom('file').select('id').orderBy('id').execute()
  t.deepEqual(
    left.map(({id}) => id),
    [kept, forever],
  )
  t.is((await loadRecordEvents(deps.db, 'Paper', 'old'))[0]?.type, 'files.file.forgotten')
  const {result} = await deps.db.selectFrom('job').select('result').where('id', '=', job).executeTakeFirstOrThrow()
  t.is(result, '{"forgotten":1}')
  t.not(expired, kept)
})

test('a caller that supplies the media type bypasses the size limit and the file type check', async (t) => {
  const deps = await testDeps(t, {modules: [files]})
  const {caller} = await createTestPerson(deps)
  const bytes = text(26)
  await t.throwsAsync(store(deps, caller, {name: 'ใหญ่.txt', bytes}))
  const id = await store(deps, caller, {name: '../ใหญ่.dat', bytes, mediaType: 'text/plain'})
  const row = await deps.db.selectFrom('file').select(['name', 'mediaType']).where('id', '=', id).executeTakeFirst()
  t.deepEqual(row, {name: 'ใหญ่.dat', mediaType: 'text/plain'})
})
