import test from 'ava'
import {leaveTotalsPath} from '#modules/personnel'
import type {Client} from '../../../support/app.ts'
import {setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {followToImportPreview, uploadAndPreview, uploadCsvLines} from '../../../support/services/sent-tables.ts'

const winter = leaveTotalsPath('2026-10-01')
const path = `${winter}/import`
const figures = async (client: Client) => (await client.getJson(winter)).json().items[0]

test('the totals preview lists ignored columns, unmatched people and unchanged rows, and saves nothing', async (t) => {
  const {deps, clerk, treasury} = await setUpOfficeForLeaveTests(t)
  for (const _ of [1, 2]) await insertTestOfficial(deps, treasury, {firstName: 'อารี'})
  const lines = ['ชื่อ-สกุล,ลาป่วย,ลากิจ,ลาบวช', 'นาย สมชาย  ใจดี,20 วัน,6½,3', 'นายไม่มี ตัวตน,1,1,0', 'อารี ใจดี,1,1,0']
  const preview = await uploadAndPreview(clerk, path, lines)
  t.like(preview, {unreadColumns: ['ลาบวช'], rows: {unmatched: [3, 4]}, taken: 1})
  t.regex(preview.html, /แถว 3 นายไม่มี ตัวตน: ไม่พบผู้นี้/)
  t.like(await figures(clerk), {leaveDays: null})
  t.is((await preview.confirm()).location?.split('?')[0], winter)
  t.like(await figures(clerk), {leaveDays: 26.5})
  t.like(await uploadAndPreview(clerk, path, lines), {rows: {known: [2]}, taken: 0})
})

test('confirming an import shows the preview again if the user’s answers or changed records have altered what would be imported', async (t) => {
  const {clerk, id} = await setUpOfficeForLeaveTests(t)
  const first = await uploadAndPreview(clerk, path, ['ชื่อ-สกุล,หยุดไป', 'สมชาย ใจดี,4'])
  t.like(first, {confirms: false, taken: null})
  const second = await followToImportPreview(clerk, await first.confirm({[first.columns[1].field.name]: 'leaveDays'}))
  t.like(second, {confirms: true, taken: 1})
  await clerk.post(`${winter}/officials/${id}`, {leaveDays: '9', version: '0'})
  const third = await followToImportPreview(clerk, await second.confirm())
  t.deepEqual(third.rows, {noted: [2]})
  t.like(await figures(clerk), {leaveDays: 9})
  await third.confirm()
  t.like(await figures(clerk), {leaveDays: 4})
})

test('the occasions and days of sick and personal leave are summed, and a table with only one of the two types is rejected', async (t) => {
  const {clerk} = await setUpOfficeForLeaveTests(t)
  for (const [leaveDays, ...lines] of [
    [7, 'ชื่อ-สกุล,ลาป่วย,,ลากิจ,', ',ครั้ง,วัน,ครั้ง,วัน', 'สมชาย ใจดี,2,5,1,2'],
    [8, 'ชื่อ-สกุล,ลาป่วย (ครั้ง),ลาป่วย (วัน),ลากิจส่วนตัว (ครั้ง),ลากิจส่วนตัว (วัน)', 'สมชาย ใจดี,3 ครั้ง,8,-,-'],
  ] as const) {
    await (await uploadAndPreview(clerk, path, lines)).confirm()
    t.like(await figures(clerk), {leaveDays, leaveTimes: 3})
  }
  t.regex((await uploadCsvLines(clerk, path, ['ชื่อ-สกุล,ลาป่วย', 'สมชาย ใจดี,2'])).text, /วันลากิจ: [^<]*เพิ่มคอลัมน์นี้/)
  const withSum = (sum: number) =>
    uploadCsvLines(clerk, path, ['ชื่อ-สกุล,ลาป่วย,ลากิจ,ลาป่วยและลากิจ', `สมชาย ใจดี,2,1,${sum}`])
  t.regex((await withSum(4)).text, /รวมได้ 3/)
  t.is((await withSum(3)).status, 303)
})

test('an empty cell keeps the stored total', async (t) => {
  const {clerk} = await setUpOfficeForLeaveTests(t)
  const headings = 'ชื่อ-สกุล,วันลาป่วยและลากิจ,มาสาย'
  for (const row of ['สมชาย ใจดี,26,1', 'สมชาย ใจดี,,3'])
    await (await uploadAndPreview(clerk, path, [headings, row])).confirm()
  t.like(await figures(clerk), {leaveDays: 26, lateTimes: 3})
})
