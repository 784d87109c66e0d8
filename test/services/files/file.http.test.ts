import test, {type ExecutionContext} from 'ava'
import {type Deps, loadRecordEvents, type Module, transact} from '#core'
import {files, type NewFile, storeFile} from '#services/files'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson, type TestPerson} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

/** A test module that uses accounts as stand-in records. Each record may be read only by the account with its id. */
const papers = (confidential: boolean): Module => ({
  name: 'papers',
  abilities: ({actor, allow}) => allow('read', 'Paper', {id: actor.accountId}),
  records: {
    Paper: {
      label: 'file.title',
      readable: (db, ability) => {
        const [rule] = ability.rulesFor('read', 'Paper')
        const id = (rule!.conditions as {id: string}).id
        return db.selectFrom('account').select('id').where('id', '=', id)
      },
      ...(confidential ? {confidential} : {}),
    },
  },
})

const open = async (t: ExecutionContext, confidential = false) => {
  const deps = await testDeps(t, {modules: [files, papers(confidential)]})
  return {deps, client: await serve(t, deps), owner: await createTestPerson(deps), other: await createTestPerson(deps)}
}

const store = (deps: Deps, {caller, accountId}: TestPerson, more: Partial<NewFile> = {}) =>
  transact(deps, caller, (tx) =>
    storeFile(tx, {name: 'รายงานผล.pdf', bytes: sampleFileBytes.pdf, subject: 'Paper', subjectId: accountId, ...more}),
  )

test('a user who may read the record gets its file as a sandboxed download', async (t) => {
  const {deps, client, owner} = await open(t)
  const id = await store(deps, owner)
  const answer = await client.as(owner.cookie).get(`/files/${id}`)
  t.is(answer.status, 200)
  t.is(answer.text, sampleFileBytes.pdf.toString())
  const header = (name: string) => answer.headers.get(name)
  t.is(header('content-type'), 'application/pdf')
  t.is(header('content-length'), String(sampleFileBytes.pdf.length))
  t.is(header('x-content-type-options'), 'nosniff')
  t.is(header('content-security-policy'), "default-src 'none'; sandbox")
  t.regex(header('content-disposition') ?? '', /^attachment;/)
  t.true(header('content-disposition')?.includes(`filename*=UTF-8''${encodeURIComponent('รายงานผล.pdf')}`))
})

test('a user who may not read the record gets the same 404 as for a nonexistent file', async (t) => {
  const {deps, client, owner, other} = await open(t)
  const id = await store(deps, owner)
  const orphan = await store(deps, owner, {subject: 'Nothing'})
  const hidden = await client.as(other.cookie).getJson(`/files/${id}`)
  t.is(hidden.status, 404)
  t.is(hidden.text, (await client.as(other.cookie).getJson('/files/01ARZ3NDEKTSV4RRFFQ69G5FAV')).text)
  t.is((await client.as(owner.cookie).getJson(`/files/${orphan}`)).status, 404)
  t.is((await client.getJson(`/files/${id}`)).status, 401)
})

test('only pictures are served inline, and only on request', async (t) => {
  const {deps, client, owner} = await open(t)
  const picture = await store(deps, owner, {name: 'ภาพ.png', bytes: sampleFileBytes.png})
  const paper = await store(deps, owner)
  const disposition = async (path: string) =>
    (await client.as(owner.cookie).get(path)).headers.get('content-disposition')?.split(';')[0]
  t.is(await disposition(`/files/${picture}?inline`), 'inline')
  t.is(await disposition(`/files/${picture}`), 'attachment')
  t.is(await disposition(`/files/${paper}?inline`), 'attachment')
})

const downloads = async (deps: Deps, {accountId}: TestPerson) =>
  (await loadRecordEvents(deps.db, 'Paper', accountId)).filter(({type}) => type === 'files.file.downloaded')

test('downloading a file of a confidential record is recorded in the audit trail', async (t) => {
  const {deps, client, owner} = await open(t, true)
  await client.as(owner.cookie).get(`/files/${await store(deps, owner)}`)
  t.is((await downloads(deps, owner))[0]?.accountId, owner.accountId)
})

test('for a non-confidential record, only downloads of encrypted files are recorded in the audit trail', async (t) => {
  const {deps, client, owner} = await open(t)
  await client.as(owner.cookie).get(`/files/${await store(deps, owner)}`)
  t.is((await downloads(deps, owner)).length, 0)
  const sealed = await store(deps, owner, {sealWith: deps.keys})
  t.is((await client.as(owner.cookie).get(`/files/${sealed}`)).text, sampleFileBytes.pdf.toString())
  t.is((await downloads(deps, owner)).length, 1)
})
