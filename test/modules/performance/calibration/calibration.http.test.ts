import test from 'ava'
import {newId} from '#lib'
import {readSheets} from '#lib/sheets'
import {runJobs} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import {countQueries} from '../../../support/databases/queries.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  scoreAndReviewAppraisal,
  setUpAppraisalScreeningCommittee,
} from '../../../support/modules/integrity/screening.ts'
import {
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  runJobsOrFail,
  setUpAppraisalOffice,
} from '../../../support/modules/performance/appraisals.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

const idOf = (address: string) => address.split('/').at(-1) ?? ''

test('HR sees each office’s overdue appraisal steps and can remind the people responsible', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, head, official, clerk} = office
  const round = await openTestAppraisalRound(t, office)
  await deps.db.updateTable('appraisalRound').set({state: 'open'}).where('startsOn', '=', '2027-04-01').execute()
  const page = (await hr.getJson('/appraisal/progress')).json()
  t.regex(page.lead, /รอบที่ 1/, 'the round whose results are awaited, not the one that has just begun')
  const [agree] = page.tiles
  t.is(agree.value, '4')
  t.regex(agree.note, /เกินกำหนดแล้ว/)
  t.deepEqual(
    page.items.map(({total, steps}: {total: number; steps: {count: number}[]}) => [total, steps[0]?.count]),
    [
      [3, 3],
      [1, 1],
    ],
  )
  t.deepEqual(
    (await clerk.getJson('/appraisal/progress')).json().items.map(({total}: {total: number}) => total),
    [3],
    'of his own agency alone',
  )
  const waiting = (await hr.getJson(page.items[0].steps[0].href)).json()
  t.is(waiting.items.length, 3)
  const {summary} = (await clerk.getJson('/appraisal/waiting?countBy=step')).json()
  t.like(summary.lines, [{key: 'agree', count: 3}], 'all rounds and steps, of his own agency alone')
  t.true(waiting.items.some(({waitsFor}: {waitsFor: string}) => waitsFor.endsWith('สมศรี บัญชีดี')))

  t.notRegex((await head.client.get('/')).text, /ตามที่ฝ่ายบุคคลแจ้งเตือน/)
  t.is((await clerk.post(`${round}/reminders/agree`)).status, 403)
  t.is((await hr.post(`${round}/reminders/acknowledge`)).status, 409)
  t.is((await hr.post(`${round}/reminders/tell`)).status, 404)
  await postAcceptedForm(t, hr, `${round}/reminders/agree`)
  t.regex((await head.client.get('/')).text, /ตามที่ฝ่ายบุคคลแจ้งเตือน/)
  t.notRegex((await official.client.get('/')).text, /ตามที่ฝ่ายบุคคลแจ้งเตือน/)
  t.regex((await hr.get('/appraisal/progress')).text, /เตือนครั้งล่าสุด/)
})

