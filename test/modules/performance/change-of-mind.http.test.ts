import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {defineInvariant, findAllViolations} from '#core'
import {sampleScanUpload} from '../../support/modules/audit/audit-paper.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {scoreAndReviewAppraisal, setUpAppraisalScreeningCommittee} from '../../support/modules/integrity/screening.ts'
import {
  agreementIndicatorInputs,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../support/modules/performance/agreements.ts'
import {
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  provinceName,
  runJobsOrFail,
  setUpAppraisalOffice,
  treasuryOfficeName,
} from '../../support/modules/performance/appraisals.ts'
import {
  readLastActionSignedOnPaper,
  sendWithScan,
  setUpAppraisalRoundOnPaper,
} from '../../support/modules/performance/paper-rounds.ts'
import {extractFieldError, setUpHrOfficeForPaperEntry} from '../../support/modules/personnel/hr-papers.ts'
import {submitWithOverrides} from '../../support/modules/salary/salary.ts'

const reason = 'พิมพ์ผิด'
const grievance = {reason: 'ต่ำไป', filedWith: 'ผู้ว่าฯ'}

async function setUpImportedScore(t: ExecutionContext) {
  const office = await setUpAppraisalRoundOnPaper(t)
  const {deps, hr, path, official} = office
  await office.announce()
  async function importScore(score: string, doneOn: string) {
    const bytes = Buffer.from(`ชื่อ-สกุล,คะแนนรวม\nวีระ ขยันยิ่ง,${score}`)
    const {location} = await hr.upload(`${path}/paper-scores`, {}, {field: 'file', name: 'คะแนน.csv', bytes})
    t.is((await sendWithScan(hr, location?.replace(/\?.*/, '') ?? '', {doneOn})).status, 303)
  }
  await importScore('91.5', '20/4/2570')
  const correctDate = async (doneOn: string) =>
    sendWithScan(hr, (await readLastActionSignedOnPaper(hr, path)).correct, {doneOn, reason}, [])
  const {address} = await loadOfficialAppraisal(deps, official.id)
  const listViolations = () => findAllViolations(deps.db, deps.invariants, deps.clock.today())
  return {...office, address, importScore, correctDate, listViolations}
}

test('an imported result counts as appraised on paper, not as acknowledged', async (t) => {
  const {hr, official, path} = await setUpImportedScore(t)
  const label = 'บันทึกจากเอกสารกระดาษ'
  t.like((await hr.getJson(path)).json().tiles, {length: 1, 0: {label, value: '1'}})
  t.is((await official.client.getJson('/appraisal')).json().own[0].badge.label, label)
})

test('imported results cannot be dated after a grievance against them, but a new result can follow it', async (t) => {
  const {official, address, importScore, correctDate, listViolations} = await setUpImportedScore(t)
  const file = (filedOn: string) => official.client.post(`${address}/grievances`, {...grievance, filedOn})
  t.regex(extractFieldError(await file('19/4/2570'), 'filedOn'), /20 เม\.ย\./)
  t.is((await file('1/5/2570')).status, 303)
  t.regex(extractFieldError(await correctDate('2/5/2570'), 'doneOn'), /1 พ\.ค\./)
  t.is((await correctDate('1/5/2570')).status, 303)
  await importScore('95', '15/5/2570')
  t.deepEqual(await listViolations(), [])
})

test('imported results cannot be dated after the announcement of the top ratings', async (t) => {
  const {hr, path, correctDate} = await setUpImportedScore(t)
  await postAcceptedForm(t, hr, `${path}/honours`, {publishedOn: '1/5/2570', number: '30/2570', version: '0'})
  t.is((await correctDate('2/5/2570')).status, 409)
  t.is((await correctDate('1/5/2570')).status, 303)
})

test('a result that was taken back after a grievance can be released again', async (t) => {
  const office = await setUpAppraisalOffice(t, {today: '2027-06-06'})
  const {deps, hr, official} = office
  const round = await openTestAppraisalRound(t, office)
  const path = await scoreAndReviewAppraisal(t, office, official.id, '4')
  await postAcceptedForm(t, hr, `${round}/results`)
  t.is((await submitWithOverrides(hr, `${round}/release-date`, {toldOn: '1/5/2570', reason})).status, 303)
  await postAcceptedForm(t, official.client, `${path}/grievances`, {...grievance, filedOn: '5/5/2570'})
  t.is((await submitWithOverrides(hr, `${round}/release-date`, {toldOn: '6/5/2570', reason})).status, 422)
  await postWithCurrentVersion(t, hr, `${path}/correction`, {step: 'reviews', reason})
  await deps.db.updateTable('appraisal').set({state: 'reviewed'}).where('officialId', '=', official.id).execute()
  await postAcceptedForm(t, hr, `${round}/results`)
  t.is((await loadOfficialAppraisal(deps, official.id)).form.toldOn, '2027-06-06')
})

test('the end of a unit’s appraiser cannot be moved into the term of the successor', async (t) => {
  const {deps, hr, id} = await setUpAppraisalOffice(t, {today: '2027-01-15'})
  const path = '/appraisal/assessors'
  const unitId = id(treasuryOfficeName)
  await postAcceptedForm(t, hr, path, {unitId, reason, fromDay: '1/10/2569', assessor: 'มานะ อดทน'})
  await postAcceptedForm(t, hr, path, {unitId, reason, fromDay: '1/3/2570', assessor: 'ชูใจ รักวัฒนธรรม'})
  const first = await deps.db.selectFrom('unitAssessor').select('id').orderBy('fromDay').executeTakeFirstOrThrow()
  const end = (toDay: string) => hr.post(`${path}/${first.id}/end`, {toDay, reason})
  t.regex(extractFieldError(await end('1/3/2570'), 'toDay'), /1 มี\.ค\./)
  t.is((await end('15/2/2570')).status, 303)
})

test('an agreement from paper cannot be dated after its amendment', async (t) => {
  const {deps, agreement, send, page, provinceId, client} = await setUpHrOfficeForPaperEntry(t)
  const path = await agreement({fiscalYear: '2569', kind: 'ministry.province', unitId: provinceId})
  const signer = 'นายปลัด กระทรวงดี'
  await send(`${path}/from-paper`, {doneOn: '15/10/2568', signer})
  const {correct} = await readLastActionSignedOnPaper(client, path)
  await send(`${path}/change`, {reason}, [])
  await send((await page(path)).indicators[0].href, {name: 'ชื่อใหม่'}, [])
  t.is((await send(`${path}/change/from-paper`, {doneOn: '20/6/2569', signer})).status, 303)
  t.regex(extractFieldError(await send(correct, {doneOn: '21/6/2569', reason}, []), 'doneOn'), /20 มิ\.ย\./)
  t.is((await send(correct, {doneOn: '20/10/2568', reason}, [])).status, 303)
  t.deepEqual(await findAllViolations(deps.db, deps.invariants, deps.clock.today()), [])
})

test('a signed agreement is recorded despite a violation, but a correction of its signature is not', async (t) => {
  const {deps, agreement, send, client} = await setUpHrOfficeForPaperEntry(t)
  const trial = defineInvariant({
    name: 'trial.signed',
    record: 'Agreement',
    table: 'agreement',
    correctedBy: 'propose',
    check: ({signedOn}: {signedOn: string | null}) =>
      signedOn?.startsWith('2025-10') ? [{key: signedOn, message: {key: 'agreement.problem.notSigned'}}] : [],
  })
  ;(deps.invariants as unknown[]).push(trial)
  const path = await agreement({fiscalYear: '2569'})
  t.is((await send(`${path}/from-paper`, {doneOn: '15/10/2568'})).status, 303)
  const {correct} = await readLastActionSignedOnPaper(client, path)
  t.is((await send(correct, {doneOn: '16/10/2568', reason}, [])).status, 409)
  t.is((await send(correct, {doneOn: '3/11/2568', reason}, [])).status, 303)
})

test('a cascaded indicator in a draft follows the higher indicator, except for what the agency has edited', async (t) => {
  const {hr, id, drafted} = await setUpAgreementOffice(t)
  const province = await drafted({kind: 'ministry.province', unitId: id(provinceName)})
  await postAcceptedForm(t, hr.client, `${province}/indicators`, agreementIndicatorInputs[0])
  const path = await drafted()
  const first = async (of: string) => (await readAgreementPage(hr, of)).indicators[0]
  const agreements = path.split('/').at(-1) ?? ''
  await postAcceptedForm(t, hr.client, `/indicators/${(await first(province)).id}/carriers`, {agreements, weight: '40'})
  const edit = async (of: string, fields: Record<string, string>) =>
    t.is((await submitWithOverrides(hr.client, (await first(of)).href, fields)).status, 303)
  const listDeviations = async () => (await readAgreementPage(hr, path)).deviations
  await edit(province, {target5: '95'})
  t.deepEqual(await listDeviations(), [])
  await edit(path, {target1: '60'})
  await edit(province, {name: 'ชื่อที่แก้แล้ว', target5: '99'})
  t.is((await first(path)).name, '1. ชื่อที่แก้แล้ว')
  t.like(await listDeviations(), {length: 1, 0: {asked: '70 / 75 / 80 / 85 / 99', offered: '60 / 75 / 80 / 85 / 95'}})
})

test('an appraisal takes the indicators of an agreement that is signed later, until somebody writes its own', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, head, official, colleague, id} = office
  await openTestAppraisalRound(t, office)
  const shareOf = async ({id}: {id: string}) => (await loadOfficialAppraisal(deps, id)).share()
  const listNames = async (person: {id: string}) =>
    (await head.client.getJson(await shareOf(person))).json().share.results.map(({name}: {name: string}) => name)
  await postWithCurrentVersion(t, head.client, `${await shareOf(colleague)}/indicators`, {
    name0: 'ของตน',
    weight0: '100',
  })
  const agreement = {kind: 'governor.agency', fiscalYear: '2570', unitId: id(treasuryOfficeName)}
  const path = (await hr.post('/agreements', agreement)).location ?? ''
  for (const [at, each] of agreementIndicatorInputs.entries())
    await postAcceptedForm(t, hr, `${path}/indicators`, {...each, owner: at === 0 ? 'วีระ ขยันยิ่ง' : 'มานะ อดทน'})
  t.is((await sendWithScan(hr, `${path}/from-paper`, {doneOn: '15/10/2569', signer: 'นายลงนาม ด้วยปากกา'})).status, 303)
  await runJobsOrFail(t, deps)
  t.deepEqual([await listNames(official), await listNames(colleague)], [[agreementIndicatorInputs[0]?.name], ['ของตน']])
  const {correct} = await readLastActionSignedOnPaper(hr, path)
  await sendWithScan(hr, correct.replace(/correction$/, 'withdrawal'), {reason}, [])
  await runJobsOrFail(t, deps)
  t.deepEqual(await listNames(official), [])
})

