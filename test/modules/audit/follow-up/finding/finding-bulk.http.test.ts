import test from 'ava'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput} from '../../../../support/modules/audit/external-findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {openBulkAction} from '../../../../support/pages/bulk-action.ts'
import {enableTestEmailNotifications, testEmailAddress} from '../../../../support/services/notices.ts'
import {listTodayRows} from '../../../../support/services/tasks.ts'

const list = '/audit/findings'
const assign = `${list}/selection/assignment`
const remind = `${list}/selection/reminder`
const owner = 'หัวหน้าฝ่ายพัสดุ'
const idOf = (path: string) => path.split('/').at(-1) ?? ''
const listRefused = ({rows}: {rows: string[]}) => rows.map((row) => row.includes('ไม่ดำเนินการ:'))

test('assigning changes a draft and an outside finding, and only proposes an amendment of an issued finding', async (t) => {
  const {deps, auditor, head, agency, issued, add, staff, engagementId} = await setUpAuditedAgency(t)
  const ids = [
    await issued(),
    idOf(await add({title: 'ฉบับร่าง'})),
    idOf(await postAndAssertAccepted(t, auditor, `${list}/others`, externalFindingInput(agency))),
  ]
  for (const page of [list, `/audit/engagements/${engagementId}/findings`])
    t.true((await auditor.client.get(page)).text.includes(`formaction="${assign}"`), page)
  t.is((await openBulkAction(head.client, assign, ids)).status, 404)
  const preview = async (who: typeof auditor, typed: Record<string, string>) =>
    (await openBulkAction(who.client, assign, ids)).preview({owner, ...typed})
  const reason = 'ผู้รับผิดชอบเดิมย้าย'
  t.deepEqual(listRefused(await preview(await staff('auditor', 'นอกทีม'), {reason})), [true, true, false])
  t.deepEqual(listRefused(await preview(auditor, {})), [true, false, true])

  const previewed = await preview(auditor, {reason})
  t.regex(previewed.rows[0] ?? '', /→ หัวหน้าฝ่ายพัสดุ.*เสนอแก้ไขเพิ่มเติม/)
  t.is((await previewed.confirm()).status, 303)
  const stored = await deps.db.selectFrom('finding').select(['id', 'owner']).execute()
  t.deepEqual(
    ids.map((id) => stored.find((row) => row.id === id)?.owner === owner),
    [false, true, true],
  )
  const edition = await deps.db.selectFrom('findingEdition').selectAll().executeTakeFirstOrThrow()
  t.like(edition, {findingId: ids[0], state: 'proposed', reason})
  t.deepEqual(JSON.parse(edition.content).changes, {owner})
  t.deepEqual(listRefused(await preview(auditor, {reason})), [true, true, true])
})

test('an agency’s staff get one reminder for all their findings, until the findings are done or a week has passed', async (t) => {
  const {deps, auditor, head, contact, stranger, agency, issued, add} = await setUpAuditedAgency(t)
  const ids = [
    await issued({title: 'ข้อแรก'}),
    idOf(await postAndAssertAccepted(t, auditor, `${list}/others`, externalFindingInput(agency))),
    idOf(await add({title: 'ฉบับร่าง'})),
  ]
  const listReminders = async (who: typeof head) =>
    (await listTodayRows(who.client)).filter(({href}) => href === '/reminders')
  t.regex((await openBulkAction(auditor.client, remind, ids)).rows[0] ?? '', /ผู้ประสานงาน.* \(ทางหน้า “วันนี้”\)/)
  const notices = await enableTestEmailNotifications(t, deps)
  await notices.morning('2027-01-15')

  const previewed = await openBulkAction(auditor.client, remind, ids)
  t.deepEqual(listRefused(previewed), [false, false, true])
  t.regex(previewed.rows[0] ?? '', /และอีเมล/)
  t.notRegex(previewed.text, /เตือนไปแล้ว/)
  t.is((await previewed.confirm()).status, 303)
  const mails = await notices.soon()
  t.deepEqual(
    mails.map(({rcpt}) => rcpt).sort(),
    [head, contact].map(({accountId}) => testEmailAddress(accountId)).sort(),
  )
  t.like(await listReminders(contact), {length: 1})
  t.deepEqual(await listReminders(stranger), [])
  t.is((await readPageJson(head, '/reminders')).items.length, 2)
  t.like((await readPageJson(auditor, `${list}/${ids[0]}`)).history[0], {what: 'เตือนหน่วยรับตรวจ'})
  t.regex((await openBulkAction(auditor.client, remind, ids)).rows[0] ?? '', /เตือนไปแล้วเมื่อ/)

  await deps.db
    .updateTable('finding')
    .set({doneReportedOn: '2027-01-15'})
    .where('id', '=', ids[1] ?? '')
    .execute()
  t.is((await readPageJson(head, '/reminders')).items.length, 1)
  t.regex((await openBulkAction(auditor.client, remind, ids)).rows[1] ?? '', /ไม่มีงานที่รอ/)
  await deps.db.updateTable('reminder').set({sentOn: '2027-01-09'}).execute()
  t.is((await listReminders(head)).length, 1)
  await deps.db.updateTable('reminder').set({sentOn: '2027-01-08'}).execute()
  t.deepEqual(await listReminders(head), [])
})

test('an agency must respond to an outside finding by the date of the reply that the auditors see', async (t) => {
  const {auditor, head, agency} = await setUpAuditedAgency(t)
  for (const [replyDueOn, dueOn, when] of [
    ['4/1/2570', '2027-01-04', /11 วัน/],
    ['', '2027-01-20', /5 วัน|20 ม\.ค\./],
    ['1/2/2570', '2027-01-20', /5 วัน|20 ม\.ค\./],
  ] as const) {
    const input = externalFindingInput(agency, {replyDueOn, dueOn: '20/1/2570', title: `ข้อ ${replyDueOn}`.trim()})
    const id = idOf(await postAndAssertAccepted(t, auditor, `${list}/others`, input))
    await (await openBulkAction(auditor.client, remind, [id])).confirm()
    const isOwn = ({href}: {href: string}) => href.includes(id)
    t.like((await readPageJson(head, '/reminders')).items.find(isOwn), {dueOn})
    t.regex((await listTodayRows(head.client)).find(isOwn)?.when ?? '', when)
    t.like((await readPageJson(head, '/audits')).findings.find(isOwn), {dueOn})
  }
})