test('a result that the screening committee disputes is released only after the dispute is decided', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, head, official, colleague, governor} = office
  const round = await openTestAppraisalRound(t, office)
  const {committeeId, meetingId, secretary, member, name} = await setUpAppraisalScreeningCommittee(t, office)
  const path = await scoreAndReviewAppraisal(t, office, official.id, '4')
  await scoreAndReviewAppraisal(t, office, colleague.id, '5')
  const query = `?round=${idOf(round)}`
  t.is((await member.get(`/appraisal/scores${query}`)).status, 404, 'before the round was given to it')
  t.like((await member.getJson('/appraisal/scores?countBy=grade')).json(), {items: [], summary: null, notes: []})
  t.is((await member.get('/appraisal/scores/export.xlsx')).status, 403)
  await postAcceptedForm(t, hr, `${round}/screening`, {committeeId, version: '0'})
  t.regex((await hr.get(`/appraisal/calibration${query}`)).text, new RegExp(name))

  const {items} = (await member.getJson(`/appraisal/scores${query}`)).json()
  t.deepEqual(
    items.map(({score, grade}: {score: number; grade: string}) => [score, grade]),
    [
      [100, 'ดีเด่น'],
      [80, 'ดีมาก'],
    ],
  )
  const opinions = `${round}/opinions`
  const about = {meetingId, form: idOf(path)}
  t.is((await member.post(opinions, {...about, agrees: 'yes'})).status, 403)
  t.is((await secretary.post(opinions, {...about, agrees: 'no'})).status, 422, 'who differs says why')
  await postAcceptedForm(t, secretary, opinions, {...about, agrees: 'no', opinion: 'ผลงานโครงการเร่งด่วนควรได้มากกว่านี้'})
  t.is((await secretary.post(opinions, {...about, agrees: 'yes'})).status, 409, 'said once in a meeting')

  await postAcceptedForm(t, hr, `${round}/results`)
  t.is((await loadOfficialAppraisal(deps, official.id)).form.state, 'reviewed')
  t.is((await loadOfficialAppraisal(deps, colleague.id)).form.state, 'told')

  const {screening} = (await hr.getJson(`/appraisal/calibration${query}`)).json()
  const answer = screening.opinions[0].answer
  const decided = {answer: 'reconsidered', answeredOn: '5/4/2570', answerReason: 'ผู้ว่าราชการจังหวัดให้ทบทวน'}
  await postWithCurrentVersion(t, hr, answer, decided)
  const {form, share} = await loadOfficialAppraisal(deps, official.id)
  t.like(form, {state: 'under-way', score: null, grade: null})
  const sent = (await head.client.getJson(`${share()}/scores`)).json().form
  const again = Object.fromEntries(sent.list.map((field: {name: string; value: string}) => [field.name, field.value]))
  t.is(again.result1, '4', 'what was given stays to be looked at again')
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, {...again, result1: '5', finished: 'yes'})
  await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'yes'})
  await postAcceptedForm(t, hr, `${round}/results`)
  t.like((await loadOfficialAppraisal(deps, official.id)).form, {state: 'told', score: 8840})
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('released results appear in personnel files, and the names with top ratings are published to everyone', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {hr, official, colleague, otherHead, head} = office
  const round = await openTestAppraisalRound(t, office)
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  await scoreAndReviewAppraisal(t, office, colleague.id, '3')
  const honours = `/appraisal/honours?round=${idOf(round)}`
  t.is((await hr.get(`${round}/honours`)).status, 409, 'before anybody is told')
  await postAcceptedForm(t, hr, `${round}/results`)
  const file = (await official.client.getJson(`/personnel/officials/${official.id}/entries/appraisal`)).json()
  t.like(file.items[0], {from: '2027-03-31', what: 'ข้าราชการ รอบที่ 1 ปีงบประมาณ พ.ศ. 2570'})
  t.regex(file.items[0].beside, /ดีมาก.*80\.00/)

  t.deepEqual((await otherHead.client.getJson(honours)).json().items, [])
  t.is((await head.client.post(`${round}/honours`, {publishedOn: '5/4/2570', number: '1/2570'})).status, 403)
  const wrong = await hr.post(`${round}/honours`, {publishedOn: '6/4/2570', number: '', version: '0'})
  t.is(wrong.status, 422)
  t.is((wrong.text.match(/class="field-error/g) ?? []).length, 1)
  const published = {publishedOn: '5/4/2570', number: '21/2570', version: '0'}
  await postAcceptedForm(t, hr, `${round}/honours`, published)
  const seen = (await otherHead.client.getJson(`${honours}&grade=ดีมาก`)).json()
  t.deepEqual(
    seen.items.map(({name}: {name: string}) => name.replace(/^(นาย|นางสาว|นาง)/, '')),
    ['วีระ ขยันยิ่ง'],
  )
  t.regex((await otherHead.client.get(`${round}/honours/print`)).text, /วีระ ขยันยิ่ง.*ยังไม่ได้รับแจ้งผลการประเมิน \d+ คน/s)
  t.notRegex((await otherHead.client.get(`${round}/honours/print`)).text, /มานะ อดทน/)
})

test('the list of top-rated officials is published without pay rise percentages, but percentages that an earlier release stored are shown and can be removed', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {hr, official} = office
  const round = await openTestAppraisalRound(t, office)
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  await postAcceptedForm(t, hr, `${round}/results`)
  const form = `${round}/honours`
  const percents = async () => (await hr.getJson(`/appraisal/honours?round=${idOf(round)}`)).json().percents
  t.notRegex((await hr.get(form)).text, /name="percent/)
  const published = {publishedOn: '5/4/2570', number: '21/2570'}
  await postAcceptedForm(t, hr, form, {...published, version: '0'})
  t.deepEqual(await percents(), [])
  const stored = [
    {grade: 'ดีเด่น', percent: 350},
    {grade: 'ดีมาก', percent: 300},
  ]
  await office.deps.db
    .updateTable('appraisalHonours')
    .set({percents: JSON.stringify(stored)})
    .execute()
  t.like(await percents(), [{value: 'ร้อยละ 3.5'}, {value: 'ร้อยละ 3'}])
  t.regex((await hr.get(form)).text, /name="percent0"[^>]*value="3.5"/)
  await postAcceptedForm(t, hr, form, {...published, percent0: '', percent1: '', version: '1'})
  t.deepEqual(await percents(), [])
})

test('a round’s overview pages enforce permissions, are valid HTML and run a constant number of queries', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, governor, admin, official, head, clerk, somebody} = office
  const round = await openTestAppraisalRound(t, office)
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  const query = `round=${idOf(round)}`
  const pages = ['progress', 'waiting', 'calibration', 'calibration?by=assessor', 'scores', 'honours'].map(
    (page) => `/appraisal/${page}${page.includes('?') ? '&' : '?'}${query}`,
  )
  const queries = countQueries(deps)
  const costs = async () => {
    const found: number[] = []
    for (const page of pages) {
      await deps.db
        .updateTable('appraisal')
        .set(({ref}) => ({version: ref('version')}))
        .execute()
      queries.reset()
      t.is((await hr.get(page)).status, 200, page)
      found.push(queries.count())
    }
    return found
  }
  await costs()
  const before = await costs()
  for (let at = 0; at < 5; at++) await somebody('สำนักงานคลังจังหวัดมุกดาหาร', {firstName: `คน${at}`})
  await postAcceptedForm(t, hr, `${round}/forms`)
  await runJobsOrFail(t, deps)
  await costs()
  t.deepEqual(await costs(), before)
  for (const page of pages)
    for (const lang of ['th', 'en'])
      t.deepEqual(await listHtmlValidationErrors((await hr.get(`${page}&lang=${lang}`)).text), [], page)
  const may = async (client: typeof hr) => {
    const found = []
    for (const page of pages) found.push((await client.get(page)).status === 200)
    return found
  }
  t.deepEqual(await may(governor), [false, false, true, true, true, true])
  t.deepEqual(await may(clerk), [true, true, false, false, false, true])
  t.deepEqual(await may(official.client), [false, false, false, false, false, true])
  t.deepEqual(await may(head.client), [false, false, false, false, false, true])
  t.deepEqual(await may(admin), Array(6).fill(false))
  const sheet = await hr.get(`/appraisal/scores/export.xlsx?${query}`)
  t.is(sheet.status, 200)
  const file = await fetch(`${hr.url}/appraisal/scores/export.xlsx?${query}`, {headers: {cookie: hr.cookie ?? ''}})
  t.like(await readSheets(await file.bytes()), [{name: 'ต.ค. 2569 - มี.ค. 2570'}])
  t.is((await hr.get(`/appraisal/waiting/export.xlsx?${query}`)).status, 200)
  t.is((await hr.get(`/appraisal/calibration/export.xlsx?${query}&by=assessor`)).status, 200)
  t.is((await clerk.get(`/appraisal/scores/export.xlsx?${query}`)).status, 404)
})

