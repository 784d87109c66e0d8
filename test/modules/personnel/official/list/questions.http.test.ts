// Tests that the staff list, as a browser sees it, answers the governor's typical questions to HR.
import test from 'ava'
import {createDegreeMatcher} from '#modules/personnel/entry/degree-search.ts'
import type {Client} from '../../../../support/app.ts'
import {onceOf} from '../../../../support/database.ts'
import {watchSqlStatements} from '../../../../support/databases/watch-statements.ts'
import {downloadWorkbookAsCsv} from '../../../../support/modules/integrity/traces.ts'
import {insertTestLeave} from '../../../../support/modules/personnel/leave.ts'
import {postOfficialCorrection} from '../../../../support/modules/personnel/official-form.ts'
import {listStatusOrHtmlErrors, setUpStaffListOffice} from '../../../../support/modules/personnel/roster.ts'
import {cellOf, type ListCell} from '../../../../support/pages/list-rows.ts'

const staff = '/personnel/officials'
const gone = 'พ้นจากราชการ'

/** The first names in the rows of a page, in their order. */
async function namesAt(client: Client, address: string): Promise<string[]> {
  const text = (await client.get(address)).text.replaceAll('\u200b', '')
  return [...text.matchAll(/class="row-link"[^>]*>(?:<[^>]*>)*นาย([^\s<]+)/g)].map(([, name = '']) => name)
}
const json = async (client: Client, address: string) => (await client.getJson(address)).json()

test('by default the list shows only serving officials', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  await add('กมล')
  await add('งาม', {status: gone})
  t.deepEqual(await namesAt(hr, staff), ['กมล'])
  t.regex((await hr.get(staff)).text.replaceAll('\u200b', ''), /ยังรับราชการ 1 คน/)
  t.deepEqual(await namesAt(hr, `${staff}?asOf=2026-12-01`), ['กมล'])
  t.deepEqual(await namesAt(hr, `${staff}?status=all`), ['กมล', 'งาม'])
  t.deepEqual(await namesAt(hr, `${staff}?q=งาม`), ['งาม'], 'a search goes on among those who have left')
})

test('filtering retirement dates by a fiscal year finds officials who retire at its end, but not those who left earlier', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  await add('กมล', {birthDate: '5/3/2510', enteredOn: '1/10/2540'})
  await add('ขจร', {birthDate: '5/3/2511', enteredOn: '1/10/2540'})
  const {id} = await add('งาม', {birthDate: '5/3/2510', enteredOn: '1/10/2540'})
  await postOfficialCorrection(hr, id, {status: gone, statusManner: 'change', statusSince: '1/11/2569'})
  const retiring = (from: string, to: string) =>
    namesAt(hr, `${staff}?status=all&from.lastDay=${from}&to.lastDay=${to}`)
  t.deepEqual(await retiring('1/10/2569', '30/9/2570'), ['กมล'])
  t.deepEqual(await retiring('1/10/2570', '30/9/2571'), ['ขจร'])
  t.deepEqual(await retiring('30/9/2570', '30/9/2570'), ['กมล'])
  t.deepEqual(await retiring('1/10/2570', '1/10/2571'), ['ขจร'])
  const {summary} = await json(hr, `${staff}?status=in-service&countBy=retirementYear`)
  t.like(summary.lines, [
    {label: '2570', count: 1},
    {label: '2571', count: 1},
  ])
  t.deepEqual(await namesAt(hr, summary.lines[1].href), ['ขจร'])
})

