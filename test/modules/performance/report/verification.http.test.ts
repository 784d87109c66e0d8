import test from 'ava'
import {readAgreementPage} from '../../../support/modules/performance/agreements.ts'
import {postResultsGrid, setUpAgreementResultsOffice} from '../../../support/modules/performance/period-results.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const complete = {value1: '82.37', value2: '22', value3: 'yes'}

test('the governor cannot see a report’s content before it is submitted or after it is returned', async (t) => {
  const {hr, clerk, governor, measured, signedOnPaper, step, send, deps} = await setUpAgreementResultsOffice(t)
  const path = await measured()
  const report = await signedOnPaper(path)
  await postResultsGrid(clerk, report, complete)
  await step(clerk, report, 'edit', {achievements: 'ข้อความร่าง'})
  const [{href}] = (await readAgreementPage(clerk, path)).indicators
  const evidence = {field: 'evidence', name: 'หลักฐาน.pdf', bytes: sampleFileBytes.pdf}
  await clerk.client.upload(`${href}/results/6`, {value: '82.37', note: 'ข้อความร่าง', version: '1'}, evidence)
  const [file] = (await readAgreementPage(clerk, href)).periods[0].files
  const events = await deps.db
    .selectFrom('event')
    .select('id')
    .where('type', 'like', 'performance.agreement.re%')
    .execute()
  const trail = events.map(({id}) => `/trail/${id}`)
  const dashboard = '/agreements/dashboard'
  const pages = [path, report, `${report}/print`, href, `${path}/years`, '/agreements', dashboard, `${dashboard}/print`]
  async function showing({client}: typeof hr, among: string[]) {
    const found = []
    for (const page of among) {
      const {status, text} = await client.getJson(page)
      t.is(status, 200, page)
      // The seconds of a timestamp, as in 10:15:13.470Z, can look like one of the scores.
      const withoutTimes = text.replace(/T[\d:.]+Z/g, '')
      if (/82\.37|3\.47|3\.82|ข้อความร่าง/.test(withoutTimes)) found.push(page)
    }
    return found
  }
  t.deepEqual(await showing(governor, [...pages, ...trail]), [])
  t.deepEqual(await showing(hr, pages), pages.slice(0, 4))
  t.is((await showing(hr, trail)).length, 3)
  t.is((await governor.client.get(file.href)).status, 404)
  await send(clerk, report)
  t.deepEqual(await showing(governor, pages), pages)
  t.is((await governor.client.get(file.href)).status, 200)
  await step(hr, report, 'reopening', {reason: 'หลักฐานไม่ครบ'})
  t.deepEqual(await showing(governor, [...pages, ...trail]), [])
})

test('a report goes from draft to submitted, and is then verified or returned by HR', async (t) => {
  const {hr, head, clerk, governor, measured, signedOnPaper, step, send} = await setUpAgreementResultsOffice(t)
  const report = await signedOnPaper(await measured())
  const state = async () => (await readAgreementPage(clerk, report)).state
  const source = async () => (await readAgreementPage(governor, '/agreements/dashboard')).shown.source
  const waits = async () => (await hr.client.get('/')).text.includes('ตรวจรายงานผลตามคำรับรอง')
  await postResultsGrid(clerk, report, complete)
  t.deepEqual([await state(), await step(hr, report, 'verification'), await waits()], ['draft', 409, false])
  await send(clerk, report)
  t.deepEqual([await state(), await source(), await waits()], ['sent', 'รอบ 6 เดือน รอตรวจ', true])
  for (const other of [head, governor]) t.is(await step(other, report, 'verification'), 403)
  t.is(await step(hr, report, 'verification', {version: '1'}), 409)
  t.is(await step(hr, report, 'verification/withdrawal'), 409)
  t.deepEqual([await step(hr, report, 'verification'), await step(hr, report, 'verification')], [303, 409])
  t.deepEqual([await state(), await source(), await waits()], ['verified', 'รอบ 6 เดือน ตรวจแล้ว', false])
  t.regex((await governor.client.get(`${report}/print`)).text, /ตรวจโดย ฝ่ายบุคคล/)
  t.deepEqual(await listHtmlValidationErrors((await hr.client.get(report)).text), [])
  t.is(await step(head, report, 'verification/withdrawal'), 403)
  await step(hr, report, 'verification/withdrawal')
  t.is(await state(), 'sent')
  await step(hr, report, 'verification')
  await step(hr, report, 'reopening', {reason: 'หลักฐานไม่ครบ'})
  t.like(await readAgreementPage(clerk, report), {state: 'returned', notice: {text: 'หลักฐานไม่ครบ'}})
  t.regex((await clerk.client.get('/')).text, /เดือน ปี 2570 · ถูกส่งกลับให้แก้ไข/)
  await send(clerk, report)
  t.like(await readAgreementPage(clerk, report), {state: 'sent', notice: null, verifiedBy: null})
})

test('an HR user cannot verify the progress report of an agreement for which they are the responsible party', async (t) => {
  const {hr, signed, step, send, deps} = await setUpAgreementResultsOffice(t)
  const report = `${await signed()}/reports/6`
  await postResultsGrid(hr, report, complete)
  await send(hr, report)
  const {id} = await deps.db
    .selectFrom('official')
    .select('id')
    .where('firstName', '=', 'สาม')
    .executeTakeFirstOrThrow()
  await deps.db.updateTable('agreement').set({level: 'group', officialId: id}).execute()
  t.is(await step(hr, report, 'verification'), 403)
})

test('a report submitted by an older release of Mukda still shows the same results', async (t) => {
  const {clerk, signed, send, deps} = await setUpAgreementResultsOffice(t)
  const report = `${await signed()}/reports/6`
  await postResultsGrid(clerk, report, complete)
  await send(clerk, report)
  const before = await readAgreementPage(clerk, report)
  const {progress} = await deps.db
    .selectFrom('agreementReport')
    .select('progress')
    .where('period', '=', 6)
    .executeTakeFirstOrThrow()
  const older = String(progress).replace(/,"(periodTargets|fraction|numerator|denominator|rollUp)":null/g, '')
  t.not(older, progress)
  await deps.db.updateTable('agreementReport').set({progress: older}).where('period', '=', 6).execute()
  t.deepEqual((await readAgreementPage(clerk, report)).items, before.items)
})
