import test, {type ExecutionContext} from 'ava'
import {readWordPart} from '../../../support/formats/word.ts'
import {postExpectingRedirect, readAgreementPage} from '../../../support/modules/performance/agreements.ts'
import {
  agreementDashboardUrl,
  download,
  downloadWordText,
  fetchPageHtml,
  outdatedNoticePattern,
  postResultsGrid,
  previewResultsImport,
  setUpAgreementResultsOffice,
} from '../../../support/modules/performance/period-results.ts'

const typed = {value1: '100', value2: '19', value3: 'yes'}

/**
 * Sets up a province indicator that is cascaded to two agencies. The province's own figures are verified before either
 * agency reports.
 */
async function verifiedFirst(t: ExecutionContext, number: number, rollUp = '') {
  const office = await setUpAgreementResultsOffice(t)
  const {hr, step, governor, id, drafted, measured, signedOnPaper, send, deps} = office
  const top = await measured({kind: 'ministry.province', unitId: id('จังหวัดมุกดาหาร')})
  const below = [await drafted(), await drafted({unitId: id('สำนักงานเกษตรจังหวัดมุกดาหาร')})]
  await deps.db.updateTable('agreement').set({makerName: 'นายหัวหน้า ส่วนราชการ'}).where('makerName', '=', '').execute()
  const indicator = `/indicators/${(await readAgreementPage(hr, top)).indicators[number - 1].id}`
  const agreements = below.map((path) => path.split('/')[2] ?? '')
  await postExpectingRedirect(t, hr.client, `${indicator}/carriers`, {agreements, weight: '100', rollUp})
  const report = await signedOnPaper(top)
  await postResultsGrid(hr, report, typed)
  await send(hr, report)
  await step(hr, report, 'verification')
  for (const path of below) await signedOnPaper(path)
  const reopen = (path: string) => step(hr, path, 'reopening', {reason: 'นับซ้ำ'})
  async function agencySends(at: number, cells: Record<string, string>) {
    const path = `${below[at]}/reports/6`
    await reopen(path)
    await postResultsGrid(hr, path, cells)
    await send(hr, path)
  }
  async function assertWarned(expected: boolean) {
    t.is(outdatedNoticePattern.test(await fetchPageHtml(governor, agreementDashboardUrl)), expected)
    t.is(/แก้ไขรายงานผลตามคำรับรอง/.test(await fetchPageHtml(hr, '/')), expected)
  }
  return {...office, top, report, indicator, reopen, agencySends, assertWarned}
}

