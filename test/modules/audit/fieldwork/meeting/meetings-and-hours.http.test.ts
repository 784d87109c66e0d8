import test from 'ava'
import {formatHours, formatWorkDays} from '#modules/audit/planning/schedule/work-hours.ts'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpAuditInFieldwork} from '../../../../support/modules/audit/findings.ts'
import {auditMeetingInput, setUpEngagementWithTeam} from '../../../../support/modules/audit/programmes.ts'

test('opening and closing meetings are recorded and printed, and a concurrent edit gets a conflict', async (t) => {
  const {head, aide, address: path} = await setUpEngagementWithTeam(t)
  const base = `${path}/meetings`
  const wrong = await aide.client.post(base, auditMeetingInput({heldOn: '20/1/2570', attendees: ''}))
  t.is(wrong.status, 422)
  await postAndAssertAccepted(t, aide, base, auditMeetingInput())
  t.is((await aide.client.post(base, auditMeetingInput({heldOn: '20/1/2570'}))).status, 422, 'not held yet')
  await postAndAssertAccepted(t, aide, base, auditMeetingInput({kind: 'closing', heldOn: '14/1/2570'}))
  const {items} = await readPageJson(aide, base)
  t.deepEqual(
    items.map(({kind}: {kind: string}) => kind),
    ['ประชุมเปิดการตรวจสอบ', 'ประชุมปิดการตรวจสอบ'],
  )
  const one = `${base}/${items[0].id}`
  await postAndAssertAccepted(t, head, `${one}/edit`, auditMeetingInput({minutes: 'ที่หัวหน้าแก้', version: '1'}))
  const late = await aide.client.post(`${one}/edit`, auditMeetingInput({minutes: 'ที่ปิติแก้', version: '1'}))
  t.is(late.status, 409)
  t.regex(late.text, /ที่หัวหน้าแก้/)
  t.regex(late.text, /<textarea[^>]*>\s*ที่ปิติแก้/)
  t.regex((await aide.client.get(`${one}/print`)).text, /รายงานการประชุมเปิดการตรวจสอบ[\s\S]*12 มกราคม พ\.ศ\. 2570/)
  await postAndAssertAccepted(t, aide, `${one}/removal`)
  t.is((await readPageJson(aide, base)).total, 1)
})

test('auditors record their own time in quarter hours, the chief auditor records anyone’s, and totals are compared with the plan', async (t) => {
  const {head, headId, aide, aideId, address: path} = await setUpEngagementWithTeam(t)
  const base = `${path}/hours`
  const hours = (more: Record<string, string> = {}) => ({
    officialId: '',
    workedOn: '14/1/2570',
    hours: '3.5',
    what: 'ตรวจสัญญา',
    ...more,
  })
  for (const typed of ['0', '1.1', '1:10', '25', 'x', '']) {
    const wrong = await aide.client.post(base, hours({hours: typed}))
    t.is(wrong.status, 422, typed)
  }
  await postAndAssertAccepted(t, aide, base, hours())
  await postAndAssertAccepted(t, aide, base, hours({hours: '๓:๓๐', workedOn: '13/1/2570'}))
  t.is((await aide.client.post(base, hours({officialId: headId}))).status, 403)
  t.is((await aide.client.post(base, hours({workedOn: '16/1/2570'}))).status, 422, 'to come')
  t.regex(
    extractFormErrors((await aide.client.post(base, hours({workedOn: '31/12/2569'}))).text),
    /ไม่ได้อยู่ในคณะผู้ตรวจสอบ/,
  )
  t.regex(extractFormErrors((await aide.client.post(base, hours({hours: '24'}))).text), /24 ชั่วโมง/)
  await postAndAssertAccepted(t, head, base, hours({officialId: aideId, workedOn: '12/1/2570', hours: '7'}))
  const page = await readPageJson(aide, base)
  t.like(
    page.people.find(({name}: {name: string}) => /ปิติ/.test(name)),
    {hours: '14', days: '2', planned: 0},
  )
  t.regex(page.lead, /14 ชั่วโมง คิดเป็น 2 คนวัน จากแผน 20 คนวัน/)
  const [mine] = page.items
  t.is((await aide.client.post(mine.removal, {reason: ''})).status, 422)
  await postAndAssertAccepted(t, aide, mine.removal, {reason: 'บันทึกผิดงาน'})
  t.is((await readPageJson(aide, base)).total, 2)
})

test('a time entry older than thirty days cannot be removed', async (t) => {
  const {aide, address: path} = await setUpEngagementWithTeam(t, {today: '2027-03-15'})
  const base = `${path}/hours`
  await postAndAssertAccepted(t, aide, base, {workedOn: '10/2/2570', hours: '1', what: 'วางแผน'})
  const {items} = await readPageJson(aide, base)
  t.is(items[0].removal, null)
  t.is((await aide.client.post(`${base}/${items[0].id}/removal`, {reason: 'ผิด'})).status, 409)
})

test('a duration in minutes is formatted as hours and as seven-hour days', (t) => {
  t.deepEqual([105, 420, 630].map(formatHours), ['1.75', '7', '10.5'])
  t.deepEqual([105, 420, 630].map(formatWorkDays), ['0.3', '1', '1.5'])
})

test('meeting minutes submitted after the engagement was closed are rejected with a reason, and the text is preserved', async (t) => {
  const {auditor, engagement, bring} = await setUpAuditInFieldwork(t)
  await bring({state: 'closed'})
  const path = `/audit/engagements/${(await engagement()).id}/meetings`
  const sent = auditMeetingInput({minutes: 'รายงานที่พิมพ์ไว้'})
  const {error} = (await auditor.client.postJson(path, sent)).json()
  t.is(error.kind, 'conflict')
  const page = await auditor.client.post(path, sent)
  t.is(page.status, 403)
  t.true(page.text.includes(error.message))
  t.regex(page.text, /<textarea[^>]*>[^<]*รายงานที่พิมพ์ไว้/)
})
