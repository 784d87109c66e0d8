import test from 'ava'
import {verifyTrail} from '#services/seals'
import {postExpectingRedirect, readAgreementPage} from '../../support/modules/performance/agreements.ts'
import {
  caseCountIndicatorInput,
  indicatorFormulaInput,
  postResultsGrid,
  setUpAgreementResultsOffice,
} from '../../support/modules/performance/period-results.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

const errorsIn = ({text}: {text: string}) => (text.match(/class="field-error/g) ?? []).length

test('all results of a period are entered in one form, and scored against the targets of that period', async (t) => {
  const {clerk, measured, signedOnPaper, deps} = await setUpAgreementResultsOffice(t)
  const report = await signedOnPaper(await measured())
  t.is((await postResultsGrid(clerk, report, {numerator1: '206', denominator1: '250', value2: '22'})).status, 303)
  t.like((await readAgreementPage(clerk, report)).items, [
    {value: '82.4 (ร้อยละ)', basis: '206 ÷ 250', score: '3.48', targets: '70 / 75 / 80 / 85 / 90', hasYearTargets: true},
    {targets: '10 / 15 / 20 / 25 / 30', hasYearTargets: false, score: '3.40'},
    {value: null},
  ])
  t.is((await postResultsGrid(clerk, report, {numerator1: '200', value3: 'yes'})).status, 303)
  t.is((await readAgreementPage(clerk, report)).score, '3.63')
  const versions = await deps.db.selectFrom('indicatorResult').select('version').orderBy('id').execute()
  t.deepEqual(
    versions.map(({version}) => version),
    [2, 1, 1],
    'the row that stayed the same is not written',
  )
  t.deepEqual(await listHtmlValidationErrors((await clerk.client.get(`${report}/results`)).text), [])
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('all errors in the results grid are shown together at their cells, and nothing is saved', async (t) => {
  const {clerk, measured, signedOnPaper} = await setUpAgreementResultsOffice(t)
  const report = await signedOnPaper(await measured())
  const wrong = await postResultsGrid(clerk, report, {numerator1: '206', value2: 'สามสิบ', value3: 'yes'})
  t.deepEqual([wrong.status, errorsIn(wrong)], [422, 2])
  t.regex(wrong.text, /ตัวหาร ข้อ 1[\s\S]*value="สามสิบ"/)
  t.is((await readAgreementPage(clerk, report)).score, null)
  const slips: Record<string, string>[] = [
    {numerator1: '1', denominator1: '0'},
    {denominator1: '5'},
    {numerator1: '-1', denominator1: '5'},
    {numerator1: '99999999999', denominator1: '0.0001'},
    {numerator1: '1', denominator1: '2', value1: '60'},
  ]
  for (const cells of slips) t.is(errorsIn(await postResultsGrid(clerk, report, cells)), 1, JSON.stringify(cells))
  await postResultsGrid(clerk, report, {value2: '22'})
  t.is(errorsIn(await postResultsGrid(clerk, report, {value2: ''})), 1, 'a result is not emptied without a reason')
})

test('the results grid rejects a stale form, a future period, a submitted report and a read-only user', async (t) => {
  const {clerk, head, governor, measured, signedOnPaper, send} = await setUpAgreementResultsOffice(t)
  const path = await measured()
  const report = await signedOnPaper(path)
  await postResultsGrid(head, report, {value1: '80', value2: '22', value3: 'no'})
  const stale = await postResultsGrid(clerk, report, {value2: '23'}, {version: '1'})
  t.is(stale.status, 409)
  t.regex(stale.text, /ผล ข้อ 2: 22[\s\S]*value="23"/)
  t.is((await governor.client.get(`${report}/results`)).status, 403)
  const doubted = await postResultsGrid(clerk, report, {value1: '824'})
  await send(head, report)
  t.regex((await doubted.again()).text, /ส่งรายงานของรอบนี้ไปแล้ว/)
  const toCome = `${path}/reports/12/results`
  for (const closed of [`${report}/results`, toCome]) t.is((await clerk.client.get(closed)).status, 409)
  t.is((await clerk.client.post(toCome, {version: '1'})).status, 409)
})

test('an implausible result (824 %, or ten times the previous period’s value) needs one confirmation', async (t) => {
  const {clerk, measured, signedOnPaper} = await setUpAgreementResultsOffice(t)
  const path = await measured()
  const report = await signedOnPaper(path)
  const high = await postResultsGrid(clerk, report, {value1: '824', value2: '22'})
  t.is(high.status, 409)
  t.regex(high.text, /เป็นร้อยละ แต่ผลที่กรอกคือ 824/)
  t.is((await readAgreementPage(clerk, report)).score, null)
  t.is((await high.again()).status, 303)
  t.is((await postResultsGrid(clerk, report, {note1: 'รวมเงินกันเหลื่อมปี'})).status, 303, 'it was asked about already')
  t.is((await postResultsGrid(clerk, report, {value1: '100'})).status, 303)
  const next = `${path}/reports/9`
  t.regex((await postResultsGrid(clerk, next, {value2: '220'})).text, /อย่างน้อยสิบเท่าของผลรอบ 6 เดือน \(22\)/)
  t.regex((await postResultsGrid(clerk, next, {value2: '2.2'})).text, /หนึ่งในสิบ/)
  t.is((await postResultsGrid(clerk, next, {value2: '219'})).status, 303)
  const [{href}] = (await readAgreementPage(clerk, path)).indicators
  const single = await clerk.client.post(`${href}/results/9`, {
    numerator: '2060',
    denominator: '250',
    confirmed: 'none',
  })
  t.regex(single.text, /เป็นร้อยละ แต่ผลที่กรอกคือ 824/)
  const file = {
    field: 'file',
    name: 'ผล.csv',
    bytes: Buffer.from(`ตัวชี้วัด,ผลการดำเนินงาน\n${caseCountIndicatorInput.name},320\n`),
  }
  const {location} = await clerk.client.upload(`${path}/imports/9`, {}, file)
  t.regex((await readAgreementPage(clerk, location ?? '')).apply.follows[0], /สิบเท่า/)
})

test('period targets are validated, converted when the scale changes, and locked once the agreement is signed', async (t) => {
  const {hr, clerk, measured, signedOnPaper, pageVersion} = await setUpAgreementResultsOffice(t)
  const path = await measured()
  const [, second, third] = (await readAgreementPage(hr, path)).indicators
  const targets = (...values: number[]) =>
    Object.fromEntries(values.map((value, at) => [`target-6-${at + 1}`, String(value)]))
  const wrong = await hr.client.post(second.measure, {...targets(8, 7, 9, 10), numeratorName: 'ก', version: '2'})
  t.deepEqual([wrong.status, errorsIn(wrong)], [422, 4])
  t.deepEqual(await listHtmlValidationErrors(wrong.text), [])
  t.is((await hr.client.post(`${third.href}/measurement`, {...indicatorFormulaInput, version: '1'})).status, 409)
  t.is((await clerk.client.post(second.measure, {version: '2'})).status, 403)
  t.is((await hr.client.post(second.measure, {version: '1'})).status, 409)
  await postExpectingRedirect(t, hr.client, second.measure, {...targets(24, 28, 32, 36, 40), version: '2'})
  const falling = {direction: 'falling', target1: '60', target2: '50', target4: '30', target5: '20'}
  await postExpectingRedirect(t, hr.client, second.href, {...caseCountIndicatorInput, ...falling, version: '3'})
  t.regex((await readAgreementPage(hr, path)).lacks.items[0].text, /เป้าหมายรายรอบของตัวชี้วัดที่ 2/)
  await postExpectingRedirect(t, hr.client, second.href, {...caseCountIndicatorInput, version: '4'})
  const parties = {makerName: 'ก', makerPost: 'ข', receiverName: 'ค', receiverPost: 'ง'}
  const version = String((await pageVersion(path)).version)
  await postExpectingRedirect(t, hr.client, `${path}/terms`, {
    ...parties,
    scale: '50-75-100',
    periods: ['6', '12'],
    version,
  })
  const report = await signedOnPaper(path)
  t.regex((await hr.client.get(`${path}/print`)).text, /ตัวชี้วัดที่ 2: เป้าหมายรอบ 6 เดือน 24 \/ 32 \/ 40/)
  t.is((await hr.client.post(second.measure, {version: '6'})).status, 409, 'what is signed is not changed by hand')
  await postResultsGrid(clerk, report, {value2: '32'})
  t.is((await readAgreementPage(clerk, report)).items[1].score, '75.00')
})

test('a signed amendment can add interim targets to an agreement in force, and existing results are then rescored', async (t) => {
  const {hr, drafted, proposed, pageVersion, deps} = await setUpAgreementResultsOffice(t)
  const path = await drafted()
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, {...caseCountIndicatorInput, weight: '100'})
  await proposed(path)
  await postResultsGrid(hr, `${path}/reports/6`, {value1: '32'})
  await postExpectingRedirect(t, hr.client, `${path}/change`, {
    reason: 'กำหนดเป้าหมายรายรอบ',
    version: String((await pageVersion(path)).version),
  })
  // Rewrites the change as an older release stored it, without `periodTargets` and `fraction`.
  const {newEdition} = await deps.db.selectFrom('agreementChange').select('newEdition').executeTakeFirstOrThrow()
  const older = newEdition.replace(/,"(periodTargets|fraction)":null/g, '')
  await deps.db.updateTable('agreementChange').set({newEdition: older}).execute()
  await postExpectingRedirect(t, hr.client, (await readAgreementPage(hr, path)).indicators[0].measure, {
    prorated: 'yes',
    version: '1',
  })
  t.is((await readAgreementPage(hr, `${path}/reports/6`)).score, '2.20')
  await proposed(path)
  t.is((await readAgreementPage(hr, `${path}/reports/6`)).score, '5.00')
})

test('the province is offered the combined value of its agencies’ results, and that value is flagged as outdated when their results change', async (t) => {
  const {hr, id, drafted, measured, signedOnPaper, send, step, deps} = await setUpAgreementResultsOffice(t)
  const top = await measured({kind: 'ministry.province', unitId: id('จังหวัดมุกดาหาร')})
  const below = [await drafted(), await drafted({unitId: id('สำนักงานเกษตรจังหวัดมุกดาหาร')})]
  await deps.db.updateTable('agreement').set({makerName: 'นายหัวหน้า ส่วนราชการ'}).where('makerName', '=', '').execute()
  const agreements = below.map((path) => path.split('/')[2] ?? '')
  for (const each of (await readAgreementPage(hr, top)).indicators.slice(0, 2))
    await postExpectingRedirect(t, hr.client, `/indicators/${each.id}/carriers`, {
      agreements,
      weight: '50',
      rollUp: 'sum',
    })
  const report = await signedOnPaper(top)
  const treasury = await signedOnPaper(below[0] ?? '')
  const farming = await signedOnPaper(below[1] ?? '')
  await postResultsGrid(hr, treasury, {numerator1: '90', denominator1: '100', value2: '12'})
  await postResultsGrid(hr, farming, {numerator1: '210', denominator1: '300', value2: '20'})
  t.is(errorsIn(await postResultsGrid(hr, report, {rollUp1: 'sum'})), 1, 'drafts are not offered')
  await send(hr, treasury)
  t.regex((await postResultsGrid(hr, report, {rollUp2: 'sum'})).text, /เพียง 1 จาก 2 ราย/)
  await send(hr, farming)
  t.is(errorsIn(await postResultsGrid(hr, report, {rollUp2: 'sum', value2: '5'})), 1)
  t.is((await postResultsGrid(hr, report, {rollUp1: 'sum', rollUp2: 'sum'})).status, 303)
  t.like((await readAgreementPage(hr, report)).items, [
    {value: '75 (ร้อยละ)', outdated: null},
    {value: '32 (เรื่อง)', score: '5.00'},
  ])
  await step(hr, farming, 'reopening', {reason: 'นับซ้ำ'})
  await postResultsGrid(hr, farming, {value2: '15'})
  await send(hr, farming)
  t.regex((await readAgreementPage(hr, report)).items[1].outdated, /รวมผลได้ 27/)
  const anew = await postResultsGrid(hr, report, {})
  t.regex(anew.text, /จะเปลี่ยนจาก 32 เป็น 27/)
  await anew.again()
  t.like((await readAgreementPage(hr, report)).items[1], {value: '27 (เรื่อง)', outdated: null})
})

test('report and indicator pages link only to the results grid, which accepts evidence with a result or afterwards', async (t) => {
  const {clerk, measured, signedOnPaper} = await setUpAgreementResultsOffice(t)
  const report = await signedOnPaper(await measured())
  const {href} = (await readAgreementPage(clerk, report)).items[1]
  for (const path of [report, href]) {
    const {text} = await clerk.client.get(path)
    t.deepEqual([text.includes(`${report}/results`), text.includes(`${href}/results/`)], [true, false])
  }
  async function attach(value: string, name: string) {
    const {form, rows} = await readAgreementPage(clerk, `${report}/results`)
    const fields = {version: String(form.version), [`value-${rows[1].id}`]: value}
    const file = {field: `evidence-${rows[1].id}`, name, bytes: sampleFileBytes.pdf}
    return (await clerk.client.upload(`${report}/results`, fields, file)).status
  }
  t.deepEqual([await attach('', 'ก.pdf'), await attach('22', 'ก.pdf'), await attach('22', 'ข.pdf')], [422, 303, 303])
  t.is((await readAgreementPage(clerk, href)).periods[0].files.length, 2)
  t.regex((await clerk.client.get(`${report}/results`)).text, /ข\.pdf/)
})
