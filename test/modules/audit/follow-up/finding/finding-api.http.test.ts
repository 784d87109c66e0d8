import {setImmediate} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {addMs, newId, pluckIds} from '#lib'
import {revertFindingsToDraft} from '#modules/audit/follow-up/finding/draft/draft.actions.ts'
import {setUpFindingResponses} from '../../../../support/modules/audit/answers.ts'
import {resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {auditRetentionExpiredOn, setUpAuditDisposals} from '../../../../support/modules/audit/audit-disposals.ts'
import {sampleScanUpload, submitWithScan} from '../../../../support/modules/audit/audit-paper.ts'
import {idFromPath, postAndAssertAccepted} from '../../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput, submitTortStep} from '../../../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {findingResponseInput} from '../../../../support/modules/audit/follow-up.ts'
import {readAllRows} from '../../../../support/pages/list-rows.ts'
import {type ApiClient, answerAll, createApiClient, readAllPages} from '../../../../support/services/tokens.ts'

const findings = '/audit/findings'
const evidence = {...sampleScanUpload, field: 'files'}

async function openOffice(t: ExecutionContext) {
  const office = await setUpFindingResponses(t)
  const {deps, chief, auditor, contact, stranger, agency} = office
  const programs = {
    unit: await createApiClient(chief.client),
    agency: await createApiClient(contact.client),
    stranger: await createApiClient(stranger.client),
  }
  const register = async (more: Record<string, string> = {}) =>
    idFromPath(await postAndAssertAccepted(t, auditor, `${findings}/others`, externalFindingInput(agency, more)))

  /** Runs `act`, and says how the unit, the agency and another agency learn that it has changed the finding. */
  async function listNotices(id: string, act: () => Promise<unknown>, filter = '') {
    const since = addMs(deps.clock.now(), 1)
    while (deps.clock.now() < since) await setImmediate()
    await act()
    const noticeOf = async (program: ApiClient) => {
      const {items, removed} = (await program.get(`${findings}?changedSince=${since}${filter}`)).json()
      return removed.includes(id) ? 'removed' : (items.find((item: {id: string}) => item.id === id)?.state ?? null)
    }
    return [await noticeOf(programs.unit), await noticeOf(programs.agency), await noticeOf(programs.stranger)]
  }
  return {...office, programs, register, listNotices}
}

test('the list has the rows of the board, over all its pages and for each filter', async (t) => {
  const {deps, chief, programs, issued, register, rowOf, agency} = await openOffice(t)
  const external = await register({toReturn: '500.25', severity: 'ต่ำ'})
  const row = await rowOf(await issued())
  const copies = Array.from({length: 105}, (_, at) => ({...row, id: newId(), dueOn: `2027-0${1 + (at % 3)}-10`}))
  await writeFixtureInTransaction(deps, (db) => db.insertInto('finding').values(copies).execute())
  for (const query of ['', 'order=severity', 'order=age', 'what=overdue', 'origin=others', `agency=${agency}`]) {
    const onPage = await readAllRows(chief.client, `${findings}?${query}`)
    const pages = await readAllPages(programs.unit, `${findings}?${query}`)
    t.true(onPage.length > 0, query)
    t.deepEqual(pluckIds(pages.flatMap(({items}) => items)), onPage, query)
  }
  const {items, total} = (await programs.unit.get(`${findings}?severity=ต่ำ&state=Issued`)).json()
  t.is(total, 1)
  t.like(items[0], {
    id: external,
    damage: 100_000,
    outstanding: 500.25,
    replyDueOn: '2027-01-04',
    tort: {next: 'report'},
  })
  const [line] = (await programs.unit.get(`${findings}?severity=ต่ำ&countBy=state`)).json().counts.lines
  t.like(line, {keys: ['issued'], label: 'แจ้งหน่วยรับตรวจแล้ว', count: 1})
  t.deepEqual(pluckIds((await programs.unit.get(line.href)).json().items), [external])
  for (const query of ['severity=ไม่มี', 'category=ไม่มี', `agency=${newId()}`, 'after=1'])
    t.deepEqual(Object.keys((await programs.unit.get(`${findings}?${query}`)).json().error.fields), [
      query.split('=')[0],
    ])
})

test('an agency reads only what was issued to it, without the severity, the tort case and the auditors’ notes', async (t) => {
  const {programs, add, issued, auditor, staff} = await openOffice(t)
  const id = await issued({damage: '9,000'})
  const draft = idFromPath(await add({title: 'ยังเป็นร่าง'}))
  await resubmitForm(t, auditor, `${findings}/${id}/follow-ups`, {onDay: '15/1/2570', words: 'บันทึกภายใน'})
  const outsider = await createApiClient((await staff('hr-head', 'ฝ่ายบุคคล')).client)
  const statuses = (path: string) =>
    Promise.all([...Object.values(programs), outsider].map(async (program) => (await program.get(path)).status))
  t.deepEqual(await statuses(`${findings}/${id}`), [200, 200, 404, 404])
  t.deepEqual(await statuses(`${findings}/${draft}`), [200, 404, 404, 404])
  t.deepEqual(await statuses(`${findings}?state=all`), [200, 200, 200, 403])
  t.deepEqual(await statuses(`${findings}?severity=ไม่มี`), [422, 422, 422, 403])
  for (const query of [
    'severity=สูง',
    'order=severity',
    'sort=severity',
    'countBy=category',
    'is.severity=สูง',
    'columns=repeat',
  ])
    t.deepEqual((await statuses(`${findings}?${query}`)).slice(0, 2), [200, 422], query)

  const list = async (program: ApiClient) => (await program.get(`${findings}?changedSince=2000-01-01`)).json()
  t.like(await list(programs.unit), {items: {length: 1, 0: {id, severity: {label: 'สูง'}, tort: {next: 'report'}}}})
  t.like(await list(programs.agency), {items: {length: 1, 0: {id, severity: null, tort: null}}, removed: {length: 0}})
  t.like(await list(programs.stranger), {items: {length: 0}, removed: {length: 0}})
  t.deepEqual(pluckIds((await programs.agency.get(findings)).json().items), [id])
  t.deepEqual((await programs.stranger.get(findings)).json().items, [])
  const read = async (program: ApiClient) => (await program.get(`${findings}/${id}`)).json()
  t.like(await read(programs.unit), {severity: 'สูง', steps: [{words: 'บันทึกภายใน', recordedByName: 'ผู้ตรวจสอบ'}]})
  t.like(await read(programs.agency), {
    severity: null,
    steps: [{kind: 'followed-up', words: null, recordedByName: null}],
  })
})

test('`changedSince` gives a finding after each step of its follow-up, but not for a draft of the other side', async (t) => {
  const office = await openOffice(t)
  const {chief, auditor, contact, head, listNotices} = office
  const id = await office.issued()
  const [path, own] = [`${findings}/${id}`, `/audits/findings/${id}`]
  const onDay = '15/1/2570'
  let edition = ''
  const propose = async () => (edition = await office.amends(id))
  t.deepEqual(await listNotices(id, async () => {}), [null, null, null])
  t.deepEqual(await listNotices(id, propose), ['issued', null, null])
  t.deepEqual(await listNotices(id, () => office.issues(edition)), ['issued', 'issued', null])
  const prepare = () => postAndAssertAccepted(t, contact, `${own}/response`, findingResponseInput())
  t.deepEqual(await listNotices(id, prepare), [null, null, null])
  const steps: [string, () => Promise<unknown>][] = [
    ['responded', () => postAndAssertAccepted(t, head, `${own}/confirmation`, {version: '1'})],
    ['responded', () => office.replies(id)],
    ['in-progress', () => postAndAssertAccepted(t, contact, `${own}/progress`, {percent: '40', words: 'คืบหน้า'})],
    ['in-progress', () => resubmitForm(t, auditor, `${path}/follow-ups`, {onDay, words: 'โทรถาม'})],
    ['in-progress', () => postAndAssertAccepted(t, contact, `${own}/extension`, {newDueOn: '30/6/2570', words: 'รอ'})],
    ['in-progress', () => resubmitForm(t, chief, `${path}/extension`, {outcome: 'grant', words: 'อนุญาต'})],
    ['in-progress', () => resubmitForm(t, chief, `${office.address}/correction`, {title: 'ชื่อใหม่'})],
    [
      'in-progress',
      () =>
        submitWithScan(auditor.client, `${path}/verification`, {outcome: 'verified', onDay, words: 'ครบ'}, [evidence]),
    ],
    ['closed', () => resubmitForm(t, chief, `${path}/closure`, {words: 'จบ', unreturnedReason: 'ผ่อนชำระ'})],
    ['in-progress', () => resubmitForm(t, chief, `${path}/reopening`, {words: 'เกิดซ้ำ'})],
    ['removed', async () => office.issues(await office.withdraws(id))],
  ]
  for (const [notice, act] of steps) t.deepEqual(await listNotices(id, act), [notice, notice, null], String(act))
  t.is((await office.programs.agency.get(path)).json().state, 'withdrawn')
})

test('`changedSince` follows a reply to another body, a tort case, a merger and a move to another agency', async (t) => {
  const {chief, auditor, programs, register, listNotices, merge, id: unitId} = await openOffice(t)
  const id = await register({replyDueOn: '20/1/2570', toReturn: '1,000'})
  const path = `${findings}/${id}`
  const reply = () => resubmitForm(t, auditor, `${path}/source-reply`, {letter: 'มห 1/2', sentOn: '4/1/2570'})
  t.deepEqual(await listNotices(id, reply, '&what=reply'), ['removed', 'removed', null])
  const report = () => submitTortStep(t, chief, path, 'reported', {onDay: '10/11/2569', amount: '100,000'})
  t.deepEqual(await listNotices(id, report), ['issued', null, null])
  const pay = () => submitTortStep(t, chief, path, 'payment', {onDay: '5/1/2570', amount: '300'})
  t.deepEqual(await listNotices(id, pay), ['issued', 'issued', null])
  for (const program of [programs.unit, programs.agency])
    for (const finding of [(await program.get(findings)).json().items[0], (await program.get(path)).json()])
      t.like(finding, {returned: 300, outstanding: 700})
  const other = await register({title: 'อีกเรื่อง', sourceLetter: 'ตผ 0056/13', replyDueOn: '', damage: ''})
  const agencyId = unitId('สำนักงานที่ดินจังหวัดมุกดาหาร')
  const move = () => resubmitForm(t, auditor, `${findings}/${other}/correction`, {agencyId})
  t.deepEqual(await listNotices(other, move), ['issued', 'removed', 'issued'])
  const [unit, , successor] = await listNotices(id, () => merge('สำนักงานคลังจังหวัดมุกดาหาร', 'สำนักงานที่ดินจังหวัดมุกดาหาร'))
  t.deepEqual([unit, successor], ['issued', 'issued'])
})

test('`changedSince` removes a finding that becomes a draft again or is destroyed, and never names a mere draft', async (t) => {
  const office = await openOffice(t)
  const {deps, chief, listNotices, rowOf} = office
  const id = await office.issued()
  const draft = await office.add({title: 'ยังเป็นร่าง'})
  const edit = () => resubmitForm(t, office.auditor, `${draft}/edit`, {title: 'แก้ร่าง'})
  t.deepEqual(await listNotices(idFromPath(draft), edit), [null, null, null])
  const row = await rowOf(id)
  const revert = () => transact(deps, chief.caller, (tx) => revertFindingsToDraft(tx, [row], 'ส่งผิด'))
  t.deepEqual(await listNotices(id, revert), ['removed', 'removed', null])
  await office.bring({state: 'cancelled', cancelledOn: '2027-01-15'})
  const {on, destroyed} = await setUpAuditDisposals(t, office)
  async function destroy() {
    on(auditRetentionExpiredOn)
    await destroyed()
    on('2027-01-15')
  }
  t.deepEqual(await listNotices(id, destroy), ['removed', null, null])
})

test('`changedSince` gives a finding once its deadline comes near or passes, although nobody has changed it', async (t) => {
  const {deps, chief, issued} = await openOffice(t)
  await issued()
  // Events bear the real time, so the days lie far ahead.
  await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set({dueOn: '2099-03-31'}).execute())
  Object.assign(deps.clock, {today: () => '2099-02-01'})
  const program = await createApiClient(chief.client, {lastDay: '2099-04-30'})
  const listLateness = async (since: string, today: string) => {
    Object.assign(deps.clock, {today: () => today})
    return (await program.get(`${findings}?changedSince=${since}`)).json().items.map(({late}: {late: boolean}) => late)
  }
  t.deepEqual(await listLateness('2099-02-01', '2099-02-28'), [])
  t.deepEqual(await listLateness('2099-02-28', '2099-03-01'), [false])
  t.deepEqual(await listLateness('2099-03-01', '2099-03-31'), [])
  t.deepEqual(await listLateness('2099-03-31', '2099-04-01'), [true])
})