test('if an agency reports a percentage without numerator and denominator, the agreed method of combining results and the outdated-result warning still apply', async (t) => {
  const {hr, top, report, indicator, send, reopen, agencySends, assertWarned} = await verifiedFirst(t, 1, 'sum')
  const issued = await downloadWordText(hr, report)
  for (const page of [top, report, indicator, `${report}/print`])
    t.regex(await fetchPageHtml(hr, page), /กรอกเอง ไม่ได้รวม/, page)
  await agencySends(0, {value1: '40'})
  await assertWarned(true)
  await agencySends(1, {numerator1: '300', denominator1: '600'})
  t.regex(await fetchPageHtml(hr, report), /รวมผลได้ 50 \(คิดจากผู้รับตัวชี้วัด 1 จาก 2/)
  t.is(await downloadWordText(hr, report), issued)
  await reopen(report)
  t.is((await postResultsGrid(hr, report, {rollUp1: '', value1: '98'})).status, 422)
  const asked = await postResultsGrid(hr, report, {})
  t.regex(asked.text, /จะเปลี่ยนจาก 100 เป็น 50/)
  await asked.again()
  await (await postResultsGrid(hr, report, {note1: 'หนังสือแจ้งเพียงร้อยละ'})).again()
  await send(hr, report)
  t.regex(await downloadWordText(hr, report), /ไม่มีตัวตั้งและตัวหาร \(40\).*1 จาก 2 ราย/)
  await assertWarned(false)
  await agencySends(0, {value1: '30'})
  await assertWarned(true)
})

test('a manually entered result that differs from an agency’s needs confirmation, and the printed report shows both', async (t) => {
  const {hr, report, send, reopen, agencySends, assertWarned} = await verifiedFirst(t, 2)
  await agencySends(0, {value1: '19'})
  await assertWarned(false)
  await agencySends(0, {value1: '30'})
  await reopen(report)
  const asked = await postResultsGrid(hr, report, {})
  t.regex(asked.text, /ผลต่างจากที่ผู้รับตัวชี้วัดรายงาน \(30\)/)
  await asked.again()
  await (await postResultsGrid(hr, report, {note2: 'ตัดเรื่องซ้ำออก'})).again()
  t.regex(JSON.stringify((await readAgreementPage(hr, report)).send), /\(30\)/)
  await send(hr, report)
  t.regex(await downloadWordText(hr, report), /\(30\) · ตัดเรื่องซ้ำออก/)
  await assertWarned(false)
})

test('an agency’s first report marks the province’s manual yes/no result as outdated only if the two differ', async (t) => {
  const {agencySends, assertWarned} = await verifiedFirst(t, 3)
  await agencySends(0, {value1: 'yes'})
  await assertWarned(false)
  await agencySends(1, {value1: 'no'})
  await assertWarned(true)
})

test('the result forms offer only the options that the agreed roll-up method accepts', async (t) => {
  const {hr, report, indicator, reopen, agencySends} = await verifiedFirst(t, 1, 'sum')
  const single = `${indicator}/results/6`
  await reopen(report)
  t.regex(await fetchPageHtml(hr, single), /name="notDue"/)
  await agencySends(0, {numerator1: '300', denominator1: '600'})
  const [{cells}] = (await readAgreementPage(hr, `${report}/results`)).rows
  t.like(cells, [{value: 'sum', blank: null}, {kind: 'textarea'}])
  t.is(cells.length, 2)
  t.notRegex(await fetchPageHtml(hr, single), /name="notDue"/)
  t.is((await hr.client.post(single, {notDue: 'yes', value: '50', version: '1'})).status, 422)
})

test('a report verified by its own submitter is marked as self-verified on pages and in the export', async (t) => {
  const {governor, top, report, indicator} = await verifiedFirst(t, 2)
  for (const page of [
    top,
    report,
    `${report}/print`,
    indicator,
    agreementDashboardUrl,
    `${agreementDashboardUrl}/print`,
    '/overview',
  ])
    t.regex(await fetchPageHtml(governor, page), /ตรวจโดยผู้บันทึกเอง|ผู้บันทึกตรวจเอง/, page)
  t.regex(
    await readWordPart(await download(governor, `${agreementDashboardUrl}/export.xlsx`), 'xl/worksheets/sheet1.xml'),
    /ตรวจโดยผู้บันทึกเอง/,
  )
})

test('marking a reported result as not yet due needs confirmation, and the total score states how much indicator weight it leaves out', async (t) => {
  const {hr, clerk, governor, id, measured, signedOnPaper, send, step} = await setUpAgreementResultsOffice(t)
  await signedOnPaper(await measured({kind: 'ministry.province', unitId: id('จังหวัดมุกดาหาร')}))
  const path = await measured()
  const report = await signedOnPaper(path)
  await postResultsGrid(clerk, report, typed)
  await send(clerk, report)
  await step(hr, report, 'reopening', {reason: 'หลักฐานไม่ครบ'})
  const question = /มีผลของรอบนี้บันทึกไว้แล้ว/
  const [, , {name}] = (await readAgreementPage(governor, report)).items
  t.regex((await previewResultsImport(clerk, report, `${name.slice(3)},,ยังไม่ถึงกำหนด`)).apply.follows.join(), question)
  const asked = await postResultsGrid(clerk, report, {value3: '', notDue3: 'yes', note3: 'สิงหาคม'})
  t.regex(asked.text, question)
  await asked.again()
  await send(clerk, report)
  const leftOut = /ไม่รวมตัวชี้วัดที่รอวัดผล \(น้ำหนัก 24\.5/
  for (const page of ['/agreements', path, agreementDashboardUrl])
    t.regex(await fetchPageHtml(governor, page), leftOut, page)
  t.regex(await fetchPageHtml(governor, path), /2 จาก 3 ตัว/)
  t.regex(await downloadWordText(governor, report), /รอวัดผล.*ตัวชี้วัดที่ 3: ยังไม่ถึงกำหนดวัดผล · สิงหาคม/)
})
