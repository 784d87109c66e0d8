// Archives and serves a document with arbitrary content, so that the documents service can be tested without a module.
import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import {type DocumentTemplate, showIssuedDocument} from '#services/documents'
import type {IssuedDocumentTable} from '#services/documents/tables.ts'
import {serve, testDeps} from '../app.ts'
import {createTestPerson} from '../people.ts'

export const buildLetterheadHtml = (number: string) =>
  `<p class="letter-line"><span>ที่ ${number}</span><span>ศาลากลาง</span></p>`

export async function setUpDocumentArchive(t: ExecutionContext) {
  const deps = await testDeps(t)
  const form: DocumentTemplate = {name: 'sample', view: 'issued', draw: async () => null, unkept: async () => []}
  deps.modules = [
    ...deps.modules,
    {
      name: 'sample',
      publicRoutes: (router) =>
        void router.get('/sample/:id', (ctx) => showIssuedDocument(ctx, deps, form, ctx.params.id ?? '')),
    },
  ]
  await createTestPerson(deps, {roles: ['administrator']})
  const client = await serve(t, deps)
  async function issue(inside: string, changes: Partial<IssuedDocumentTable> = {}) {
    const row = {
      ...{id: newId(), kind: form.name, subjectId: newId(), edition: 1, issuedOn: '2027-01-12', reason: null},
      ...{
        afterwards: 0,
        hash: 'a'.repeat(64),
        named: '[]',
        recordedAt: '2027-01-15T03:00:00.000Z',
        recordedByName: 'สมศรี',
      },
      model: JSON.stringify({title: 'ย้ายสมชาย', back: '/', crumbs: []}),
      sheet: `<main class="sheet" id="content"><h1 class="visually-hidden">ย้ายสมชาย</h1>${inside}</main>`,
      ...changes,
    }
    await deps.db.insertInto('issuedPaper').values(row).execute()
    const print = `/sample/${row.subjectId}`
    const {text} = await client.get(print)
    return {row, print, text, check: /\/verify\/[\w-]+/.exec(text)?.[0] ?? ''}
  }
  return {deps, client, issue}
}