test('an agency’s program reports progress after the response, and a completion waits for the head', async (t) => {
  const {programs, issued, answered, head, version} = await openOffice(t)
  const id = await issued()
  const path = `/audits/findings/${id}/progress`
  const report = {percent: 40, words: 'เรียกคืนบางส่วน', submission: newId()}
  t.is((await programs.agency.postJson(path, report)).status, 409)
  await answered(id)
  for (const program of [programs.unit, programs.stranger]) t.is((await program.postJson(path, report)).status, 404)
  const wrong = await programs.agency.postJson(path, {percent: 101, word: 'ก'})
  t.deepEqual(Object.keys(wrong.json().error.fields).sort(), ['percent', 'word', 'words'])
  for (const _ of ['first', 'repeated'])
    t.like((await programs.agency.postJson(path, report)).json(), {
      ...{id, state: 'in-progress', percentDone: 40, response: {stance: 'agree'}},
      steps: {length: 1, 0: {kind: 'progress', words: report.words, recordedByName: 'ผู้ประสานงาน'}},
    })
  const done = await programs.agency.upload(path, {percent: '100', words: 'ครบแล้ว'}, evidence)
  t.like(done.json(), {percentDone: 40, doneReportedOn: null, doneAwaitsHeadOn: '2027-01-15'})
  t.regex((await head.client.get(`/audits/findings/${id}`)).text, new RegExp(evidence.name))
  const returned = {words: 'ยังไม่ครบ', version: await version(id)}
  await postAndAssertAccepted(t, head, `/audits/findings/${id}/completion/return`, returned)
  const countSteps = async (program: ApiClient) => (await program.get(`${findings}/${id}`)).json().steps.length
  t.deepEqual([await countSteps(programs.agency), await countSteps(programs.unit)], [3, 2])
})

