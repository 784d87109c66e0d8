import test, {type ExecutionContext} from 'ava'
import {deleteResultsOfRecords, runComplianceCheck} from '#modules/compliance'
import {loadFollowUpStatusLookup} from '#modules/compliance/follow-up/follow-up.store.ts'
import {findAssignmentCompletionDate} from '#modules/compliance/follow-up/follow-up.ts'
import {findOfficialOfResult, isSecretResult} from '#modules/compliance/follow-up/record.store.ts'
import {runJobs} from '#services/jobs'
import {type Client, serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {readWordXml} from '../../../support/formats/word.ts'
import {setUpAuditInFieldwork} from '../../../support/modules/audit/findings.ts'
import {readListedResults, type ShownResult} from '../../../support/modules/compliance/results.ts'
import {readStatementWorkbook} from '../../../support/modules/compliance/statement.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {describeChangedPages, snapshotAllPages} from '../../../support/modules/integrity/traces.ts'
import {confirmAsSecondPerson} from '../../../support/modules/personnel/comparison.ts'
import {loadModuleResponsibilities} from '../../../support/modules/personnel/leaving.ts'
import {findTablesContaining} from '../../../support/modules/privacy/remains.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {rowText} from '../../../support/pages/list-rows.ts'
import {callerForTestAccount, createTestPerson} from '../../../support/people.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {listTodayRows} from '../../../support/services/tasks.ts'
import {changeOfficial, depsWithToday, insertCompliantOfficial} from '../support.ts'

const retirement = 'civil-service/retirement-date'
const assignedOn = '2027-01-15'
const grounds = {justification: 'รอคำวินิจฉัยของกรม', evidence: 'หนังสือที่ 12/2570', untilOn: '2027-02-15'}
const scan = {field: 'scans', name: 'อนุมัติ.pdf', bytes: sampleFileBytes.pdf}
const register = '/compliance/exceptions'
const statement = '/compliance/years/2570/statement'
const read = async (who: Client, path: string) => (await who.getJson(path)).json()

/**
 * Returns whether the user's Today page has a task for `path`. Ignores the generic rows that list every open breach,
 * assigned or not.
 */
async function isOnToday(who: Client, path: string): Promise<boolean> {
  const breaches = ['แก้ไขให้เป็นไปตามเกณฑ์', 'ทบทวนงานที่ไม่เป็นไปตามแนวปฏิบัติ']
  return (await listTodayRows(who)).some(({href, label}) => href === path && !breaches.includes(label))
}
const fromPaper = (who: Client, path: string, more = {}) =>
  who.upload(
    `${path}/exception/from-paper`,
    {...grounds, doneOn: '2026-12-20', signer: 'นายปลัด กระทรวง', ...more},
    scan,
  )

async function office(t: ExecutionContext) {
  const people = await setUpComplaintCaseOffice(t)
  const {deps, accused: official} = people
  async function resultOf(subjectId: string, ruleId = retirement) {
    await runComplianceCheck(deps)
    const results = deps.db.selectFrom('ruleResult').selectAll()
    const row = await results.where((where) => where.and({subjectId, ruleId})).executeTakeFirstOrThrow()
    return {row, path: `/compliance/results/${row.id}`}
  }
  async function decide(who: Client, outcome: string) {
    const open = deps.db.selectFrom('decision').selectAll().where('state', '=', 'open')
    const {id, version} = await open.executeTakeFirstOrThrow()
    return who.postJson(`/decisions/${id}/signature`, {outcome, version, words: 'พิจารณาแล้ว', returnTo: '0'})
  }
  await changeOfficial(deps, official.officialId, {retiresOn: '2060-10-01'})
  return {...people, official, resultOf, decide, ...(await resultOf(official.officialId))}
}

test('an assigned duty that is not yet overdue stays on the assignee’s Today page until the record is fixed', async (t) => {
  const {deps, head, officer, treasury, resultOf} = await office(t)
  const id = await insertCompliantOfficial(deps, treasury)
  await changeOfficial(deps, id, {onProbationSince: '2026-07-20', probationEvaluations: 1})
  const {row, path} = await resultOf(id, 'civil-service/probation-evaluated')
  t.is(row.outcome, 'due')
  t.is((await head.post(`${path}/assignment`, {assigneeId: officer.accountId, assignedOn})).location, path)
  t.true(await isOnToday(officer, path))
  t.false(await isOnToday(head, path))
  t.is((await loadFollowUpStatusLookup(deps.db, [row], deps.clock.today()))(row).assignee, officer.name)
  await changeOfficial(deps, id, {onProbationSince: null})
  await runComplianceCheck(deps)
  t.false(await isOnToday(officer, path))
  t.is((await loadFollowUpStatusLookup(deps.db, [row], deps.clock.today()))(row).assignee, null)
  t.like((await read(head, path)).followUp.facts.at(-1), {name: 'settledOn'})
  // A result without a breach can also be assigned, because the forecast may predict a breach.
  await head.post(`${path}/assignment`, {assigneeId: officer.accountId, assignedOn, version: '2'})
  t.true(await isOnToday(officer, path))
  await head.post(`${path}/assignment`, {remove: 'on', version: '3'})
  t.false(await isOnToday(officer, path))
})

test('an assignment to perform a recurring duty that is not in breach is finished only when the duty’s next due date moves, and is not reopened later', (t) => {
  const met = {outcome: 'met', nextOn: '2027-02-01', asOf: '2027-01-01', dueOn: null, urgency: 3} as const
  const breached = {outcome: 'breached', nextOn: null, asOf: '2028-03-01', dueOn: null, urgency: -1} as const
  t.is(findAssignmentCompletionDate([met, met, breached]), null)
  t.is(findAssignmentCompletionDate([met, {...met, nextOn: '2028-02-01', asOf: '2027-01-20'}, breached]), '2027-01-20')
})

test('only responsible staff and leaders can assign a result, and only to someone who may read it', async (t) => {
  const {head, governor, official, colleague, path} = await office(t)
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  const send = (who: Client, fields: object) => who.postJson(`${path}/assignment`, {assignedOn, ...fields})
  for (const end of ['assignment', 'explanation', 'exception', 'exception/from-paper', 'exception/end']) {
    t.is((await auditor.postJson(`${path}/${end}`)).status, 404)
    t.is((await official.postJson(`${path}/${end}`)).status, 403)
    t.is((await head.get(`${path}/${end}?lang=en`)).status, 200)
  }
  for (const assigneeId of [auditor.accountId, 'x'])
    t.deepEqual(listInvalidFields(await send(head, {assigneeId})), ['assigneeId'])
  const wrong = await send(head, {assignedOn: '2027-03-01', dueOn: '2027-02-01'})
  t.deepEqual(listInvalidFields(wrong), ['assigneeId', 'assignedOn', 'dueOn'])
  t.is((await send(governor, {assigneeName: 'นางคลัง จังหวัด'})).status, 200)
  t.is((await send(head, {assigneeName: 'นายมา ทีหลัง'})).status, 409)
  t.regex(rowText((await read(head, '/compliance/results')).items[0]), /นางคลัง จังหวัด/)
})

test('the assignee’s report is visible only to the result’s readers and does not remove the breach', async (t) => {
  const {head, official, colleague, path} = await office(t)
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  t.deepEqual(listInvalidFields(await head.postJson(`${path}/explanation`, {correctedOn: '2027-02-01'})), [
    'explanation',
    'actionTaken',
    'correctedOn',
  ])
  await head.post(`${path}/assignment`, {assigneeId: official.accountId, assignedOn})
  t.is((await official.postJson(`${path}/assignment`)).status, 403)
  const report = {actionTaken: 'ยื่นสูติบัตรแล้ว', correctedOn: assignedOn, version: '2'}
  await official.upload(`${path}/explanation`, report, {...scan, field: 'files'})
  t.false(await isOnToday(official, path))
  const {outcome, followUp} = await read(head, path)
  const [file] = followUp.files
  t.is(outcome, 'breached')
  t.is((await head.get(file.href)).status, 200)
  t.is((await auditor.get(file.href)).status, 404)
  t.regex((await head.get('/trail')).text, /ชี้แจงผลการตรวจ<\/a>/)
  t.notRegex((await auditor.get('/trail')).text, /ชี้แจงผลการตรวจ<\/a>/)
  await head.post(`${path}/explanation`, {wrongScans: file.id, reason: 'ผิดเรื่อง', version: '3'})
  t.true(await isOnToday(official, path))
  t.is((await head.get(file.href)).status, 404)
})

test('a breach with an approved exception is labelled as excepted until the exception expires or is revoked', async (t) => {
  const {deps, head, officer, governor, official, path, decide} = await office(t)
  const excepted = async (who: Client = governor) => (await read(who, '/compliance/results?excepted=yes')).total
  await head.post(`${path}/assignment`, {assigneeId: officer.accountId, assignedOn})
  t.deepEqual(listInvalidFields(await head.postJson(`${path}/exception`, {untilOn: '2027-01-14'})), [
    'justification',
    'evidence',
    'untilOn',
  ])
  await head.post(`${path}/exception`, grounds)
  t.is((await head.postJson(`${path}/exception`, grounds)).status, 409)
  await decide(governor, 'return')
  const {location} = await head.post(`${path}/exception`, grounds)
  const [link = ''] = /\/compliance\/results\/\w+/.exec((await governor.get(location ?? '')).text) ?? []
  t.is((await read(governor, link)).href, path)
  t.is(await excepted(), 0)
  t.is((await decide(governor, 'approve')).status, 200)
  t.like(await read(governor, path), {outcome: 'breached', exceptedUntil: grounds.untilOn})
  for (const page of [path, '/compliance/results', `/personnel/officials/${official.officialId}`])
    t.regex((await governor.get(page)).text, /ยกเว้นถึง 15 ก.พ. 2570/)
  t.deepEqual(await listHtmlValidationErrors((await head.get(path)).text), [])
  t.true((await governor.get('/')).text.includes(`href="${register}"`))
  t.false(await isOnToday(officer, path))
  t.is(await excepted((await serve(t, depsWithToday(deps, '2027-02-15'))).as(head.cookie)), 1)
  const later = (await serve(t, depsWithToday(deps, '2027-02-16'))).as(officer.cookie)
  t.is(await excepted(later), 0)
  t.true(await isOnToday(later, path))
  await head.post(`${path}/exception/end`, {reason: 'กรมตอบแล้ว'})
  t.is(await excepted(), 0)
  t.is((await head.postJson(`${path}/exception/end`, {reason: 'ซ้ำ'})).status, 409)
})

test('an auditor sees every exception in the register, without details of records they may not read', async (t) => {
  const {head, governor, official, colleague, path} = await office(t)
  await confirmAsSecondPerson(governor, await fromPaper(head, path))
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  for (const {text} of [await auditor.get(register), await auditor.getJson(register)]) {
    t.regex(text, /นายปลัด กระทรวง/)
    t.false([official.name, path, grounds.justification].some((secret) => text.includes(secret)))
  }
  t.true((await governor.get(register)).text.includes(official.name))
  t.is((await official.get(register)).status, 404)
})

test('an interested party cannot approve an exception, on screen or on paper', async (t) => {
  const {deps, head, officer, governor, resultOf, decide} = await office(t)
  const {path} = await resultOf(governor.officialId)
  t.is((await head.postJson(`${path}/exception`, grounds)).status, 409, 'it is met')
  await changeOfficial(deps, governor.officialId, {retiresOn: '2060-10-01'})
  await runComplianceCheck(deps)
  await head.post(`${path}/assignment`, {assigneeId: officer.accountId, assignedOn})
  await head.post(`${path}/exception`, grounds)
  t.is((await decide(governor, 'approve')).status, 403)
  await head.post(`${path}/exception/end`, {reason: 'เสนอผิดคน'})
  for (const signer of ['ว่าที่ร้อยตรี เกรียง  เมืองมั่น', officer.name, head.name])
    t.regex((await fromPaper(head, path, {signer})).text, /มีส่วนได้เสียในเรื่อง|บันทึกตนเองเป็นผู้ลงนามไม่ได้/)
  t.is((await read(head, path)).exceptedUntil, null)
})

test('an exception recorded from paper requires a scan, and can be corrected or withdrawn from the result’s page', async (t) => {
  const {head, chief, official, path} = await office(t)
  const wrong = await head.postJson(`${path}/exception/from-paper`, {...grounds, doneOn: '2027-03-01', signer: 'ก'})
  t.deepEqual(listInvalidFields(wrong).sort(), ['doneOn', 'scans', 'untilOn'])
  await confirmAsSecondPerson(chief, await fromPaper(head, path))
  const [{correct, withdraw}] = (await read(head, path)).followUp.panels[0].model.acts
  const slip = {doneOn: '2026-12-21', reason: 'พิมพ์ผิด', version: 1}
  t.is((await official.postJson(withdraw, slip)).status, 403)
  t.deepEqual(listInvalidFields(await head.postJson(correct, {...slip, signer: official.name})), ['signer'])
  await confirmAsSecondPerson(chief, await head.post(correct, {...slip, version: '1', signer: 'นายรอง ปลัด'}))
  t.like(await read(head, path), {exceptedUntil: grounds.untilOn})
  await head.postJson(withdraw, {...slip, version: 2})
  t.is((await read(head, path)).exceptedUntil, null)
})

test('work on a breach in a confidential case is hidden from outsiders and left out of approval requests, findings and compliance statements', async (t) => {
  const {deps, head, officer, official, colleague, docket} = await office(t)
  const outsiders = {
    official,
    auditor: await colleague('ตรวจ ภายใน', ['auditor']),
    admin: await colleague('ดูแล ระบบ', ['administrator']),
  }
  const both = await colleague('สอง หน้าที่', ['auditor', 'hr-head'])
  await runComplianceCheck(deps)
  const {total} = await readStatementWorkbook(head, `${statement}.xlsx`)
  const {id} = await docket()
  await runJobs(deps)
  const items = await readListedResults(both, '/compliance/results?outcome=breached')
  const result = items.find(({record}) => record.id === id) as ShownResult
  const more = ['/recorded-later', register, '/compliance/results?excepted=yes']
  const before = await snapshotAllPages(outsiders, more)
  await head.post(`${result.href}/assignment`, {assigneeId: officer.accountId, assignedOn: '2027-01-04'})
  t.true(await isOnToday(officer, result.href))
  t.is((await head.postJson(`${result.href}/exception`, grounds)).status, 409)
  t.is((await fromPaper(head, result.href)).status, 303)
  t.deepEqual(describeChangedPages(before, await snapshotAllPages(outsiders, more, before)), [])
  t.deepEqual((await readStatementWorkbook(head, `${statement}.xlsx`)).total, total)
  for (const query of ['', `?id=${result.id}`])
    t.false((await both.get(`/audit/findings/from-results${query}`)).text.includes(result.href))
})

test('destroying a record deletes all text and files recorded about its results', async (t) => {
  const {deps, head, chief, row, path, bySystem} = await office(t)
  await confirmAsSecondPerson(chief, await fromPaper(head, path))
  // Adds a second exception, whose scan still awaits verification.
  await fromPaper(head, path)
  await head.post(`${path}/exception`, grounds)
  t.true((await findTablesContaining(deps, grounds.justification)).includes('decision'))
  await bySystem((tx) => deleteResultsOfRecords(tx, row.subject, [row.subjectId]))
  t.deepEqual(await findTablesContaining(deps, grounds.justification), [])
  t.deepEqual(await deps.db.selectFrom('file').select('id').execute(), [])
})

test('the handling of a breach moves to the surviving personnel file in a merge, and voiding the file recalls the related approval request', async (t) => {
  const {deps, head, treasury, resultOf} = await office(t)
  const kept = await insertCompliantOfficial(deps, treasury, {retiresOn: '2060-10-01'})
  const other = await insertCompliantOfficial(deps, treasury, {retiresOn: '2060-10-01'})
  async function close(path: string) {
    const {form, hidden = []} = await read(head, path)
    const carried = Object.fromEntries(hidden.map(({name, value}: Record<string, string>) => [name, value]))
    const {status, text} = await head.postJson(path, {...carried, reason: 'ซ้ำ', version: form.version})
    t.is(status, 200, text)
  }
  await runComplianceCheck(deps, {full: true})
  await head.post(`${(await resultOf(other)).path}/exception`, grounds)
  await close(`/personnel/officials/${kept}/merger/${other}`)
  t.like((await read(head, (await resultOf(kept)).path)).followUp.exceptions, [{state: 'proposed'}])
  await close(`/personnel/officials/${kept}/voiding`)
  t.deepEqual(await deps.db.selectFrom('decision').select('state').execute(), [{state: 'recalled'}])
})

test('an auditor combines many breaches into one draft finding, which the staff responsible for them cannot see', async (t) => {
  const {deps, agency, engagementId, rowOf, id} = await setUpAuditInFieldwork(t)
  const nobody = await serve(t, deps)
  const unitId = id('จังหวัดมุกดาหาร')
  const chief = nobody.as((await createTestPerson(deps, {roles: ['chief-auditor', 'hr-officer'], unitId})).cookie)
  const keeper = nobody.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  for (const surname of ['หนึ่ง', 'สอง']) await insertCompliantOfficial(deps, agency, {surname, retiresOn: '2060-10-01'})
  await runComplianceCheck(deps, {full: true})
  const breaches = `/compliance/results?outcome=breached&rule=${retirement}`
  const {links, items} = await read(chief, breaches)
  const makeFinding = links.at(-1).href
  t.like(
    (await read(chief, `${breaches}&is.agency=${agency}`)).links,
    {length: 1},
    'a finding would ignore that filter',
  )
  const input = {engagementId, title: 'วันเกษียณผิด', severity: 'สูง', ids: [items[0].id, items[1].id]}
  t.is((await keeper.postJson(makeFinding, input)).status, 403)
  t.deepEqual(listInvalidFields(await chief.postJson(makeFinding, {...input, engagementId: agency})), ['engagementId'])
  t.is((await chief.postJson(makeFinding, {...input, ids: [agency]})).status, 409)
  const href = (await chief.post(makeFinding, input)).location ?? ''
  const finding = await rowOf(href)
  t.like(finding, {state: 'draft', agencyId: agency})
  t.regex(finding.conditionFound ?? '', /^1\. นายสมชาย .+\n2\. นายสมชาย /)
  t.regex(finding.criteria ?? '', /มาตรา 19$/)
  t.deepEqual((await read(chief, items[0].href)).followUp.findings, [{title: input.title, href}])
  t.deepEqual((await read(keeper, items[0].href)).followUp.findings, [])
})

test('the annual compliance statement includes each result once in print, Word and Excel, and a past year keeps its figures and trend', async (t) => {
  const {deps, head, chief, officer, official, path} = await office(t)
  await confirmAsSecondPerson(chief, await fromPaper(head, path, {untilOn: '2027-10-31'}))
  await changeOfficial(deps, chief.officialId, {retiresOn: '2060-10-01'})
  await runComplianceCheck(depsWithToday(deps, '2027-01-25'))
  const {total} = await readStatementWorkbook(officer, `${statement}.xlsx`)
  t.like(total, {checked: 2, met: 0, breached: 1, excepted: 1})
  t.like((await readStatementWorkbook(official, `${statement}.xlsx`)).total, {checked: 1, breached: 0, excepted: 1})
  const file = async (end: string) =>
    (await fetch(head.url + statement + end, {headers: {cookie: officer.cookie ?? ''}})).bytes()
  t.regex(
    (await readWordXml(await file('/print?as=word'))).replace(/<[^>]+>/g, ''),
    /รวม 2 รายการ ได้แก่ ยังค้าง 1 รายการ มีข้อยกเว้น 1 รายการ/,
  )
  t.regex(JSON.stringify((await parseSheet(await file('.xlsx'))).rows), /"สำนักงานคลังจังหวัดมุกดาหาร",2,0,0,1,0,1,0/)
  for (const year of ['2569', '2571', 'x'])
    t.is((await head.get(`/compliance/years/${year}/statement/print`)).status, 404)
  const later = (await serve(t, depsWithToday(deps, '2027-10-05'))).as(officer.cookie)
  t.is((await later.post(`${path}/exception/end`, {reason: 'พ้นเหตุ'})).status, 303)
  t.deepEqual((await readStatementWorkbook(later, `${statement}.xlsx`)).total, total)
  const {points} = (await read(later, '/compliance/years/2570')).trend
  t.like(points, [{day: '2027-01-15', count: 1}, {count: 1}, {day: '2027-01-29', count: 2}])
  t.is(points.at(-1).day, '2027-09-30')
})

test('compliance results about an individual resolve to that official, and results about confidential record types are marked as secret', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const all = await deps.db.selectFrom('ruleResult').select(['subject', 'subjectId', 'ruleId']).orderBy('id').execute()
  const personal = new Set<string>()
  const secret = new Set<string>()
  for (const result of new Map(all.map((each) => [each.subject, each])).values()) {
    if (await findOfficialOfResult(deps, result)) personal.add(result.subject)
    if (await isSecretResult(deps, result)) secret.add(result.subject)
  }
  for (const name of ['official', 'auditor', 'pay-rise', 'appointment', 'gift-report', 'disciplinary-case'])
    t.true(personal.has(name), name)
  for (const name of ['gift-report', 'disciplinary-case', 'consumer-dispute']) t.true(secret.has(name), name)
  t.false(personal.has('committee') || secret.has('committee'))
})

