import test, {type ExecutionContext} from 'ava'
import {
  resolutionTaskInput,
  setUpMeetingWithResolution,
  toTaskCorrectionPath,
  treasuryOfficeName,
} from '../../../support/modules/committee/assignments.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {uploadAndPreview} from '../../../support/services/sent-tables.ts'

const who = 'ทุกส่วนราชการ'
const correction = {...resolutionTaskInput, who, reason: 'พิมพ์ผิด', version: '1'}

/** Assigns one task to all agencies, and has the treasury report it as done. */
async function forAll(t: ExecutionContext) {
  const office = await setUpMeetingWithResolution(t)
  const {deps, secretary, meeting, head, give, treasuryId} = office
  await give({who})
  const minutes = await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  const rows = () => deps.db.selectFrom('resolutionTask').selectAll().orderBy('id').execute()
  const own: string = (await head.getJson('/assignments')).json().items[0].href
  await postAcceptedForm(t, head, `${own}/answer`, {state: 'done', outcome: 'พบสี่รายการ', version: '1'})
  const other = (await rows()).findLast(({ownerUnitId}) => ownerUnitId !== treasuryId)!
  const minuted = async () => [...((await secretary.get(`${minutes}/print`)).text.match(/มอบหมายให้[^<]+/g) ?? [])]
  return {...office, rows, own, other, otherPath: `/assignments/tasks/${other.id}`, minuted}
}

test('each agency answers a shared task separately, and documents show the task once', async (t) => {
  const {secretary, item, staff, rows, own, other, otherPath, minuted, plan, followUps} = await forAll(t)
  const neighbour = await staff('unit-head', 'นายอื่น ไกล', other.ownerUnitId ?? '')
  t.deepEqual([(await neighbour.get(otherPath)).status, (await neighbour.get(own)).status], [200, 404])
  t.deepEqual(await minuted(), [`มอบหมายให้${who} ${resolutionTaskInput.what} ภายในวันที่ 29 มกราคม พ.ศ. 2570`])
  const letter = `/resolutions/${other.resolutionId}/letters/new?to=${encodeURIComponent(who)}`
  for (const path of [item, letter])
    t.is((await secretary.get(path)).text.split(resolutionTaskInput.what).length, 2, path)
  const {summary} = (await secretary.getJson('/resolutions/tasks?countBy=what')).json()
  t.like(summary.lines, [{label: resolutionTaskInput.what, count: (await rows()).length - 1}])
  const [item3, ...more] = await followUps(await plan())
  const lines = item3?.background?.split('\n') ?? []
  t.deepEqual([lines.length, more], [5, []])
  t.regex(lines.find((line) => line.includes(treasuryOfficeName)) ?? '', /^[^,]+แล้วเสร็จ.*พบสี่รายการ$/)
  t.true(lines[4]?.endsWith(`1 จาก ${(await rows()).length} งาน`))
})

test('a task with several assignees is corrected or removed for all of them at once, and a correction cannot drop an assignee who has answered', async (t) => {
  const {secretary, rows, otherPath, minuted} = await forAll(t)
  const path = `${toTaskCorrectionPath(otherPath)}/all`
  const answers = async () => (await rows()).map(({id, outcome}) => [id, outcome])
  const before = await answers()
  t.regex((await secretary.get(path)).text, /<input[^>]+value="ทุกส่วนราชการ"/)
  t.is((await secretary.postJson(path, {...correction, who: 'ทุกอำเภอ'})).status, 422)
  await postAcceptedForm(t, secretary, path, {...correction, what: 'สำรวจรถ', dueOn: ''})
  t.deepEqual([await minuted(), await answers()], [[`มอบหมายให้${who} สำรวจรถ`], before])
  t.is((await secretary.postJson(path, correction)).status, 409)
  await postAcceptedForm(t, secretary, path, {...correction, remove: 'yes', version: '2'})
  t.deepEqual([await minuted(), await rows()], [[], []])
})

test('minutes list the owners instead of “all agencies” once one agency is removed from a shared task', async (t) => {
  const {secretary, own, other, otherPath, minuted} = await forAll(t)
  await postAcceptedForm(t, secretary, toTaskCorrectionPath(own), {
    ...correction,
    who: treasuryOfficeName,
    reopen: 'yes',
    version: '2',
  })
  t.regex((await minuted()).join(), /^มอบหมายให้ทุกส่วนราชการ /)
  t.is(
    (await secretary.postJson(toTaskCorrectionPath(otherPath), {...correction, who: treasuryOfficeName})).status,
    422,
  )
  await postAcceptedForm(t, secretary, toTaskCorrectionPath(otherPath), {...correction, remove: 'yes'})
  const text = (await minuted()).join()
  t.deepEqual(
    [who, other.who, treasuryOfficeName].map((name) => text.includes(name)),
    [false, false, true],
  )
})

test('task owners can be ticked or entered by name, and no owner gets a task twice', async (t) => {
  const {deps, secretary, item, give, treasuryId} = await setUpMeetingWithResolution(t)
  const refused = async (fields: object) =>
    Object.keys(
      (await secretary.postJson(`${item}/tasks`, {...resolutionTaskInput, ...fields})).json().error.fields,
    ).sort()
  t.deepEqual(await refused({who: '', what: ''}), ['what', 'who'])
  t.deepEqual(await refused({agencies: 'x', dueOn: '1/1/2570'}), ['agencies', 'dueOn'])
  await give({who: '', agencies: treasuryId})
  await give({who: `${treasuryOfficeName}, หอการค้า และสภาเกษตรกร,`})
  const path = `${toTaskCorrectionPath(await give({who: 'ABC Co., Ltd.'}))}/all`
  const shown = (await secretary.getJson(path)).json().form.fields.who.value
  await postAcceptedForm(t, secretary, path, {...correction, who: shown, agencies: treasuryId})
  const rows = await deps.db.selectFrom('resolutionTask').select('who').orderBy('id').execute()
  t.deepEqual(
    rows.map((row) => row.who),
    [treasuryOfficeName, 'หอการค้า', 'สภาเกษตรกร', 'ABC Co., Ltd.'],
  )
})

test('an import and a resolution recorded from paper can each assign a task to all districts', async (t) => {
  const {secretary, committeeId} = await setUpMeetingWithResolution(t)
  const table = ['ครั้งที่ประชุม,วันที่ประชุม,เรื่อง,มติ,ผู้รับผิดชอบ', '3,1/12/2569,ภัยแล้ง,สำรวจแหล่งน้ำ,ทุกอำเภอ']
  const preview = () => uploadAndPreview(secretary, `/committees/${committeeId}/resolutions/import`, table)
  await (await preview()).confirm()
  t.deepEqual((await preview()).rows, {known: [2]})
  const meeting = (await secretary.getJson('/meetings')).json().items.at(-1).href
  await postAcceptedForm(t, secretary, `${meeting}/resolutions/new`, {title: 'ไฟป่า', text: 'ทำแนวกันไฟ', who: 'ทุกอำเภอ'})
  t.deepEqual(
    (await secretary.getJson('/resolutions/tasks?countBy=what'))
      .json()
      .summary.lines.map(({count}: {count: number}) => count),
    [7, 7],
  )
})
