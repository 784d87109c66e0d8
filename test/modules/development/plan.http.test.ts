import test, {type ExecutionContext} from 'ava'
import {can} from '#core'
import {individualPlanSubject, syncSuperiorsJob} from '#modules/development/plan/plan.ts'
import {scheduleJob} from '#services/jobs'
import type {Client} from '../../support/app.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {
  courseInput,
  developmentRootPath,
  readDevelopmentPage,
  setUpOfficeWithReviewedAppraisal,
  teamworkCompetency,
} from '../../support/modules/development/development.ts'
import {
  cultureOfficeName,
  moveOfficialToUnit,
  postWithCurrentVersion,
  provinceName,
  runJobsOrFail,
  setUpAppraisalOffice,
  treasuryOfficeName,
} from '../../support/modules/performance/appraisals.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../support/people.ts'

const activity = {
  need: teamworkCompetency,
  way: 'ร่วมคณะทำงาน',
  method: 'work',
  startsOn: '5/4/2570',
  endsOn: '5/4/2570',
}

async function agree(t: ExecutionContext, client: Client, plan: string) {
  await postAcceptedForm(t, client, `${plan}/agreement`, {
    version: String((await readDevelopmentPage(client, plan)).version),
  })
}

async function agreedPlan(t: ExecutionContext) {
  const office = await setUpOfficeWithReviewedAppraisal(t)
  await office.tell()
  const plan = await postAcceptedForm(t, office.official.client, office.begin)
  const [first, second] = (await readDevelopmentPage(office.hr, plan)).activities.map(({edit}: {edit: string}) => edit)
  await postWithCurrentVersion(t, office.official.client, first, activity)
  await agree(t, office.head.client, plan)
  await agree(t, office.official.client, plan)
  return {...office, plan, first, second}
}

test('a competency gap is hidden until the appraisal result is released; then it is counted and can start one individual plan', async (t) => {
  const {hr, head, official, colleague, form, begin, tell} = await setUpOfficeWithReviewedAppraisal(t)
  t.deepEqual((await readDevelopmentPage(hr, developmentRootPath)).needs.rows, [])
  for (const client of [official.client, head.client]) {
    t.is((await client.post(begin)).status, 404)
    t.notRegex((await client.get(form)).text, /เริ่มจัดทำแผนพัฒนา/)
  }
  await tell()
  const counted = (await readDevelopmentPage(hr, developmentRootPath)).needs.rows.map(({need, people}: never) => [
    need,
    people,
  ])
  t.deepEqual(Object.fromEntries(counted), {[teamworkCompetency]: 1, การใช้ตารางคำนวณ: 1})
  t.is((await readDevelopmentPage(colleague.client, developmentRootPath)).needs, null)
  t.is((await colleague.client.post(begin)).status, 404)
  const plan = await postAcceptedForm(t, head.client, begin)
  t.is(await postAcceptedForm(t, official.client, begin), plan)
  const {activities, agree} = await readDevelopmentPage(official.client, plan)
  t.deepEqual(
    activities.map(({need, way}: never) => [need, way]),
    [
      [teamworkCompetency, null],
      ['การใช้ตารางคำนวณ', 'เรียนออนไลน์ (พฤษภาคม)'],
    ],
  )
  t.is(agree, null)
  t.is((await official.client.post(`${plan}/agreement`, {version: '2'})).status, 409)
  await postAcceptedForm(t, hr, `${developmentRootPath}/edit`, {
    aims: 'พัฒนาทีม',
    budget: '29,999',
    staffBudget: '1,000,000',
  })
  const paper = (await colleague.client.get(`${developmentRootPath}/plan/print`)).text
  t.regex(paper, /<p>สำนักงานจังหวัด<\/p>\s*<p>ข้อมูล ณ/)
  t.regex(paper, /ร้อยละ 2\.99 ของงบบุคลากร/)
  t.notRegex(paper, /การทำงานเป็นทีม|ตารางคำนวณ/)
})

test('an individual plan is visible to its official, their superiors and HR, and moves with the official to a new superior', async (t) => {
  const {deps, plan, id, hr, governor, head, official, colleague, otherHead, clerk, admin} = await agreedPlan(t)
  const opens = async (...clients: Client[]) => {
    const answers = clients.flatMap((client) => [client.get(plan), client.get(`${plan}/print`)])
    return [...new Set((await Promise.all(answers)).map(({status}) => status))]
  }
  t.deepEqual(await opens(official.client, head.client, governor, hr), [200])
  t.deepEqual(await opens(colleague.client, otherHead.client, clerk, admin), [404])
  t.deepEqual((await readDevelopmentPage(colleague.client, `${developmentRootPath}/plans`)).items, [])
  t.is((await governor.get(`${plan}/activities/new`)).status, 403)
  const {signers} = await readDevelopmentPage(hr, `${plan}/print`)
  await moveOfficialToUnit(deps, official.id, id(cultureOfficeName), '2027-04-05')
  await scheduleJob(deps.db, {kind: syncSuperiorsJob})
  await runJobsOrFail(t, deps)
  t.deepEqual([await opens(head.client), await opens(otherHead.client)], [[404], [200]])
  t.deepEqual((await readDevelopmentPage(hr, `${plan}/print`)).signers, signers, 'who agreed stays on the paper')
})