test('an official on approved study leave has that status in the staff list, its status filter, its totals and the personnel file', async (t) => {
  const {deps, hr, add} = await setUpStaffListOffice(t)
  const student = await add('กมล')
  await insertTestLeave(deps, student.id, ['study', '2026-11-01', '2027-10-31'])
  await insertTestLeave(deps, (await add('ขจร')).id, ['study', '2026-11-01', '2027-10-31'], {state: 'waiting'})
  await insertTestLeave(deps, (await add('งาม')).id, ['study', '2025-11-01', '2026-10-31'])
  t.deepEqual(
    (await json(hr, staff)).items.map((item: {cells: ListCell[]}) => cellOf(item, 'name').lines[0]?.text),
    ['ลาศึกษาต่อ', undefined, undefined],
  )
  t.deepEqual(await namesAt(hr, `${staff}?status=ลาศึกษาต่อ`), ['กมล'])
  t.deepEqual(await namesAt(hr, `${staff}?status=ปฏิบัติราชการ`), ['ขจร', 'งาม'])
  t.like((await json(hr, `${staff}?countBy=status`)).summary.lines, [{count: 2}, {label: 'ลาศึกษาต่อ', count: 1}])
  t.is((await json(hr, `${staff}/${student.id}`)).state.label, 'ลาศึกษาต่อ')
  t.regex((await hr.getJson(`${staff}/${student.id}/record`)).text, /ลาศึกษาต่อ/)
})

test('filtering by field of study searches all of an official’s degrees, whether they are abbreviated or written in full', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  await add('กมล', {education: 'น.บ.'})
  await add('ขจร', {education: 'รป.ม.'})
  const {id} = await add('งาม', {education: 'รป.ม.'})
  const degree = {educationLevel: 'bachelor', degree: 'นิติศาสตรบัณฑิต', institution: 'มข.'}
  await hr.post(`${staff}/${id}/entries/education`, degree)
  for (const sought of ['นิติศาสตร์', 'กฎหมาย', 'น.บ.', 'law'])
    t.deepEqual(await namesAt(hr, `${staff}?degree=${sought}`), ['กมล', 'งาม'], sought)
  t.deepEqual(['ศศ.บ.', 'ศ.บ.'].map(createDegreeMatcher('เศรษฐศาสตร์')), [false, true])
})

test('sorting by a column shows that column, and the workbook has the same order', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  await add('กมล', {positionSince: '1/10/2565'})
  await add('ขจร', {positionSince: '1/10/2560'})
  const address = `${staff}?sort=positionSince`
  t.deepEqual(await namesAt(hr, address), ['ขจร', 'กมล'])
  t.deepEqual(await listStatusOrHtmlErrors(await hr.get(address)), [])
  const page = await json(hr, address)
  t.is(page.items[0].positionSince, '2017-10-01')
  t.regex((await downloadWorkbookAsCsv(hr, page.export.href)).text, /ขจร.*\n.*กมล/)
})

test('a reader who may not see salary or age cannot sort or count by them, and HR’s view of salaries is recorded', async (t) => {
  const {deps, hr, as, add, own} = await setUpStaffListOffice(t)
  await add('กมล', {salary: '20000'})
  await add('ขจร', {salary: '30000'})
  const head = await as('unit-head', own)
  t.deepEqual(await namesAt(head, `${staff}?sort=-salary`), ['กมล', 'ขจร'])
  t.is((await head.getJson(`${staff}?countBy=age`)).status, 422)
  t.deepEqual(await namesAt(hr, `${staff}?sort=-salary`), ['ขจร', 'กมล'])
  const looks = deps.db.selectFrom('event').select('id').where('type', '=', 'personnel.roster.viewed')
  t.is((await looks.execute()).length, 1)
})

test('a reader who may see only their own retirement date gets a notice that the figures exclude everyone else', async (t) => {
  const {hr, as, add, own} = await setUpStaffListOffice(t)
  const head = await as('unit-head', own, (await add('กมล')).id)
  for (const address of [`${staff}/retirements`, `${staff}/retirements?print=all`]) {
    t.regex((await json(head, address)).notes.join(), /เฉพาะของตนเอง/)
    t.notRegex((await json(hr, address)).notes.join(), /เฉพาะของตนเอง/)
  }
})

