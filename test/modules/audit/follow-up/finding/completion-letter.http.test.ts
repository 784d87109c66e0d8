import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {
  readActionsSignedOnPaper,
  sampleScanUpload,
  setUpAuditUnitWithDraftPlan,
} from '../../../../support/modules/audit/audit-paper.ts'
import {replyRow} from '../../../../support/modules/audit/follow-up-round.ts'
import {readListedResults} from '../../../../support/modules/compliance/results.ts'
import {readOpenAlertTexts} from '../../../../support/services/alerts.ts'
import {buildCsvUploads, findingImportCsvHeader} from '../../../../support/services/moving-in/audit.ts'

const signer = 'คลังจังหวัด'

/** An answered finding whose corrective action was due on 31 August 2026. */
async function overdueFinding(t: ExecutionContext) {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {deps, chief, record} = office
  const imported = 'สำนักงานคลังจังหวัดมุกดาหาร,เรื่อง,ยส 1/2,15/6/2569,ขาดใบเสร็จ,จัดหา,สูง,31/8/2569,,,'
  await record('/audit/findings/import', {}, buildCsvUploads([findingImportCsvHeader, imported]))
  const row = () => deps.db.selectFrom('finding').selectAll().executeTakeFirstOrThrow()
  const {id} = await row()
  const path = `/audit/findings/${id}`
  await record(`${path}/answer-letter`, {doneOn: '1/7/2569', signer, stance: 'disagree', reasons: 'มีครบ'})
  return {
    ...office,
    row,
    path,
    letterPath: `${path}/progress-letter`,
    letterOf: (doneOn: string, percent = '100') => ({doneOn, signer, ...replyRow(id, {percent, words: 'ครบแล้ว'})}),
    verify: (outcome: string, onDay: string) =>
      record(`${path}/verification`, {outcome, onDay, words: 'ตรวจแล้ว'}, [{...sampleScanUpload, field: 'files'}]),
    async result() {
      await runComplianceCheck(deps, {full: true})
      return (
        await readListedResults(chief.client, '/compliance/results?rule=internal-auditors/agreed-action-on-time')
      )[0]
    },
  }
}

test('corrective action is on time if the agency’s completion letter is dated by the deadline, even if the letter is entered after verification', async (t) => {
  const {chief, record, refused, path, letterPath, letterOf, verify, result, row} = await overdueFinding(t)
  const offersLetter = async () => (await chief.client.get(path)).text.includes(letterPath)
  await verify('verified', '1/10/2569')
  t.like(await result(), {outcome: 'breached', isLate: true})
  t.true(await offersLetter())
  for (const letter of [letterOf('2/10/2569'), letterOf('31/8/2569', '50')])
    t.regex(await refused(letterPath, letter), /ยืนยันผลการแก้ไขแล้ว/)

  await record(letterPath, letterOf('31/8/2569'))
  t.like(await result(), {outcome: 'met'})
  t.regex(String(await readOpenAlertTexts(chief.client)), /หนังสือ.*แล้วเสร็จเมื่อ 31 ส.ค. 2569/)
  t.false(await offersLetter())
  t.is((await chief.client.get(letterPath)).status, 409)

  await record((await readActionsSignedOnPaper(chief.client, path)).at(-1)?.withdraw ?? '', {reason: 'ผิด'}, [])
  t.like(await row(), {doneReportedOn: null, verifiedOn: '2026-10-01'})
  t.like(await result(), {outcome: 'breached', isLate: true})
})

test('a completion letter dated before a failed verification is rejected', async (t) => {
  const {record, refused, letterPath, letterOf, verify, result, row} = await overdueFinding(t)
  await verify('not-verified', '5/9/2569')
  t.regex(await refused(letterPath, letterOf('31/8/2569')), /5 ก.ย. 2569/)
  await verify('verified', '1/10/2569')
  t.regex(await refused(letterPath, letterOf('31/8/2569')), /5 ก.ย. 2569/)
  await record(letterPath, letterOf('20/9/2569'))
  t.like(await row(), {doneReportedOn: '2026-09-20'})
  t.like(await result(), {outcome: 'breached', isLate: true})
})
