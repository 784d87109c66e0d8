import test, {type ExecutionContext} from 'ava'
import {postAndAssertAccepted, readPageJson} from '../../../../../support/modules/audit/audit-plans.ts'
import {setUpAuditedAgency} from '../../../../../support/modules/audit/follow-up.ts'
import {listTodayRows} from '../../../../../support/services/tasks.ts'

const evidence = {field: 'files', name: 'หลักฐาน.txt', bytes: Buffer.from('ใบสำคัญ')}

async function answeredFinding(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  const id = await office.issued()
  await office.answered(id)
  return {
    ...office,
    id,
    agencyPath: `/audits/findings/${id}`,
    path: `/audit/findings/${id}`,
    htmlOf: async (path: string) => (await office.chief.client.get(path)).text,
  }
}

test('the Today page links to the form for deciding on an extension, which shows the current and requested due dates and the auditee’s reason', async (t) => {
  const {contact, agencyPath, path, htmlOf} = await answeredFinding(t)
  await postAndAssertAccepted(t, contact, `${agencyPath}/extension`, {newDueOn: '30/6/2570', words: 'รอใบสำคัญ'})
  t.true((await htmlOf('/')).includes(`${path}/extension`))
  t.regex(await htmlOf(`${path}/extension`), /31 มีนาคม พ.ศ. 2570.*30 มิถุนายน พ.ศ. 2570.*รอใบสำคัญ.*name="outcome"/s)
  t.regex(await htmlOf(path), /\/extension".*รอใบสำคัญ.*id="parts"/s)
})

test('the Today page links to the forms that verify and close a finding, which show the latest follow-up and its files at the top', async (t) => {
  const {auditor, head, id, agencyPath, path, htmlOf, rowOf} = await answeredFinding(t)
  await head.client.upload(`${agencyPath}/progress`, {words: 'เรียกคืนครบแล้ว', percent: '100'}, evidence)
  t.true((await htmlOf('/')).includes(`${path}/verification`))
  t.regex(await htmlOf(`${path}/verification`), /เรียกคืนครบแล้ว.*หลักฐาน\.txt.*name="outcome"/s)
  const version = String((await rowOf(id)).version)
  await postAndAssertAccepted(t, auditor, `${path}/verification`, {
    outcome: 'verified',
    onDay: '15/1/2570',
    words: 'ตรวจครบ',
    version,
  })
  t.true((await htmlOf('/')).includes(`${path}/closure`))
  t.regex(await htmlOf(`${path}/closure`), /ตรวจครบ.*name="words"/s)
})

test('a finding that awaits verification shows that state once, in its header', async (t) => {
  const {chief, head, agencyPath, path, htmlOf} = await answeredFinding(t)
  await postAndAssertAccepted(t, head, `${agencyPath}/progress`, {words: 'ครบ', percent: '100'})
  t.is((await readPageJson(chief, path)).badge.label, 'รอยืนยันผล')
  t.is((await htmlOf(path)).match(/รอยืนยันผล/g)?.length, 1)
})

test('an agency’s request for a deadline extension is under ‘Waiting for you’ on the chief auditor’s Today page', async (t) => {
  const {chief, contact, agencyPath, path} = await answeredFinding(t)
  await postAndAssertAccepted(t, contact, `${agencyPath}/extension`, {newDueOn: '30/6/2570', words: 'รอใบสำคัญ'})
  t.like(await listTodayRows(chief.client), [{heading: 'waiting', href: `${path}/extension`}])
})
