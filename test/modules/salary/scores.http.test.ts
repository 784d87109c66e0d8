import test from 'ava'
import type {Client} from '../../support/app.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  postWithCurrentVersion,
  runJobsOrFail,
  uniformLevelsInput,
} from '../../support/modules/performance/appraisals.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {energyOfficeName, readPageModel, setUpSalaryRoundOffice} from '../../support/modules/salary/salary.ts'
import {importTable} from '../../support/services/import-table.ts'
import {uploadAndPreview} from '../../support/services/sent-tables.ts'

const upload = (client: Client, round: string, ...rows: string[]) =>
  importTable(client, `${round}/scores`, {}, {field: 'file', name: 'คะแนน.csv', bytes: Buffer.from(rows.join('\n'))})

test('scores can be imported without an appraisal round, except for the uploader’s own score', async (t) => {
  const {hr, as, deps, id, people, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  const officialId = await insertTestOfficial(deps, id(energyOfficeName), {firstName: 'ตนเอง', surname: 'ทดสอบ'})
  await confirmTable()
  const {round, row} = await begin('2026-10-01-officials')
  const officer = await as({roles: ['hr-officer'], officialId})
  t.is((await upload(officer, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,๙๐', 'โท ทดสอบ,89.99', 'ตนเอง ทดสอบ,99')).status, 303)
  const grades = async () => [(await row('เอก')).grade, (await row('โท')).grade, (await row('ตนเอง')).grade]
  t.deepEqual(await grades(), ['ดีเด่น', 'ดีมาก', null])
  await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,70', 'ตนเอง ทดสอบ,65')
  t.deepEqual(await grades(), ['ดี', 'ดีมาก', 'พอใช้'])
  t.is((await readPageModel(hr, (await row('เอก')).href)).history.length, 2)
  t.is((await upload(people.เอก.client, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,99')).status, 404)
})

test('a score workbook with invalid rows saves no scores, and the error lists each invalid row', async (t) => {
  const {hr, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  await confirmTable()
  const {round, row} = await begin()
  const wrong = [
    ['เอก ทดสอบ,80', 'มากกว่าหนึ่งแถว'],
    ['ไม่มี ตัวตน,80', 'ไม่พบชื่อนี้ในรอบ'],
    ['โท ทดสอบ,100.5', '100'],
  ] as const
  const {status, text} = await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,90', ...wrong.map(([row]) => row))
  t.is(status, 422)
  for (const [at, [, why]] of wrong.entries()) t.regex(text, new RegExp(`แถว ${at + 3} [^<]*${why}`))
  t.is((await row('เอก')).grade, null)
})

test('scores cannot be imported once the orders are drafted', async (t) => {
  const {hr, answered, settle} = await setUpSalaryRoundOffice(t)
  const {round} = await answered()
  await settle(round)
  t.is((await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,95')).status, 409)
})

test('one workbook imports both half-year scores of government employees', async (t) => {
  const {hr, somebody, save, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  const employee = {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null, salary: 1_890_000}
  for (const firstName of ['สัญญา', 'ครึ่งปี']) await somebody(energyOfficeName, {...employee, firstName, surname: 'ทดสอบ'})
  await confirmTable()
  const {round, row} = await begin('2026-10-01-employees')
  await save(`${round}/conditions`, {postsDeclared: 'yes'})
  t.is((await upload(hr, round, 'ชื่อ-สกุล,ครั้งที่ ๑,ครั้งที่ ๒', 'สัญญา ทดสอบ,70,95', 'ครึ่งปี ทดสอบ,,90')).status, 303)
  t.is((await row('สัญญา')).grade, 'ดีมาก')
  t.like(await row('ครึ่งปี'), {verdict: 'not-eligible', why: 'มีผลการประเมินไม่ครบสองครึ่งปี'})
})

test('one score import feeds the salary round, the appraisal and the top-ratings announcement, but skips the uploader’s own score', async (t) => {
  const {hr, as, deps, id, path, score, save, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  const officialId = await insertTestOfficial(deps, id(energyOfficeName), {firstName: 'ตนเอง', surname: 'ทดสอบ'})
  await score(['โท ทดสอบ,66.666666667', 'ตรี ทดสอบ,75'])
  await confirmTable()
  const {round, row} = await begin()
  const list = [
    'ชื่อ-สกุล,คะแนน',
    'เอก ทดสอบ,88.66666666666667',
    'โท ทดสอบ,66.67',
    'ตรี ทดสอบ,91',
    'ตนเอง ทดสอบ,99',
    'ไม่มี ตัวตน,80',
    'เบญจ ทดสอบ,',
  ]
  const results = () => deps.db.selectFrom('appraisal').select(['score', 'toldOn']).orderBy('score').execute()
  const preview = await uploadAndPreview(await as({roles: ['hr-officer'], officialId}), `${round}/scores`, list, {
    doneOn: '18/5/2570',
  })
  t.deepEqual(preview.rows, {known: [3], noted: [4], skipped: [5, 7], unmatched: [6]})
  t.is((await results()).length, 2)
  await preview.confirm()
  t.like(await results(), {length: 3, 1: {score: 8867, toldOn: '2027-05-18'}, 2: {score: 9100}})
  t.deepEqual([(await row('เอก')).grade, (await row('ตรี')).grade, (await row('ตนเอง')).grade], ['ดีมาก', 'ดีเด่น', null])
  t.notRegex((await hr.get(`${round}/changes`)).text, /เอก ทดสอบ/)
  t.deepEqual((await uploadAndPreview(hr, `${path}/paper-scores`, list)).rows, {known: [2, 3, 4], unmatched: [6]})
  await save(`${path}/honours`, {publishedOn: '20/5/2570', number: '30/2570'})
  t.regex((await hr.get(`${path}/honours/print`)).text, /ตรี ทดสอบ.*เอก ทดสอบ/s)
})

test('a salary round import cannot override a released score while the performance module is switched off', async (t) => {
  const {hr, as, answered} = await setUpSalaryRoundOffice(t)
  const {round} = await answered()
  await (await as({roles: ['administrator']})).post('/settings/modules.off', {value: 'performance', reason: 'ไม่ใช้'})
  t.regex((await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'ตรี ทดสอบ,76')).text, /ผลที่แจ้งไว้ในรอบการประเมินคือ 75/)
  t.is((await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'ตรี ทดสอบ,75')).status, 303)
})

test('without an appraisal round, the top-rated officials are announced together with the percentages', async (t) => {
  const {hr, save, stateLeaveComplete, confirmTable, begin, settle, issue} = await setUpSalaryRoundOffice(t)
  await stateLeaveComplete('2026-04-01')
  await confirmTable()
  const {round} = await begin('2026-10-01-officials')
  await save(`${round}/conditions`, {postsDeclared: 'yes', conductDeclared: 'yes'})
  const others = ['ตรี ทดสอบ', 'จัตวา ทดสอบ', 'เบญจ ทดสอบ', 'วีระ ขยันยิ่ง', 'มานะ อดทน'].map((name) => `${name},75`)
  await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'เอก ทดสอบ,95', 'โท ทดสอบ,85', ...others)
  await issue((await settle(round))[0] ?? '')
  await save(`${round}/publication`, {publishedOn: '20/5/2570'})
  const {text} = await hr.get(`${round}/publication/print`)
  t.regex(text, /เอก ทดสอบ.*โท ทดสอบ/s)
  t.regex(text, /ข้าราชการ ณ วันที่ 1 ตุลาคม พ.ศ. 2569/)
  t.notRegex(text, /ตรี ทดสอบ/)
})

test('both score import pages flag scores that seem to use another scale, and skip a score that contradicts its rating', async (t) => {
  const {hr, path, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  await confirmTable()
  const list = ['ชื่อ-สกุล,คะแนน,ระดับผล', 'เอก ทดสอบ,0.92,', 'โท ทดสอบ,4.5,', 'ตรี ทดสอบ,72 คะแนน,ดี', 'เบญจ ทดสอบ,59,ดีเด่น']
  const inAppraisal = await uploadAndPreview(hr, `${path}/paper-scores`, list)
  t.deepEqual(inAppraisal.rows, {noted: [2, 3]})
  t.regex(inAppraisal.html, /72(.00)? ดี/)
  const {taken, rows} = await uploadAndPreview(hr, `${(await begin()).round}/scores`, list)
  t.deepEqual({taken, ...rows}, {taken: 3, noted: [2, 3], skipped: [5]})
})

test('the preview shows the unreleased appraisal total or earlier imported score that each score will replace', async (t) => {
  const {deps, hr, head, official, colleague, path, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  await postAcceptedForm(t, hr, `${path}/forms`)
  await runJobsOrFail(t, deps)
  for (const {id} of [official, colleague])
    await postWithCurrentVersion(t, head.client, `${(await loadOfficialAppraisal(deps, id)).share()}/indicators`, {
      ...appraisalIndicatorInput,
      agreed: 'yes',
    })
  await postWithCurrentVersion(
    t,
    head.client,
    `${(await loadOfficialAppraisal(deps, official.id)).share()}/scores`,
    uniformLevelsInput('4'),
  )
  await confirmTable()
  const {round} = await begin()
  await upload(hr, round, 'ชื่อ-สกุล,คะแนน', 'มานะ อดทน,70')
  const {html} = await uploadAndPreview(hr, `${round}/scores`, ['ชื่อ-สกุล,คะแนน', 'วีระ ขยันยิ่ง,91', 'มานะ อดทน,80'])
  t.regex(html, /วีระ ขยันยิ่ง: ผู้ประเมินให้คะแนนในแบบประเมินไว้ 80.00/)
  t.regex(html, /มานะ อดทน: ระบบจะใช้คะแนนนี้แทนคะแนนเดิม \(70.00\)/)
  t.notRegex(html, /มานะ อดทน: [^<]*เฉพาะในการเลื่อนรอบนี้/)
})
