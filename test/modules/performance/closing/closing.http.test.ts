import test, {type ExecutionContext} from 'ava'
import {readWordPart} from '../../../support/formats/word.ts'
import type {TestPersonWithClient} from '../../../support/modules/audit/audit-office.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
} from '../../../support/modules/performance/agreements.ts'
import {readLastActionSignedOnPaper, sendWithScan} from '../../../support/modules/performance/paper-rounds.ts'
import {
  download,
  downloadWordText,
  fetchPageHtml,
  setUpAgreementResultsOffice,
} from '../../../support/modules/performance/period-results.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {cellOf, rowText} from '../../../support/pages/list-rows.ts'
import {deputyName, insertDeputyWithMandates} from '../../../support/services/deputy.ts'
import {signRequestOnScreen} from '../../../support/services/paper-office.ts'
import {setToday} from '../../../sweeps/duties/scenarios.ts'

const reason = 'หลักฐานรองรับเพียงร้อยละ 80'
const paper = {doneOn: '20/10/2570', signer: 'นายลงนาม ด้วยปากกา'}

/** Sets up a completed fiscal year for which the treasury has reported full marks. */
async function reportedYear(t: ExecutionContext) {
  const office = await setUpAgreementResultsOffice(t)
  const {deps, hr, head} = office
  const path = await office.signed()
  setToday(deps, '2027-11-05')
  const links: string[] = (await readAgreementPage(hr, path)).indicators.map(
    ({href}: {href: string}) => `${href}/results/12`,
  )
  for (const [at, link] of links.entries())
    await postExpectingRedirect(t, head.client, link, {value: ['90', '1', 'yes'][at] ?? '', version: '0'})
  const report = `${path}/reports/12`
  const assess = async (value: string, by: TestPersonWithClient = hr, at = 0) =>
    (await sendWithScan(by.client, `${links[at]}/assessment`, {value, reason}, [])).status
  t.is(await assess('80'), 409, 'a draft is not assessed')
  await office.send(head, report)
  /**
   * Reads the agreement's score from four pages: the list, the dashboard, its own page and the comparison of years.
   * Returns the distinct values, so a single value means that all pages agree.
   */
  const scores = async () => [
    ...new Set([
      cellOf((await readAgreementPage(hr, '/agreements?year=2570')).items[0], 'score').text,
      (await readAgreementPage(hr, '/agreements/dashboard?year=2570')).cards[0].figure,
      /[\d.]+$/.exec((await readAgreementPage(head, path)).standing.title)?.[0],
      (await readAgreementPage(head, `${path}/years`)).years[0].score,
    ]),
  ]
  const closing = (await postExpectingRedirect(t, hr.client, '/agreements/closings/new?year=2570')).replace(/\?.*/, '')
  const propose = (fields = {}) => hr.client.post(`${closing}/proposal`, {route: 'governor', ...fields})
  const approve = async (fields = {}) =>
    (
      await signRequestOnScreen(office, office.governor, (await propose(fields)).location?.split('?')[0] ?? '', {
        outcome: 'approve',
      })
    ).status
  const notice = () => fetchPageHtml(head, `${path}/notice/print?digits=arabic`)
  return {...office, path, report, assess, scores, closing, propose, approve, notice}
}

test('a result that HR assesses differently is shown beside the agency’s reported result and determines the score, without changing the agency’s report', async (t) => {
  const {hr, head, report, assess, scores} = await reportedYear(t)
  const printed = await downloadWordText(head, report)
  t.deepEqual([await assess('80', head), await assess('แปดสิบ'), await assess('80')], [403, 422, 303])
  const page = await readAgreementPage(head, report)
  t.like(page, {score: '5.00', revisedScore: '4.20'})
  t.like(page.items[0], {value: '90 (ร้อยละ)', assess: null, assessed: {value: '80 (ร้อยละ)', score: '3.00', reason}})
  t.true((await fetchPageHtml(head, report)).includes(reason))
  t.deepEqual(await listHtmlValidationErrors(await fetchPageHtml(hr, report)), [])
  t.is(await downloadWordText(head, report), printed)
  t.deepEqual(await scores(), ['4.20'])
  t.deepEqual([await assess(''), await assess('no', hr, 2)], [303, 303])
  t.deepEqual(await scores(), ['4.02'])
})

test('an amendment signed after the report changes the score consistently on every page', async (t) => {
  const {hr, path, assess, scores, proposed} = await reportedYear(t)
  await assess('80')
  await sendWithScan(hr.client, `${path}/change`, {reason: 'ปรับเป้าหมาย'}, [])
  const targets = {target1: '80', target2: '85', target3: '90', target4: '95', target5: '100'}
  await sendWithScan(
    hr.client,
    (await readAgreementPage(hr, path)).indicators[0].href,
    {...agreementIndicatorInputs[0], ...targets},
    [],
  )
  await proposed(path)
  t.deepEqual(await scores(), ['3.40'])
})

