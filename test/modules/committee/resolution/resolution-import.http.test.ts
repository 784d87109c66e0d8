import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {
  extractErrorText,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {importTable} from '../../../support/services/import-table.ts'

const tableOf = (...rows: string[]) => ({
  field: 'file',
  name: 'มติ.csv',
  bytes: Buffer.from(['ครั้งที่,วันที่ประชุม,เรื่อง,มติ,ผู้รับผิดชอบ,งานที่ต้องทำ,กำหนดแล้วเสร็จ', ...rows].join('\n')),
})
const survey = '4/2569,18/11/2569,แผนอัตรากำลัง,ให้สำรวจตำแหน่งว่าง,สำนักงานจังหวัด,,28/2/2570'

test('importing open resolutions creates their meetings and tasks once, and causes no breach', async (t) => {
  const {deps, secretary, members, committeeId, meeting} = await setUpMeetingForToday(t, {items: []})
  await deps.db.updateTable('meeting').set({heldOn: '2027-01-12'}).execute()
  for (const step of ['opening', 'ending']) await postAcceptedForm(t, secretary, `${meeting}/${step}`)
  const path = `/committees/${committeeId}/resolutions/import`
  const table = tableOf(
    survey,
    '4,18/11/2569,แผนอัตรากำลัง,ให้สำรวจตำแหน่งว่าง,คลังจังหวัด,ประมาณการงบ,31/3/2570',
    'ครั้งที่ ๒/๖๙,20 พ.ค. 2569,การฝึกอบรม,ให้จัดหลักสูตร,กลุ่มงานบุคคล,,30/4/2570',
  )
  t.is((await members[0]!.client.upload(path, {}, table)).status, 403)
  const answer = await importTable(secretary, path, {}, table)
  t.regex(answer.location ?? '', /^\/resolutions\/tasks/, extractErrorText(answer.text))
  const items = async (list: string) => (await secretary.getJson(list)).json().items
  t.like(await items('/resolutions'), [{meeting: '4/2569', resolvedOn: '2026-11-18'}, {meeting: '2/2569'}])
  t.like(await items('/resolutions/tasks'), [
    {what: 'ให้สำรวจตำแหน่งว่าง', dueOn: '2027-02-28', actions: {length: 1}},
    {what: 'ประมาณการงบ', actions: {length: 1}},
    {who: 'กลุ่มงานบุคคล'},
  ])
  t.is((await importTable(secretary, path, {}, table)).status, 303)
  t.is((await items('/resolutions/tasks')).length, 3)
  await runComplianceCheck(deps)
  const breached = deps.db.selectFrom('ruleResult').select('ruleId').where('outcome', '=', 'breached')
  t.deepEqual(
    await breached
      .where('subject', 'in', ['meeting', 'resolution'])
      .where('subjectId', '<>', meeting.slice(-26))
      .execute(),
    [],
  )
})

test('an import with invalid rows records nothing and reports each invalid row', async (t) => {
  const {secretary, committeeId} = await setUpMeetingForToday(t)
  const wrong = [
    ['4,19/11/2569,ก,ข,ค,,', 'วันที่ประชุม: ข้อมูลในระบบ'],
    ['5/2568,19/12/2569,ก,ข,ค,,', 'ครั้งที่ประชุม: โปรดกรอกครั้งที่และปี'],
    ['พิเศษ,19/12/2569,ก,ข,ค,,', 'ครั้งที่ประชุม: โปรดระบุเป็นตัวเลข'],
    ['1,15/1/2570,ก,ข,ค,,', 'ครั้งที่ประชุม: การประชุมนี้ไม่ได้'],
    ['2,16/1/2570,ก,ข,ค,,', 'วันที่ประชุม: วันที่ต้องไม่เกินวันนี้'],
    ['6,19/12/2569,ก,ข,,,', 'ผู้รับผิดชอบ'],
    ['6,19/12/2569,ก,ข,ค,,18/12/2569', 'กำหนดแล้วเสร็จ'],
    ['6,31/11/2569,ก,ข,ค,,', 'วันที่ประชุม'],
  ] as const
  const table = tableOf(survey, ...wrong.map(([row]) => row))
  const {text} = await importTable(secretary, `/committees/${committeeId}/resolutions/import`, {}, table)
  for (const [at, [, why]] of wrong.entries()) t.true(text.includes(`แถว ${at + 3} ${why}`), why)
  t.is((await secretary.getJson('/meetings')).json().items.length, 1)
})

test('the member and resolution import forms offer an example workbook to the secretary', async (t) => {
  const {secretary, members, committeeId} = await setUpCommitteeWithMembers(t, {members: 1})
  for (const what of ['members', 'resolutions']) {
    const path = `/committees/${committeeId}/${what}/import`
    t.true((await secretary.get(path)).text.includes(`${path}/example.xlsx`))
    t.is((await secretary.get(`${path}/example.xlsx`)).status, 200)
    t.is((await members[0]!.client.get(`${path}/example.xlsx`)).status, 403)
  }
})
