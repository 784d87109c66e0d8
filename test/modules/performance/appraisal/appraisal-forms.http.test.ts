import test from 'ava'
import {type Deps, systemActor} from '#core'
import {newId} from '#lib'
import {syncAppraisalsJob} from '#modules/performance/appraisal/appraisal.ts'
import {syncAppraisalsNightly} from '#modules/performance/appraisal/forms.actions.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  appraisalIndicatorInput,
  cultureOfficeName,
  loadOfficialAppraisal,
  moveOfficialToUnit,
  openTestAppraisalRound,
  postWithCurrentVersion,
  provinceName,
  runJobsOrFail,
  setUpAppraisalOffice,
  treasuryOfficeName,
  uniformLevelsInput,
} from '../../../support/modules/performance/appraisals.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {runNightlyJobOnOldRecords} from '../../../support/services/nightly-rotation.ts'

/** Runs the nightly job that updates appraisals from the personnel register. */
async function follow(deps: Deps) {
  const caller = {actor: systemActor, ability: await deps.abilityOf(systemActor), address: null, requestId: null}
  return syncAppraisalsNightly(deps, {caller, payload: {}, signal: new AbortController().signal} as never)
}

test('the nightly job updates appraisals from the personnel register until they are scored', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, official, colleague, head, otherHead, id} = office
  await openTestAppraisalRound(t, office)
  t.deepEqual(await follow(deps), {made: 0, changed: 0})
  const scored = await loadOfficialAppraisal(deps, colleague.id)
  await postWithCurrentVersion(t, head.client, `${scored.share()}/indicators`, {
    ...appraisalIndicatorInput,
    agreed: 'yes',
  })
  await postWithCurrentVersion(t, head.client, `${scored.share()}/scores`, uniformLevelsInput('4'))
  const own = await loadOfficialAppraisal(deps, official.id)
  await postWithCurrentVersion(t, head.client, `${own.share()}/indicators`, appraisalIndicatorInput)

  await moveOfficialToUnit(deps, official.id, id(cultureOfficeName), '2027-02-01')
  await moveOfficialToUnit(deps, colleague.id, id(cultureOfficeName), '2027-02-01')
  const newcomer = await insertTestOfficial(deps, id(cultureOfficeName), {
    enteredOn: '2027-03-01',
    positionSince: '2027-03-01',
  })
  t.deepEqual(await follow(deps), {made: 1, changed: 1})
  t.deepEqual(await follow(deps), {made: 0, changed: 0})

  const after = await loadOfficialAppraisal(deps, official.id)
  t.is(after.form.assessorId, otherHead.id)
  t.deepEqual(
    after.shares.map(({unitId, days}) => [unitId, days]),
    [
      [id(treasuryOfficeName), 123],
      [id(cultureOfficeName), 59],
    ],
  )
  const kept = (await head.client.getJson(after.share(0))).json().share.results
  t.deepEqual(
    kept.map(({name}: {name: string}) => name),
    [appraisalIndicatorInput.name0, appraisalIndicatorInput.name1],
  )
  t.is((await loadOfficialAppraisal(deps, colleague.id)).shares.length, 1)

  // Score the appraisal, then move the official's transfer date a month earlier in the personnel register. The scored
  // appraisal must not change.
  await postWithCurrentVersion(t, head.client, `${after.share(0)}/indicators`, {
    ...appraisalIndicatorInput,
    agreed: 'yes',
  })
  await postWithCurrentVersion(t, head.client, `${after.share(0)}/scores`, uniformLevelsInput('4'))
  await deps.db
    .updateTable('officialPosting')
    .set({validFrom: '2027-01-01'})
    .where('officialId', '=', official.id)
    .where('validFrom', '=', '2027-02-01')
    .execute()
  t.deepEqual(await follow(deps), {made: 0, changed: 0})
  t.deepEqual(
    (await loadOfficialAppraisal(deps, official.id)).shares.map(({days}) => days),
    [123, 59],
  )
  t.is((await loadOfficialAppraisal(deps, newcomer)).shares[0]?.days, 31)
})

