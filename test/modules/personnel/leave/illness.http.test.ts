import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import type {Client} from '../../../support/app.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const flu = {kind: 'sick', from: '11/1/2570', to: '12/1/2570', reason: 'ไข้เลือดออก', contact: 'หอผู้ป่วยใน'}

async function learns(client: Client, at: string): Promise<boolean> {
  const pages = [await client.get(at), await client.getJson(at), await client.get(`${at}/print`)]
  return pages.some(({text}) => /ไข้เลือดออก|หอผู้ป่วยใน/.test(text))
}

test('the reason for sick leave is visible to the head who decided it, but not to a deputy governor or a later head', async (t) => {
  const {deps, as, province, self, head, clerk} = await setUpOfficeForLeaveTests(t)
  const at = (await self.post('/personnel/leave/new', flu)).location ?? ''
  const deputy = await as({roles: ['deputy-governor'], unitId: province})
  t.deepEqual([await learns(head, at), await learns(deputy, at)], [true, false])
  t.is((await head.post(`${at}/decision`, {outcome: 'approve', version: '1'})).status, 303)
  await deps.db.updateTable('officialLeave').set({decidedByName: 'นางสาวชื่อ เดิม'}).execute()
  const correction = {...flu, to: '13/1/2570', why: 'ไข้เลือดออกยังไม่หาย', version: '2'}
  t.is((await clerk.post(`${at}/correction`, correction)).status, 303)
  for (const client of [self, head, clerk]) t.true(await learns(client, at))
  for (const client of [deputy, await as({roles: ['unit-head']})]) {
    t.is((await client.get(at)).status, 200)
    t.false(await learns(client, at))
  }
})

test('the head who signed sick leave on paper sees its reason, and a later head sees only the reason for cancelling it', async (t) => {
  const {deps, as, id, head} = await setUpOfficeForLeaveTests(t)
  const more = {reason: flu.reason, decidedByName: 'นางคลัง จังหวัด', cancelFrom: '2027-01-12', remark: 'กลับมาก่อน'}
  const at = `/personnel/leave/${await insertTestLeave(deps, id, ['sick', '2027-01-11', '2027-01-12'], more)}`
  const next = await as({roles: ['unit-head']})
  t.deepEqual([await learns(head, at), await learns(next, at)], [true, false])
  t.regex((await next.get(at)).text, /กลับมาก่อน/)
})

test('a unit head cannot open a medical certificate that is attached to a compliance result', async (t) => {
  const {deps, id, head, clerk} = await setUpOfficeForLeaveTests(t)
  const leaveId = await insertTestLeave(deps, id, ['sick', '2027-01-04', '2027-02-02'])
  await runComplianceCheck(deps)
  const results = deps.db.selectFrom('ruleResult').select('id').where('subjectId', '=', leaveId)
  const result = await results.where('ruleId', '=', 'prime-minister/sick-leave-certificate').executeTakeFirstOrThrow()
  const path = `/compliance/results/${result.id}`
  const certificate = {field: 'files', name: 'ไข้เลือดออก.pdf', bytes: sampleFileBytes.pdf}
  t.is((await clerk.upload(`${path}/explanation`, {explanation: 'ส่งภายหลัง'}, certificate)).status, 303)
  const [{href}] = (await clerk.getJson(path)).json().followUp.files
  t.deepEqual([(await clerk.get(href)).status, (await head.get(href)).status], [200, 404])
  t.regex((await head.get(path)).text, /มีไฟล์แนบ แต่ไม่แสดง/)
  t.false(await learns(head, path))
})
