import test from 'ava'
import {setUpSalaryAmendmentOffice} from '../../support/modules/salary/late-papers.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

test('printed salary notification letters warn the signer if an official’s increase needs amending', async (t) => {
  const {deps, hr, draft, save, signOnPaper} = await setUpSalaryAmendmentOffice(t)
  const {order, special} = await draft('04')
  await signOnPaper(await save(`${order}/proposal`))
  for (const path of [order, special]) await save(`${path}/issue`, {together: ''})
  const {id, roundId} = await deps.db
    .selectFrom('salaryLine')
    .selectAll()
    .where('state', '=', 'ordered')
    .executeTakeFirstOrThrow()
  const pages = [`/personnel/salary-rounds/${roundId}/letters/print`, `/personnel/salary-rounds/results/${id}/print`]
  const warning = /ข้อควรทราบสำหรับผู้ลงนาม.*ผลการเลื่อนของ.*ต้องแก้ไข/s
  for (const page of pages) t.notRegex(await fetchPrintedDocumentText(hr, page), warning)
  await deps.db.updateTable('salaryLine').set({toAmend: 1}).where('id', '=', id).execute()
  for (const page of pages) t.regex(await fetchPrintedDocumentText(hr, page), warning)
})
