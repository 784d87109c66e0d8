import test from 'ava'
import * as fc from 'fast-check'
import {todayPage} from '#app/today.page.ts'
import {anonymousActor, translator} from '#core'
import {newId} from '#lib'
import {listCalendarEntries} from '#services/calendar/feed.routes.ts'
import {buildTaskQueue} from '#services/tasks'
import {addDays} from '#thai'
import {onceOf} from '../../../support/database.ts'
import type {TestPersonWithClient} from '../../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted} from '../../../support/modules/audit/audit-plans.ts'
import {
  externalFindingInput,
  readFormVersion,
  submitTortStep,
} from '../../../support/modules/audit/external-findings.ts'
import {insertTestWorkingPaper, writeFixtureInTransaction} from '../../../support/modules/audit/findings.ts'
import {findingResponseInput, setUpAuditedAgency} from '../../../support/modules/audit/follow-up.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listTodayRows} from '../../../support/services/tasks.ts'

/** Lists the user's home page tasks that match `what`, each as its heading, label and record name. */
const listed = async (who: TestPersonWithClient, what: RegExp): Promise<string[]> =>
  (await listTodayRows(who.client))
    .map(({heading, label, note}) => `${heading} ${label}: ${note.split(' · ')[0]}`)
    .filter((line) => what.test(line))

test('an auditor’s procedures are listed as tasks by due date, until their working papers are signed', async (t) => {
  const {deps, auditor, chief, governor, engagementId, engagement} = await setUpAuditedAgency(t)
  const procedure = async (subject: string, dueOn: string | null, more: object = {}) => {
    const row = {id: newId(), engagementId, position: 1, subject, purpose: 'ก', what: 'ก', dueOn, version: 1}
    const {officialId} = auditor.caller.actor
    await writeFixtureInTransaction(deps, (db) =>
      db
        .insertInto('auditProcedure')
        .values({...row, officialId, ...more})
        .execute(),
    )
    return row.id
  }
  await procedure('ไม่มีวัน', null)
  await procedure('เดือนหน้า', '2027-02-15')
  await procedure('วันจันทร์', '2027-01-18')
  await procedure('ปีก่อน', '2025-01-15')
  await procedure('วันนี้', '2027-01-15')
  await procedure('งดแล้ว', '2027-01-15', {notDoneReason: 'ไม่มีรายการ'})
  await procedure('ของหัวหน้า', '2027-01-15', {officialId: chief.caller.actor.officialId})
  await insertTestWorkingPaper(deps, await engagement(), 'A-1', {procedureId: await procedure('ร่างอยู่', '2027-01-14')})
  await insertTestWorkingPaper(deps, await engagement(), 'A-2', {
    procedureId: await procedure('ลงชื่อแล้ว', '2027-01-14'),
    state: 'prepared',
  })
  t.deepEqual(
    (await listed(auditor, /วิธีการ/)).map((line) => line.replace('ปฏิบัติงานตามวิธีการตรวจสอบ: ', '')),
    ['overdue ปีก่อน', 'overdue ร่างอยู่', 'soon วันนี้', 'soon วันจันทร์', 'soon ไม่มีวัน', 'later เดือนหน้า'],
  )
  t.regex((await auditor.client.get('/')).text, /id="overdue".*ปีก่อน.*ร่างอยู่.*วันนี้ · /s)
  t.is((await auditor.client.get('/?lang=en')).status, 200)
  t.deepEqual(await listed(governor, /วิธีการ/), [])
})

test('the day on which an engagement’s responses are due is in its lead’s calendar until it is cancelled', async (t) => {
  const {deps, auditor, chief, bring, address} = await setUpAuditedAgency(t)
  const led = async ({caller}: TestPersonWithClient) =>
    (await listCalendarEntries(deps, caller, {from: '2027-01-20', to: '2027-01-20'})).filter(
      ({key, href}) => key.startsWith('task-') && href === address,
    )
  t.deepEqual(await led(chief), [])
  await bring({state: 'response', responseDueOn: '2027-01-20'})
  t.like(await led(chief), [{day: '2027-01-20'}])
  t.deepEqual(await led(auditor), [])
  await bring({state: 'cancelled'})
  t.deepEqual(await led(chief), [])
})