test('results and behaviour have equal weight for an official on probation, and an official away for the whole round has no appraisal', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, id} = office
  const probationer = await insertTestOfficial(deps, id(treasuryOfficeName), {
    enteredOn: '2026-10-01',
    positionSince: '2026-10-01',
  })
  await deps.db.updateTable('official').set({onProbationSince: '2026-10-01'}).where('id', '=', probationer).execute()
  const away = await insertTestOfficial(deps, id(treasuryOfficeName), {status: 'ลาศึกษาต่อ'})
  await openTestAppraisalRound(t, office)
  const {form} = await loadOfficialAppraisal(deps, probationer)
  t.deepEqual([form.resultsWeight, form.behaviourWeight], [5000, 5000])
  t.is(await deps.db.selectFrom('appraisal').select('id').where('officialId', '=', away).executeTakeFirst(), undefined)
})

test('assigning an appraiser to a unit updates its appraisals, and two people cannot be made to appraise each other', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, id, official, colleague, clerk} = office
  await openTestAppraisalRound(t, office)
  const named = {unitId: id(treasuryOfficeName), fromDay: '1/10/2569', reason: 'หัวหน้าฝ่ายเป็นผู้มอบหมายงาน'}
  t.is((await clerk.post('/appraisal/assessors', {...named, assessor: 'มานะ อดทน'})).status, 403)
  await postAcceptedForm(t, hr, '/appraisal/assessors', {...named, assessor: 'มานะ อดทน'})
  t.deepEqual(
    await deps.db
      .selectFrom('job')
      .select('kind')
      .where('kind', '=', syncAppraisalsJob)
      .where('state', '=', 'waiting')
      .execute(),
    [{kind: syncAppraisalsJob}],
  )
  await runJobsOrFail(t, deps)
  t.is((await loadOfficialAppraisal(deps, official.id)).form.assessorId, colleague.id)
  // The colleague is now the unit's appraiser and cannot appraise themselves, so the governor appraises the colleague.
  t.is((await loadOfficialAppraisal(deps, colleague.id)).form.assessorOffice, 'governor')
  const {items} = (await hr.getJson('/appraisal/assessors')).json()
  t.is(items[0].name, 'นายมานะ อดทน')
  const circle = {unitId: id(cultureOfficeName), fromDay: '1/10/2569', reason: 'ทดลอง'}
  await moveOfficialToUnit(deps, colleague.id, id(cultureOfficeName), '2026-10-01')
  const refused = await hr.post('/appraisal/assessors', {...circle, assessor: 'วีระ ขยันยิ่ง'})
  t.is(refused.status, 422)
  t.regex(refused.text, /ลำดับผู้ประเมินวนกลับมาที่คนเดิม/)
  t.regex(refused.text, /value="วีระ ขยันยิ่ง"/)
  await postAcceptedForm(t, hr, items[0].actions[0].link.href, {toDay: '30/4/2570', reason: 'ปรับโครงสร้าง'})
})

test('a round that has been open for more than a year follows the register on its night, and a new appraiser at once', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, id, official, colleague} = office
  const roundId = (await openTestAppraisalRound(t, office)).slice(-26)
  const newcomer = await insertTestOfficial(deps, id(treasuryOfficeName), {})
  const appraisals = deps.db.selectFrom('appraisal').select('id').where('officialId', '=', newcomer)
  await runNightlyJobOnOldRecords(deps, syncAppraisalsJob, roundId, false)
  t.is((await appraisals.execute()).length, 0)
  await runNightlyJobOnOldRecords(deps, syncAppraisalsJob, roundId, true)
  t.is((await appraisals.execute()).length, 1)

  const named = {unitId: id(treasuryOfficeName), fromDay: '1/10/2569', reason: 'มอบหมายงาน', assessor: 'มานะ อดทน'}
  await postAcceptedForm(t, hr, '/appraisal/assessors', named)
  await runNightlyJobOnOldRecords(deps, 'jobs.forget', roundId, false)
  t.is((await loadOfficialAppraisal(deps, official.id)).form.assessorId, colleague.id)
})