test('changing a plan requires both parties to agree again, and agreeing to a stale version gets a conflict', async (t) => {
  const {plan, first, head, official, hr} = await agreedPlan(t)
  await postWithCurrentVersion(t, official.client, first, {...activity, way: 'ดูงานต่างประเทศ'})
  await agree(t, official.client, plan)
  t.regex((await head.client.get('/')).text, /เห็นชอบแผนพัฒนารายบุคคล/)
  const {version, status} = await readDevelopmentPage(head.client, plan)
  t.is(status.label, 'รออีกฝ่ายเห็นชอบ')
  await postWithCurrentVersion(t, official.client, first, activity)
  t.is((await head.client.post(`${plan}/agreement`, {version: String(version)})).status, 409)
  t.is((await hr.post(`${plan}/agreement`, {version: String(version + 1)})).status, 403)
  const wrong = await official.client.post(first, {
    startsOn: '1/10/2570',
    endsOn: '1/5/2570',
    version: `${version + 1}`,
  })
  const fields = [...wrong.text.matchAll(/href="#f-(\w+)"/g)].map(([, name]) => name)
  t.deepEqual(fields, ['need', 'way', 'startsOn', 'endsOn'])
  await postWithCurrentVersion(t, hr, `${plan}/paper`, {signedOn: '4/4/2570'})
  t.regex((await head.client.get('/recorded-later/mine')).text, /ลงนามแผนพัฒนารายบุคคล/)
  t.is((await readDevelopmentPage(hr, plan)).status.label, 'ตกลงแล้ว')
})

test('the superior marks an activity as done or moves it to next year, and development days are counted', async (t) => {
  const {deps, id: unit, plan, first, second, head, otherHead, official, hr} = await agreedPlan(t)
  t.regex((await head.client.get('/')).text, /ติดตามผลแผนพัฒนารายบุคคล/)
  const path = await postAcceptedForm(t, hr, `${developmentRootPath}/courses/new`, courseInput())
  const offered = (await hr.get(`${path}/participants`)).text
  t.true(offered.includes(`value="${official.id}"`))
  await postAcceptedForm(t, hr, `${path}/participants`, {planned: official.id})
  const [{id}] = (await readDevelopmentPage(hr, path)).rows
  await postWithCurrentVersion(t, hr, `${path}/results`, {cost: '0', [`result-${id}`]: 'passed'})
  await postWithCurrentVersion(t, official.client, `${first}/follow-up`, {progress: 'running', result: 'ประชุมแล้ว'})
  const done = {progress: 'done', result: 'ทำได้ดี', hours: '48'}
  const version = String((await readDevelopmentPage(hr, plan)).version)
  t.is((await official.client.post(`${first}/follow-up`, {...done, version})).status, 403)
  await postWithCurrentVersion(t, head.client, `${first}/follow-up`, {...done, hours: '47'})
  t.is((await readDevelopmentPage(hr, developmentRootPath)).tiles[3].value, '0')
  await postWithCurrentVersion(t, head.client, `${first}/follow-up`, done)
  t.is((await readDevelopmentPage(hr, developmentRootPath)).tiles[3].value, '1')
  await postWithCurrentVersion(t, head.client, `${second}/follow-up`, {progress: 'moved', result: 'ติดงานเร่งด่วน'})
  t.is((await readDevelopmentPage(hr, plan)).status.label, 'ติดตามผลครบแล้ว')
  const next = await readDevelopmentPage(
    official.client,
    (await readDevelopmentPage(official.client, `${developmentRootPath}/plans?year=2571`)).links[0].href,
  )
  t.like(next, {status: {label: 'ร่าง'}, activities: [{need: 'การใช้ตารางคำนวณ', under: '1 ต.ค. 2570 – 30 ก.ย. 2571'}]})
  await moveOfficialToUnit(deps, official.id, unit(cultureOfficeName), '2027-04-05')
  await scheduleJob(deps.db, {kind: syncSuperiorsJob})
  await runJobsOrFail(t, deps)
  const statuses = [(await head.client.get(plan)).status, (await otherHead.client.get(plan)).status]
  t.deepEqual(statuses, [404, 200], 'a plan that is done goes with him too while its year runs')
})

test('concurrent requests to create the same individual or annual plan create one, and the others get a conflict', async (t) => {
  const {hr, head, official, begin, tell} = await setUpOfficeWithReviewedAppraisal(t)
  await tell()
  const begun = await Promise.all([head.client, official.client, hr].map((client) => client.post(begin)))
  for (const {status} of begun) t.true([303, 409].includes(status), String(status))
  t.is((await readDevelopmentPage(hr, `${developmentRootPath}/plans`)).items.length, 1)
  const aims = await Promise.all(
    ['ก', 'ข', 'ค'].map((aims) => hr.post(`${developmentRootPath}/edit`, {aims, budget: '1'})),
  )
  t.deepEqual(aims.map(({status}) => status).sort(), [303, 409, 409])
})

test('an HR officer can neither record the signatures on their own plan nor settle its activities', async (t) => {
  const {deps, id, colleague} = await setUpAppraisalOffice(t)
  const {caller} = await createTestPerson(deps, {
    roles: ['hr-officer'],
    unitId: id(provinceName),
    officialId: await insertTestOfficial(deps, id(treasuryOfficeName)),
  })
  const may = (officialId: string | null) =>
    (['transcribe', 'settle'] as const).map((action) =>
      can(caller.ability, action, individualPlanSubject, {unitId: id(treasuryOfficeName), officialId}),
    )
  t.deepEqual(may(colleague.id), [true, true])
  t.deepEqual(may(caller.actor.officialId), [false, false])
})

test('an official can remove an activity from their own development plan', async (t) => {
  const {official, plan, first, second} = await agreedPlan(t)
  const {version} = await readDevelopmentPage(official.client, plan)
  await postAcceptedForm(t, official.client, `${second.replace(/\/edit$/, '')}/removal`, {version: String(version)})
  t.deepEqual(
    (await readDevelopmentPage(official.client, plan)).activities.map(({edit}: {edit: string}) => edit),
    [first],
  )
})
