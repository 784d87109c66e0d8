import test, {type ExecutionContext} from 'ava'
import {findRootUnitId, runComplianceCheck} from '#modules/compliance'
import {loadCheckState} from '#modules/compliance/check.store.ts'
import {runJobs} from '#services/jobs'
import {type Client, serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {extractErrorText} from '../../../support/modules/committee/meetings.ts'
import {readStatementWorkbook} from '../../../support/modules/compliance/statement.ts'
import {
  insertOfficialFromForm,
  postOfficialCorrection,
  prefilledValues,
} from '../../../support/modules/personnel/official-form.ts'
import {createTestPerson} from '../../../support/people.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../../support/services/alerts.ts'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'
import {absenceRulePath, setUpComplianceOffice} from '../law-office.ts'
import {changeOfficial, depsWithoutRule, depsWithToday, insertCompliantOfficial} from '../support.ts'

const statementPath = '/compliance/years/2570/statement/print'
const statementFor = (client: Client) => readStatementWorkbook(client, '/compliance/years/2570/statement.xlsx')
const removedFor = async (client: Client) => (await client.getJson('/compliance/years/2570/removed')).json().items
const probation = '/compliance/rules/civil-service/probation-evaluated'
const unevaluated = {onProbationSince: '2026-06-01', probationEvaluations: 0}
const ended = {fromDay: '1/1/2568', reason: 'ยกเลิก'}

/** Sets up an office in which yesterday's check found an overdue probation evaluation. */
async function officeInBreach(t: ExecutionContext) {
  const office = await setUpComplianceOffice(t)
  const {id: late} = await insertOfficialFromForm(office.deps, 1, office.treasury, {
    firstName: 'ทดลอง',
    surname: 'ทดสอบ',
  })
  await changeOfficial(office.deps, late, unevaluated)
  await runComplianceCheck(depsWithToday(office.deps, '2027-01-14'))
  return {...office, late}
}

test('ending a rule retroactively raises an alert, and lists the breach that disappears in the approval request and the compliance statement', async (t) => {
  const {deps, as, hr, governor, save, approve} = await officeInBreach(t)
  const change = await save(`${probation}/end`, ended)
  await runJobs(deps)
  const request = await save(`${change}/proposal`, {route: 'governor'})
  t.regex((await governor.get(request)).text, /พ้นจากการนับ 1 รายการ.*นายทดลอง ทดสอบ.*สำนักงานคลัง/s)
  t.deepEqual(await readOpenAlerts(hr), [])
  await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})
  await runJobs(deps)
  t.like(await readOpenAlerts(hr), [{id: null}, {id: null}], 'its proposer acknowledges neither')
  t.regex((await governor.get(statementPath)).text, /มีผลย้อนหลัง.*ยกเลิกเกณฑ์/s)
  t.regex((await removedFor(governor))[0].record, /นายทดลอง ทดสอบ.* · สำนักงานคลัง/)
  t.deepEqual((await statementFor(await as({roles: ['centre-officer']}))).removed, [])
  await approve(await save(`${change}/revocation`, {reason: 'ผิด'}))
  t.regex((await statementFor(hr)).removed[0] ?? '', /กลับมานับอีก/)
})

test('a change cannot be signed once it would remove a breach that its memorandum does not name', async (t) => {
  const {deps, treasury, governor, save, approve} = await officeInBreach(t)
  const change = await save(`${probation}/end`, ended)
  await runJobs(deps)
  const request = await save(`${change}/proposal`, {route: 'governor'})
  await insertCompliantOfficial(deps, treasury, unevaluated)
  t.is((await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})).status, 409)
  await governor.post(`${request}/signature`, {outcome: 'return', returnTo: '0', words: 'เสนอใหม่', version: '1'})
  await approve(change)
})