test('a draft that is already over a total weight of 100 can be edited, but cannot get heavier', async (t) => {
  const {deps, hr, drafted} = await setUpAgreementOffice(t)
  const path = await drafted()
  for (const each of agreementIndicatorInputs) await postAcceptedForm(t, hr.client, `${path}/indicators`, each)
  await deps.db.updateTable('indicator').set({weight: 5000}).execute()
  const listViolations = () => findAllViolations(deps.db, deps.invariants, deps.clock.today())
  t.like(await listViolations(), {length: 1, 0: {message: {key: 'agreement.problem.overWhole'}}})
  const {href} = (await readAgreementPage(hr, path)).indicators[0]
  t.regex(extractFieldError(await submitWithOverrides(hr.client, href, {weight: '51', name: ''}), 'weight'), /151/)
  t.is((await submitWithOverrides(hr.client, href, {weight: '45'})).status, 303)
})

test('a correction cannot date the receiving party’s signature before the responsible party’s', async (t) => {
  const {deps, agreement, send, client} = await setUpHrOfficeForPaperEntry(t)
  const path = await agreement({fiscalYear: '2569'})
  t.is((await send(`${path}/from-paper`, {doneOn: '15/10/2568', makerSignedOn: '12/10/2568'})).status, 303)
  const {correct} = await readLastActionSignedOnPaper(client, path)
  t.regex(extractFieldError(await send(correct, {doneOn: '11/10/2568', reason}, []), 'doneOn'), /ต้องลงนามก่อน/)
  t.is((await send(correct, {doneOn: '12/10/2568', reason}, [])).status, 303)
  await deps.db.updateTable('agreement').set({makerSignedOn: '2025-10-13'}).execute()
  t.like(await findAllViolations(deps.db, deps.invariants, deps.clock.today()), {length: 1})
})

