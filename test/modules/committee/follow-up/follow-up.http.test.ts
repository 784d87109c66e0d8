import test from 'ava'
import {
  resolutionTaskInput,
  setUpMeetingWithResolution,
  toTaskCorrectionPath,
} from '../../../support/modules/committee/assignments.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {findTodayTaskLinkingTo} from '../../../support/services/tasks.ts'

const notice = {letter: 'มห 0017/ว 13', sentOn: '15/1/2570', announcedBefore: 'yes', version: '1'}

test('an open task gets a follow-up item on the next agenda, and answering the task updates that item without losing text that the secretary added', async (t) => {
  const {secretary, head, members, give, plan, followUps} = await setUpMeetingWithResolution(t)
  const path = await give()
  const next = await plan()
  t.deepEqual(await followUps(await plan('15/3/2570')), [])
  const [item] = await followUps(next)
  if (!item) return t.fail()
  t.is(item.title, 'ติดตามมติ เรื่อง กำหนดแนวทางการบริหารทรัพยากรบุคคล')
  t.regex(item.background ?? '', /แผนจำหน่ายพัสดุ\n.*สำรวจครุภัณฑ์ที่ชำรุด .*29 มกราคม.*ก่อนวันประชุม\)\nผล: ยังไม่ได้รับรายงาน/)
  const background = `ก่อนหน้า\r\n${item.background}\r\nต่อท้าย`
  await postAcceptedForm(t, secretary, `${item.path}/edit`, {
    part: '3',
    title: item.title,
    background,
    secrecy: 'open',
    version: '1',
  })
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  await postAcceptedForm(t, head, `${path}/answer`, {state: 'done', outcome: 'สำรวจครบ $& แล้ว', version: '1'})
  const seen = (await members[0]?.client.getJson(item.path))?.json()
  t.regex(seen.background, /^ก่อนหน้า\s+เรื่องเดิม.*ผล: แล้วเสร็จ.*สำรวจครบ \$& แล้ว\n.*แล้วเสร็จ 1 จาก 1 งาน\s+ต่อท้าย$/s)
  t.deepEqual(await followUps(await plan('1/2/2570')), [], 'what is done comes on no further agenda')
})

test('what the secretary types between or into the generated lines of a follow-up item survives every update', async (t) => {
  const {secretary, head, give, plan, followUps} = await setUpMeetingWithResolution(t)
  const path = await give()
  const next = await plan()
  const [item] = await followUps(next)
  if (!item) return t.fail()
  const background = `${item.background?.replace('\nผล:', '\r\nฝ่ายเลขานุการทวงถามแล้ว\r\nผล:')} เห็นควรเร่งรัด`
  const edit = {part: '3', title: item.title, background, secrecy: 'open', version: '1'}
  await postAcceptedForm(t, secretary, `${item.path}/edit`, edit)
  await postAcceptedForm(t, head, `${path}/answer`, {state: 'done', outcome: 'สำรวจครบแล้ว', version: '1'})
  await give({what: 'รายงานผล'})
  const text = (await followUps(next))[0]?.background ?? ''
  t.regex(text, /^เรื่องเดิม.*สำรวจครบแล้ว.*รายงานผล.*แล้วเสร็จ 1 จาก 2 งาน\nฝ่ายเลขานุการทวงถามแล้ว\n[^\n]*เห็นควรเร่งรัด$/s)
  t.deepEqual([text.match(/เรื่องเดิม/g)?.length, text.match(/ยังไม่ได้รับรายงาน/g)?.length], [1, 1])
})

test('a follow-up agenda item is added and removed automatically with its tasks, but is not added again after the secretary withdraws it', async (t) => {
  const {secretary, give, plan, followUps} = await setUpMeetingWithResolution(t)
  const next = await plan()
  const states = async () => (await followUps(next)).map(({state}) => state)
  await postAcceptedForm(t, secretary, toTaskCorrectionPath(await give()), {
    ...resolutionTaskInput,
    remove: 'yes',
    reason: 'บันทึกผิด',
    version: '1',
  })
  t.deepEqual(await states(), ['withdrawn'])
  await give()
  await give({what: 'รายงานผล'})
  t.deepEqual(await states(), ['withdrawn', 'waiting'])
  const [, item] = await followUps(next)
  await postAcceptedForm(t, secretary, `${item?.path}/withdrawal`, {
    reason: 'ยังไม่ถึงกำหนด',
    version: String(item?.version),
  })
  await give({what: 'ประเมินราคา'})
  t.deepEqual(await states(), ['withdrawn', 'withdrawn'])
})

