import test, {type ExecutionContext} from 'ava'
import {requiredAnnualReportParts} from '#modules/audit/follow-up/annual-report/annual-report.ts'
import {pageText} from '../../../../support/modules/audit/audit-figures.ts'
import {setUpAuditOffice} from '../../../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted} from '../../../../support/modules/audit/audit-plans.ts'
import {evidenceUploads, treasuryOfficeName, verificationInput} from '../../../../support/modules/audit/duties.ts'
import {externalFindingInput} from '../../../../support/modules/audit/external-findings.ts'
import {findSignedCopyForm} from '../../../../support/services/signed-copies.ts'
import {createFormSubmitterForLink} from '../../../../sweeps/duties/linked-form.ts'
import {setToday} from '../../../../sweeps/duties/scenarios.ts'

const nextPeriod = '/audit/findings/report?from=1/10/2570&to=20/10/2570'

/**
 * Sets up fiscal year 2570, whose annual and follow-up reports were submitted with two open findings and 1,000 baht
 * outstanding. A third finding is closed.
 */
async function reportedYear(t: ExecutionContext, sentOn = '2027-10-01') {
  const {deps, chief, id} = await setUpAuditOffice(t)
  const form = (path: string) => createFormSubmitterForLink(t, chief.client, path)
  const add = (title: string, more = {}) =>
    postAndAssertAccepted(
      t,
      chief,
      '/audit/findings/others',
      externalFindingInput(id(treasuryOfficeName), {
        title,
        damage: '',
        receivedOn: '',
        replyDueOn: '',
        dueOn: '31/12/2570',
        ...more,
      }),
    )
  async function close(finding: string) {
    await form(`${finding}/verification`).send(verificationInput(deps.clock.today()), evidenceUploads)
    await form(`${finding}/closure`).send({words: 'ยุติ'})
  }
  const findings = {owing: await add('เบิกซ้ำ', {toReturn: '1,000'}), open: await add('ทะเบียน'), closed: await add('พัสดุ')}
  await close(findings.closed)
  setToday(deps, sentOn)
  const annual = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  await form(`${annual}/edit`).send(Object.fromEntries(requiredAnnualReportParts.map((part) => [part, 'ไม่มี'])))
  await postAndAssertAccepted(t, chief, `${annual}/proposal`, {route: 'governor', note: ''})
  const {text} = await chief.client.get('/audit/findings/report?from=1/10/2569&to=30/9/2570')
  const [, copies = '', periodTo] = /(\/documents\/[\w/-]+\/signed-copies)[^"]*(\d{4}-\d\d-\d\d)"/.exec(text) ?? []
  await form(`${copies}?periodFrom=2026-10-01&periodTo=${periodTo}`).send({paperNumber: 'มห 901', doneOn: sentOn})
  const copy = await findSignedCopyForm(chief.client, copies, 'มห 901')
  setToday(deps, '2027-10-20')
  const next = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2571'})
  const readNext = () => Promise.all([nextPeriod, next, `${next}/print`].map((path) => pageText(chief.client, path)))
  return {...findings, client: chief.client, annual, copy, form, add, close, readNext}
}

test('changes during a period leave its opening balance equal to the previous closing balance', async (t) => {
  const {owing, open, closed, form, add, close, readNext} = await reportedYear(t)
  await close(open)
  await form(`${closed}/reopening`).send({words: 'เกิดซ้ำ'})
  await form(`${owing}/follow-ups`).send({words: 'ใบเสร็จ', returned: '300', onDay: '1/10/2570'})
  await add('เงินยืม', {issuedOn: '1/10/2570', toReturn: '50'})
  for (const text of await readNext()) {
    t.regex(text, /ยกมา 2 ข้อ เพิ่มใหม่ 1 ข้อ เปิดติดตามใหม่ 1 ข้อ ยุติ 1 ข้อ คงเหลือยกไป 3 ข้อ/)
    t.regex(text, /ยกมา 1,000 บาท เพิ่มใหม่ 50 บาท ลดลงจากการชำระ 300 บาท คงเหลือยกไป 750 บาท/)
    t.notRegex(text, /ต่างจากยอดคงเหลือ/)
  }
})

test('if a withdrawal or a backdated entry changes a balance that was already reported, the next period’s reports explain the difference', async (t) => {
  const {owing, open, form, add, readNext, client, annual} = await reportedYear(t)
  await form(`${open}/mistake`).send({reason: 'บันทึกซ้ำ'})
  await form(`${owing}/follow-ups`).send({words: 'ใบเสร็จ', returned: '300', onDay: '30/9/2570'})
  for (const text of await readNext()) {
    t.regex(text, /ยอดยกมา 1 ข้อ ต่างจากยอดคงเหลือ 2 ข้อ ณ วันที่ 30 กันยายน.*ถอนรายการ/)
    t.regex(text, /ยอดยกมา 700 บาท ต่างจากยอดคงเหลือ 1,000 บาท/)
  }
  for (const title of ['เงินยืม', 'น้ำมัน']) await add(title, {issuedOn: '30/9/2570'})
  for (const text of await readNext()) t.regex(text, /\(จาก 2 ข้อ เป็น 3 ข้อ\)/)
  t.regex(await pageText(client, `${annual}/print`), /คงเหลือยกไป 2 ข้อ/)
})

test('if a report was submitted before its period ended, the next reports explain the changes in the remaining days', async (t) => {
  const {add, readNext} = await reportedYear(t, '2027-09-20')
  await add('เงินยืม', {issuedOn: '25/9/2570'})
  for (const text of await readNext()) t.regex(text, /เนื่องจากมีความเคลื่อนไหว.*จาก 2 ข้อ เป็น 3 ข้อ/)
})

test('the closing balance recorded for a signed report can be corrected, and is unchanged by a correction that omits the balance fields', async (t) => {
  const {client, copy, form} = await reportedYear(t)
  await form(copy).send({closingCount: '5', reason: 'ตามฉบับลงนาม'})
  const correction = {paperNumber: 'มห 902', doneOn: '1/10/2570', reason: 'พิมพ์ผิด', version: '2'}
  t.is((await client.post(copy, {...correction, closingCount: ''})).status, 422)
  t.is((await client.post(copy, correction)).status, 303)
  t.regex(await pageText(client, nextPeriod), /ต่างจากยอดคงเหลือ 5 ข้อ/)
  await form(copy.replace('correction', 'withdrawal')).send({reason: 'ยังไม่ได้ลงนาม'})
  t.notRegex(await pageText(client, nextPeriod), /ต่างจากยอดคงเหลือ/)
})

test('a follow-up report’s opening balance is compared with the annual report’s closing balance, unless a signed report has a later balance', async (t) => {
  const {client, copy, form, add} = await reportedYear(t)
  await add('เงินยืม', {issuedOn: '30/9/2570'})
  const fromAnnualReport = /ยอดยกมา 3 ข้อ ต่างจากยอดคงเหลือ 2 ข้อ ณ วันที่ 30 กันยายน/
  await form(copy).send({closingOn: '31/3/2570', closingCount: '7', reason: 'รายงานครึ่งปี'})
  t.regex(await pageText(client, nextPeriod), fromAnnualReport)
  const secondHalf = '/audit/findings/report?from=1/4/2570&to=30/9/2570'
  t.regex(await pageText(client, secondHalf), /ต่างจากยอดคงเหลือ 7 ข้อ ณ วันที่ 31 มีนาคม/)
  await form(copy.replace('correction', 'withdrawal')).send({reason: 'ยังไม่ได้ลงนาม'})
  t.regex(await pageText(client, nextPeriod), fromAnnualReport)
})
