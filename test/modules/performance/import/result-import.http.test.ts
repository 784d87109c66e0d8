// Tests the import of indicator results from agencies' own workbooks and from the template.
import test, {type ExecutionContext} from 'ava'
import {readCleanTable} from '../../../support/formats/table-forms.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
} from '../../../support/modules/performance/agreements.ts'
import {
  caseCountIndicatorInput,
  setUpAgreementResultsOffice,
} from '../../../support/modules/performance/period-results.ts'
import {followToImportPreview, uploadAndPreview, uploadCsvLines} from '../../../support/services/sent-tables.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const spending = agreementIndicatorInputs[0]?.name

async function importing(t: ExecutionContext) {
  const {clerk, measured, signedOnPaper, send} = await setUpAgreementResultsOffice(t)
  const path = await measured()
  await signedOnPaper(path)
  const preview = async (lines: string[], period = 6) =>
    readAgreementPage(clerk, (await uploadCsvLines(clerk.client, `${path}/imports/${period}`, lines)).location ?? '')
  async function applied(lines: string[], period = 6) {
    await postExpectingRedirect(t, clerk.client, (await preview(lines, period)).apply.action)
    return (await readAgreementPage(clerk, `${path}/reports/${period}`)).items
  }
  async function template() {
    const address = `${clerk.client.url}${path}/imports/6/template.xlsx`
    const {headings, rows} = await readCleanTable(
      await (await fetch(address, {headers: {cookie: clerk.cookie}})).bytes(),
    )
    return [headings, ...rows].map((cells) => cells.join())
  }
  return {clerk, send, path, preview, applied, template}
}

test('one workbook with a column for each period gives each period its own results', async (t) => {
  const {applied} = await importing(t)
  const lines = ['ตัวชี้วัด,ผล 6 เดือน,ผล 9 เดือน,ผล 12 เดือน', `${spending},72,88,`]
  t.like(await applied(lines, 6), [{value: '72 (ร้อยละ)'}])
  t.like(await applied(lines, 9), [{value: '88 (ร้อยละ)'}])
})

test('the latest results can be imported from the workbook that the dashboard exports', async (t) => {
  const {clerk, send, path, applied} = await importing(t)
  await applied([
    'ตัวชี้วัด,ผล',
    `${spending},72`,
    `${caseCountIndicatorInput.name},14`,
    `${agreementIndicatorInputs[2]?.name},ได้`,
  ])
  await send(clerk, `${path}/reports/6`)
  for (const lang of ['th', 'en']) {
    const address = `${clerk.client.url}/agreements/dashboard/export.xlsx?year=2570&lang=${lang}`
    const bytes = await (await fetch(address, {headers: {cookie: clerk.cookie}})).bytes()
    const uploaded = await clerk.client.upload(`${path}/imports/6`, {}, {field: 'file', name: 'ก.xlsx', bytes})
    t.like(await followToImportPreview(clerk.client, uploaded), {rows: {known: [2, 3, 4]}}, lang)
  }
})

test('the import preview asks for confirmation if the uploaded template belongs to another reporting period', async (t) => {
  const {clerk, path, applied} = await importing(t)
  await applied(['ตัวชี้วัด,ผล', `${spending},72`])
  const address = `${clerk.client.url}${path}/imports/6/template.xlsx`
  const bytes = await (await fetch(address, {headers: {cookie: clerk.cookie}})).bytes()
  const upload = async (period: number) =>
    followToImportPreview(
      clerk.client,
      await clerk.client.upload(`${path}/imports/${period}`, {}, {field: 'file', name: 'ก.xlsx', bytes}),
    )
  t.like(await upload(6), {questions: {length: 0}, rows: {known: [2]}})
  const {html} = await upload(9)
  t.regex(html, /ตารางนี้ระบุว่า “ต.ค. 2569 - มี.ค. 2570”/)
  t.notRegex(html, /อ่าน 0 จาก 0/)
})

test('the import preview asks for confirmation if all rows name another agency', async (t) => {
  const {clerk, path} = await importing(t)
  const preview = (agency: string) =>
    uploadAndPreview(clerk.client, `${path}/imports/6`, ['ตัวชี้วัด,ผล,หน่วยงาน', `${spending},72,${agency}`])
  t.like(await preview(treasury), {questions: {length: 0}})
  t.like(await preview('สำนักงานสาธารณสุขจังหวัดมุกดาหาร'), {questions: {length: 1}})
})

