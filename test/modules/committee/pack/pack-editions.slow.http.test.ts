import test from 'ava'
import {loadPackPageLabels} from '#modules/committee/pack/pack.store.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../../support/releases/released.ts'

test('an upgrade assigns page numbers to the packs of meetings that were already announced, and gives inserted minutes page numbers with a letter suffix', async (t) => {
  const {db} = await upgradeTestDatabase(await openReleasedDatabase(t, 3))
  const called = await db.selectFrom('meeting').select('id').where('state', '=', 'called').execute()
  const sections = (await Promise.all(called.map(({id}) => loadPackPageLabels(db, id)))).flatMap((each) => [...each])
  t.true(sections.some(([id]) => id.startsWith('minutes')))
  for (const [id, [first = '']] of sections) t.is(/\D/.test(first), id.startsWith('minutes'))
  const renditions = await db
    .selectFrom('fileRendition')
    .select(['fileId', 'text'])
    .where('outcome', '=', 'pdf')
    .execute()
  const readAgain = renditions.filter(({fileId, text}) => text !== null && sections.some(([id]) => id === fileId))
  t.deepEqual(new Set(readAgain.map(({text}) => text?.includes('\f'))), new Set([true]), 'their texts know their pages')
})
