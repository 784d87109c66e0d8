import test, {type ExecutionContext} from 'ava'
import {reportRuleSubject} from '#modules/control/rule-subject.ts'
import {onceOf} from '../../support/database.ts'
import {watchForAuditTrailGaps} from '../../support/history/trail-gaps.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {
  controlRowInput,
  readControlPage,
  readControlSection,
  setUpInternalControlOffice,
  submitControlForm,
} from '../../support/modules/control/control.ts'
import {readLastActionSignedOnPaper, sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {confirmAsSecondPerson} from '../../support/modules/personnel/comparison.ts'
import {createPaperSignatureActions} from '../../support/services/pen.ts'

const paper = {doneOn: '20/11/2569', paperNumber: 'มห 0003/55', signer: 'นายสมชาย ใจดี'}
const reason = 'พิมพ์ผิด'

async function officeOf(t: ExecutionContext) {
  const audit = await setUpAuditOffice(t, {today: '2027-01-25'})
  const office = await setUpInternalControlOffice(t, audit)
  const {client} = office.secretary
  const record = async (path: string, fields = {}) =>
    (await sendWithScan(client, `${path}/from-paper`, {...paper, ...fields})).status
  const correct = async (path: string, doneOn: string) =>
    (
      await sendWithScan(
        client,
        (
          await readLastActionSignedOnPaper(client, path)
        ).correct,
        {...paper, doneOn, reason},
        [],
      )
    ).status
  const withdraw = async (path: string) =>
    (await sendWithScan(client, (await readLastActionSignedOnPaper(client, path)).withdraw, {reason}, [])).status
  return {...office, second: audit.chief, governorId: audit.governor.accountId, record, correct, withdraw}
}

test('an agency’s assessment that was submitted on paper is dated by its letter, so entering it after the deadline does not make it late', async (t) => {
  const {secretary, auditor, send, call, record, correct, withdraw} = await officeOf(t)
  const {report, first} = await call()
  await send(secretary, `${first.own}/rows/new`, controlRowInput)
  t.is((await submitControlForm(auditor, `${first.own}/rows/new`, controlRowInput)).status, 403)
  t.is((await sendWithScan(first.head.client, `${first.own}/from-paper`, paper)).status, 403)
  t.is((await submitControlForm(secretary, `${first.own}/from-paper`, paper)).status, 422, 'it needs its scan')
  t.is(await record(first.own), 303)
  t.is(await record(first.own), 409)
  const badge = async () => (await readControlSection(secretary, report, 'agencies')).entries.at(-1).badge.label
  t.notRegex(await badge(), /วัน/)
  t.notRegex((await secretary.client.get(`${report}/merge`)).text, /: null/)
  t.regex((await auditor.client.get(`${first.own}/print`)).text, /นายสมชาย ใจดี/)
  t.is(await correct(first.own, '2/12/2569'), 303)
  t.regex(await badge(), /2 วัน/)
  t.is(await withdraw(first.own), 303)
  t.is(await record(first.own), 303)
  await send(secretary, `${first.own}/return`, {returnedWords: 'ไม่ครบ'})
  t.is(await withdraw(first.own), 409)
})

test('an agency’s letter cannot be redated to a day after the auditors reviewed it', async (t) => {
  const {auditor, second, send, call, record, correct} = await officeOf(t)
  const {report, first, merge} = await call()
  await first.write()
  t.is(await record(first.own), 303)
  await merge()
  await send(auditor, `${report}/review`, {opinion: 'adequate'})
  await send(second, `${report}/review/signature`, {signedOn: '25/11/2569'})
  t.is(await correct(first.own, '26/11/2569'), 422)
  t.is(await correct(first.own, '25/11/2569'), 303)
})

test('a report signed and sent on paper needs no agency assessment or review in Mukda', async (t) => {
  const {secretary, send, call, live, record, correct, withdraw} = await officeOf(t)
  const {report, state} = await call()
  const before = await state()
  t.is(await record(report, {doneOn: '20/9/2569'}), 422)
  t.is(await record(report), 303)
  await send(secretary, `${report}/sending`, {letter: 'มห 0017/9', sentOn: '25/11/2569'})
  t.deepEqual((await readControlPage(secretary, report)).notices, [])
  t.notRegex((await live('control-report', 2569)) ?? '', /ยังไม่ได้ดำเนินการ/)
  t.regex((await secretary.client.get(`${report}/print/1`)).text, /ตามไฟล์สแกน/)
  t.is((await submitControlForm(secretary, `${report}/revision`, {reason})).status, 409)
  t.is(await correct(report, '26/11/2569'), 422)
  t.is(await correct(report, '24/11/2569'), 303)
  t.regex((await live('control-report', 2569)) ?? '', /24 พฤศจิกายน/)
  t.is(await withdraw(report), 303)
  t.is(await state(), before)
})

test('a risk plan that was approved on paper takes effect on its approval date, not the date of entry', async (t) => {
  const {deps, secretary, second, governorId, send, live, record, correct, withdraw} = await officeOf(t)
  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  t.is(await record(plan), 409, 'it has no risks')
  const risk = {kind: 'corruption', process: 'การจัดซื้อ', risk: 'เอื้อผู้ขาย', likelihood: '3', impact: '4'}
  const measure = {response: 'reduce', measure: 'หมุนเวียนกรรมการ', owner: 'นางสมใจ พัสดุ', dueOn: '30/6/2570'}
  await send(secretary, `${plan}/risks/new`, {...risk, ...measure})
  t.is(await record(plan), 303)
  t.is(await correct(plan, '20/10/2569'), 303)
  t.regex((await live('risk-plan', 2570)) ?? '', /20 ตุลาคม/)
  t.is(await withdraw(plan), 303)
  t.is(await live('risk-plan', 2570), null)
  await confirmAsSecondPerson(second.client, await sendWithScan(secretary.client, `${plan}/from-paper`, paper))
  await send(secretary, `${plan}/revision`, {reason: 'เพิ่มความเสี่ยง'})
  t.deepEqual([await record(plan), await withdraw(plan)], [409, 409])
  await send(secretary, `${plan}/proposal`, {route: 'governor'})
  const {id} = await deps.db.selectFrom('decision').select('id').where('state', '=', 'open').executeTakeFirstOrThrow()
  await createPaperSignatureActions(t, secretary.client, `/decisions/${id}`, governorId).record(
    'approve',
    '25/1/2570',
    second.client,
  )
})

onceOf(test)(
  'amending a signed control report keeps both versions, and the deadline is checked against the date on which the first was sent',
  async (t) => {
    const {secretary, auditor, send, call, decide, record, deps} = await officeOf(t)
    const {report, reviewed, merge, review} = await call()
    const found = await watchForAuditTrailGaps(deps)
    async function signAndSend() {
      await decide(await send(secretary, `${report}/proposal`), 'sign')
      await send(secretary, `${report}/sending`, {letter: 'มห 1', sentOn: '25/1/2570'})
    }
    const judged = () => reportRuleSubject.facts(deps, {after: null, limit: 5})
    await reviewed()
    t.is((await submitControlForm(secretary, `${report}/revision`, {reason})).status, 409)
    await signAndSend()
    await deps.db.updateTable('controlReport').set({signedOn: '2026-12-01', sentOn: '2026-12-02'}).execute()
    const first = await judged()
    t.is((await submitControlForm(auditor, `${report}/revision`, {reason})).status, 403)
    for (const addressee of ['ผู้รับที่สอง', 'ผู้รับที่สาม']) {
      await send(secretary, (await readControlSection(secretary, report, 'merged')).ways.at(-1).href, {reason})
      await merge({addressee})
      t.deepEqual(await judged(), first)
      t.is((await submitControlForm(secretary, `${report}/proposal`)).status, 409, 'it needs a new review')
      t.is(await record(report), 422, 'not before the first was signed')
      await review()
      await signAndSend()
    }
    t.deepEqual(await judged(), first)
    t.is((await readControlPage(secretary, report)).papers.length, 3)
    t.regex((await auditor.client.get(`${report}/print/1`)).text, /ผู้รับที่สาม.*พิมพ์ผิด/s)
    t.regex((await auditor.client.get(`${report}/print/1?edition=1`)).text, /ปลัดกระทรวงมหาดไทย/)
    t.deepEqual(found().unread, [])
  },
)

onceOf(test)(
  'an amendment can be discarded to restore the signed report, until the auditors review it again',
  async (t) => {
    const {secretary, auditor, send, call, decide, deps} = await officeOf(t)
    const {report, reviewed, merge, review} = await call()
    const drop = async (who = secretary) =>
      (await submitControlForm(who, `${report}/revision/removal`, {reason})).status
    const stored = (table: 'controlReport' | 'controlReview') =>
      deps.db.selectFrom(table).selectAll().executeTakeFirstOrThrow()
    async function amend() {
      await send(secretary, `${report}/revision`, {reason})
      await merge({addressee: 'ผู้รับที่สอง', conclusion: 'ข้อความใหม่'})
    }
    await reviewed()
    t.is(await drop(), 409)
    await decide(await send(secretary, `${report}/proposal`), 'sign')
    await send(secretary, `${report}/sending`, {letter: 'มห 1', sentOn: '25/1/2570'})
    const {version: _, ...signed} = await stored('controlReport')
    const found = await watchForAuditTrailGaps(deps)
    await amend()
    t.is(await drop(auditor), 403)
    await send(secretary, (await readControlSection(secretary, report, 'merged')).ways.at(-1).href, {reason})
    t.like(await stored('controlReport'), signed)
    t.like(await stored('controlReview'), {state: 'signed'})
    t.deepEqual(found().unread, [])

    // An amendment that began in an earlier release saved the signature's lines.
    await amend()
    const {content} = await deps.db.selectFrom('controlReport').select('content').executeTakeFirstOrThrow()
    const former = JSON.parse(content ?? '')
    former.amends.before.report.signature = '["(นายเดิม ลงนาม)"]'
    await deps.db
      .updateTable('controlReport')
      .set({content: JSON.stringify(former)})
      .execute()
    t.is(await drop(), 303)
    t.truthy(signed.signatureId)
    t.like(await stored('controlReport'), signed)
    await amend()
    const touchAgencies = (by: number) =>
      deps.db
        .updateTable('controlAssessment')
        .set((eb) => ({version: eb('version', '+', by)}))
        .execute()
    await touchAgencies(1)
    t.is(await drop(), 409)
    await touchAgencies(-1)
    await review()
    t.is(await drop(), 409)
  },
)