test('the progress page defaults to the province’s round, even if an agency opened a round later', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {db} = office.deps
  const id = idOf(await openTestAppraisalRound(t, office))
  const round = await db.selectFrom('appraisalRound').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  const {unitId} = await db.selectFrom('appraisal').select('unitId').executeTakeFirstOrThrow()
  await db
    .insertInto('appraisalRound')
    .values({...round, id: newId(), unitId})
    .execute()
  t.is((await office.hr.getJson('/appraisal/progress')).json().tiles[0].value, '4')
})

test('the announcement of top ratings cannot use a number issued to another document, and a number far ahead requires confirmation', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {hr, official} = office
  const round = await openTestAppraisalRound(t, office)
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  await postAcceptedForm(t, hr, `${round}/results`)
  await hr.postJson('/registers', {})
  const {items} = (await hr.getJson('/registers')).json()
  const register = items.find(({name}: {name: string}) => name === 'ประกาศจังหวัด')
  for (const takenOn of ['4/1/2570', '5/4/2570'])
    await postAcceptedForm(t, hr, `${register.href}/entries`, {label: 'ประกาศ', takenOn})
  const published = {publishedOn: '5/4/2570', percent0: '3.5', percent1: '3', version: '0'}
  const publish = (number: string) => hr.postJson(`${round}/honours`, {...published, number})
  t.deepEqual(Object.keys((await publish('1/2570')).json().error?.fields ?? {}), ['number'])
  const asked = await hr.post(`${round}/honours`, {...published, number: '3000/2570', confirmed: 'none'})
  t.regex(asked.text, /ห่างจากเลขล่าสุด/)
  t.is((await publish('2/2570')).status, 200)
})

