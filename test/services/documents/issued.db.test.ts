import test from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {archiveIssuedDocument} from '#services/documents/archive.ts'
import {listDocumentEditions, loadDocumentEdition} from '#services/documents/issued.store.ts'
import {testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'

onceOf(test)(
  'an archived document gets a new version when its text changes, but not when only line breaks between HTML elements differ',
  async (t) => {
    const deps = await testDeps(t, {modules: []})
    const {caller, accountId} = await createTestPerson(deps)
    const id = newId()
    const model = {title: 'หนังสือ', crumbs: [], back: '/'}
    const template = {name: 'letter', view: 'letter', draw: async () => ({model, named: []}), unkept: async () => []}
    async function editionsAfter(sheet: string) {
      await transact(deps, caller, async (tx) => {
        await archiveIssuedDocument(tx, {...deps, render: () => sheet}, template, id, {on: tx.today})
        tx.record({type: 'identity.account.renamed', subject: 'Account', subjectId: accountId})
      })
      return (await listDocumentEditions(deps.db, template.name, id)).length
    }

    const archived = '<main>\n<h3>เรื่อง</h3>\n\n<p class="paper-text">หนึ่ง\nสอง</p>\n</main>'
    t.is(await editionsAfter(archived), 1)
    t.is(await editionsAfter('<main><h3>เรื่อง</h3><p class="paper-text">หนึ่ง\nสอง</p></main>'), 1)
    t.is(
      (await loadDocumentEdition(deps.db, template.name, id, 1)).sheet,
      archived.replace('<main', '<main data-digits="arabic"'),
    )
    t.is(
      await editionsAfter('<main><h3>เรื่อง</h3><p class="paper-text">หนึ่งสอง</p></main>'),
      2,
      'a typed line end counts',
    )
  },
)