test('the memorandum and the list of removed breaches hide an absent official’s name from unauthorised readers', async (t) => {
  const {deps, as, absent, hr, governor, save} = await setUpComplianceOffice(t)
  await changeOfficial(deps, absent, {absentSince: '2026-12-01'})
  const change = await save(`${absenceRulePath}/end`, ended)
  await runJobs(deps)
  const request = await save(`${change}/proposal`, {route: 'governor'})
  const {text} = await governor.get(request)
  t.true(text.includes('สำนักงานคลัง') && !text.includes('นายหายไป'))
  await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})
  await runJobs(deps)
  t.regex((await removedFor(hr))[0].record, /นายหายไป/)
  t.deepEqual(await removedFor(await as({roles: ['chief-auditor']})), [])
})

test('a breach that a new release no longer finds is listed with that cause, and raises no alert', async (t) => {
  const {deps, governor} = await officeInBreach(t)
  await runComplianceCheck(depsWithoutRule(deps, 'civil-service/probation-evaluated'))
  t.regex((await removedFor(governor))[0].cause, /มากับโปรแกรม/)
  t.deepEqual(await readOpenAlertTexts(governor), [])
})

test('setting a parameter without approval raises an alert', async (t) => {
  const {hr, governor} = await setUpComplianceOffice(t)
  await hr.post(`${probation}/parameters/months`, {value: '8', reason: 'นโยบาย', version: '0'})
  t.regex(String(await readOpenAlertTexts(governor)), /จาก 6 เป็น 8 ตั้งแต่ 15 ม.ค. 2570/)
})

for (const [what, typed, cause, alerts] of [
  ['changing a date', {onProbationSince: '1/12/2569'}, /แก้ไขวันที่/, [null]],
  ['clearing a value', {onProbationSince: '', probationEvaluations: ''}, /ไม่เข้าเกณฑ์/, [null]],
  ['adding undated evaluations', {probationEvaluations: '2'}, /ไม่เข้าเกณฑ์/, [null]],
] as const)
  test(`a correction that removes a breach by ${what} is listed in the compliance statement and raises an alert`, async (t) => {
    const {deps, late, hr} = await officeInBreach(t)
    const answer = await postOfficialCorrection(hr, late, typed)
    t.is(answer.status, 303, String(extractErrorText(answer.text)))
    await runJobs(deps)
    t.regex((await statementFor(hr)).removed[0] ?? '', cause)
    t.deepEqual(
      (await readOpenAlerts(hr)).map(({id}) => id),
      [...alerts],
    )
  })

test('a breach that disappears because on-time evaluations are entered afterwards is listed as removed, but raises no alert', async (t) => {
  const {deps, late, hr} = await officeInBreach(t)
  for (const evaluatedOn of ['2026-09-01', '2026-12-01'])
    await createFormSubmitterForLink(t, hr, `/personnel/officials/${late}/probation-evaluation`).send({evaluatedOn})
  await runJobs(deps)
  t.regex((await statementFor(hr)).removed[0] ?? '', /บันทึกเพิ่ม/)
  t.deepEqual(await readOpenAlerts(hr), [])
})

test('withdrawing the record of a late action and entering it again with an on-time date raises an alert', async (t) => {
  const {deps, as, governor, model} = await setUpComplianceOffice(t)
  const officer = await as({roles: ['privacy-officer']})
  const letter = {kind: 'see', from: 'public', applicant: 'ก', contact: 'ข', identifiedBy: 'บัตร', words: 'ขอดู'}
  async function post(path: string, typed: Record<string, string>) {
    const answer = await officer.post(path, {...prefilledValues((await model(path, officer)).form), ...typed})
    t.is(answer.status, 303, `${path} ${extractErrorText(answer.text)}`)
    await runJobs(deps)
    return answer.location?.replace(/\?.*/, '')
  }
  const request = await post('/duties/privacy/requests/new', {...letter, receivedOn: '14/12/2569'})
  await post(`${request}/answer`, {state: 'granted', answer: 'ให้ดู'})
  await post(`${request}/withdrawal`, {reason: 'ผิด'})
  t.deepEqual(await readOpenAlertTexts(governor), [])
  await post(`${request}/answer`, {state: 'granted', answer: 'ให้ดู', answeredOn: '12/1/2570'})
  t.regex(String(await readOpenAlertTexts(governor)), /1 รายการ เนื่องจากแก้ไขวันที่/)
})

