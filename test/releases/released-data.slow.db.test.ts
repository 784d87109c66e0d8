import test from 'ava'
import {migrate} from '#core'
import {depsWithDatabase, serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {exampleEncryptionKeys} from '../support/example.ts'
import {fetchPageText} from '../support/modules/audit/answers.ts'
import {instructionDecisionInput, postAndAssertAccepted, readPageJson} from '../support/modules/audit/audit-plans.ts'
import {signedInClient} from '../support/people.ts'
import {openReleasedDatabase} from '../support/releases/released.ts'
import {olderReleasedFormats} from '../support/releases/released-formats.ts'
import {assertUpgradesWhole} from '../support/releases/whole-upgrade.ts'

for (const format of olderReleasedFormats.filter((each) => each > 1))
  test.serial(`a database of format ${format} upgrades without losing data or breaking pages`, async (t) => {
    await assertUpgradesWhole(t, format)
  })

test('a database of format 1 upgrades without losing data, and its search keys and index are rebuilt', async (t) => {
  const deps = await assertUpgradesWhole(t, 1)
  const {db} = deps
  const renewals = await db.selectFrom('job').select('state').where('kind', 'like', '%.renew-keys').execute()
  t.deepEqual(
    renewals.map(({state}) => state),
    ['done', 'done'],
  )
  const copies = await db.selectFrom('auditable').select('originId').where('copiedFrom', 'is not', null).execute()
  t.deepEqual([copies.length, new Set(copies.map(({originId}) => originId)).size], [24, 12], 'two copies of each thing')
  const chief = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  for (const {id, title} of await db.selectFrom('finding').select(['id', 'title']).execute())
    t.true(
      (await chief.get(`/search?kind=findings&q=${encodeURIComponent(title.slice(3, 20))}`)).text.includes(id),
      title,
    )
  t.deepEqual(await db.selectFrom('searchEntry').select('id').where('shelf', '=', 0).execute(), [])
})

onceOf(test)(
  'after upgrading format 1, a pending audit report can be signed and an engagement awaiting responses can be reported',
  async (t) => {
    const db = await openReleasedDatabase(t, 1)
    await migrate(db)
    const deps = depsWithDatabase(db, {keys: exampleEncryptionKeys})
    const nobody = await serve(t, deps)
    const as = async (account: string) =>
      ({client: await signedInClient(deps, nobody, account)}) as Parameters<typeof postAndAssertAccepted>[1]
    const chief = await as('chief-auditor')
    const governor = await as('governor')
    const open = db.selectFrom('decision').select('id').where('subject', '=', 'Engagement').where('state', '=', 'open')
    const paper = `/decisions/${(await open.executeTakeFirstOrThrow()).id}`
    t.regex(await fetchPageText(governor, paper), /คำชี้แจงที่ไม่อยู่ในรายงาน.*แจ้งผู้รับจ้างชำระค่าปรับ/)
    await postAndAssertAccepted(t, governor, `${paper}/signature`, instructionDecisionInput)

    const {id} = await db
      .selectFrom('engagement')
      .select('id')
      .where('state', '=', 'response')
      .executeTakeFirstOrThrow()
    const over = {responseDueOn: '2027-01-14', conclusion: 'พอใช้'}
    await db.updateTable('engagement').set(over).where('id', '=', id).execute()
    await db.updateTable('engagementObjective').set({conclusion: 'พอใช้'}).where('engagementId', '=', id).execute()
    const report = `/audit/engagements/${id}/report`
    await postAndAssertAccepted(t, chief, `${report}/edit`, {summary: 'สรุป', rating: '', version: '0'})
    t.deepEqual((await readPageJson(chief, report)).blocks, [])
    const sent = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
    t.regex(await fetchPageText(governor, sent), /ข้อตรวจพบที่ 1: ไม่ได้ชี้แจง.*ข้อตรวจพบที่ 3: เห็นด้วย/)
  },
)