test('a follow-up item that is still undiscussed when the meeting ends appears exactly once on the next agenda', async (t) => {
  const {secretary, members, give, plan, followUps} = await setUpMeetingWithResolution(t)
  await give()
  const today = await plan('15/1/2570')
  await postAcceptedForm(t, secretary, `${today}/notice`, notice)
  for (const {id} of members) await postAcceptedForm(t, secretary, `${today}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${today}/opening`)
  const next = await plan()
  t.deepEqual(await followUps(next), [])
  await postAcceptedForm(t, secretary, `${today}/ending`)
  t.deepEqual(
    (await followUps(next)).map(({state}) => state),
    ['waiting'],
  )
})

test('an agenda item that follows up a secret item inherits its secrecy level and its recused members', async (t) => {
  const office = await setUpMeetingWithResolution(t, {secrecy: 'very-secret', parties: 'นายปิติ ยินดี'})
  const {deps, secretary, members, give, plan, followUps} = office
  const path = await give()
  const next = await plan()
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  const [item] = await followUps(next)
  if (!item) return t.fail()
  t.is(item.secrecy, 'very-secret')
  const [chair, , , recused] = members
  const recusals = await deps.db.selectFrom('recusal').select('memberId').where('itemId', '=', item.id).execute()
  t.deepEqual(recusals, [{memberId: recused?.id ?? ''}])
  t.is((await chair?.client.get(item.path))?.status, 200)
  for (const each of [item.path, path]) t.is((await recused?.client.get(each))?.status, 404)
  const edit = {part: '3', title: item.title, secrecy: 'secret', version: item.version}
  t.deepEqual(Object.keys((await secretary.postJson(`${item.path}/edit`, edit)).json().error.fields), ['secrecy'])
  await postAcceptedForm(t, secretary, `${item.path}/edit`, {
    ...edit,
    secrecy: 'very-secret',
    version: String(item.version),
  })
  t.is((await recused?.client.get(item.path))?.status, 404, 'also when his name is taken off it')
})

test('details of a confidential case are neither copied to a follow-up agenda item nor shown to the task’s assignee', async (t) => {
  const {deps, head, committeeId, give, plan, followUps} = await setUpMeetingWithResolution(t)
  await deps.db.updateTable('agendaItem').set({sourceSubject: 'DocketStep', sourceId: committeeId}).execute()
  t.is((await head.get(await give())).status, 404)
  const [item] = await followUps(await plan())
  t.is(item?.title, 'ติดตามมติการประชุม ครั้งที่ 1/2570 ระเบียบวาระที่ 4.1')
  t.notRegex(item?.background ?? '', /พัสดุ|ครุภัณฑ์|คลัง/)
})

test('the secretary is told when an answer changes a follow-up item that was sent, but not of a change made on the agenda', async (t) => {
  const {secretary, head, give, plan, followUps} = await setUpMeetingWithResolution(t)
  const path = await give()
  const next = await plan()
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  const [item] = await followUps(next)
  if (!item) return t.fail()
  const edit = {part: '3', title: 'ติดตามการสำรวจ', background: item.background ?? '', secrecy: 'open'}
  await postAcceptedForm(t, secretary, `${item.path}/edit`, {...edit, version: String(item.version)})
  t.is(await findTodayTaskLinkingTo(secretary, item.path), '')
  await postAcceptedForm(t, head, `${path}/answer`, {state: 'done', outcome: 'สำรวจครบแล้ว', version: '1'})
  t.regex(await findTodayTaskLinkingTo(secretary, item.path), /ติดตามการสำรวจ/)
})
