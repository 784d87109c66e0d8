import test from 'ava'
import {loadComplaintsOfYear} from '#modules/integrity/statistics/statistics.store.ts'
import {runJobs} from '#services/jobs'
import {
  docketCorrectionReason,
  postDocketCorrection,
  previewDocketCorrection,
} from '../../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {
  salaryReductionInput,
  setUpDisciplinaryDecisionOffice,
} from '../../../support/services/disciplinary-decisions.ts'

test('a docket withdrawn as entered by mistake is excluded from statistics and compliance results, and stays readable with the withdrawal reason', async (t) => {
  const {deps, minor, docket, file, head, officer, governor, accused} = await setUpDisciplinaryDecisionOffice(t)
  const {address, reference, fromPaper, page, send, id, accusedIds} = await minor()
  await fromPaper('penalty-ordered', {
    ...salaryReductionInput,
    inRegister: 'unreduced',
    onDay: '15/12/2569',
    letter: '21/2569',
  })
  async function counts() {
    await runJobs(deps)
    const results = JSON.stringify(await deps.db.selectFrom('ruleResult').selectAll().execute())
    return [
      (await loadComplaintsOfYear(deps.db, deps.db.selectFrom('docket'), 2570, '2027-09-30')).length > 0,
      [id, ...accusedIds].some((each) => results.includes(each)),
      JSON.stringify((await page()).sections).includes('lastDay'),
      (await officer.get('/')).text.includes(reference),
      (await file()).salary !== 2_845_500,
    ]
  }
  t.deepEqual(await counts(), Array(5).fill(true))
  t.is((await officer.post(`${address}/withdrawal`, {reason: docketCorrectionReason})).status, 403)
  const {questions, confirm} = await previewDocketCorrection(head, (await page()).withdrawal.href)
  t.regex(questions, /คำสั่งลงโทษ/)
  t.is((await confirm()).status, 303)
  t.deepEqual(await counts(), Array(5).fill(false))
  t.like(await page(governor), {state: 'withdrawn', steps: [{words: docketCorrectionReason}]})
  const {next, otherWays, withdrawal} = await page()
  t.deepEqual([next, otherWays, withdrawal], [[], [], null])
  t.is((await accused.get(address)).status, 404)
  t.is((await send('note', {words: 'ก'})).status, 409)
  t.is((await head.post(`${address}/withdrawal`, {reason: docketCorrectionReason})).status, 409)
  t.deepEqual(listInvalidFields(await (await docket({}, [accused])).send('joined', {reference})), ['reference'])

  t.is((await (await previewDocketCorrection(governor, `${address}/reinstatement`)).confirm()).status, 303)
  t.deepEqual(await counts(), Array(5).fill(true))
  t.deepEqual(await deps.db.selectFrom('signature').select('id').where('withdrawnOn', 'is not', null).execute(), [])
})

test('a case cannot be withdrawn as a mistake if it came from the public page, has a submitted or signed document, or was referred elsewhere', async (t) => {
  const {docket, head} = await setUpComplaintCaseOffice(t)
  const refuses = async ({address}: {address: string}, form = 'withdrawal') =>
    t.is((await head.post(`${address}/${form}`, {reason: docketCorrectionReason})).status, 409)
  await refuses(await docket({channel: 'web'}))
  await refuses(await docket({channel: 'web'}), 'rewording')
  const earlier = await docket()
  await (await docket({channel: 'web'})).take('joined', {reference: earlier.reference})
  await refuses(earlier)
  const screened = await docket()
  await screened.send('screened', {marks: ['signed', 'identified', 'enough'], end: 'ours', words: 'รับ'})
  await refuses(screened)
  await screened.sign()
  await refuses(screened)
  await screened.take('revoked', {step: (await screened.page()).steps[0].id, words: 'ผิดเรื่อง'})
  await refuses(screened)
  const sent = await docket()
  await sent.put('sent-on', {to: 'ศูนย์ดำรงธรรม', route: 'service'})
  await refuses(sent)
})

test('a grievance entered for the wrong person can be withdrawn', async (t) => {
  const {docket, head} = await setUpComplaintCaseOffice(t)
  const {address, put, page} = await docket({kind: 'grievance'}, [])
  await put('grievance-filed', {causeKnownOn: '2026-09-20', cause: 'below'})
  t.is((await head.post(`${address}/withdrawal`, {reason: docketCorrectionReason})).status, 303)
  t.like(await page(), {state: 'withdrawn', steps: [{kind: 'entry-withdrawn'}, {state: 'done'}]})
})

test('correcting a complaint keeps the old text, which can be redacted, and people named in the old text stay barred from the case', async (t) => {
  const {deps, officer, chief, governor} = await setUpComplaintCaseOffice(t)
  const letter = {channel: 'letter', receivedOn: '1/12/2569', title: 'ก', category: 'duty', signed: 'no'}
  const entered = await officer.post('/integrity/complaints/new', {...letter, what: chief.name, witnesses: 'แม่ค้าหน้าวัด'})
  const address = entered.location?.replace(/\?.*/, '') ?? ''
  const form = `${address}/rewording`
  const stored = () => deps.db.selectFrom('docket').selectAll().executeTakeFirstOrThrow()
  t.deepEqual(listInvalidFields(await postDocketCorrection(officer, form)), ['what'])
  t.deepEqual(listInvalidFields(await postDocketCorrection(officer, form, {channel: 'web', what: ''})), [
    'channel',
    'what',
  ])
  await postDocketCorrection(officer, form, {channel: 'nacc', what: governor.name, witnesses: ''})
  t.like(await stored(), {channel: 'nacc', anonymous: 0, what: governor.name, witnesses: null})
  const bars = await deps.db
    .selectFrom('docketBar')
    .select('name')
    .where('liftedReason', 'is', null)
    .orderBy('id')
    .execute()
  t.deepEqual(bars, [{name: chief.name}, {name: governor.name}])
  await postDocketCorrection(officer, form, {channel: 'telephone'})
  t.like(await stored(), {sender: null, anonymous: 1})
  t.regex((await officer.get(address)).text, /แม่ค้าหน้าวัด/)
  await officer.post(`${address}/complainant/masking`, {phrases: 'แม่ค้าหน้าวัด', reason: docketCorrectionReason})
  t.notRegex((await officer.get(address)).text, /แม่ค้าหน้าวัด/)
})