test('the statement lists every breach that a setting change removes from the example province', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await serve(t, deps)
  const governor = client.as(
    (await createTestPerson(deps, {roles: ['governor'], unitId: await findRootUnitId(deps.db)})).cookie,
  )
  const admin = client.as((await createTestPerson(deps, {roles: ['administrator'], unitId: null})).cookie)
  const raised = deps.db.selectFrom('alert').select('message').where('subject', 'in', ['Setting', 'Holiday', 'Check'])
  t.deepEqual(await raised.execute(), [])
  const failed = ({total, olderOpen, olderPast}: Awaited<ReturnType<typeof statementFor>>) =>
    total.breached + total.missed + total.excepted + olderOpen.checked + olderPast.checked
  const countBreaches = async () =>
    (await deps.db.selectFrom('ruleResult').select('id').where('outcome', '=', 'breached').execute()).length
  for (const [key, value] of [
    ['records.audit', '15/1/2570'],
    ['modules.off', 'audit'],
  ] as const) {
    const before = await statementFor(governor)
    const breachesBefore = await countBreaches()
    await admin.post(`/settings/${key}`, {value, reason: 'ทดลอง'})
    await runComplianceCheck(deps)
    const after = await statementFor(governor)
    // The statement's figures count a repeating duty once, but its list has every round that was removed.
    const count = breachesBefore - (await countBreaches())
    t.true(failed(after) < failed(before) && failed(before) - failed(after) <= count)
    t.is(after.removed.length - before.removed.length, count)
    t.regex(
      String((await readOpenAlertTexts(governor))[0]),
      new RegExp(`เลิกนับรายการที่ไม่เป็นไปตามเกณฑ์หรือแนวปฏิบัติ ${count} รายการ`),
    )
  }
  t.regex((await governor.get(statementPath)).text, /คือ 15 มกราคม.*ปิดการใช้งานจึงไม่ได้ตรวจ/s)
})

test('a breach that disappears because a rule’s parameter was relaxed is listed with the user who changed the parameter', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: await findRootUnitId(deps.db)})
  const keeper = (await serve(t, deps)).as(cookie)
  // Changing a rule's parameter does not affect past dates. To see a breach disappear, the test needs one in the
  // future, so it uses future sick leave without a medical certificate.
  const leave = await deps.db
    .selectFrom('officialLeave')
    .innerJoin('official', 'official.id', 'officialLeave.officialId')
    .select('officialLeave.id')
    .where('officialLeave.state', '=', 'approved')
    .where('personnelType', '=', 'ข้าราชการ')
    .executeTakeFirstOrThrow()
  await deps.db
    .updateTable('officialLeave')
    .set({kind: 'sick', fromDay: '2027-06-07', toDay: '2027-06-11', hasCertificate: 0})
    .where('id', '=', leave.id)
    .execute()
  const path = '/compliance/rules/prime-minister/sick-leave-certificate/parameters/days'
  for (const [version, value] of ['1', '18'].entries()) {
    const typed = {value, reason: 'นโยบาย', version: String(version)}
    const [, confirmed = ''] = /name="confirmed" value="([^"]+)/.exec((await keeper.post(path, typed)).text) ?? []
    if (confirmed) await keeper.post(path, {...typed, confirmed})
    await runComplianceCheck(deps)
  }
  t.regex((await removedFor(keeper)).at(-1).cause, /ตัวเลขของเกณฑ์ \(ผู้แก้ไขล่าสุด/)
})

test('the first check of a release rechecks results under unchanged rules, and names the release as the cause', async (t) => {
  const {deps, late, governor} = await officeInBreach(t)
  await runComplianceCheck(deps)
  // The new release reads other facts from the record, which nobody has edited.
  await deps.db.updateTable('official').set({onProbationSince: null}).where('id', '=', late).execute()
  const law = JSON.stringify({...(await loadCheckState(deps.db)).law, release: 'earlier'})
  await deps.db.updateTable('checkState').set({law}).execute()
  await runComplianceCheck(deps)
  t.regex((await removedFor(governor))[0]?.cause ?? '', /มากับโปรแกรม/)
  t.deepEqual(await readOpenAlertTexts(governor), [])
})