test('a review note is a task for the preparer, and once answered it is a task for the reviewer', async (t) => {
  const {deps, auditor, chief, address: path, engagement} = await setUpAuditedAgency(t)
  const {accountId} = auditor.caller.actor
  const paper = await insertTestWorkingPaper(deps, await engagement(), 'A-1', {
    preparerId: accountId,
    hands: JSON.stringify([accountId]),
  })
  const notes = `${path}/papers/${paper}/notes`
  const both = async () => [(await listed(auditor, /A-1/)).length, (await listed(chief, /A-1/)).length]
  await postAndAssertAccepted(t, chief, notes, {note: 'ยอดไม่ตรง'})
  t.deepEqual(await both(), [1, 0])
  const {id} = await deps.db.selectFrom('reviewNote').select('id').executeTakeFirstOrThrow()
  await postAndAssertAccepted(t, auditor, `${notes}/${id}/answer`, {answer: 'แก้แล้ว', version: '1'})
  t.deepEqual(await both(), [0, 1])
  await postAndAssertAccepted(t, chief, `${notes}/${id}/clearing`, {version: '2'})
  t.deepEqual(await both(), [0, 0])
})

test('an auditee’s objection is a task for the team from the unit head’s confirmation until the auditors reply', async (t) => {
  const {deps, unit, staff, auditor, contact, head, issued} = await setUpAuditedAgency(t)
  const outside = await staff('auditor', 'นอกคณะ', {
    officialId: await insertTestOfficial(deps, unit, {firstName: 'สาม'}),
  })
  const id = await issued()
  const came = (who: TestPersonWithClient) => listed(who, /ไม่มีใบสำคัญ/)
  await postAndAssertAccepted(
    t,
    contact,
    `/audits/findings/${id}/response`,
    findingResponseInput({stance: 'disagree', reasons: 'มีใบสำคัญครบ'}),
  )
  t.deepEqual(await came(auditor), [])
  await postAndAssertAccepted(t, head, `/audits/findings/${id}/confirmation`, {version: '1'})
  t.regex((await came(auditor)).join(), /^waiting ตอบข้อโต้แย้ง/)
  t.deepEqual(await came(outside), [])
  const reply = `/audit/findings/${id}/reply`
  const input = await deps.db.selectFrom('findingResponse').select('id').executeTakeFirstOrThrow()
  await postAndAssertAccepted(t, auditor, reply, {
    reply: 'ยืนยันตามเดิม',
    answer: input.id,
    version: await readFormVersion(auditor, reply),
  })
  t.deepEqual(await came(auditor), [])
})

test('a reply owed to an external body is a task for all auditors; a tort case is a task for its auditor and, when overdue, for the chief auditor', async (t) => {
  const {auditor, chief, agency} = await setUpAuditedAgency(t)
  const finding = await postAndAssertAccepted(
    t,
    auditor,
    '/audit/findings/others',
    externalFindingInput(agency, {title: 'ถนน', replyDueOn: '15/1/2570'}),
  )
  const replyOrTort = /(ตอบหนังสือ|ละเมิด): ถนน/
  const untaken = ['overdue ติดตามความรับผิดทางละเมิด: ถนน', 'soon ตอบหนังสือ: ถนน']
  for (const who of [auditor, chief]) t.deepEqual(await listed(who, replyOrTort), untaken)
  await postAndAssertAccepted(t, chief, `${finding}/source-reply`, {letter: 'มห 1', sentOn: '15/1/2570', version: '1'})
  await submitTortStep(t, auditor, finding, 'reported', {onDay: '6/11/2569', amount: '100,000'})
  t.deepEqual(await listed(chief, replyOrTort), untaken.slice(0, 1))
  await submitTortStep(t, auditor, finding, 'committee', {onDay: '14/1/2570'})
  t.deepEqual(
    [await listed(auditor, replyOrTort), await listed(chief, replyOrTort)],
    [['later ติดตามความรับผิดทางละเมิด: ถนน'], []],
  )
})

onceOf(test)('every task appears on Today exactly once, whatever its due date', async (t) => {
  const today = '2027-01-15'
  const days = fc.option(fc.integer({min: -20, max: 20}).map((count) => addDays(today, count)))
  await fc.assert(
    fc.property(fc.array(fc.tuple(days, days), {maxLength: 12}), (all) => {
      const labels = {label: {key: 'layout.today'}, about: {key: 'layout.today'}}
      const tasks = all.map(([dueOn, cameOn], at) => ({...labels, href: `/${at}`, dueOn, ...(cameOn && {cameOn})}))
      const found = {tasks, queue: buildTaskQueue(tasks, today), entries: [], openSteps: [], counted: null}
      const {headings} = todayPage(found, {actor: anonymousActor, today, lang: 'th', t: translator('th')})
      const shown = headings.flatMap(({rows}) => rows).flatMap((row) => (row.items.length > 0 ? row.items : [row]))
      t.deepEqual(shown.map(({href}) => href).sort(), tasks.map(({href}) => href).sort())
    }),
    {seed: 51, numRuns: 100},
  )
})