test('the head of two offices has one appraisal and appraises the staff of both, but not themselves', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, id, head, otherHead, official, somebody} = office
  const other = await somebody(cultureOfficeName, {firstName: 'ดวงใจ', surname: 'งามตา'})
  await openTestAppraisalRound(t, office)
  const acting = {unitId: id(cultureOfficeName), fromDay: '1/10/2569', reason: 'รักษาราชการแทนวัฒนธรรมจังหวัด'}
  await postAcceptedForm(t, hr, '/appraisal/assessors', {...acting, assessor: 'สมศรี บัญชีดี'})
  await runJobsOrFail(t, deps)
  for (const person of [official, other, otherHead])
    t.is((await loadOfficialAppraisal(deps, person.id)).form.assessorId, head.id)
  const own = await deps.db.selectFrom('appraisal').selectAll().where('officialId', '=', head.id).execute()
  t.is(own.length, 1)
  t.like(own[0], {assessorId: null, assessorOffice: 'governor', unitId: id(treasuryOfficeName)})
  const {items} = (await head.client.getJson('/appraisals/to-assess')).json()
  t.is(items.length, 4)
  const {share} = await loadOfficialAppraisal(deps, head.id)
  t.is((await head.client.get(`${share()}/scores`)).status, 403)
})

test('government employees have a separate appraisal round that covers the whole fiscal year', async (t) => {
  const office = await setUpAppraisalOffice(t, {today: '2027-01-15'})
  const {deps, hr, governor, id, head} = office
  const employee = await insertTestOfficial(deps, id(treasuryOfficeName), {
    personnelType: 'พนักงานราชการ',
    positionType: null,
    positionLevel: null,
  })
  await postAcceptedForm(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id(provinceName)})
  const {items} = (await hr.getJson('/appraisal?year=2570')).json()
  const own = items.find(({name}: {name: string}) => name.startsWith('พนักงานราชการ'))
  const paper = await postAcceptedForm(t, hr, `${own.href}/proposal`, {route: 'governor'})
  await postAcceptedForm(t, governor, `${paper}/signature`, {outcome: 'approve', version: '1'})
  await hr.postJson('/registers', {})
  const register = (await hr.getJson('/registers'))
    .json()
    .items.find(({name}: {name: string}) => name === 'ประกาศจังหวัด')
  for (const takenOn of ['4/1/2570', '5/1/2570', '15/1/2570'])
    await postAcceptedForm(t, hr, `${register.href}/entries`, {label: 'ประกาศ', takenOn})
  const {version} = await deps.db
    .selectFrom('appraisalRound')
    .select('version')
    .where('id', '=', own.href.slice(-26))
    .executeTakeFirstOrThrow()
  const publication = {announcedOn: '15/1/2570', version: String(version), confirmed: 'none'}
  const refused = await hr.postJson(`${own.href}/announcement`, {...publication, announcementNumber: '2/2570'})
  t.deepEqual(Object.keys(refused.json().error.fields), ['announcementNumber'])
  const asked = await hr.post(`${own.href}/announcement`, {...publication, announcementNumber: '4000/2570'})
  t.regex(asked.text, /ห่างจากเลขล่าสุด/)
  await postWithCurrentVersion(t, hr, `${own.href}/announcement`, {
    announcedOn: '15/1/2570',
    announcementNumber: '3/2570',
  })
  t.is((await hr.get(`${own.href}/edit`)).status, 409)
  await postAcceptedForm(t, hr, `${own.href}/forms`)
  await runJobsOrFail(t, deps)
  const {form, shares} = await loadOfficialAppraisal(deps, employee)
  t.is(form.assessorId, head.id)
  t.deepEqual([shares[0]?.startsOn, shares[0]?.endsOn], ['2026-10-01', '2027-09-30'])
  t.is(
    await deps.db.selectFrom('appraisal').select('id').where('officialId', '=', head.id).executeTakeFirst(),
    undefined,
  )
  const page = await hr.get(own.href)
  t.regex(page.text, /ระบบยังไม่มีตัวบทกฎหมายอ้างอิง/)
  t.regex(page.text, /ประกาศหลังจากเริ่มรอบแล้ว 106 วัน/)
})