test('a committee’s opinion cannot date the screening of a round before the round’s last month', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const round = await openTestAppraisalRound(t, office)
  const {committeeId, meetingId, secretary} = await setUpAppraisalScreeningCommittee(t, office)
  await postAcceptedForm(t, office.hr, `${round}/screening`, {committeeId, version: '0'})
  async function agreeOn(heldOn: string) {
    await office.deps.db.updateTable('meeting').set({heldOn}).execute()
    return secretary.post(`${round}/opinions`, {meetingId, agrees: 'yes'})
  }
  t.regex(extractFieldError(await agreeOn('2027-02-28'), 'meetingId'), /1 มี/)
  t.is((await agreeOn('2027-03-01')).status, 303)
})

test('the forms of an appraisal show how its edited indicators differ from the signed agreement', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, head, official, id} = office
  const agreement = {kind: 'governor.agency', fiscalYear: '2570', unitId: id(treasuryOfficeName)}
  const path = (await hr.post('/agreements', agreement)).location ?? ''
  for (const each of agreementIndicatorInputs)
    await postAcceptedForm(t, hr, `${path}/indicators`, {...each, owner: 'วีระ ขยันยิ่ง'})
  await sendWithScan(hr, `${path}/from-paper`, {doneOn: '15/10/2569', signer: 'นายลงนาม ด้วยปากกา'})
  await openTestAppraisalRound(t, office)
  const share = (await loadOfficialAppraisal(deps, official.id)).share()
  const readNotes = async (form: string): Promise<string[]> =>
    (await head.client.getJson(`${share}/${form}`)).json().callout?.items.map(({text}: {text: string}) => text) ?? []
  t.is((await submitWithOverrides(head.client, `${share}/indicators`, {agreed: 'yes'})).status, 303)
  t.deepEqual(await readNotes('scores'), [])
  await sendWithScan(hr, `${path}/change`, {reason}, [])
  const [first, second] = (await hr.getJson(path)).json().indicators
  await submitWithOverrides(hr, first.href, {target5: '99'})
  await submitWithOverrides(hr, second.href, {owner: 'มานะ อดทน'})
  t.deepEqual(await readNotes('scores'), [], 'the amendment is not signed yet')
  const amendment = {
    doneOn: '20/12/2569',
    signer: 'นายลงนาม ด้วยปากกา',
    makerName: (await hr.getJson(`${path}/change/from-paper`)).json().form.fields.makerName.options[0].value,
  }
  t.is((await sendWithScan(hr, `${path}/change/from-paper`, amendment)).status, 303)
  const notes = await readNotes('indicators')
  t.is(notes.length, 2)
  t.regex(notes.join('\n'), new RegExp(`/ 99.*\n.*${agreementIndicatorInputs[1]?.name}.*ไม่ได้รับผิดชอบ`))
  t.regex((await head.client.get(`${share}/scores`)).text, /ไม่ได้รับผิดชอบ/)
  await submitWithOverrides(head.client, `${share}/indicators`, {name2: 'ของตน'})
  t.regex((await readNotes('indicators')).join(), /ไม่มีในแบบประเมิน/)
})

