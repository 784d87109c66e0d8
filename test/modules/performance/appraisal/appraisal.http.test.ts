import test from 'ava'
import {verifyTrail} from '#services/seals'
import {extractErrorText, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  moveOfficialToUnit,
  openTestAppraisalRound,
  postWithCurrentVersion,
  runJobsOrFail,
  setUpAppraisalOffice,
  uniformLevelsInput,
} from '../../../support/modules/performance/appraisals.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {cellOf, type ListCell} from '../../../support/pages/list-rows.ts'
import {createTestPerson} from '../../../support/people.ts'

test('the round’s announcement form shows all its errors at once and keeps the input', async (t) => {
  const {hr, id} = await setUpAppraisalOffice(t)
  await postAcceptedForm(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id('จังหวัดมุกดาหาร')})
  const {items} = (await hr.getJson('/appraisal?year=2570')).json()
  t.is(items.length, 3)
  t.is((await hr.post('/appraisal/rounds', {fiscalYear: '2570', unitId: id('จังหวัดมุกดาหาร')})).status, 422)
  const edit = `${items[0].href}/edit`
  const {form} = (await hr.getJson(edit)).json()
  const values = Object.fromEntries(form.list.map((field: {name: string; value: string}) => [field.name, field.value]))
  const wrong = await hr.post(edit, {
    ...values,
    version: '1',
    resultsWeight: '69.99',
    behaviourWeight: '30',
    band1: '95',
    scoredBy: '1/1/2570',
    forAll: '',
  })
  t.is(wrong.status, 422)
  t.is((wrong.text.match(/class="field-error/g) ?? []).length, 5, extractErrorText(wrong.text))
  t.regex(wrong.text, /รวมได้ 99\.99/)
  t.regex(wrong.text, /value="69\.99"/)
  await postAcceptedForm(t, hr, edit, {
    ...values,
    version: '1',
    resultsWeight: '๘๐',
    behaviourWeight: '20',
    band0: '95.5',
  })
  const stale = await hr.post(edit, {...values, version: '1', resultsWeight: '75', behaviourWeight: '25'})
  t.is(stale.status, 409)
  t.regex(stale.text, /value="75"/)
  t.regex(stale.text, /80/)
  const page = (await hr.getJson(items[0].href)).json()
  t.is(page.bands[0].from, '95.5')
})

test('weights that total 99.99, scores above the scale and incomplete appraisal forms are rejected with field errors', async (t) => {
  const office = await setUpAppraisalOffice(t)
  await openTestAppraisalRound(t, office)
  const {head, official, deps} = office
  const {share} = await loadOfficialAppraisal(deps, official.id)
  const short = await head.client.post(`${share()}/indicators`, {
    ...appraisalIndicatorInput,
    weight1: '39.99',
    version: '1',
  })
  t.is(short.status, 422)
  t.regex(short.text, /รวมได้ 99\.99/)
  t.is((await head.client.post(`${share()}/scores`, {...uniformLevelsInput('4'), version: '1'})).status, 409)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  const over = await head.client.post(`${share()}/scores`, {
    ...uniformLevelsInput('4'),
    result1: '5.01',
    result2: '',
    version: '2',
  })
  t.is(over.status, 422)
  t.is((over.text.match(/class="field-error/g) ?? []).length, 2, extractErrorText(over.text))
  t.regex(over.text, /value="5\.01"/)
})

test('when two users score one appraisal at once, the second gets a conflict that shows both scores', async (t) => {
  const office = await setUpAppraisalOffice(t)
  await openTestAppraisalRound(t, office)
  const {head, official, deps} = office
  const {share} = await loadOfficialAppraisal(deps, official.id)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  const draft = {...uniformLevelsInput('3'), finished: '', version: '2'}
  const answers = await Promise.all(
    ['3.25', '4.75'].map((result1) => head.client.post(`${share()}/scores`, {...draft, result1})),
  )
  t.deepEqual(answers.map(({status}) => status).sort(), [303, 409])
  const [refused, typed] = answers[0]?.status === 409 ? [answers[0], '3.25'] : [answers[1], '4.75']
  const stands = typed === '3.25' ? '4.75' : '3.25'
  t.regex(refused?.text ?? '', new RegExp(`value="${typed}"`))
  t.regex(refused?.text ?? '', new RegExp(`เบิกจ่ายงบประมาณตามเป้าหมาย[^<]*${stands}`))
})

test('an official who moved mid-round is scored by both heads, weighted by days, and the former head sees only their own segment', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, head, otherHead, official, hr, id} = office
  await moveOfficialToUnit(deps, official.id, id('สำนักงานวัฒนธรรมจังหวัดมุกดาหาร'), '2027-01-01')
  await openTestAppraisalRound(t, office)
  const {address: path, share, shares, form} = await loadOfficialAppraisal(deps, official.id)
  t.deepEqual(
    shares.map(({days, assessorId, startsOn, endsOn}) => [assessorId, startsOn, endsOn, days]),
    [
      [head.id, '2026-10-01', '2026-12-31', 92],
      [otherHead.id, '2027-01-01', '2027-03-31', 90],
    ],
  )
  t.is(form.assessorId, otherHead.id)
  t.is((await head.client.get(path)).status, 404)
  t.is((await head.client.get(share(1))).status, 404)
  t.is((await head.client.get(share(0))).status, 200)
  for (const [at, {client}, level] of [
    [0, head, '5'],
    [1, otherHead, '3'],
  ] as const) {
    await postWithCurrentVersion(t, client, `${share(at)}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
    await postWithCurrentVersion(t, client, `${share(at)}/scores`, uniformLevelsInput(level))
  }
  // The weighted mean of a score of 100 for 92 days and 60 for 90 days.
  t.is((await loadOfficialAppraisal(deps, official.id)).form.score, Math.round(((100 * 92 + 60 * 90) / 182) * 100))
  t.regex((await hr.get(path)).text, /92 วัน/)
})

test('HR can name another appraiser, but not the official or someone whom the official appraises', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, head, official, colleague} = office
  await openTestAppraisalRound(t, office)
  const own = await loadOfficialAppraisal(deps, official.id)
  const assign = async (form: typeof own, assessor: string) => {
    const path = `${form.share()}/assessor`
    const version = String((await hr.getJson(path)).json().form.version)
    return hr.post(path, {assessor, reason: 'หัวหน้ากลุ่มงานเป็นผู้มอบหมายงาน', version})
  }
  t.regex((await assign(own, 'วีระ ขยันยิ่ง')).text, /ผู้ประเมินและผู้รับการประเมินต้องไม่เป็นบุคคลเดียวกัน/)
  t.regex((await assign(own, 'ไม่มี ผู้นี้')).text, /ไม่พบ “ไม่มี ผู้นี้”/)
  t.is((await assign(own, 'มานะ อดทน')).status, 303)
  t.is((await loadOfficialAppraisal(deps, official.id)).form.assessorId, colleague.id)
  t.is((await loadOfficialAppraisal(deps, official.id)).form.reviewerId, head.id)
  const circle = await assign(await loadOfficialAppraisal(deps, colleague.id), 'วีระ ขยันยิ่ง')
  t.is(circle.status, 422)
  t.regex(circle.text, /ลำดับผู้ประเมินวนกลับมาที่คนเดิม/)
})

test('a reviewer can approve a page of results at once, unless one was rescored after the page was loaded', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, governor, head, official, colleague} = office
  await openTestAppraisalRound(t, office)
  for (const {id} of [official, colleague]) {
    const {share} = await loadOfficialAppraisal(deps, id)
    await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
    await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('4'))
  }
  const seen = async () => (await governor.getJson('/appraisals/to-review')).json()
  const old = await seen()
  t.deepEqual(
    old.items.map(({score, grade}: {score: number; grade: string}) => `${score} ${grade}`),
    ['80 ดีมาก', '80 ดีมาก'],
  )
  const {share} = await loadOfficialAppraisal(deps, colleague.id)
  await postAcceptedForm(t, head.client, `${share()}/reopening`)
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('5'))
  t.is((await governor.post(old.agree.action)).status, 409)
  t.is((await loadOfficialAppraisal(deps, official.id)).form.state, 'scored', 'all or none')
  t.is((await head.client.post((await seen()).agree.action)).status, 403)
  await postAcceptedForm(t, governor, (await seen()).agree.action)
  for (const {id} of [official, colleague]) t.is((await loadOfficialAppraisal(deps, id)).form.state, 'reviewed')
})

test('a refusal to sign requires a witness, and the official’s grievance is hidden from the appraiser', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, governor, head, official} = office
  const round = await openTestAppraisalRound(t, office)
  const {address: path, share} = await loadOfficialAppraisal(deps, official.id)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  t.is((await head.client.get(`${path}/paper`)).status, 403)
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('2'))
  t.is((await hr.post(`${round}/results`)).status, 409)
  await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'yes'})
  await postAcceptedForm(t, hr, `${round}/results`)
  const refused = {signed: 'no', on: '5/4/2570'}
  const unseen = await head.client.post(`${path}/paper`, {...refused, version: '1'})
  t.is(unseen.status, 422)
  t.regex(unseen.text, /ระบุชื่อพยาน/)
  await postWithCurrentVersion(t, head.client, `${path}/paper`, {...refused, witness: 'นางสาวมาลี รักไทย'})
  const grievance = {reason: 'ไม่ได้นำงานที่ได้รับมอบหมายเพิ่มมาคิดคะแนน', filedWith: 'ผู้ว่าราชการจังหวัด', filedOn: '5/4/2570'}
  await postAcceptedForm(t, official.client, `${path}/grievances`, grievance)
  t.regex((await official.client.get(path)).text, /ไม่ได้นำงานที่ได้รับมอบหมาย/)
  t.notRegex((await head.client.get(path)).text, /ไม่ได้นำงานที่ได้รับมอบหมาย/)
  const {grievances} = (await hr.getJson(path)).json()
  await postWithCurrentVersion(t, hr, grievances[0].decide, {outcome: 'ยกคำร้อง', decidedOn: '5/4/2570'})
  t.regex((await official.client.get(path)).text, /ยกคำร้อง/)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('HR records who signed the printed form, for an official without an account', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, governor, head, official} = office
  const round = await openTestAppraisalRound(t, office)
  const {address: path, share} = await loadOfficialAppraisal(deps, official.id)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('4'))
  await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'yes'})
  await postAcceptedForm(t, hr, `${round}/results`)
  t.is((await official.client.get(`${path}/paper`)).status, 403)
  await postWithCurrentVersion(t, hr, `${path}/paper`, {signed: 'yes', on: '5/4/2570'})
  const {form} = await loadOfficialAppraisal(deps, official.id)
  t.like(form, {state: 'acknowledged', acknowledgedOn: '2027-04-05', refusalWitness: null})
  t.regex((await hr.get(path)).text, /บันทึกการลงนามรับทราบบนกระดาษ/)
})

test('HR records what superiors signed on paper, and the page shows who signed and who recorded it', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, head, official, colleague, clerk} = office
  const round = await openTestAppraisalRound(t, office)
  const {address: path, share} = await loadOfficialAppraisal(deps, official.id)
  t.is((await clerk.get(`${share()}/scores`)).status, 404)
  await postWithCurrentVersion(t, hr, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  const untied = office.nobody.as(
    (await createTestPerson(deps, {roles: ['hr-head'], unitId: office.id('จังหวัดมุกดาหาร'), name: 'วีระ ขยันยิ่ง'})).cookie,
  )
  t.is(
    (await untied.post(`${share()}/scores`, {...uniformLevelsInput('5'), version: '2'})).status,
    403,
    'it bears his name',
  )
  await postWithCurrentVersion(t, hr, `${share()}/scores`, uniformLevelsInput('3'))
  await postAcceptedForm(t, hr, `${share()}/reopening`)
  await postWithCurrentVersion(t, hr, `${share()}/scores`, uniformLevelsInput('4'))
  t.is((await head.client.get(`${path}/review/paper`)).status, 403)
  t.is((await official.client.get(`${path}/review/paper`)).status, 403)

  const onPaper = `${path}/review/paper`
  const version = String((await hr.getJson(onPaper)).json().form.version)
  for (const wrong of [{on: '6/4/2570'}, {on: '30/3/2570'}, {on: '5/4/2570', agrees: 'no'}])
    t.is((await hr.post(onPaper, {agrees: 'yes', ...wrong, version})).status, 422, JSON.stringify(wrong))
  await postWithCurrentVersion(t, hr, onPaper, {agrees: 'no', on: '2/4/2570', reason: 'ควรได้มากกว่านี้'})
  t.regex((await office.governor.get('/recorded-later/mine')).text, /ให้ความเห็นในแบบประเมิน/)
  const [review] = (await hr.getJson(path)).json().reviews
  t.like(review, {who: 'ผู้ว่าราชการจังหวัด', on: '2027-04-02', reason: 'ควรได้มากกว่านี้'})
  t.regex(review.note, /ลงนามบนกระดาษ บันทึกโดย/)
  t.regex((await hr.getJson(path)).json().shares[0].recorded, /ลงนามบนกระดาษ บันทึกโดย/)
  t.regex((await hr.get(path)).text, /บันทึกคะแนนจากแบบประเมินฉบับกระดาษ[\s\S]*บันทึกตัวชี้วัดที่ตกลงกันไว้เป็นเอกสาร/)
  t.regex((await hr.get(`${path}/print`)).text, /ผู้ว่าราชการจังหวัด มีความเห็นต่าง 2 เมษายน/)

  const other = await loadOfficialAppraisal(deps, colleague.id)
  await postWithCurrentVersion(t, head.client, `${other.share()}/indicators`, {
    ...appraisalIndicatorInput,
    agreed: 'yes',
  })
  await postWithCurrentVersion(t, head.client, `${other.share()}/scores`, uniformLevelsInput('4'))
  t.is(
    (await hr.post(`${other.share()}/reopening`)).status,
    403,
    'what the assessor scored himself is his to take back',
  )
  const {add: signed} = (await hr.getJson(`/appraisal/waiting?step=review&round=${round.split('/').at(-1)}`)).json()
  const {action, form} = (await hr.getJson(signed.href)).json()
  const [, who] = Object.values(form.fields) as {options: {value: string}[]}[]
  t.is(who?.options.length, 1)
  t.true((await hr.post(action, {on: '5/4/2570', forms: who?.options[0]?.value ?? ''})).status < 400)
  await postAcceptedForm(t, hr, `${round}/results`)
  for (const {id} of [official, colleague]) t.is((await loadOfficialAppraisal(deps, id)).form.state, 'told')
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('paper acknowledgements are recorded in bulk for the selected officials, and the others stay pending', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, governor, head, official, colleague} = office
  const round = await openTestAppraisalRound(t, office)
  for (const {id} of [official, colleague]) {
    const {address: path, share} = await loadOfficialAppraisal(deps, id)
    await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
    await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('4'))
    await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'yes'})
  }
  await postAcceptedForm(t, hr, `${round}/results`)
  await deps.db.updateTable('account').set({officialId: null}).where('officialId', '=', colleague.id).execute()
  const list = `/appraisal/waiting?step=acknowledge&round=${round.split('/').at(-1)}`
  const {add: signed, items} = (await hr.getJson(list)).json()
  t.deepEqual(
    items.map((item: {cells: ListCell[]}) => cellOf(item, 'waitsFor').lines.length).sort(),
    [0, 1],
    'one has no account',
  )
  const {action, form} = (await hr.getJson(signed.href)).json()
  const [, who] = Object.values(form.fields) as {options: {value: string}[]}[]
  t.is(who?.options.length, 2)
  const first = who?.options[0]?.value ?? ''
  const none = await hr.post(action, {on: '5/4/2570'})
  t.is(none.status, 422)
  t.is((await hr.post(action, {on: '5/4/2580', forms: first})).status, 422)
  t.true((await hr.post(action, {on: '5/4/2570', forms: first})).status < 400)
  t.is((await hr.post(action, {on: '5/4/2570', forms: first})).status, 409)
  const states = await Promise.all(
    [official, colleague].map(async ({id}) => (await loadOfficialAppraisal(deps, id)).form.state),
  )
  t.deepEqual(states.sort(), ['acknowledged', 'told'])
})

test('each user’s Today page shows their appraisal tasks, and every page is valid HTML', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, governor, head, official} = office
  const round = await openTestAppraisalRound(t, office)
  const {address: path, share} = await loadOfficialAppraisal(deps, official.id)
  t.regex((await head.client.get('/')).text, /ตกลงตัวชี้วัดกับผู้รับการประเมิน/)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  t.regex((await official.client.get('/')).text, /ประเมินตนเอง/)
  t.regex((await head.client.get('/')).text, /ให้คะแนนการประเมิน/)
  t.regex((await head.client.get('/appraisals/to-assess')).text, /รอท่านให้คะแนนภายในวันที่ 10 เม\.ย\. 2570/)
  const plan = {need: 'การวิเคราะห์ข้อมูล', way: 'อบรม', period: 'พ.ค. 2570'}
  await postAcceptedForm(t, official.client, `${path}/development`, {...plan, need: 'พิมพ์ผิด'})
  const needs = deps.db.selectFrom('appraisalDevelopment').select('id')
  await postAcceptedForm(
    t,
    official.client,
    `${path}/development/${(await needs.executeTakeFirstOrThrow()).id}/removal`,
  )
  t.deepEqual(await needs.execute(), [])
  await postAcceptedForm(t, official.client, `${path}/development`, plan)
  const pages: [typeof hr, string][] = [
    [hr, '/appraisal'],
    [official.client, '/appraisal'],
    [hr, '/appraisal/rounds/new'],
    [hr, round],
    [official.client, round],
    [hr, `${round}/print`],
    [hr, '/appraisal/assessors'],
    [hr, '/appraisal/assessors/new'],
    [hr, `${share()}/assessor`],
    [head.client, '/appraisals/to-assess'],
    [head.client, '/appraisals/to-assess?show=done'],
    [governor, '/appraisals/to-review'],
    [head.client, path],
    [head.client, `${path}/print`],
    [head.client, share()],
    [head.client, `${share()}/indicators`],
    [head.client, `${share()}/scores`],
    [official.client, `${share()}/self-assessment`],
    [official.client, `${path}/development/new`],
  ]
  for (const [client, path] of pages)
    for (const lang of ['th', 'en']) {
      const {status, text} = await client.get(`${path}${path.includes('?') ? '&' : '?'}lang=${lang}`)
      t.is(status, 200, path)
      t.deepEqual(await listHtmlValidationErrors(text), [], path)
    }
})

test('an official covered by two rounds for the same period gets only one appraisal, and an unused round can be removed', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, id, official} = office
  const round = await openTestAppraisalRound(t, office)
  await postAcceptedForm(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')})
  const own = await deps.db
    .selectFrom('appraisalRound')
    .selectAll()
    .where('unitId', '=', id('สำนักงานคลังจังหวัดมุกดาหาร'))
    .orderBy('id')
    .execute()
  const [second, unused] = own
  await deps.db
    .updateTable('appraisalRound')
    .set({state: 'announced'})
    .where('id', '=', second?.id ?? '')
    .execute()
  await postAcceptedForm(t, hr, `/appraisal/rounds/${second?.id}/forms`)
  await runJobsOrFail(t, deps)
  const forms = await deps.db.selectFrom('appraisal').select('roundId').where('officialId', '=', official.id).execute()
  t.deepEqual(forms, [{roundId: round.split('/').at(-1) ?? ''}])

  const path = `/appraisal/rounds/${unused?.id}`
  t.deepEqual(await listHtmlValidationErrors((await hr.get(path)).text), [])
  t.is((await hr.post(`${round}/removal`, {version: '0'})).status, 409, 'it is used')
  await postAcceptedForm(t, hr, `${path}/removal`, {version: String(unused?.version)})
  t.is((await hr.get(path)).status, 404)
})