test('each list of a round is exported by a job', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr} = office
  const list = `round=${idOf(await openTestAppraisalRound(t, office))}`
  for (const name of ['waiting', 'scores']) {
    const job = await postAcceptedForm(t, hr, `/appraisal/${name}/export`, {form: 'xlsx', list})
    await runJobs(deps)
    t.regex((await hr.get(job)).text, /href="\/files\//, name)
  }
})

test('an HR officer reads the committee’s reasons on their own appraisal only after the result is released', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, official} = office
  const round = await openTestAppraisalRound(t, office)
  const {committeeId, meetingId, secretary} = await setUpAppraisalScreeningCommittee(t, office)
  const officialId = await insertTestOfficial(deps, office.id('สำนักงานคลังจังหวัดมุกดาหาร'), {firstName: 'บุคคล'})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: office.id('จังหวัดมุกดาหาร'), officialId})
  const appraised = office.nobody.as(cookie)
  const form = idOf(await scoreAndReviewAppraisal(t, office, official.id, '4'))
  await deps.db.updateTable('appraisal').set({officialId}).where('id', '=', form).execute()
  await postAcceptedForm(t, hr, `${round}/screening`, {committeeId, version: '0'})
  const opinion = 'คะแนนแปดสิบสูงเกินไป'
  await postAcceptedForm(t, secretary, `${round}/opinions`, {meetingId, form, agrees: 'no', opinion})
  const page = `/appraisal/calibration?round=${idOf(round)}`
  const {answer} = (await hr.getJson(page)).json().screening.opinions[0]
  for (const address of [page, answer]) {
    t.true((await hr.get(address)).text.includes(opinion), address)
    t.false((await appraised.get(address)).text.includes(opinion), address)
  }
  await postWithCurrentVersion(t, hr, answer, {answer: 'kept', answeredOn: '5/4/2570', answerReason: 'ยืนยันคะแนนเดิม'})
  await postAcceptedForm(t, hr, `${round}/results`)
  t.true((await appraised.get(page)).text.includes(opinion))
})