test('when a table has rows for several periods, only the row of the chosen period is imported', async (t) => {
  const {applied} = await importing(t)
  const lines = ['ตัวชี้วัด,รอบ,ผล', `${spending},6 เดือน,72`, `${spending},9 เดือน,88`]
  t.like(await applied(lines, 9), [{value: '88 (ร้อยละ)'}])
})

test('the preview shows each result and the result that it replaces', async (t) => {
  const {preview, applied} = await importing(t)
  t.like(await preview(['ตัวชี้วัด,ผล', `${spending},72`]), {items: [{figure: '72'}]})
  await applied(['ตัวชี้วัด,ผล', `${spending},72`])
  t.like(await preview(['ตัวชี้วัด,ผล', `${spending},75`]), {items: [{figure: '75 (เดิม 72)'}]})
})

test('a column mapping saved for the six-month period is not reused for the nine-month period', async (t) => {
  const {clerk, path} = await importing(t)
  const lines = ['ตัวชี้วัด,ทำได้ 6 เดือน,ทำได้ 9 เดือน', `${spending},72,88`]
  const april = await uploadAndPreview(clerk.client, `${path}/imports/6`, lines)
  const [six, nine] = april.questions
  t.regex(
    (await april.confirm({[six.field.name]: 'value', [nine.field.name]: 'unread'})).location ?? '',
    /imports\/6\//,
  )
  const july = await uploadAndPreview(clerk.client, `${path}/imports/9`, lines)
  t.is(july.questions.length, 2)
  t.regex(july.html, /กำลังนำเข้าข้อมูลของช่วง 1 .*2569 ถึง 30 .*2570 แต่หัวคอลัมน์ระบุว่า “ทำได้ 6 เดือน”/)
})

test('an imported indicator name may be prefixed with a number, and a value may include the indicator’s unit of measure', async (t) => {
  const {preview, applied} = await importing(t)
  const lines = ['ตัวชี้วัด,ผล', `1. ${spending},82`, `ตัวชี้วัดที่ 2 ${caseCountIndicatorInput.name},14 เรื่อง`]
  t.like(await applied(lines), [{value: '82 (ร้อยละ)'}, {value: '14 (เรื่อง)'}])
  const {items} = await preview(['ตัวชี้วัด,ผล', `๒) ${caseCountIndicatorInput.name},14 วัน`])
  t.like(items, [{problems: {length: 1}}])
  t.regex(items[0].problems[0], /^ผลการดำเนินงาน: /)
})

test('a re-imported template uses whichever the user edited: the result, or its numerator and denominator', async (t) => {
  const {preview, applied, template} = await importing(t)
  const [headings = ''] = await template()
  t.regex(headings, /ตัวตั้ง,ตัวหาร,หน่วยงาน$/)
  t.like(await applied([headings, `1,${spending},,,206,250`]), [{value: '82.4 (ร้อยละ)', basis: '206 ÷ 250'}])
  const [, filled = ''] = await template()
  t.is(filled, `1,${spending},82.4,,206,250,${treasury}`)
  t.is((await preview([headings, filled])).apply, null)
  t.like(await applied([headings, filled.replace('206', '200')]), [{value: '80 (ร้อยละ)', basis: '200 ÷ 250'}])
  t.like(await applied([headings, `1,${spending},85,,200,250`]), [{value: '85 (ร้อยละ)', basis: null}])
})

test('a numerator and denominator are rejected at their column if incomplete, inconsistent with the value, or given for an indicator without a formula', async (t) => {
  const {preview} = await importing(t)
  const rows = [
    `${spending},,206,`,
    `${spending},90,206,250`,
    `${spending},,1,0`,
    `${caseCountIndicatorInput.name},,1,2`,
  ]
  const {items} = await preview(['ตัวชี้วัด,ผล,ตัวตั้ง,ตัวหาร', ...rows])
  t.deepEqual(
    items.map(({problems}: {problems: string[]}) => problems.map((text) => text.split(':')[0])),
    [['ตัวหาร'], ['ผลการดำเนินงาน'], ['ตัวหาร'], ['ตัวตั้ง']],
  )
})