/** Declares an invariant that every record of a table violates once `isViolated` holds, at no form's field. */
function addTrialInvariant(deps: Deps, record: string, table: string, isViolated: (row: never) => boolean) {
  const check = (row: never) => (isViolated(row) ? [{message: {key: 'agreement.problem.notSigned'}}] : [])
  ;(deps.invariants as unknown[]).push({name: 'trial.paper', record, table, correctedBy: 'edit', check})
}

const countTrialViolations = async ({db}: Deps) =>
  (await db.selectFrom('invariantViolation').select('id').where('invariant', '=', 'trial.paper').execute()).length

for (const proof of ['a scan', 'handwritten changes'])
  test(`a document with ${proof} is recorded despite a violation, but one that is still to be signed is refused`, async (t) => {
    const {deps, hr, path} = await setUpAppraisalRoundOnPaper(t)
    addTrialInvariant(deps, 'AppraisalRound', 'appraisalRound', ({state}: {state: string}) => state === 'announced')
    await deps.db.updateTable('appraisalRound').set({state: 'approved'}).execute()
    const announce = (fields = {}, files: Parameters<typeof sendWithScan>[3] = []) =>
      sendWithScan(
        hr,
        `${path}/announcement`,
        {announcedOn: '25/9/2569', announcementNumber: '12/2569', ...fields},
        files,
      )
    t.is((await announce()).status, 409)
    const signed =
      proof === 'a scan' ? announce({}, [{...sampleScanUpload, field: 'scan'}]) : announce({signerChanges: 'แก้ข้อ 2'})
    t.is((await signed).status, 303)
    t.is(await countTrialViolations(deps), 1)
  })

test('an acknowledgement on paper is recorded despite a violation, but one on screen is refused', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, official} = office
  const round = await openTestAppraisalRound(t, office)
  const path = await scoreAndReviewAppraisal(t, office, official.id, '4')
  await postAcceptedForm(t, hr, `${round}/results`)
  addTrialInvariant(deps, 'Appraisal', 'appraisal', ({state}: {state: string}) => state === 'acknowledged')
  const {version} = (await loadOfficialAppraisal(deps, official.id)).form
  t.is((await official.client.post(`${path}/acknowledgement`, {version: String(version)})).status, 409)
  t.is((await submitWithOverrides(hr, `${path}/paper`, {})).status, 303)
  t.is(await countTrialViolations(deps), 1)
})
