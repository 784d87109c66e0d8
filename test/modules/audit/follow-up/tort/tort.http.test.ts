import test, {type ExecutionContext} from 'ava'
import {awaitPendingAccessLogWrites, translator} from '#core'
import type {TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {
  externalFindingInput,
  readFormVersion,
  submitTortStep,
  submitWithTextFile,
} from '../../../../support/modules/audit/external-findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {loadModuleResponsibilities, setRetirementDate} from '../../../../support/modules/personnel/leaving.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {rowText} from '../../../../support/pages/list-rows.ts'
import {isTextStoredUnencrypted} from '../../../../support/services/stored-files.ts'
import {listTodayRows} from '../../../../support/services/tasks.ts'

const th = translator('th')
const persons = 'นายสมมุติ ต้องชดใช้'

/** Sets up a State Audit Office finding that involves damage, and a second auditor. */
async function damaged(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  const {deps, unit, staff, auditor, agency} = office
  const second = await staff('auditor', 'ผู้ตรวจสอบอีกคน', {
    officialId: await insertTestOfficial(deps, unit, {firstName: 'สาม'}),
  })
  const finding = await postAndAssertAccepted(t, auditor, '/audit/findings/others', externalFindingInput(agency))
  const take = (kind: string, form: Record<string, string>, who = auditor) =>
    submitTortStep(t, who, finding, kind, form)
  const ruled = async () => {
    await take('reported', {onDay: '6/11/2569', amount: '100,000', occurredOn: '1/3/2569'})
    await take('committee', {onDay: '10/11/2569'})
    await take('inquiry', {onDay: '1/12/2569'})
    await take('ruling', {onDay: '4/12/2569', outcome: 'liable', amount: '60,000', persons, words: 'ประมาทเลินเล่อ'})
  }
  return {...office, second, finding, tort: `${finding}/tort`, take, ruled}
}

const idOf = (who: TestPersonWithClient) => who.caller.actor.officialId ?? ''

test('a tort case is tracked from the damage report to the last payment', async (t) => {
  const {auditor, governor, tort, take, ruled} = await damaged(t)
  t.like((await readPageJson(governor, '/audit/torts')).items, [
    {href: tort, next: th('tort.next.report'), dueOn: '2026-11-12', amount: 100_000_00},
  ])
  await ruled()
  await take('sent', {onDay: '7/12/2569'})
  await take('opinion', {onDay: '21/12/2569', outcome: 'liable', amount: '80,000', persons})
  t.like((await readPageJson(auditor, `${tort}/steps/new/order`)).form.fields, {
    amount: {value: '80,000'},
    persons: {value: persons},
  })
  await take('order', {onDay: '22/12/2569', amount: '80,000', persons})
  await take('payment', {onDay: '5/1/2570', amount: '30,000.25', nextDueOn: '5/2/2570'})
  t.like(await readPageJson(governor, tort), {
    amount: 80_000_00,
    recovered: 30_000_25,
    outstanding: 49_999_75,
    next: {stage: 'payment', dueOn: '2027-02-05'},
    ways: {length: 0},
  })
  const board = await readPageJson(governor, '/audit/findings')
  t.regex(rowText(board.items[0]), /ชำระค่าสินไหมทดแทน ภายใน 5 ก.พ. 2570/)
  t.like(board.quickFilters.at(-1), {value: '1', href: '/audit/torts'})
  await take('payment', {onDay: '15/1/2570', amount: '49,999.75'})
  await take('closed', {onDay: '15/1/2570', words: 'ชดใช้ครบแล้ว'})
  t.like(await readPageJson(auditor, tort), {next: null, outstanding: 0, badge: {tone: 'good'}})
  t.is((await readPageJson(auditor, '/audit/torts')).total, 0)
  t.like((await readPageJson(auditor, '/audit/torts?state=closed')).items, [
    {closedOn: '2027-01-15', recovered: 80_000_00},
  ])
  for (const lang of ['th', 'en']) t.is((await auditor.client.get(`${tort}?lang=${lang}`)).status, 200)
})

test('only the governor, the chief auditor and the auditor in charge see who may be liable', async (t) => {
  const {auditor, second, chief, governor, head, contact, staff, deps, finding, tort, ruled} = await damaged(t)
  await ruled()
  const form = `${tort}/steps/new/sent`
  const fields = {onDay: '7/12/2569', letter: 'มห 1/5', version: await readFormVersion(auditor, form)}
  t.is((await submitWithTextFile(auditor, form, fields, 'สำนวน.txt')).status, 303)
  t.false(await isTextStoredUnencrypted(deps, 'สำนวน'))
  const [sent, ruling] = (await readPageJson(auditor, tort)).steps
  const {id} = await deps.db.selectFrom('tortCase').select('id').executeTakeFirstOrThrow()
  const pages = [
    tort,
    ruling.correct,
    finding,
    '/',
    '/audit/findings',
    '/audit/torts',
    '/trail',
    `/trail?subject=TortCase&id=${id}`,
  ]
  const sees = async ({client}: TestPersonWithClient) => {
    const texts = []
    for (const page of [...pages, `/audits/findings/${idFromPath(finding)}`])
      texts.push((await client.get(page)).text, (await client.getJson(page)).text)
    const all = texts.join('')
    return [persons, 'ประมาทเลินเล่อ', 'สำนวน.txt']
      .map((secret) => all.includes(secret))
      .concat((await client.get(sent.files[0].href)).status === 200)
  }
  const all = Array(4).fill(true)
  const none = Array(4).fill(false)
  for (const who of [auditor, chief, governor]) t.deepEqual(await sees(who), all)
  for (const who of [second, head, contact, await staff('administrator', 'ผู้ดูแล')]) t.deepEqual(await sees(who), none)
  t.like(await readPageJson(second, tort), {outstanding: 60_000_00, ways: {length: 0}, otherWays: {length: 0}})
  t.is((await head.client.get(tort)).status, 404)
  t.is((await second.client.post(`${tort}/withdrawal`, {reason: 'ก', version: '6'})).status, 403)
  t.is((await governor.client.post(`${tort}/withdrawal`, {reason: 'ก', version: '6'})).status, 403)
  await awaitPendingAccessLogWrites()
  const looked = await deps.db
    .selectFrom('event')
    .select('actor')
    .distinct()
    .where('type', '=', 'audit.tort.viewed')
    .execute()
  t.deepEqual(looked.map(({actor}) => actor).sort(), ['ผู้ตรวจสอบ', 'ผู้ว่า', 'หัวหน้าตรวจสอบ'].sort())

  t.is((await auditor.client.get(`${tort}/handover`)).status, 403)
  await postAndAssertAccepted(t, chief, `${tort}/handover`, {auditorId: idOf(second), reason: 'ลาศึกษา', version: '6'})
  t.deepEqual([await sees(second), await sees(auditor)], [all, none])
  t.is((await second.client.get(`/audit/torts/${id}`)).location, tort)
})

test('an auditor with a relative at the agency can neither open its tort case nor take it over', async (t) => {
  const {second, chief, agency, tort, take} = await damaged(t)
  await postAndAssertAccepted(t, second, `/audit/auditors/${idOf(second)}/kin`, {
    relation: 'spouse',
    name: 'นางคู่ สมรส',
    agencyId: agency,
  })
  const reported = {onDay: '6/11/2569', letter: 'มห 1/1', amount: '100,000'}
  t.is((await second.client.post(`${tort}/steps/new/reported`, {...reported, version: '0'})).status, 403)
  await take('reported', reported)
  const refused = await chief.client.post(`${tort}/handover`, {auditorId: idOf(second), reason: 'ก', version: '2'})
  t.regex(extractFormErrors(refused.text), /บั่นทอนความเป็นอิสระ/)
})

test('an invalid step is rejected with all its errors, and nothing is stored', async (t) => {
  const {auditor, deps, tort, take} = await damaged(t)
  const wrong = async (kind: string, form: Record<string, string>) => {
    const path = `${tort}/steps/new/${kind}`
    const sent = await auditor.client.postJson(path, {
      letter: 'ก',
      version: await readFormVersion(auditor, path),
      ...form,
    })
    return Object.keys(sent.json().error.fields).sort()
  }
  t.deepEqual(await wrong('reported', {onDay: '1/2/2570', letter: '', amount: 'มาก', occurredOn: '2/2/2570'}), [
    'amount',
    'letter',
    'occurredOn',
    'onDay',
  ])
  const program = await submitWithTextFile(
    auditor,
    `${tort}/steps/new/reported`,
    {onDay: '6/11/2569', letter: 'ก', amount: '1', version: '0'},
    'ก.exe',
  )
  t.is(program.status, 422)
  t.deepEqual(await deps.db.selectFrom('tortCase').select('id').execute(), [])
  t.is((await auditor.client.post(`${tort}/steps/new/order`, {version: '0'})).status, 409)
  t.is((await auditor.client.get(`${tort}/steps/new/constructor`)).status, 404)
  await take('reported', {onDay: '6/11/2569', amount: '100,000'})
  t.deepEqual(await wrong('committee', {onDay: '5/11/2569', nextDueOn: '4/11/2569'}), ['nextDueOn', 'onDay'])
  t.deepEqual(await wrong('payment', {onDay: '7/11/2569', amount: '100,000.01'}), ['amount'])
  await take('committee', {onDay: '6/11/2569'})
  await take('inquiry', {onDay: '6/11/2569'})
  t.deepEqual(await wrong('ruling', {onDay: '7/11/2569', outcome: 'liable'}), ['amount', 'persons'])
  t.deepEqual(await wrong('ruling', {onDay: '7/11/2569', outcome: 'not-liable', amount: '5'}), ['amount'])
})

test('when two auditors open the same case at once, the second gets a conflict and keeps the input', async (t) => {
  const {second, tort, take} = await damaged(t)
  await take('reported', {onDay: '6/11/2569', amount: '100,000'})
  const late = await second.client.post(`${tort}/steps/new/reported`, {
    onDay: '7/11/2569',
    letter: 'ของคนที่สอง',
    amount: '1',
    version: '0',
  })
  t.is(late.status, 409)
  t.regex(late.text, /value="ของคนที่สอง"/)
  t.is((await readPageJson(second, tort)).steps.length, 1)
})

test('a mistyped step of a tort case can be corrected or withdrawn with a reason, and both actions appear in the history', async (t) => {
  const {auditor, tort, ruled, take} = await damaged(t)
  await ruled()
  const committee = (await readPageJson(auditor, tort)).steps[2].correct
  const typed = {onDay: '11/11/2569', letter: 'คำสั่งที่ถูก', reason: 'พิมพ์ผิด', version: '5'}
  const refused = await auditor.client.post(committee, {...typed, onDay: '2/12/2569', reason: ''})
  t.is(extractFormErrors(refused.text).split('; ').length, 2)
  await postAndAssertAccepted(t, auditor, committee, typed)
  t.regex((await readPageJson(auditor, tort)).history[0].note, /มห 1\/1 → คำสั่งที่ถูก.*พิมพ์ผิด/)
  await postAndAssertAccepted(t, auditor, `${tort}/withdrawal`, {reason: 'เป็นของเรื่องอื่น', version: '6'})
  t.like(await readPageJson(auditor, tort), {
    amount: 100_000_00,
    next: {stage: 'ruling'},
    steps: {0: {withdrawn: true, correct: null}},
  })
  await take('ruling', {onDay: '4/12/2569', outcome: 'not-liable'})
  await take('exempt', {onDay: '4/12/2569', words: 'วงเงินไม่ถึงเกณฑ์'})
  await take('no-liability', {onDay: '8/12/2569'})
  t.like(await readPageJson(auditor, tort), {amount: 0, outstanding: 0, next: {stage: 'closing'}})
})

test('only the chief auditor closes a case early, and withdrawing the closure reopens the case', async (t) => {
  const {auditor, chief, tort, take} = await damaged(t)
  const closing = {onDay: '1/12/2569', words: 'ไม่ได้เกิดจากเจ้าหน้าที่'}
  t.is((await auditor.client.post(`${tort}/steps/new/closed`, {...closing, version: '0'})).status, 403)
  await take('closed', closing, chief)
  t.is((await readPageJson(chief, '/audit/torts')).total, 0)
  await postAndAssertAccepted(t, chief, `${tort}/withdrawal`, {reason: 'พบหลักฐานใหม่', version: '2'})
  t.like((await readPageJson(chief, '/audit/torts')).items, [{next: th('tort.next.report')}])
})

test('time limits come from the office’s settings, and the page states this', async (t) => {
  const {auditor, staff, tort, ruled} = await damaged(t)
  await ruled()
  t.like((await readPageJson(auditor, tort)).next, {dueOn: '2026-12-11', why: 'ระยะเวลา 7 วัน ตามที่สำนักงานกำหนดเอง'})
  const admin = await staff('administrator', 'ผู้ดูแล')
  await postAndAssertAccepted(t, admin, '/settings/audit.tort.sendingDays', {value: '50', reason: 'นิติกรแจ้ง'})
  await postAndAssertAccepted(t, admin, '/settings/audit.tort.rulingYears', {value: '3', reason: 'นิติกรแจ้ง'})
  const page = await readPageJson(auditor, tort)
  t.is(page.next.dueOn, '2027-01-23')
  t.regex(page.limitations[0].value, /^4 ธันวาคม พ.ศ. 2572/)
  t.regex(JSON.stringify(await listTodayRows(auditor.client)), /ส่งสำนวนให้กระทรวงการคลัง[^}]*23 ม\.ค\./)
})

