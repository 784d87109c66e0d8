import test from 'ava'
import type {Deps} from '#core'
import {probationEvaluationPath, probationRuleId} from '#modules/personnel/probation/probation.ts'
import {serve} from '../../../support/app.ts'
import {postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {setUpOfficeWithPersonnelFile} from '../../../support/modules/personnel/probation.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'
import {checkAndListRuleResults, setToday} from '../../../sweeps/duties/scenarios.ts'

const overdue = {onProbationSince: '2026-06-01', probationEvaluations: '1'}
const leaving = {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '2027-01-15'}
const states = async (deps: Deps, rule = probationRuleId) =>
  (await checkAndListRuleResults({deps}, rule, {full: true})).map(({state}) => state)

test('a late probation evaluation remains a breach after the official passes probation or leaves, until its date is corrected', async (t) => {
  const {deps, evaluate, pass, change} = await setUpOfficeWithPersonnelFile(t, overdue)
  await evaluate('2026-12-02')
  t.deepEqual(await states(deps), ['late', 'due'])
  await pass('2027-01-15')
  t.deepEqual(await states(deps), ['late', 'met'])
  await change(leaving)
  t.deepEqual(await states(deps), ['late', 'met'])
  await evaluate('2026-12-01', {evaluation: '2026-06-01/2', reason: 'พิมพ์ผิด'})
  t.deepEqual(await states(deps), [])
})

test('after the last probation evaluation, HR has a task to draft the result order until that order exists', async (t) => {
  const {deps, id, pass} = await setUpOfficeWithPersonnelFile(t, {
    onProbationSince: '2026-07-20',
    probationEvaluations: '1',
  })
  const {id: unitId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('parentId', 'is', null)
    .executeTakeFirstOrThrow()
  const hr = (await serve(t, deps, {countsTasks: true})).as(
    (await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie,
  )
  const offer = /ร่างคำสั่งผลการทดลองปฏิบัติหน้าที่ราชการ/
  t.notRegex((await hr.get('/')).text, offer)
  await createFormSubmitterForLink(t, hr, probationEvaluationPath(id)).send({evaluatedOn: '2027-01-15'})
  const {text} = await hr.as(`${hr.cookie}; mukda_saved=yes`).get(`/personnel/officials/${id}`)
  t.regex(text, /class="offered-step" href="\/personnel\/officials\/probations\?tab/)
  t.regex((await hr.get('/')).text, offer)
  await pass('2027-01-15')
  t.notRegex((await hr.get('/')).text, offer)
})

test('a dated evaluation is checked against the corrected probation start, and survives clearing the probation fields', async (t) => {
  const {deps, evaluate, change} = await setUpOfficeWithPersonnelFile(t, overdue)
  await evaluate('2026-12-20')
  await change({onProbationSince: '2026-06-10'})
  await change({onProbationSince: '', probationEvaluations: ''})
  t.like(await checkAndListRuleResults({deps}, probationRuleId), [{state: 'late', dueOn: '2026-12-10'}])
})

test('whether an undated evaluation entered after the deadline was on time stays undecided until its date is supplied', async (t) => {
  const {deps, owner} = await setUpOfficeWithPersonnelFile(t, {...overdue, probationEvaluations: '2'})
  const result = (await checkAndListRuleResults({deps}, probationRuleId)).find(({state}) => state === 'undecided')
  const {mend} = (await owner.getJson(`/compliance/results/${result?.id}`)).json()
  t.deepEqual(await listHtmlValidationErrors((await owner.get(mend.href)).text), [])
  await createFormSubmitterForLink(t, owner, mend.href).send({evaluatedOn: '2026-12-01'})
  t.deepEqual(await states(deps), ['met', 'due'])
})

test('an undated evaluation entered before the deadline is treated as on time, even if the personnel file changes afterwards', async (t) => {
  const {deps, pass} = await setUpOfficeWithPersonnelFile(t, {
    onProbationSince: '2026-07-15',
    probationEvaluations: '2',
  })
  setToday(deps, '2027-02-01')
  await pass('2027-02-01')
  t.deepEqual(await states(deps), ['met', 'met'])
})

test('an official’s leaving the service keeps existing probation and absence breaches, and causes no new ones', async (t) => {
  for (const [onProbationSince, absentSince, expected] of [
    ['2026-06-01', '2026-12-01', ['past']],
    ['2026-08-01', '2027-01-10', []],
  ] as const) {
    const {deps} = await setUpOfficeWithPersonnelFile(t, {
      onProbationSince,
      absentSince,
      absenceExcused: 'no',
      noDisciplinaryCase: 'yes',
      ...leaving,
    })
    setToday(deps, '2027-12-01')
    t.deepEqual(await states(deps), [...expected])
    t.deepEqual(await states(deps, 'civil-service/absence-over-15-days'), [...expected])
  }
})

test('invalid evaluation dates and corrections without a reason are rejected, and removing an evaluation makes it outstanding again', async (t) => {
  const {deps, owner, id, as, evaluate} = await setUpOfficeWithPersonnelFile(t, overdue)
  await evaluate('2026-12-01')
  const version = String((await owner.getJson(probationEvaluationPath(id))).json().form.version)
  for (const [number, evaluatedOn, field] of [
    [1, '2026-05-31', 'evaluatedOn'],
    [1, '2026-12-02', 'evaluatedOn'],
    [3, '2027-01-16', 'evaluatedOn'],
    [3, '', 'evaluatedOn'],
    [4, '2027-01-10', 'evaluation'],
    [2, '2026-11-30', 'reason'],
  ] as const) {
    const {text} = await owner.post(probationEvaluationPath(id), {
      evaluation: `2026-06-01/${number}`,
      evaluatedOn,
      version,
    })
    t.true(text.includes(`href="#f-${field}"`), `${number} ${evaluatedOn}`)
  }
  t.is((await (await as({roles: ['unit-head']})).get(probationEvaluationPath(id))).status, 403)
  await evaluate('', {evaluation: '2026-06-01/2', remove: 'yes', reason: 'ผิดคน'})
  t.deepEqual(await states(deps), ['open'])
})

test('the start of a probation cannot be corrected to a day after its evaluation', async (t) => {
  const {owner, id, evaluate, change} = await setUpOfficeWithPersonnelFile(t, overdue)
  await evaluate('2026-12-02')
  const {status, text} = await postOfficialCorrection(owner, id, {onProbationSince: '2026-12-03'})
  t.is(status, 422)
  t.regex(text, /วันที่ประเมินครั้งที่ 2 ต้องอยู่ระหว่าง/)
  await change({onProbationSince: '2026-12-02'})
})
