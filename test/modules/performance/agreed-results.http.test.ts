import test, {type ExecutionContext} from 'ava'
import {readWordPart} from '../../support/formats/word.ts'
import {postExpectingRedirect, readAgreementPage} from '../../support/modules/performance/agreements.ts'
import {sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {
  agreementDashboardUrl,
  caseCountIndicatorInput,
  download,
  downloadWordText,
  fetchPageHtml,
  outdatedNoticePattern,
  postResultsGrid,
  previewResultsImport,
  setUpAgreementResultsOffice,
} from '../../support/modules/performance/period-results.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'

/**
 * Sets up a province whose only performance indicator is assigned to two agencies. The agencies have reported results
 * of 21 and 20.
 */
async function cascaded(t: ExecutionContext, rollUp: string) {
  const office = await setUpAgreementResultsOffice(t)
  const {hr, id, drafted, signedOnPaper, send, step, deps} = office
  const top = await drafted({kind: 'ministry.province', unitId: id('จังหวัดมุกดาหาร')})
  await postExpectingRedirect(t, hr.client, `${top}/indicators`, {...caseCountIndicatorInput, weight: '100'})
  const below = [await drafted(), await drafted({unitId: id('สำนักงานเกษตรจังหวัดมุกดาหาร')})]
  await deps.db.updateTable('agreement').set({makerName: 'นายหัวหน้า ส่วนราชการ'}).where('makerName', '=', '').execute()
  const indicator = `/indicators/${(await readAgreementPage(hr, top)).indicators[0].id}`
  const agreements = below.map((path) => path.split('/')[2] ?? '')
  await postExpectingRedirect(t, hr.client, `${indicator}/carriers`, {agreements, weight: '100', rollUp})
  const report = await signedOnPaper(top)
  for (const [at, path] of below.entries()) {
    await postResultsGrid(hr, await signedOnPaper(path), {value1: String(21 - at)})
    await send(hr, `${path}/reports/6`)
  }
  const farming = `${below[1]}/reports/6`
  const reopen = (path: string) => step(hr, path, 'reopening', {reason: 'นับซ้ำ'})
  async function correct(value1: string) {
    await reopen(farming)
    await postResultsGrid(hr, farming, {value1})
    await send(hr, farming)
  }
  return {...office, top, report, indicator, farming, reopen, correct}
}

test('every page with a verified score warns of an agency’s later correction until HR updates the report', async (t) => {
  const {hr, governor, top, report, indicator, send, step, reopen, correct} = await cascaded(t, 'sum')
  await postResultsGrid(hr, report, {rollUp1: 'sum'})
  await send(hr, report)
  t.is(await step(hr, report, 'verification'), 303)
  const issued = await downloadWordText(governor, report)
  const pages = [
    top,
    report,
    `${report}/print`,
    indicator,
    `${top}/years`,
    '/agreements',
    agreementDashboardUrl,
    `${agreementDashboardUrl}/print`,
    '/overview',
    '/monday',
  ]
  async function assertWarned(expected: boolean) {
    for (const page of pages) t.is(outdatedNoticePattern.test(await fetchPageHtml(governor, page)), expected, page)
    t.is(/แก้ไขรายงานผลตามคำรับรอง/.test(await fetchPageHtml(hr, '/')), expected)
  }
  await assertWarned(false)
  await correct('15')
  await assertWarned(true)
  t.regex(await downloadWordText(governor, agreementDashboardUrl), /ได้คะแนน 3\.10.*จะได้ 2\.60 คะแนน.*รวมผลได้ 36/)
  t.notRegex((await readAgreementPage(governor, agreementDashboardUrl)).shown.source, /ตรวจแล้ว/)
  t.regex(
    await readWordPart(await download(governor, `${agreementDashboardUrl}/export.xlsx`), 'xl/worksheets/sheet1.xml'),
    outdatedNoticePattern,
  )
  t.deepEqual(await listHtmlValidationErrors(await fetchPageHtml(governor, agreementDashboardUrl)), [])
  t.is(await downloadWordText(governor, report), issued, 'the issued paper stays')
  await step(hr, report, 'verification/withdrawal')
  t.is(await step(hr, report, 'verification'), 409)
  await reopen(report)
  t.is(await step(hr, report, 'sending'), 422, 'the old figure is not sent again')
  await (await postResultsGrid(hr, report, {})).again()
  await send(hr, report)
  t.is(await step(hr, report, 'verification'), 303)
  t.is((await readAgreementPage(governor, report)).score, '2.60')
  await assertWarned(false)
})

test('the agreed method of combining agencies’ results is enforced in the results grid, the single result form and the workbook import', async (t) => {
  const {hr, top, report, indicator, farming, send, reopen} = await cascaded(t, 'mean')
  t.regex(await downloadWordText(hr, top), /ตัวชี้วัดที่ 1: ค่าเฉลี่ยจากรายงาน/)
  const others: Record<string, string>[] = [
    {rollUp1: 'sum'},
    {value1: '41'},
    {note1: 'ไม่ทราบ'},
    {notDue1: 'yes', note1: 'สิงหาคม'},
  ]
  for (const cells of others)
    t.is((await postResultsGrid(hr, report, {rollUp1: '', ...cells})).status, 422, JSON.stringify(cells))
  t.regex(
    (await hr.client.post(`${indicator}/results/6`, {value: '41', version: '0'})).text,
    /วิธีรวมผลในคำรับรองคือ 20\.5/,
  )
  t.regex(
    (await previewResultsImport(hr, report, `${caseCountIndicatorInput.name},41,`)).items[0].problems[0],
    /วิธีรวมผลในคำรับรองคือ 20\.5/,
  )
  await reopen(farming)
  await postExpectingRedirect(t, hr.client, `${indicator}/results/6`, {value: '21', version: '0'})
  await send(hr, report)
  t.regex(await downloadWordText(hr, report), /ค่าเฉลี่ย.*1 จาก 2 ราย/)
  await send(hr, farming)
  t.regex(await fetchPageHtml(hr, report), outdatedNoticePattern, 'by a report that came late')
})

test('agencies’ results cannot be combined automatically without an agreed method, and an agency’s correction marks the province’s manually entered result as outdated', async (t) => {
  const {hr, governor, report, send, reopen, correct} = await cascaded(t, '')
  t.is((await postResultsGrid(hr, report, {rollUp1: 'sum'})).status, 422)
  await postResultsGrid(hr, report, {value1: '41'})
  await send(hr, report)
  await correct('20')
  t.notRegex(await fetchPageHtml(governor, agreementDashboardUrl), outdatedNoticePattern)
  await correct('15')
  t.regex(await fetchPageHtml(governor, agreementDashboardUrl), outdatedNoticePattern)
  await reopen(report)
  await postResultsGrid(hr, report, {value1: '36'})
  await send(hr, report)
  t.notRegex(await fetchPageHtml(governor, agreementDashboardUrl), outdatedNoticePattern)
})

test('a combined result keeps its calculation method if the agreement is too old to specify one', async (t) => {
  const {hr, report, correct, deps} = await cascaded(t, 'sum')
  await postResultsGrid(hr, report, {rollUp1: 'sum'})
  await deps.db.updateTable('indicator').set({rollUp: null}).execute()
  await correct('15')
  t.is((await postResultsGrid(hr, report, {rollUp1: 'mean'})).status, 422)
  await (await postResultsGrid(hr, report, {})).again()
  t.is((await readAgreementPage(hr, report)).score, '2.60')
})

test('percentages without a numerator and denominator cannot be rolled up as a sum', async (t) => {
  const {hr, measured} = await setUpAgreementResultsOffice(t)
  const [{measure}] = (await readAgreementPage(hr, await measured())).indicators
  t.regex((await hr.client.post(measure, {rollUp: 'sum', version: '2'})).text, /บวกกันไม่ได้/)
  await postExpectingRedirect(t, hr.client, measure, {rollUp: 'mean', version: '2'})
})

test('an indicator that is not yet due has no score or weight, and a due indicator cannot be deferred', async (t) => {
  const {clerk, governor, measured, signedOnPaper, send, deps} = await setUpAgreementResultsOffice(t)
  const path = await measured()
  const report = await signedOnPaper(path)
  const later = (row: number) => ({[`notDue${row}`]: 'yes', [`note${row}`]: 'ประกาศผลเดือนสิงหาคม'})
  for (const cells of [later(2), {notDue3: 'yes'}, {...later(3), value3: 'no'}])
    t.is((await postResultsGrid(clerk, report, cells)).status, 422, JSON.stringify(cells))
  t.is((await postResultsGrid(clerk, report, {value1: '85', value2: '25', ...later(3)})).status, 303)
  await send(clerk, report)
  const page = await readAgreementPage(governor, report)
  t.like(page, {score: '4.00', complete: true})
  t.like(page.items, [{weighted: '2.12'}, {weighted: '1.88'}, {value: 'ยังไม่ถึงกำหนดวัดผล', score: null}])
  const {shown, items} = await readAgreementPage(governor, agreementDashboardUrl)
  t.like(shown.tiles, [{value: '4.00'}, {value: '0'}, {value: '0'}])
  t.is(items[2].standing, 'coming')
  t.regex(await downloadWordText(governor, report), /ได้คะแนน 4\.00.*ยังไม่ถึงกำหนดวัดผล น้ำหนักร้อยละ 24\.5/)
  const next = `${path}/reports/9`
  t.is((await postResultsGrid(clerk, next, later(1))).status, 422, 'it had a result before')
  await postExpectingRedirect(
    t,
    clerk.client,
    (await previewResultsImport(clerk, next, `${items[2].name},,ยังไม่ถึงกำหนด`)).apply.action,
  )
  t.like((await readAgreementPage(clerk, next)).items[2], {value: 'ยังไม่ถึงกำหนดวัดผล'})
  await deps.db.updateTable('agreementReport').set({endsOn: '2027-04-01'}).where('period', '=', 9).execute()
  t.is((await postResultsGrid(clerk, `${path}/reports/12`, later(3))).status, 422, 'the last period')
})

test('a falling cumulative figure requires confirmation, but a ratio that falls because its denominator grew does not', async (t) => {
  const {clerk, measured, signedOnPaper} = await setUpAgreementResultsOffice(t)
  const path = await measured()
  const report = await signedOnPaper(path)
  const next = `${path}/reports/9`
  await postResultsGrid(clerk, report, {numerator1: '206', denominator1: '250', value2: '22'})
  t.regex((await postResultsGrid(clerk, next, {numerator1: '90', denominator1: '100'})).text, /ลดลงจาก 206/)
  t.is((await postResultsGrid(clerk, next, {numerator1: '210', denominator1: '300'})).status, 303)
  t.regex(
    (await previewResultsImport(clerk, next, `${caseCountIndicatorInput.name},14,`)).apply.follows[0],
    /ลดลงจาก 22/,
  )
  const asked = await postResultsGrid(clerk, next, {value2: '14'})
  t.regex(asked.text, /ลดลงจาก 22 ในรอบ 6 เดือน เป็น 14/)
  t.is((await asked.again()).status, 303)
  t.regex((await postResultsGrid(clerk, report, {value2: '15'})).text, /ลดลงจาก 15/)
  t.is((await postResultsGrid(clerk, report, {value2: '14'})).status, 303)
})

test('documents show who signed and when, and a score changed by an amendment also shows the reported score', async (t) => {
  const {hr, drafted, signedOnPaper, proposed, pageVersion} = await setUpAgreementResultsOffice(t)
  const path = await drafted()
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, {...caseCountIndicatorInput, weight: '100'})
  const report = await signedOnPaper(path)
  await postResultsGrid(hr, report, {value1: '32'})
  const letter = {doneOn: '2/4/2570', signer: 'นางสมศรี บัญชีดี', achievements: 'ตามหนังสือ'}
  await sendWithScan(hr.client, `${report}/from-paper`, letter)
  t.regex(await downloadWordText(hr, report), /ปัญหาและอุปสรรคไม่ได้บันทึก.*\(นางสมศรี บัญชีดี\)/)
  await postExpectingRedirect(t, hr.client, `${path}/change`, {
    reason: 'เป้าหมายรายรอบ',
    version: String((await pageVersion(path)).version),
  })
  await postExpectingRedirect(t, hr.client, (await readAgreementPage(hr, path)).indicators[0].measure, {
    prorated: 'yes',
    version: '1',
  })
  await proposed(path)
  const changed = await downloadWordText(hr, path)
  t.regex(changed, /ฉบับแก้ไขครั้งที่ 1.*5 เมษายน พ\.ศ\. 2570/)
  t.notRegex(changed, /15 ตุลาคม|ด้วยปากกา/)
  t.regex(await fetchPageHtml(hr, `${path}/print?edition=1`), /15 ตุลาคม/)
  t.regex((await readAgreementPage(hr, agreementDashboardUrl)).shown.source, /รายงานที่ส่งได้ 2\.20/)
})
