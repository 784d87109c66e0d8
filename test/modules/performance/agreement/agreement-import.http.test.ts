import test from 'ava'
import {writeWorkbook} from '#lib/sheets'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

const april = {today: '2027-04-05'}

const file = async (headings: string[], rows: (string | number | null)[][]) => ({
  field: 'file',
  name: 'ตัวชี้วัด.xlsx',
  bytes: await writeWorkbook({sheet: 'ตัวชี้วัด', headings, rows}),
})

const levels = [1, 2, 3, 4, 5].map((level) => `ระดับ ${level}`)
const headings = ['ตัวชี้วัด', 'น้ำหนัก', 'หน่วยวัด', 'ทิศทาง', ...levels]

test('an indicator import previews each row and reports errors by column', async (t) => {
  const {hr, head, drafted} = await setUpAgreementOffice(t)
  const path = await drafted()
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, {...agreementIndicatorInputs[0], weight: '30'})
  const workbook = await file(headings, [
    [agreementIndicatorInputs[0]?.name ?? '', 40, 'ร้อยละ', 'ยิ่งมากยิ่งดี', 70, 75, 80, 85, 95],
    ['วันเฉลี่ยที่ใช้จ่ายเงิน', 35.5, 'วัน', 'ยิ่งน้อยยิ่งดี', 5, 4, 3, 2, 1],
    ['ส่งรายงานทันกำหนด', '24.5', 'ครั้ง', 'ทำได้หรือไม่ได้', null, null, null, null, null],
    ['เป้าหมายไม่เรียงกัน', 10, 'ร้อยละ', 'ยิ่งมากยิ่งดี', 70, 60, 80, 85, 95],
    ['น้ำหนักเกิน', 101, 'ร้อยละ', 'ยิ่งมากยิ่งดี', null, null, null, null, null],
  ])
  const read = await hr.client.upload(`${path}/imports/indicators`, {}, workbook)
  t.is(read.status, 303)
  const preview = await readAgreementPage(hr, read.location ?? '')
  t.deepEqual(
    preview.items.map(({badge}: {badge: {label: string}}) => badge.label),
    ['ต้องแก้ไข', 'ต้องแก้ไข', 'แก้ไข', 'เพิ่ม', 'เพิ่ม'],
  )
  t.regex(preview.items[0].problems[0], /เป้าหมาย 2 คะแนน: ต้องมากกว่าเป้าหมายระดับก่อนหน้า \(70\)/)
  t.is((await readAgreementPage(hr, path)).total, '30', 'nothing has taken effect yet')
  t.deepEqual(await listHtmlValidationErrors((await hr.client.get(read.location ?? '')).text), [])
  await postExpectingRedirect(t, head.client, preview.apply.action)
  const after = await readAgreementPage(hr, path)
  t.is(after.total, '100')
  t.deepEqual(
    after.indicators.map(({targets}: {targets: string}) => targets),
    ['70 / 75 / 80 / 85 / 95', '5 / 4 / 3 / 2 / 1', 'ทำได้หรือไม่ได้'],
  )
  t.is((await hr.client.post(preview.apply.action)).status, 409, 'it takes effect once')
})

test('importing a period’s results does not overwrite a result that was reported after the preview', async (t) => {
  const {head, clerk, governor, signed} = await setUpAgreementOffice(t, april)
  const pagePath = await signed()
  const [first] = (await readAgreementPage(clerk, pagePath)).indicators
  const rows = [
    [agreementIndicatorInputs[0]?.name ?? '', 82],
    [agreementIndicatorInputs[1]?.name ?? '', '2.5'],
    [agreementIndicatorInputs[2]?.name ?? '', 'ได้'],
    ['ไม่มีในคำรับรอง', 1],
  ]
  const workbook = await file(['ตัวชี้วัด', 'ผล'], rows)
  const path = `${pagePath}/imports/6`
  const early = await clerk.client.upload(path, {}, workbook)
  const late = await clerk.client.upload(path, {}, workbook)
  const preview = await readAgreementPage(clerk, early.location ?? '')
  t.is(preview.items.filter(({problems}: {problems: string[]}) => problems.length > 0).length, 1)
  await postExpectingRedirect(t, clerk.client, preview.apply.action)
  t.is((await readAgreementPage(head, `${pagePath}/reports/6`)).score, '3.83')
  await postExpectingRedirect(t, head.client, `${first.href}/results/6`, {value: '90', version: '1'})
  const second = await readAgreementPage(clerk, late.location ?? '')
  t.is((await clerk.client.post(second.apply.action)).status, 409)
  t.is((await readAgreementPage(head, first.href)).periods[0].value, '90 (ร้อยละ)')
  t.is((await governor.client.get(path)).status, 403)
  const broken = {field: 'file', name: 'x.xlsx', bytes: Buffer.from('not a workbook')}
  t.is((await clerk.client.upload(path, {}, broken)).status, 422)
})

test('an unknown word as the result of a yes-or-no indicator is answered with the accepted words', async (t) => {
  const {clerk, signed} = await setUpAgreementOffice(t, april)
  const workbook = await file(['ตัวชี้วัด', 'ผล'], [[agreementIndicatorInputs[2]?.name ?? '', 'เกือบ']])
  const {location} = await clerk.client.upload(`${await signed()}/imports/6`, {}, workbook)
  t.deepEqual((await readAgreementPage(clerk, location ?? '')).items[0].problems, [
    'ผลการดำเนินงาน: ใช้คำใดคำหนึ่งต่อไปนี้: ใช่, ไม่ใช่',
  ])
})