test('the province’s figure is rolled up from the agencies’ assessed results', async (t) => {
  const {deps, hr, path, assess, drafted, signedOnPaper} = await reportedYear(t)
  const {id: unitId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  const province = await drafted({kind: 'ministry.province', unitId})
  await postExpectingRedirect(t, hr.client, `${province}/indicators`, {...agreementIndicatorInputs[0], weight: '100'})
  await signedOnPaper(province)
  const [parentId, id] = [
    (await readAgreementPage(hr, province)).indicators[0].id,
    (await readAgreementPage(hr, path)).indicators[0].id,
  ]
  await deps.db.updateTable('indicator').set({parentId}).where('id', '=', id).execute()
  await assess('80')
  t.regex((await readAgreementPage(hr, `${province}/reports/12/results`)).rows[0].carriers[0].text, /^80 /)
})

test('the signed year-end score sheet freezes the score and the result notice until an amendment is signed', async (t) => {
  const {hr, head, path, closing, assess, scores, propose, approve, notice} = await reportedYear(t)
  await assess('80')
  t.regex(await notice(), /\(ร่าง\)/)
  t.is((await head.client.get(closing)).status, 404)
  t.is((await propose({proposedOn: '29/9/2570'})).status, 422)
  t.is(await approve(), 303)
  t.regex(await notice(), /4\.20.*5\.00.*หลักฐานรองรับ.*5.พฤศจิกายน/s)
  t.notRegex(await notice(), /\(ร่าง\)/)
  t.regex(await downloadWordText(head, `${path}/notice`), /แบบแจ้งผล/)
  t.deepEqual((await readAgreementPage(hr, closing)).callouts, [])
  await assess('85')
  t.deepEqual(await scores(), ['4.20'])
  t.regex((await readAgreementPage(head, path)).standing.text, /ข้อมูลปัจจุบันได้ 4\.60/)
  t.regex(JSON.stringify((await readAgreementPage(hr, closing)).callouts), /4\.60/)
  t.deepEqual(await listHtmlValidationErrors(await fetchPageHtml(hr, closing)), [])
  t.is((await propose()).status, 422, 'an amendment needs a reason')
  t.is(await approve({note: 'หน่วยงานส่งหลักฐานเพิ่ม'}), 303)
  t.deepEqual(await scores(), ['4.60'])
  t.regex(await notice(), /4\.60/)
})

test('the signer of the year-end score sheet is warned of unverified reports, sees the agencies’ result notices, and cannot sign if a score has changed', async (t) => {
  const office = await reportedYear(t)
  const request = (await office.propose()).location?.split('?')[0] ?? ''
  t.regex(await fetchPageHtml(office.governor, `${request}/print`), /ยังไม่ได้ตรวจรายงาน.*แบบแจ้งผลการประเมิน/s)
  await office.assess('80')
  t.is((await signRequestOnScreen(office, office.governor, request, {outcome: 'approve'})).status, 409)
  await office.assess('')
  t.is((await signRequestOnScreen(office, office.governor, request, {outcome: 'approve'})).status, 303)
})

test('a year-end score sheet recorded from paper takes its actual date, and can be corrected and withdrawn', async (t) => {
  const {hr, closing, assess, scores, notice} = await reportedYear(t)
  const record = async (doneOn: string) =>
    (await sendWithScan(hr.client, `${closing}/from-paper`, {...paper, doneOn})).status
  t.deepEqual([await record('20/9/2570'), await record('20/10/2570')], [422, 303])
  await assess('80')
  const {correct, withdraw} = await readLastActionSignedOnPaper(hr.client, closing)
  await sendWithScan(hr.client, correct, {...paper, doneOn: '22/10/2570', reason}, [])
  t.regex(await notice(), /5\.00.*ด้วยปากกา.*22.ตุลาคม/s)
  t.deepEqual(await scores(), ['5.00'])
  await sendWithScan(hr.client, withdraw, {reason}, [])
  t.deepEqual(await scores(), ['4.20'])
})

test('an agency whose report was returned for revision appears on the year-end score sheet without a score', async (t) => {
  const {hr, report, closing, step, approve, notice} = await reportedYear(t)
  await step(hr, report, 'reopening', {reason})
  t.regex(JSON.stringify((await readAgreementPage(hr, closing)).callouts), /ไม่ได้ส่งรายงาน/)
  t.is(await approve(), 303)
  t.regex(await notice(), /ไม่มีคะแนนสิ้นปี/)
})

test('an amended year-end score sheet and its result notices cite the superseded approval and the previous score', async (t) => {
  const {deps, hr, head, path, closing, assess, approve} = await reportedYear(t)
  const latestSheet = async () => downloadWordText(hr, (await readAgreementPage(hr, closing)).requests[0].href)
  const notice = () => downloadWordText(head, `${path}/notice`)
  await approve()
  t.notRegex(`${await latestSheet()} ${await notice()}`, /ฉบับแก้ไข|ฉบับที่อนุมัติ/)
  setToday(deps, '2027-11-12')
  await assess('80')
  t.is(await approve({note: reason}), 303)
  t.regex(await latestSheet(), /แก้ไขจากฉบับที่อนุมัติเมื่อวันที่ 5 พฤศจิกายน.*คะแนนเดิม.*5\.004\.20/)
  t.regex(await notice(), /ฉบับแก้ไข ครั้งที่ 1.*ใช้แทนฉบับที่อนุมัติเมื่อวันที่ 5 พฤศจิกายน พ.ศ. 2570 ซึ่งได้คะแนนสิ้นปี 5\.00/)
  t.deepEqual((await readAgreementPage(hr, closing)).callouts, [], 'the amendment is not compared with itself')
  t.is(await approve({note: 'แก้ถ้อยคำ'}), 303)
  t.regex(await latestSheet(), /12 พฤศจิกายน พ.ศ. 2570 โดยคะแนนสิ้นปีของทุกหน่วยงานคงเดิม/)
  t.regex(await notice(), /ครั้งที่ 2.*12 พฤศจิกายน พ.ศ. 2570 โดยคะแนนสิ้นปีคงเดิม/)
})

test('a signed year-end score is not labelled with the reporting period of a report that was submitted after the signing', async (t) => {
  const {hr, head, path, report, step, send, approve} = await reportedYear(t)
  const sources = async () => [
    rowText((await readAgreementPage(hr, '/agreements?year=2570')).items[0]),
    (await readAgreementPage(hr, '/agreements/dashboard?year=2570')).shown.source,
    (await readAgreementPage(head, path)).standing.text,
    (await readAgreementPage(head, `${path}/years`)).years[0].period,
  ]
  const namesPeriod = async () => (await sources()).map((text) => /รอบ 12 เดือน/.test(text ?? ''))
  await step(hr, report, 'reopening', {reason})
  await approve()
  await send(head, report)
  t.deepEqual(await namesPeriod(), [false, false, false, false])
  await approve({note: 'หน่วยงานส่งรายงานแล้ว'})
  t.deepEqual(await namesPeriod(), [true, true, true, true])
})

test('if results change after the year-end score is signed, the dashboard’s workbook shows the signed score and notes the current score', async (t) => {
  const {hr, assess, approve} = await reportedYear(t)
  await assess('80')
  await approve()
  await assess('85')
  const sheet = await readWordPart(
    await download(hr, '/agreements/dashboard/export.xlsx?year=2570'),
    'xl/worksheets/sheet1.xml',
  )
  t.regex(sheet, /<v>4\.2<\/v>.{0,200}ข้อมูลปัจจุบันได้ 4\.60/)
})

test('the Today page prompts HR to close the year, and later to amend a score sheet whose scores have changed', async (t) => {
  const office = await reportedYear(t)
  const {deps, hr, head, report, step, send, assess, propose} = office
  const asked = async (reader = hr) =>
    /(?:เสนอ|แก้ไข)ใบสรุปผลสิ้นปีตามคำรับรอง/.exec(await fetchPageHtml(reader, '/'))?.[0].slice(0, 4)
  await step(hr, report, 'reopening', {reason})
  t.is(await asked(), undefined, 'no result of the whole year is in')
  await send(head, report)
  t.deepEqual([await asked(), await asked(head)], ['เสนอ', undefined])
  setToday(deps, '2027-09-30')
  t.is(await asked(), undefined, 'the year is not over')
  setToday(deps, '2027-11-05')
  const request = (await propose()).location?.split('?')[0] ?? ''
  t.is(await asked(), undefined, 'the sheet waits for the governor')
  await signRequestOnScreen(office, office.governor, request, {outcome: 'approve'})
  t.is(await asked(), undefined)
  await assess('80')
  t.is(await asked(), 'แก้ไ')
})

test('after approval, the agency’s Today page links to its result notice, and the governor’s agreement list links to the score sheet', async (t) => {
  const {deps, hr, head, governor, path, approve} = await reportedYear(t)
  const isNotified = async (reader = head) => (await fetchPageHtml(reader, '/')).includes(`${path}/notice/print`)
  const link = async (reader: TestPersonWithClient) =>
    (await readAgreementPage(reader, '/agreements?year=2570')).links.find(
      ({href}: {href: string}) => href !== '/agreements/renewal',
    )?.href ?? null
  t.deepEqual([await isNotified(), await link(governor)], [false, null])
  await approve()
  t.deepEqual([await isNotified(), await isNotified(hr), await isNotified(governor)], [true, false, false])
  t.regex(await fetchPageHtml(governor, await link(governor)), /คะแนนสิ้นปี/)
  t.is(await link(head), null)
  setToday(deps, '2028-02-01')
  t.false(await isNotified())
})

for (const kind of [null, 'delegated', 'acting-for'] as const)
  test(`under the mandate ${kind}, a draft result notice names the usual signer, and a signed one the real signer`, async (t) => {
    const {deps, approve, notice} = await reportedYear(t)
    if (kind) await insertDeputyWithMandates(deps, {kind})
    t.is((await notice()).includes(deputyName), kind !== null)
    t.is(await approve(), 303)
    t.false((await notice()).includes(deputyName))
  })
