import test from 'ava'
import {readActionsSignedOnPaper} from '../../../support/modules/audit/audit-paper.ts'
import {postAndAssertAccepted} from '../../../support/modules/audit/audit-plans.ts'
import {confirmAsSecondPerson} from '../../../support/modules/personnel/comparison.ts'
import {readOpenAlertTexts} from '../../../support/services/alerts.ts'
import {setUpFourAccountOffice} from '../../../support/services/four-accounts.ts'
import {
  createPlannedAudit,
  draftPlan,
  importUnansweredFinding,
  submitAcceptedWithScan,
  today,
} from '../../../support/services/paper-acts.ts'

const reason = 'ไม่จำเป็นแล้ว'

test('cancelling an audit of the approved plan alerts the overseers', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const engagement = await createPlannedAudit(t, office)
  t.deepEqual(await readOpenAlertTexts(office.hr.client), [])
  await submitAcceptedWithScan(t, office.auditor, `${engagement}/cancellation`, {reason}, [])
  t.regex((await readOpenAlertTexts(office.hr.client)).join(), /ยกเลิกงานตรวจสอบ.*ปรับปรุงถนน/)
})

test('withdrawing the approval of a plan amendment alerts the oversight officers', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const {auditor, hr, governor} = office
  const plan = await draftPlan(t, office)
  await submitAcceptedWithScan(t, auditor, `${plan}/from-paper`, {doneOn: '25/9/2569', signer: governor.name})
  await postAndAssertAccepted(t, auditor, `${plan}/editions`, {reason})
  await confirmAsSecondPerson(
    hr.client,
    await submitAcceptedWithScan(t, auditor, `${plan}/from-paper`, {doneOn: today, signer: governor.name}),
  )
  const amendment = (await readActionsSignedOnPaper(auditor.client, plan)).find(({doneOn}) => doneOn === '2027-01-25')
  await submitAcceptedWithScan(t, auditor, amendment?.withdraw ?? '', {reason}, [])
  t.regex((await readOpenAlertTexts(hr.client)).join(), /ถอนการอนุมัติแผน/)
})

for (const [when, recordedAt, count] of [
  ['on the day of its entry raises no', '2027-01-25T02:00:00.000Z', 0],
  ['on a later day raises an', '2027-01-20T02:00:00.000Z', 1],
] as const)
  test(`withdrawing an imported finding as a mistake ${when} alert`, async (t) => {
    const office = await setUpFourAccountOffice(t)
    const id = await importUnansweredFinding(t, office)
    await office.deps.db.updateTable('finding').set({recordedAt}).execute()
    await submitAcceptedWithScan(t, office.auditor, `/audit/findings/${id}/mistake`, {reason}, [])
    t.is((await readOpenAlertTexts(office.hr.client)).length, count)
  })

test('closing a tort liability case early alerts the oversight officers', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const {deps, auditor, hr} = office
  const steps = `/audit/findings/${await importUnansweredFinding(t, office)}/tort/steps/new`
  await deps.db.updateTable('finding').set({damage: 500_000}).execute()
  await submitAcceptedWithScan(t, auditor, `${steps}/reported`, {onDay: today, letter: 'มห 1/1', amount: '5,000'}, [])
  t.deepEqual(await readOpenAlertTexts(hr.client), [])
  await submitAcceptedWithScan(t, auditor, `${steps}/closed`, {onDay: today, words: reason}, [])
  t.regex((await readOpenAlertTexts(hr.client)).join(), /ความรับผิดทางละเมิด/)
})