test('the audit unit’s program records a progress letter with its scan, and gets the form’s checks and questions', async (t) => {
  const {programs, issued, answered, governor} = await openOffice(t)
  const id = await issued()
  const path = `${findings}/${id}/progress-letter`
  const letter = {doneOn: '2027-01-15', signer: 'คลังจังหวัด', percent: '100', words: 'ครบแล้ว'}
  const send = (more = {}, program: ApiClient = programs.unit) =>
    program.upload(path, {...letter, ...more}, sampleScanUpload)
  t.is((await send()).status, 409, 'the agency has not responded yet')
  await answered(id)
  t.deepEqual(Object.keys((await send({percent: '101', words: ''})).json().error.fields), ['percent', 'words'])
  t.is((await send({}, await createApiClient(governor.client))).status, 403)
  t.true([403, 404].includes((await send({}, programs.agency)).status))
  t.deepEqual(Object.keys((await programs.unit.postJson(path, letter)).json().error.fields), ['scans'])
  t.deepEqual(Object.keys((await send({doneOn: '2027-01-14'})).json().error.fields), ['doneOn'])
  t.is((await send({version: '1'})).status, 409)
  const words = 'รายการ\tจำนวน\tหมายเหตุ\nใบสำคัญ\t12\nเงินคืน\t1\tครบ\tแล้ว'
  const asked = await send({words})
  t.is(asked.status, 409)
  const saved = await send({words, answers: JSON.stringify(answerAll(asked))})
  t.like(saved.json(), {percentDone: 100, doneReportedOn: '2027-01-15', steps: {length: 1}})
})

test('a program states the running total repaid, and the difference becomes a receipt', async (t) => {
  const {deps, programs, register} = await openOffice(t)
  const path = `${findings}/${await register({toReturn: '1,000'})}`
  const send = (onDay: string, returned: number) =>
    programs.unit.post(`${path}/follow-ups`, {onDay, words: 'ใบเสร็จ', returned: String(returned)})
  for (const [onDay, total] of [
    ['2027-01-05', 300],
    ['2027-01-12', 800],
    ['2027-01-08', 400],
    ['2027-01-13', 750],
  ] as const)
    t.is((await send(onDay, total)).status, 201)
  const receipts = await deps.db.selectFrom('findingReceipt').select('amount').orderBy('receivedOn').execute()
  t.deepEqual(
    receipts.map(({amount}) => amount / 100),
    [300, 100, 400, -50],
  )
  const refused = await send('2027-01-14', 1001)
  t.is(refused.status, 422)
  t.regex(JSON.stringify(refused.json()), /"returned"/)
  t.like((await programs.unit.get(path)).json(), {returned: 750, outstanding: 250})
})
