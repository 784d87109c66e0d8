import test from 'ava'
import {courseInput, developmentRootPath} from '../../support/modules/development/development.ts'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {submitWithReason} from '../../support/pages/retype.ts'

test('the annual development plan counts as done on its approval date', async (t) => {
  const {deps, hr, year} = await setUpYearlyDutiesOffice(t)
  await year('development')
  t.is(await submitWithReason(hr, `${developmentRootPath}/courses/new`, courseInput()), 303)
  t.is(
    await submitWithReason(hr, `${developmentRootPath}/edit`, {aims: 'พัฒนา', budget: '1', approvedOn: '9/10/2570'}),
    422,
  )
  t.is(
    await submitWithReason(hr, `${developmentRootPath}/edit`, {aims: 'พัฒนา', budget: '1', approvedOn: '9/10/2569'}),
    303,
  )
  t.deepEqual(await deps.db.selectFrom('dutyItem').select('doneOn').where('state', '=', 'done').execute(), [
    {doneOn: '2026-10-09'},
  ])
})

test('HR records an individual plan signed on paper, and can undo its signature date and an activity’s move to the next year', async (t) => {
  const {deps, hr, official, page} = await setUpPersonnelOrderOffice(t)
  const plan =
    (await hr.post(`${developmentRootPath}/plans/new`, {names: `${official.firstName} ${official.surname}`}))
      .location ?? ''
  t.is(await submitWithReason(hr, `${plan}/activities/new`, {need: 'ทีม', way: 'ฝึก'}), 303)
  t.is(await submitWithReason(hr, `${plan}/withdrawal`), 409)
  t.is(await submitWithReason(hr, `${plan}/paper`, {signedOn: '25/10/2569'}), 303)
  const [{follow}] = (await page(plan)).activities
  t.is(await submitWithReason(hr, follow, {progress: 'moved', result: 'เลื่อน'}), 303)
  t.is(await submitWithReason(hr, follow, {progress: 'done'}), 303)
  const [next] = (await page(`${developmentRootPath}/plans?year=2571`)).items
  t.is(await submitWithReason(hr, (await page(next.href)).withdrawal), 409, 'its trail holds the activity')
  t.is(await submitWithReason(hr, `${plan}/withdrawal`), 303)
  t.is(await submitWithReason(hr, `${plan}/paper`, {signedOn: '15/10/2569'}), 303)
  t.like(await deps.db.selectFrom('individualPlan').selectAll().executeTakeFirstOrThrow(), {
    state: 'done',
    superiorAgreedOn: '2026-10-15',
  })
})

test('reopening a course undoes its cancellation or results, including the entries in personnel files', async (t) => {
  const {deps, hr, as, official} = await setUpPersonnelOrderOffice(t)
  const at = (
    await hr.post(`${developmentRootPath}/courses/new`, courseInput({startsOn: '4/1/2570', endsOn: '5/1/2570'}))
  ).location
  t.is(await submitWithReason(hr, `${at}/reopening`), 409)
  t.is(await submitWithReason(hr, `${at}/cancellation`), 303)
  t.is(await submitWithReason(hr, `${at}/reopening`), 303)
  t.is(await submitWithReason(hr, `${at}/participants`, {names: `${official.firstName} ${official.surname}`}), 303)
  t.is(await submitWithReason(hr, `${at}/results`, {cost: '1'}), 303)
  t.is(await submitWithReason(await as({roles: ['hr-officer'], officialId: official.id}), `${at}/reopening`), 403)
  t.is(await submitWithReason(hr, `${at}/reopening`), 303)
  t.like(await deps.db.selectFrom('officialEntry').select('removed').where('kind', '=', 'training').execute(), [
    {removed: 1},
  ])
})

test('a nomination’s gazette announcement and letter can be undone, which removes the decoration from the personnel file', async (t) => {
  const {deps, hr, official} = await setUpPersonnelOrderOffice(t)
  const send = async (view: string, fields = {}) =>
    (await hr.post(`/duties/decorations?view=${view}`, {ids: `${official.id}-order`, ...fields})).status
  await send('reach')
  await send('proposed', {letter: 'มห 1', sentOn: '5/1/2570'})
  await send('sent', {gazette: 'เล่ม 1', grantedOn: '10/1/2570'})
  t.is(await send('announced'), 422)
  t.is(await send('announced', {reason: 'ผิดคน'}), 303)
  t.is(await send('sent', {step: 'back', reason: 'ผิดคน'}), 303)
  t.like(await deps.db.selectFrom('decorationProposal').selectAll().executeTakeFirstOrThrow(), {
    state: 'proposed',
    letter: null,
    gazette: null,
  })
  t.like(await deps.db.selectFrom('officialEntry').select('removed').where('kind', '=', 'decoration').execute(), [
    {removed: 1},
  ])
})