test('an exception cannot be approved after its end date', async (t) => {
  const {deps, head, governor, path, decide} = await office(t)
  await head.post(`${path}/exception`, grounds)
  t.is((await decide((await serve(t, depsWithToday(deps, '2027-02-16'))).as(governor.cookie), 'approve')).status, 409)
})

test('a result whose assignee has left returns to the responsible staff, and can be reassigned only to someone who may read it', async (t) => {
  const {deps, head, officer, colleague, path} = await office(t)
  await head.post(`${path}/assignment`, {assigneeId: officer.accountId, assignedOn})
  t.false(await isOnToday(head, path))
  const acting = async (who: typeof head) => ({
    caller: await callerForTestAccount(deps, who.accountId, who.name, who.officialId),
  })
  const leaver = await acting(officer)
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', officer.accountId).execute()
  t.true(await isOnToday(head, path))
  const his = await loadModuleResponsibilities(deps, 'compliance', leaver)
  const keeper = await acting(head)
  t.true((await his.rows())[0]?.mayPass(keeper.caller.ability))
  await t.throwsAsync(his.passAll(keeper, await acting(await colleague('ไม่มี หน้าที่'))), {message: /invalid/})
  const successor = await colleague('รับ มอบ', ['hr-officer'])
  await his.passAll(keeper, await acting(successor))
  t.deepEqual([await isOnToday(head, path), await isOnToday(successor, path)], [false, true])
})
