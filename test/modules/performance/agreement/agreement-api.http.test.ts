import test, {type ExecutionContext} from 'ava'
import {pluckIds} from '#lib'
import {postExpectingRedirect, readAgreementPage} from '../../../support/modules/performance/agreements.ts'
import {
  caseCountIndicatorInput,
  postResultsGrid,
  setUpAgreementResultsOffice,
} from '../../../support/modules/performance/period-results.ts'
import {answerAll, createApiClient} from '../../../support/services/tokens.ts'

/** Sets up a signed agreement with a percentage that has a formula, a count and a yes/no indicator. */
async function openReport(t: ExecutionContext) {
  const office = await setUpAgreementResultsOffice(t)
  const path = await office.measured()
  const report = await office.signedOnPaper(path)
  const program = await createApiClient(office.clerk.client)
  const [share, count, yesNo] = pluckIds((await program.get(path)).json().indicators)
  const write = (results: object[], more = {}) => program.postJson(`${report}/results?lang=en`, {results, ...more})
  async function save(...results: object[]) {
    const {status, text, json} = await write(results)
    t.is(status, 200, text)
    return json().indicators.map(({result}: {result: object}) => result)
  }
  return {...office, path, report, program, share, count, yesNo, write, save}
}

test('a program enters results, and an omitted indicator or field keeps its value', async (t) => {
  const {clerk, report, program, share, count, yesNo, save} = await openReport(t)
  const fraction = {value: 82.4, numerator: 206, denominator: 250, score: 3.48}
  t.like(await save({indicatorId: share, numerator: 206, denominator: 250, note: 'ตามระบบ'}), [fraction, null, null])
  t.like(await save({indicatorId: count, value: 22}, {indicatorId: yesNo, value: 0}), [
    {...fraction, note: 'ตามระบบ'},
    {value: 22, score: 3.4},
    {value: 0, score: 1},
  ])
  t.like(await save({indicatorId: share, numerator: 200}, {indicatorId: yesNo, note: 'ยังไม่เสร็จ'}), [
    {value: 80, denominator: 250, note: 'ตามระบบ'},
    {value: 22},
    {value: 0, note: 'ยังไม่เสร็จ'},
  ])
  t.like(await save({indicatorId: share, note: null}, {indicatorId: yesNo, value: 1}), [
    {value: 80, note: null},
    {value: 22},
    {value: 1},
  ])
  t.deepEqual(
    [(await program.get(report)).json().score, (await readAgreementPage(clerk, report)).score],
    [3.63, '3.63'],
  )
  t.like(await save({indicatorId: share, numerator: null, denominator: null}), [{value: 80, numerator: null}])
  t.like(await save({indicatorId: share, numerator: 206, denominator: 250}), [fraction])
  t.like(await save({indicatorId: share, value: null, note: 'ไม่มีข้อมูล'}), [{value: null, numerator: null, score: 1}])
})

test('wrong results are named by the request’s own fields, and nothing is saved', async (t) => {
  const {path, report, program, share, count, yesNo, write} = await openReport(t)
  const refused = async (...results: object[]) => Object.keys((await write(results)).json().error.fields).sort()
  t.deepEqual(
    await refused({indicatorId: count, value: 22}, {indicatorId: yesNo, value: 2}, {indicatorId: share, numerator: 5}),
    ['results.1.value', 'results.2.denominator'],
  )
  t.deepEqual(await refused({indicatorId: count, value: 22, numerator: 5}), ['results.0.numerator'])
  t.deepEqual(await refused({indicatorId: count, valu: 22}), ['results.0.valu'])
  const twice = {indicatorId: count, value: 22}
  t.deepEqual(await refused(twice, twice, {indicatorId: path.split('/')[2], value: 1}), [
    'results.1.indicatorId',
    'results.2.indicatorId',
  ])
  t.like((await program.get(report)).json().indicators, [{result: null}, {result: null}, {result: null}])
})

test('an unlikely result raises a question, and an outdated version or a submitted report is a conflict', async (t) => {
  const {head, report, program, share, count, yesNo, write, save, send} = await openReport(t)
  const {version} = (await program.get(report)).json()
  const unlikely = [{indicatorId: share, value: 824}]
  const asked = await write(unlikely, {version})
  t.deepEqual([asked.status, asked.json().error.questions.length], [409, 1])
  t.is((await write(unlikely, {version, answers: answerAll(asked)})).status, 200)
  t.is((await write([{indicatorId: count, value: 22}], {version})).status, 409)
  await save({indicatorId: count, value: 22}, {indicatorId: yesNo, value: 1})
  await send(head, report)
  t.is((await write([{indicatorId: count, value: 23}])).status, 409)
})