/** Inserts an office's signed agreement with one indicator, owned by `ownerOfficialId`, and its reported result. */
async function agreementWith(deps: Deps, unitId: string, ownerOfficialId: string) {
  const recorded = {recordedAt: deps.clock.now(), recordedByName: 'ผู้ทดสอบ', version: 1}
  const agreementId = newId()
  await deps.db
    .insertInto('agreement')
    .values({
      id: agreementId,
      framework: 'governor',
      level: 'agency',
      fiscalYear: 2570,
      unitId,
      officialId: null,
      makerName: 'คลังจังหวัด',
      makerPost: 'คลังจังหวัด',
      receiverName: 'ผู้ว่าราชการจังหวัด',
      receiverPost: 'ผู้ว่าราชการจังหวัด',
      scale: '1-5',
      periods: '[6,12]',
      state: 'signed',
      edition: 1,
      makerSignedOn: '2026-10-01',
      receiverSignedOn: '2026-10-01',
      signedOn: '2026-10-01',
      decisionId: null,
      ...recorded,
    })
    .execute()
  const id = newId()
  await deps.db
    .insertInto('indicator')
    .values({
      id,
      agreementId,
      parentId: null,
      number: 1,
      name: 'ร้อยละการเบิกจ่ายงบลงทุน',
      weight: 2500,
      measure: 'ร้อยละ',
      direction: 'rising',
      targets: JSON.stringify([600_000, 650_000, 700_000, 750_000, 800_000]),
      dataSource: null,
      evidence: null,
      ownerOfficialId,
      ...recorded,
    })
    .execute()
  await deps.db
    .insertInto('indicatorResult')
    .values({
      id: newId(),
      indicatorId: id,
      agreementId,
      period: 6,
      value: 725_000,
      score: 350_000,
      note: null,
      ...recorded,
    })
    .execute()
  await deps.db
    .insertInto('agreementReport')
    .values({id: newId(), agreementId, period: 6, endsOn: '2027-03-31', ...recorded})
    .execute()
}

test('the indicators that an official owns in a signed agreement appear on their appraisal with the reported level', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, official, colleague, head, id} = office
  await agreementWith(deps, id(treasuryOfficeName), official.id)
  await openTestAppraisalRound(t, office)
  const {share} = await loadOfficialAppraisal(deps, official.id)
  const [result] = (await head.client.getJson(share())).json().share.results
  t.like(result, {name: 'ร้อยละการเบิกจ่ายงบลงทุน', weight: '100', target: '60 / 65 / 70 / 75 / 80 ร้อยละ'})
  const other = await loadOfficialAppraisal(deps, colleague.id)
  t.deepEqual((await head.client.getJson(other.share())).json().share.results, [])
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {
    name0: result.name,
    weight0: '100',
    agreed: 'yes',
  })
  const scores = async () => (await head.client.getJson(`${share()}/scores`)).json()
  const level = async () => (await scores()).form.fields.result1.value
  const report = deps.db.updateTable('agreementReport')
  t.is(await level(), '', 'a draft')
  await report.set({sentOn: '2027-04-02', endsOn: '2027-06-30'}).execute()
  t.is(await level(), '', 'a period of another round')
  await report.set({endsOn: '2027-03-31'}).execute()
  t.is(await level(), '3.5')
  await deps.db.updateTable('indicatorResult').set({assessedValue: 650_000, assessedScore: 200_000}).execute()
  t.is(await level(), '2', 'the figure that HR assessed counts')
  const indicator = await deps.db.selectFrom('indicator').selectAll().executeTakeFirstOrThrow()
  const stored = await deps.db.selectFrom('indicatorResult').selectAll().executeTakeFirstOrThrow()
  await report
    .set({scale: '1-5', progress: JSON.stringify([{indicator, result: {...stored, rollUp: 'mean'}}])})
    .execute()
  t.like((await scores()).parts[0].rows[0], {isOutdated: true, level: {value: ''}}, 'its sources are gone')
})