test('an internal finding with a damage amount is listed among the tort cases once it is issued, and stays listed after it is closed', async (t) => {
  const {auditor, add, issued, answered, rowOf} = await setUpAuditedAgency(t)
  const listed = async () => (await readPageJson(auditor, '/audit/torts')).items.map(({href}: {href: string}) => href)
  const harmless = await add()
  t.is((await auditor.client.get(`${harmless}/tort`)).status, 404)
  const finding = await add({damage: '5,000'})
  t.deepEqual(await listed(), [])
  await issued()
  t.deepEqual(await listed(), [`${finding}/tort`])
  await answered(idFromPath(finding))
  const version = async () => String((await rowOf(finding)).version)
  await submitWithTextFile(
    auditor,
    `${finding}/verification`,
    {outcome: 'verified', onDay: '15/1/2570', words: 'ก', version: await version()},
    'ก.txt',
  )
  await postAndAssertAccepted(t, auditor, `${finding}/closure`, {
    words: 'แก้ไขแล้ว',
    unreturnedReason: 'เรียกทางละเมิด',
    version: await version(),
  })
  t.deepEqual(await listed(), [`${finding}/tort`])
  await submitTortStep(t, auditor, finding, 'reported', {onDay: '15/1/2570', amount: '5,000'})
})

test('the case of an auditor who has left becomes a task for the chief auditor, who alone can reassign it', async (t) => {
  const {deps, auditor, second, chief, tort, ruled} = await damaged(t)
  await ruled()
  await setRetirementDate(deps, auditor, '2027-01-15')
  t.regex((await chief.client.get('/')).text, /ผู้รับผิดชอบพ้นจากหน่วยแล้ว/)
  const his = await loadModuleResponsibilities(deps, 'audit', auditor)
  const row = (await his.rows()).at(-1)
  t.like(row, {href: tort, secret: true})
  t.deepEqual(
    [chief, second].map(({caller}) => row?.mayPass(caller.ability)),
    [true, false],
  )
  await his.passAll(chief, second)
  t.true((await second.client.get(tort)).text.includes(persons))
})
