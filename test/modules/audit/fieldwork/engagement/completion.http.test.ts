import test, {type ExecutionContext} from 'ava'
import {hasAgencyHeadAccount} from '#modules/audit/follow-up/auditee/notice.store.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {listTodayRows} from '../../../../support/services/tasks.ts'

const done = {words: 'เรียกใบสำคัญครบแล้ว', percent: '100'}

/** Sets up a finding whose corrective action the auditee contact has reported as 50 % and then as 100 % complete. */
async function reported(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  const {contact, issued, answered, rowOf} = office
  const finding = await issued()
  await answered(finding)
  const agency = `/audits/findings/${finding}`
  await postAndAssertAccepted(t, contact, `${agency}/progress`, {words: 'ครึ่งหนึ่ง', percent: '50'})
  await postAndAssertAccepted(t, contact, `${agency}/progress`, done)
  const row = () => rowOf(finding)
  const version = async () => ({version: String((await row()).version)})
  return {...office, finding, agency, audit: `/audit/findings/${finding}`, row, version}
}

const tile = 'ยืนยันผลการแก้ไขข้อตรวจพบ'

test('a completion reported by the contact reaches the auditors for verification only after the unit head confirms it', async (t) => {
  const {auditor, contact, head, stranger, agency, audit, row, version} = await reported(t)
  t.like(await row(), {doneReportedOn: null, doneAwaitsHeadOn: '2027-01-15', percent: 50})
  const toVerify = async () => (await readPageJson(auditor, '/audit/findings?what=verification')).items.length
  t.is(await toVerify(), 0)
  t.regex((await contact.client.get(agency)).text, /ยังไม่ได้ยืนยันผลการแก้ไข ระบบจึงยังไม่ได้แจ้ง/)
  t.notRegex((await contact.client.get(agency)).text, /ยืนยันว่าแก้ไขแล้วเสร็จ/)
  t.is((await readPageJson(head, '/audits')).findings[0].badge.label, 'รอหัวหน้ายืนยันผล')
  t.true((await head.client.get('/')).text.includes(tile))
  t.false((await contact.client.get('/')).text.includes(tile))
  t.regex((await head.client.get(agency)).text, /ยืนยันว่าแก้ไขแล้วเสร็จ/)
  t.is((await contact.client.post(`${agency}/completion`, await version())).status, 403)
  t.is((await stranger.client.post(`${agency}/completion`, await version())).status, 404)
  t.is((await head.client.post(`${agency}/completion`, {version: '1'})).status, 409, 'he saw an earlier state')
  await postAndAssertAccepted(t, head, `${agency}/completion`, await version())
  t.like(await row(), {doneReportedOn: '2027-01-15', doneAwaitsHeadOn: null, percent: 100})
  t.is(await toVerify(), 1)
  t.regex((await auditor.client.get(audit)).text, /หน่วยรับตรวจยืนยันว่าแก้ไขแล้วเสร็จ/)
  t.false((await head.client.get('/')).text.includes(tile))
  t.is((await head.client.post(`${agency}/completion`, await version())).status, 409)
  await postAndAssertAccepted(t, contact, `${agency}/progress`, done)
  t.like(await row(), {doneReportedOn: '2027-01-15', doneAwaitsHeadOn: null}, 'a contact only adds to it')
})

test('the unit head returns a completion report with a reason that the auditee’s staff see and the auditors do not', async (t) => {
  const {auditor, chief, contact, head, address: path, agency, audit, row, version} = await reported(t)
  const reason = 'ยังขาดใบสำคัญเดือนธันวาคม'
  const way = `${agency}/completion/return`
  t.is((await contact.client.get(way)).status, 403)
  t.is((await head.client.get(way)).status, 200)
  t.is((await head.client.post(way, {words: '', ...(await version())})).status, 422)
  await postAndAssertAccepted(t, head, way, {words: reason, ...(await version())})
  t.like(await row(), {doneReportedOn: null, doneAwaitsHeadOn: null, percent: 50})
  t.is((await readPageJson(contact, agency)).completion.returned.words, reason)
  t.true((await contact.client.get(agency)).text.includes(reason))
  for (const who of [auditor, chief])
    for (const page of [audit, '/audit/findings', `${path}/follow-up/print`, '/trail']) {
      // The `option` elements are removed below, because the audit trail's filter lists every event type.
      const {status, text: all} = await who.client.get(page)
      t.is(status, 200, page)
      const text = all.replaceAll(/<option.*?<\/option>/g, '')
      t.false(text.includes(reason), page)
      t.notRegex(text, /ส่งผลการแก้ไขกลับ|ส่งรายงานผลการแก้ไขกลับ/, page)
    }
  t.is((await head.client.get(way)).status, 409)
  await postAndAssertAccepted(t, contact, `${agency}/progress`, done)
  t.is((await readPageJson(contact, agency)).completion.returned, null)
  await postAndAssertAccepted(t, contact, `${agency}/progress`, {words: 'ยังไม่ครบ', percent: '80'})
  t.like(await row(), {doneAwaitsHeadOn: null, percent: 80})
})

test('a finding past its due date stays overdue while its completion awaits the unit head’s confirmation', async (t) => {
  const {contact, head, deps, finding} = await reported(t)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('finding').set({dueOn: '2027-01-14'}).where('id', '=', finding).execute(),
  )
  t.like(await listTodayRows(head.client), [{label: tile, when: 'เกินกำหนด 1 วัน'}])
  t.true((await readPageJson(contact, '/audits')).findings[0].late)
})

test('an auditee without a unit head is told how to proceed, and an auditor can verify without the head’s confirmation', async (t) => {
  const {auditor, contact, head, deps, agency, audit, row, version, merge, id} = await reported(t)
  const treasury = (await row()).agencyId
  const headed = (unit = treasury) => hasAgencyHeadAccount(deps.db, unit, '2027-01-15')
  t.true(await headed())
  t.false(await headed(id('จังหวัดมุกดาหาร')))
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', head.accountId).execute()
  t.false(await headed())
  t.regex((await contact.client.get(agency)).text, /หัวหน้าหน่วยงานต้องยืนยันผลการแก้ไข แต่ยังไม่มีบัญชีผู้ใช้/)
  const seen = {outcome: 'verified', onDay: '15/1/2570', words: 'ตรวจครบ', returned: '', ...(await version())}
  const evidence = {field: 'files', name: 'หลักฐาน.txt', bytes: Buffer.from('ใบสำคัญ')}
  t.is((await auditor.client.upload(`${audit}/verification`, seen, evidence)).status, 303)
  t.like(await row(), {verifiedOn: '2027-01-15', doneAwaitsHeadOn: null})
  await merge('สำนักงานคลังจังหวัดมุกดาหาร', 'สำนักงานที่ดินจังหวัดมุกดาหาร')
  t.true(await headed(), 'the head of its successor')
})