test('a reader who may not report gets results and texts only once the report is submitted', async (t) => {
  const {head, governor, staff, id, path, report, share, count, yesNo, save, step, send} = await openReport(t)
  await save({indicatorId: share, value: 80}, {indicatorId: count, value: 22}, {indicatorId: yesNo, value: 1})
  await step(head, report, 'edit', {achievements: 'ร่าง'})
  const reader = await createApiClient(governor.client)
  t.like((await reader.get(report)).json(), {
    score: null,
    achievements: null,
    version: null,
    indicators: [{result: null}],
  })
  t.like((await reader.get(path)).json(), {score: null, reports: [{score: null}], indicators: [{results: {length: 0}}]})
  t.is((await reader.postJson(`${report}/results`, {results: [{indicatorId: count, value: 23}]})).status, 403)
  await send(head, report)
  const sent = {state: 'sent', score: 3.63}
  t.like((await reader.get(report)).json(), {...sent, achievements: 'เป็นไปตามแผน', indicators: [{result: {value: 80}}]})
  t.like((await reader.get(path)).json(), {score: 3.63, reports: [sent], indicators: [{results: [{value: 80}]}]})
  const stranger = await staff('agency-hr-clerk', 'เจ้าหน้าที่เกษตร', {unitId: id('สำนักงานเกษตรจังหวัดมุกดาหาร')})
  const other = await createApiClient(stranger.client)
  for (const closed of [path, report]) t.is((await other.get(closed)).status, 404)
  t.deepEqual((await other.get('/agreements')).json().items, [])
})

test('a result is taken from the lower agreements only if the program lists its indicator', async (t) => {
  const {hr, id, drafted, signedOnPaper, send} = await setUpAgreementResultsOffice(t)
  const top = await drafted({kind: 'ministry.province', unitId: id('จังหวัดมุกดาหาร')})
  for (const name of ['เรื่องที่ยุติ', 'เรื่องที่รับ'])
    await postExpectingRedirect(t, hr.client, `${top}/indicators`, {...caseCountIndicatorInput, name, weight: '50'})
  const program = await createApiClient(hr.client)
  const [carried, typed] = pluckIds((await program.get(top)).json().indicators)
  const below = await drafted()
  const carriers = {agreements: [below.split('/')[2] ?? ''], weight: '100', rollUp: 'sum'}
  await postExpectingRedirect(t, hr.client, `/indicators/${carried}/carriers`, carriers)
  const report = await signedOnPaper(top)
  await postResultsGrid(hr, await signedOnPaper(below), {value1: '21'})
  await send(hr, `${below}/reports/6`)
  const write = async (result: object) => (await program.postJson(`${report}/results`, {results: [result]})).json()
  t.like(await write({indicatorId: typed, value: 30}), {indicators: [{result: null}, {result: {value: 30}}]})
  t.truthy((await write({indicatorId: carried, value: 25, rollUp: null})).error.fields['results.0.value'])
  t.like(await write({indicatorId: carried, rollUp: 'sum'}), {indicators: [{result: {value: 21, rollUp: 'sum'}}]})
})

test('the list and the dashboard give the waiting reports, and the list the unsigned agreements of earlier years', async (t) => {
  const {hr, path, drafted} = await openReport(t)
  const old = await drafted({fiscalYear: '2569'})
  const program = await createApiClient(hr.client)
  const {items, waiting, earlier} = (await program.get('/agreements')).json()
  t.like(items, {length: 1, 0: {href: path, state: 'signed'}})
  t.like(waiting.rows, {length: 1, 0: {agreementId: items[0].id, period: 6, reason: 'overdue'}})
  t.like(earlier.rows, {length: 1, 0: {href: old, state: 'draft'}})
  t.like(await readAgreementPage(hr, '/agreements'), {waiting: {rows: waiting.rows}, earlier: {rows: earlier.rows}})
  t.deepEqual((await program.get('/agreements/dashboard')).json().waiting, waiting)
  t.like((await program.get('/agreements?year=2569')).json(), {items: [{href: old}], waiting: null, earlier: null})
})
