import test from 'ava'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'
import {readLastActionSignedOnPaper, sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {findRowsContaining} from '../../support/modules/privacy/remains.ts'
import {submitWithReason} from '../../support/pages/retype.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {createPaperSignatureActions} from '../../support/services/pen.ts'

test('a self-assessment approved on paper continues from that date, and its steps can be undone one by one', async (t) => {
  const {deps, hr, year} = await setUpPmqaYear(t)
  const at = `${year.address}/pmqa`
  t.is((await sendWithScan(hr, `${at}/from-paper`, {doneOn: '1/12/2569', signer: 'นายวิชัย ปกครองดี'})).status, 303)
  t.is(await submitWithReason(hr, `${at}/submission`, {submittedOn: '5/12/2569'}), 303)
  t.is(await submitWithReason(hr, `${at}/assessor`), 303)
  const {correct} = await readLastActionSignedOnPaper(hr, year.address)
  t.is(await submitWithReason(hr, correct, {doneOn: '6/12/2569'}), 422)
  t.is(await submitWithReason(hr, correct, {doneOn: '2/12/2569'}), 303)
  t.is(await submitWithReason(hr, `${at}/correction`, {submittedOn: ''}), 422)
  t.is(await submitWithReason(hr, `${at}/correction`, {submittedOn: '4/12/2569'}), 303)
  t.like(await deps.db.selectFrom('pmqaAssessment').selectAll().executeTakeFirstOrThrow(), {
    state: 'assessed',
    approvedOn: '2026-12-02',
    submittedOn: '2026-12-04',
  })
  t.is(await submitWithReason(hr, `${at}/correction`, {submittedOn: '', assessedOn: ''}), 303)
  t.like(await deps.db.selectFrom('pmqaAssessment').selectAll().executeTakeFirstOrThrow(), {
    state: 'approved',
    assessorScores: null,
  })
  t.is(await submitWithReason(hr, `${at}/amendment`), 303)
  t.is(await readLastActionSignedOnPaper(hr, year.address), undefined)
  t.is(await submitWithReason(hr, `${year.address}/removal`), 409)
})

test('HR can delete a yearly checklist that was created by mistake, but a unit head cannot', async (t) => {
  const {deps, hr, head, ...office} = await setUpYearlyDutiesOffice(t)
  const year = await office.year('pmqa')
  t.is(await submitWithReason(head, `${year.address}/removal`), 403)
  t.is(await submitWithReason(hr, `${year.address}/removal`), 303)
  t.deepEqual(await deps.db.selectFrom('duty').select('id').execute(), [])
  t.is((await hr.get('/duties')).status, 200)
})

test('the ethics officer’s appointment takes effect on the date of its order, and a wrong record of sending the report can be withdrawn and re-entered', async (t) => {
  const {deps, hr, year} = await setUpYearlyDutiesOffice(t)
  const {id, address} = await year('ethics', 2569)
  const at = `/duties/ethics/years/${id}`
  const order = {responsible: 'กลุ่มงาน', namedBy: 'คำสั่งที่ 1/2568'}
  t.is(await submitWithReason(hr, `${at}/responsible`, {...order, namedOn: '16/1/2570'}), 422)
  t.is(await submitWithReason(hr, `${at}/responsible`, {...order, namedOn: '9/10/2568'}), 303)
  t.is(await submitWithReason(hr, `${at}/sending/withdrawal`), 409)
  t.is(await submitWithReason(hr, `${at}/sending`, {sentOn: '2/10/2569', letter: 'มห 1'}), 303)
  t.is(await submitWithReason(hr, `${at}/sending/withdrawal`), 303)
  t.is(await submitWithReason(hr, `${at}/sending`, {sentOn: '20/10/2569', letter: 'มห 2'}), 303)
  const items = await deps.db
    .selectFrom('dutyItem')
    .select('doneOn')
    .where('state', '=', 'done')
    .orderBy('doneOn')
    .execute()
  t.deepEqual(items, [{doneOn: '2025-10-09'}, {doneOn: '2026-10-20'}])
  t.is(await submitWithReason(hr, `${address}/removal`), 409)
})

test('only HR can withdraw ethics advice, and only the asker can then withdraw the question', async (t) => {
  const {deps, hr, head} = await setUpYearlyDutiesOffice(t)
  t.is(await submitWithReason(head, '/duties/ethics/questions/new', {question: 'รับได้ไหม'}), 303)
  const at = `/duties/ethics/questions/${(await deps.db.selectFrom('ethicsQuestion').selectAll().executeTakeFirstOrThrow()).id}`
  t.is(await submitWithReason(hr, `${at}/withdrawal`), 403)
  t.is(await submitWithReason(hr, `${at}/answer`, {answer: 'ได้'}), 303)
  t.is(await submitWithReason(head, `${at}/withdrawal`), 403)
  t.is(await submitWithReason(hr, `${at}/withdrawal`), 303)
  t.is(await submitWithReason(head, `${at}/withdrawal`), 303)
  t.notRegex((await hr.get('/duties/ethics')).text, /รับได้ไหม/)
  t.deepEqual(
    [await submitWithReason(head, `${at}/withdrawal`), await submitWithReason(hr, `${at}/answer`)],
    [403, 403],
  )
})

test('completing a checklist item and publishing a web link can be recorded with their actual dates, and mistaken scores can be removed', async (t) => {
  const {deps, hr, list, year} = await setUpYearlyDutiesOffice(t)
  for (const kind of ['ethics', 'openness'] as const) list(kind, 2570, [{code: 'A', title: 'ประกาศ', due: '09-30'}])
  const ethics = await year('ethics')
  const {address} = await ethics.item('A')
  const url = 'https://example.org/a'
  t.is(await submitWithReason(hr, `${address}/link`, {title: 'หน้าเว็บ', url}), 303)
  t.is(await submitWithReason(hr, `${address}/answer`, {done: 'yes', doneOn: '16/1/2570'}), 422)
  t.is(await submitWithReason(hr, `${address}/answer`, {done: 'yes', doneOn: '9/10/2569'}), 303)
  t.like(await ethics.item('A'), {doneOn: '2026-10-09'})
  t.is(await submitWithReason(hr, `${ethics.address}/removal`), 409)
  const at = `${(await (await year('openness')).item('A')).address}/disclosure`
  await sendWithScan(hr, `${at}/link`, {url, publishedOn: '9/10/2569'}, [
    {field: 'files', name: 'a.png', bytes: sampleFileBytes.png},
  ])
  t.like(await deps.db.selectFrom('disclosure').selectAll().executeTakeFirstOrThrow(), {publishedOn: '2026-10-09'})
  t.is(await submitWithReason(hr, `${at}/score`, {score: '100'}), 303)
  t.is(await submitWithReason(hr, `${at}/score`, {remove: 'yes', reason: ''}), 422)
  t.is(await submitWithReason(hr, `${at}/score`, {remove: 'yes'}), 303)
  t.deepEqual(await deps.db.selectFrom('disclosureScore').select('id').execute(), [])
  t.is(await submitWithReason(hr, '/duties/measures/result', {iit: '90', eit: '90', oit: '90', total: '90'}), 303)
  t.is(await submitWithReason(hr, '/duties/measures/result', {remove: 'yes', reason: ''}), 422)
  t.is(await submitWithReason(hr, '/duties/measures/result', {remove: 'yes'}), 303)
  t.deepEqual(await deps.db.selectFrom('itaResult').select('id').execute(), [])
  t.is((await findRowsContaining(deps, 'บันทึกผิด')).length, 2)
})

test('a wrongly recorded paper signature can be withdrawn until the self-assessment is submitted', async (t) => {
  const {deps, hr, governor, step} = await setUpPmqaYear(t)
  await step('review')
  const pen = createPaperSignatureActions(
    t,
    hr,
    `/decisions/${(await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()).id}`,
    governor.accountId,
  )
  await pen.record('approve', '15/1/2570')
  t.is(await pen.takeBack(), 303)
  await pen.record('approve', '15/1/2570')
  await step('submission', {submittedOn: '15/1/2570'})
  t.is(await pen.takeBack(), 409)
})

test('a wrongly recorded paper signature on the No Gift Policy can be withdrawn', async (t) => {
  const {deps, hr, as} = await setUpYearlyDutiesOffice(t)
  const governor = await as('governor')
  t.is(await submitWithReason(hr, '/integrity/gift-policies/new', {route: 'governor'}), 303)
  const pen = createPaperSignatureActions(
    t,
    hr,
    `/decisions/${(await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()).id}`,
    governor.accountId,
  )
  await pen.record('approve', '15/1/2570')
  t.is(await pen.takeBack(), 303)
  t.like(await deps.db.selectFrom('giftPolicy').selectAll().executeTakeFirstOrThrow(), {
    state: 'proposed',
    declaredOn: null,
  })
})