async function addTraining(hr: Client, id: string, validFrom: string, validTo = '') {
  const entry = {course: `หลักสูตร ${validFrom}`, trainingKind: 'course', validFrom, validTo}
  return (await hr.post(`${staff}/${id}/entries/training`, entry)).status
}

test('the filter by last training also finds those who were never trained, but only for readers of training', async (t) => {
  const {hr, add, as} = await setUpStaffListOffice(t)
  const recent = await add('กมล')
  const earlier = await add('ขจร')
  await add('คมสัน')
  t.is(await addTraining(hr, recent.id, '1/3/2560'), 303)
  t.is(await addTraining(hr, recent.id, '30/9/2567', '1/10/2567'), 303)
  t.is(await addTraining(hr, earlier.id, '30/9/2567'), 303)
  const untrained = `${staff}?notTrainedSince=1/10/2567`
  t.deepEqual(await namesAt(hr, untrained), ['ขจร', 'คมสัน'])
  t.deepEqual(await namesAt(hr, `${staff}?sort=lastTrainedOn`), ['ขจร', 'กมล', 'คมสัน'])
  t.deepEqual(await namesAt(hr, `${staff}?is.lastTrainedOn=(none)`), ['คมสัน'])
  const {text} = await downloadWorkbookAsCsv(hr, (await json(hr, untrained)).export.href)
  t.regex(text, /อบรมครั้งล่าสุด\n.*ขจร.*\n.*คมสัน.*,\n,+\n\* /)
  t.is((await hr.get(`${staff}?notTrainedSince=31/2/2567`)).status, 422)
  const auditor = await as('auditor')
  t.is((await auditor.get(untrained)).status, 422)
  t.deepEqual(await namesAt(auditor, `${staff}?sort=lastTrainedOn`), ['กมล', 'ขจร', 'คมสัน'])
  const offersFilter = async (client: Client) =>
    (await client.get(`${staff}?panel=filters`)).text.includes('notTrainedSince')
  t.deepEqual([await offersFilter(hr), await offersFilter(auditor)], [true, false])
})

test('the date of reaching a level changes with a promotion, but not with a move at the same level', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  const professional = {positionType: 'วิชาการ', positionLevel: 'ชำนาญการ', positionSince: '1/10/2560'}
  const moved = await add('กมล', professional)
  const promoted = await add('ขจร', professional)
  await add('คมสัน', {...professional, positionSince: ''})
  await add('งาม', {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: '', positionSince: ''})
  const change = {postingManner: 'change', postingSince: '5/1/2570', positionSince: '5/1/2570'}
  await postOfficialCorrection(hr, moved.id, {...change, positionNumber: '77'})
  await postOfficialCorrection(hr, promoted.id, {...change, positionLevel: 'ชำนาญการพิเศษ'})
  const dates = async (query: string) =>
    (await json(hr, `${staff}?columns=levelSince${query}`)).items.map(
      ({cells}: {cells: {text: string}[]}) => cells[1]?.text,
    )
  t.deepEqual((await dates('')).slice(0, 2), ['1 ต.ค. 2560', '5 ม.ค. 2570'])
  t.deepEqual((await dates('&asOf=2027-01-01')).slice(0, 2), ['1 ต.ค. 2560', '1 ต.ค. 2560'])
  t.deepEqual(await namesAt(hr, `${staff}?inLevelBefore=5/1/2570`), ['กมล', 'คมสัน'])
})

onceOf(test)('the staff list reads trainings and postings only when their columns are asked for', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  await add('กมล')
  let reads = 0
  t.teardown(
    watchSqlStatements((text) => {
      if (/as lastDay|as positionLevel, pending/.test(text)) reads += 1
    }),
  )
  for (const query of ['', '?sort=level', '?columns=age']) await hr.get(staff + query)
  t.is(reads, 0)
  await hr.get(`${staff}?columns=levelSince,lastTrainedOn`)
  t.is(reads, 2)
})
