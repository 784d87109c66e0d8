import test from 'ava'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {readLastActionSignedOnPaper, sendWithScan} from '../../../support/modules/performance/paper-rounds.ts'

test('an agency’s report recorded from paper counts as submitted on the date of its letter, until it is reopened', async (t) => {
  const {deps, hr, head, drafted} = await setUpAgreementOffice(t, {today: '2027-04-20'})
  const path = await drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  await sendWithScan(hr.client, `${path}/from-paper`, {doneOn: '15/10/2569', signer: 'นายลงนาม ด้วยปากกา'})
  const report = `${path}/reports/6`
  const letter = {doneOn: '10/4/2570', signer: 'นางสมศรี บัญชีดี', achievements: 'ตามหนังสือ'}
  const record = async (fields = {}, {client} = hr) =>
    (await sendWithScan(client, `${report}/from-paper`, {...letter, ...fields})).status
  t.is(await record(), 422, 'its results are missing')
  for (const item of (await readAgreementPage(hr, report)).items)
    await postExpectingRedirect(t, hr.client, `${item.href}/results/6`, {note: 'ยังไม่มีข้อมูล', version: '0'})
  t.deepEqual([await record({doneOn: '10/3/2570'}), await record({}, head), await record()], [422, 403, 303])
  const row = () => deps.db.selectFrom('agreementReport').selectAll().where('period', '=', 6).executeTakeFirstOrThrow()
  t.is((await row()).sentOn, '2027-04-10')
  await sendWithScan(hr.client, (await readLastActionSignedOnPaper(hr.client, path)).correct, {
    ...letter,
    doneOn: '1/4/2570',
    reason: 'ผิด',
  })
  t.is((await row()).sentOn, '2027-04-01')
  await sendWithScan(hr.client, `${report}/reopening`, {reason: 'ผิดหน่วยงาน'}, [])
  t.is((await readLastActionSignedOnPaper(hr.client, path)).doneOn, '2026-10-15')
})
