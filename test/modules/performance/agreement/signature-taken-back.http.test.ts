import test from 'ava'
import {postAndAssertAccepted} from '../../../support/modules/audit/audit-plans.ts'
import {setUpInternalControlOffice, submitControlForm} from '../../../support/modules/control/control.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../../support/modules/quality/quality.ts'
import {createPaperSignatureActions} from '../../../support/services/pen.ts'

const today = '2027-01-25'
const day = '25/1/2570'

test('a signature on an agreement or a round’s announcement can be withdrawn until a later step depends on it', async (t) => {
  const {deps, hr, head, governor, id, drafted} = await setUpAgreementOffice(t, {today})
  const path = await drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  const paper = (await submitControlForm(hr, `${path}/proposal`)).location?.replace(/\?.*/, '') ?? ''
  await postExpectingRedirect(t, head.client, `${paper}/signature`, {outcome: 'sign', version: '1'})
  const pen = createPaperSignatureActions(t, hr.client, paper, governor.accountId)
  await pen.record('sign', day)
  t.is(await pen.takeBack(), 303)
  t.like(await deps.db.selectFrom('agreement').selectAll().executeTakeFirst(), {state: 'proposed', signedOn: null})
  await pen.record('sign', day)
  await submitControlForm(hr, `${path}/change`, {reason: 'ปรับเป้าหมาย'})
  t.is(await pen.takeBack(), 409)

  await postExpectingRedirect(t, hr.client, '/appraisal/rounds', {fiscalYear: '2570', unitId: id('จังหวัดมุกดาหาร')})
  const round = (await readAgreementPage(hr, '/appraisal')).items[0].href
  await postExpectingRedirect(t, hr.client, `${round}/proposal`, {route: 'governor'})
  const other = createPaperSignatureActions(
    t,
    hr.client,
    (await readAgreementPage(hr, round)).papers[0].href,
    governor.accountId,
  )
  await other.record('approve', day)
  t.is(await other.takeBack(), 303)
  await other.record('approve', day)
  await submitControlForm(hr, `${round}/announcement`, {announcedOn: day, announcementNumber: '1/2570'})
  t.is(await other.takeBack(), 409)
})

test('a signature on a control report, risk plan or quality report can be withdrawn until a later step depends on it', async (t) => {
  const office = await setUpInternalControlOffice(t, await setUpAgreementOffice(t, {today}))
  const {secretary, governor, chief} = office
  async function takenBack(
    by: typeof chief,
    path: string,
    outcome: string,
    next: string,
    fields: Record<string, string>,
  ) {
    await office.send(by, `${path}/proposal`)
    const pen = createPaperSignatureActions(
      t,
      by.client,
      (await readAgreementPage(by, path)).papers[0].href,
      governor.accountId,
    )
    await pen.record(outcome, day)
    t.is(await pen.takeBack(), 303, path)
    await pen.record(outcome, day, next === 'revision' ? governor.client : undefined)
    await office.send(by, `${path}/${next}`, fields)
    t.is(await pen.takeBack(), 409, path)
  }
  const {report, reviewed} = await office.call()
  await reviewed()
  await takenBack(secretary, report, 'sign', 'sending', {letter: 'มห 1', sentOn: day})

  const plan = await office.send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  const risk = {kind: 'technology', process: 'ระบบ', risk: 'ไฟดับ', likelihood: '1', impact: '4', response: 'reduce'}
  await office.send(secretary, `${plan}/risks/new`, {...risk, measure: 'สำรองไฟ', owner: 'สมใจ', dueOn: day})
  await takenBack(secretary, plan, 'approve', 'revision', {reason: 'เพิ่มความเสี่ยง'})

  const earlier = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({year: '2569', dueOn: '30/6/2569'}),
  )
  await office.send(chief, `${earlier}/conclusion`, {
    verdict: 'เป็นไปตามมาตรฐาน',
    summary: 'ดี',
    completedOn: '30/6/2569',
  })
  await takenBack(chief, earlier, 'note', 'sending', {sentLetter: 'มห 2', sentOn: day})
})

test('withdrawing a wrongly recorded signature on an agreement change restores the previous targets', async (t) => {
  const {hr, head, governor, signed} = await setUpAgreementOffice(t, {today})
  const path = await signed()
  await submitControlForm(hr, `${path}/change`, {reason: 'ปรับเป้าหมาย'})
  await submitControlForm(hr, (await readAgreementPage(hr, path)).indicators[0].href, {
    ...agreementIndicatorInputs[0],
    target1: '65',
  })
  const paper = (await submitControlForm(hr, `${path}/proposal`)).location?.replace(/\?.*/, '') ?? ''
  await postExpectingRedirect(t, head.client, `${paper}/signature`, {outcome: 'sign', version: '1'})
  const pen = createPaperSignatureActions(t, hr.client, paper, governor.accountId)
  const targets = async () => (await readAgreementPage(governor, path)).indicators[0].targets
  await pen.record('sign', day)
  t.is(await pen.takeBack(), 303)
  t.is(await targets(), '70 / 75 / 80 / 85 / 90')
  await pen.record('sign', day)
  t.is(await targets(), '65 / 75 / 80 / 85 / 90')
})
