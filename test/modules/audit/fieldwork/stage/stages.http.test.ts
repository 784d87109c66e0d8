import test, {type ExecutionContext} from 'ava'
import type {EngagementState} from '#modules/audit/tables.ts'
import type {FormModel} from '#web'
import type {TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {
  engagementLifecycleStages,
  loadEngagementState,
  setUpEngagementWithUsers,
  submitLinkedForm,
  today,
} from '../../../../support/modules/audit/engagement-walk.ts'
import {auditMeetingInput, procedureInput} from '../../../../support/modules/audit/programmes.ts'
import {workingPaperInput} from '../../../../support/modules/audit/working-papers.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'
import {createApiClient} from '../../../../support/services/tokens.ts'

type Typed = Record<string, string | string[]>

/** Sets up an engagement and advances it to `state` through the individual step forms. */
async function officeAt(t: ExecutionContext, state: EngagementState) {
  const office = await setUpEngagementWithUsers(t)
  for (const {come} of engagementLifecycleStages.slice(
    0,
    engagementLifecycleStages.findIndex((each) => each.state === state) + 1,
  ))
    await come(t, office)
  const ofFinding = (typed: Typed) =>
    Object.fromEntries(Object.entries(typed).map(([name, value]) => [`${name}-${office.made.finding}`, value]))
  return {...office, ...office.people, ofFinding, responses: `/audits/${idFromPath(office.engagement)}/responses`}
}

/** Opens a form, and returns its current values with functions that submit those values plus overrides. */
async function open(who: TestPersonWithClient, path: string) {
  const {form, action}: {form: FormModel; action: string} = await readPageJson(who, path)
  const values = form.list.map(({name, kind, value, options}) => [
    name,
    kind === 'checkboxes' ? options.filter(({selected}) => selected).map((each) => each.value) : value,
  ])
  const shown: Typed = {...Object.fromEntries(values), version: String(form.version)}
  return {
    shown,
    post: (typed: Typed = {}) => who.client.post(action, {...shown, ...typed}),
    upload: (typed: Typed, field: string) =>
      who.client.upload(action, {...shown, ...typed}, {field, name: 'ก.pdf', bytes: sampleFileBytes.pdf}),
  }
}

const wrongFields = ({text}: {text: string}) =>
  [...text.matchAll(/<li><a href="#f-([a-zA-Z]+)/g)].map(([, name]) => name)
const idOf = ({caller}: TestPersonWithClient) => caller.actor.officialId ?? ''
const prepared = {fromDay: '8/11/2570', toDay: '10/11/2570', scope: 'ปี 2570', letter: 'มห 1'}
const interest = {what: 'ญาติเป็นผู้รับจ้าง', declaredOn: today}

test('the preparation form reports all fields missing for the audit notice together, and saves nothing', async (t) => {
  const {chief, auditor, engagement, deps} = await officeAt(t, 'planned')
  const form = await open(chief, `${engagement}/preparation`)
  const empty = await form.post({team: [], onDay: '16/1/2570'})
  t.deepEqual(wrongFields(empty), ['leadId', 'scope', 'letter', 'onDay'])
  for (const toDay of ['7/11/2570', '10/11/2572'])
    t.deepEqual(wrongFields(await form.post({...prepared, toDay})), ['toDay'])
  t.deepEqual(wrongFields(await form.post({...prepared, team: 'x', leadId: 'x'})), ['team'])
  t.deepEqual(wrongFields(await form.post({...prepared, fromDay: '1/2/2570', toDay: '3/2/2570'})), [
    'fromDay',
    'accept',
  ])
  t.is((await auditor.client.post(`${engagement}/preparation`, {...form.shown, ...prepared})).status, 403)
  t.deepEqual(await deps.db.selectFrom('engagementMember').selectAll().execute(), [])
})

test('the team defaults to the plan item’s auditors, except any auditor with an impairment', async (t) => {
  const {chief, auditor, engagement, auditors} = await officeAt(t, 'planned')
  t.deepEqual((await open(chief, `${engagement}/preparation`)).shown.team, auditors)
  await postAndAssertAccepted(t, auditor, `${engagement}/team/impairments`, interest)
  const form = await open(chief, `${engagement}/preparation`)
  t.deepEqual(form.shown.team, [idOf(chief)])
  t.deepEqual(wrongFields(await form.post({...prepared, team: auditors})), ['team'])
})

test('scheduling warnings must be accepted for each auditor, and stay on the form when other fields have errors', async (t) => {
  const {chief, engagement, auditors, deps} = await officeAt(t, 'planned')
  const form = await open(chief, `${engagement}/preparation`)
  const accept = auditors.map((id) => `${id}.outsideMonths`)
  const october = {...prepared, fromDay: '4/10/2570', toDay: '6/10/2570', accept, reason: 'หน่วยรับตรวจขอเลื่อน'}
  for (const [name, value] of [
    ['accept', accept.slice(1)],
    ['reason', ''],
    ['letter', ''],
  ] as [string, string[]][]) {
    const refused = await form.post({...october, [name]: value})
    t.deepEqual(wrongFields(refused), [name])
    t.true(accept.every((each) => refused.text.includes(each)))
  }
  t.is((await form.post(october)).status, 303)
  const slot = {personDays: 3, reason: october.reason}
  t.deepEqual(await deps.db.selectFrom('engagementSlot').select(['personDays', 'reason']).execute(), [slot, slot])
})

test('an audit’s preparation form can be saved without notifying the agency, and submitted later with the saved dates and a different team lead', async (t) => {
  const office = await officeAt(t, 'planned')
  const {chief, auditor, engagement, deps} = office
  const first = await open(chief, `${engagement}/preparation`)
  t.is((await first.post({...prepared, leadId: idOf(chief), notify: '', letter: ''})).status, 303)
  t.is((await first.post(prepared)).status, 409)
  t.is((await loadEngagementState(office)).state, 'planned')
  await (await open(chief, `${engagement}/preparation`)).post({letter: 'มห 1', leadId: idOf(auditor)})
  t.is((await loadEngagementState(office)).state, 'notified')
  t.is((await deps.db.selectFrom('engagementSlot').select('id').execute()).length, 2)
  t.regex((await readPageJson(chief, `${engagement}/notice/print`)).team[0], /สอง.*หัวหน้าคณะ/)
})

test('a notice with no audit dates or with past dates needs one extra confirmation', async (t) => {
  const {chief, engagement, deps} = await officeAt(t, 'planned')
  await (await open(chief, `${engagement}/preparation`)).post({scope: 'ปี 2570', notify: ''})
  deps.clock.today = () => '2027-11-09'
  const late = await (await open(chief, `${engagement}/preparation`)).post({...prepared, confirmed: 'none'})
  t.regex(late.text, /เป็นวันก่อนวันที่ของหนังสือ/)
  t.deepEqual((await readPageJson(chief, engagement)).next.links, [], 'the notice is not offered a second time')
  const alone = await open(chief, `${engagement}/notice`)
  t.regex((await alone.post({letter: 'มห 1', confirmed: 'none'})).text, /งานนี้ยังไม่ได้กำหนดวันเข้าตรวจ/)
  const form = await open(chief, `${engagement}/preparation`)
  const {text} = await form.post({letter: 'มห 1', confirmed: 'none'})
  t.regex(text, /งานนี้ยังไม่ได้กำหนดวันเข้าตรวจ/)
  const [, confirmed = ''] = /name="confirmed" value="(\w+)"/.exec(text) ?? []
  t.is((await form.post({letter: 'มห 1', confirmed})).status, 303)
})

test('a team member can affirm independence only once, and not after declaring an impairment', async (t) => {
  const {chief, auditor, engagement} = await officeAt(t, 'notified')
  const {action} = (await readPageJson(chief, `${engagement}/team`)).affirm
  await postAndAssertAccepted(t, chief, action)
  await postAndAssertAccepted(t, auditor, `${engagement}/team/impairments`, interest)
  for (const who of [chief, auditor]) t.is((await who.client.post(action)).status, 409)
  t.like((await readPageJson(chief, `${engagement}/team`)).members, [{affirmedOn: '2027-01-15'}, {affirmedOn: null}])
})

test('signing off while saving is rejected for API tokens and for incomplete work, and an auditor who signs off cannot review the same work', async (t) => {
  const {auditor, engagement} = await officeAt(t, 'fieldwork')
  const program = await createApiClient(auditor.client)
  const paper = {...workingPaperInput, reference: 'A-1', sign: 'yes'}
  const procedures = `${engagement}/programme/procedures`
  t.is((await program.post(`${engagement}/papers`, paper)).status, 403)
  for (const tick of ['sign', 'affirm'])
    t.is((await program.post(procedures, procedureInput({officialId: idOf(auditor), [tick]: 'yes'}))).status, 403)
  t.deepEqual(wrongFields(await auditor.client.post(procedures, procedureInput({sign: 'yes'}))), ['officialId'])
  t.deepEqual(wrongFields(await auditor.client.post(`${engagement}/papers`, {...paper, source: '', result: ''})), [
    'source',
    'result',
  ])
  const path = await postAndAssertAccepted(t, auditor, `${engagement}/papers`, paper)
  t.is(
    (await auditor.client.post(`${path}/review`, {version: String((await readPageJson(auditor, path)).version)}))
      .status,
    403,
  )
})

test('two files with the same content that are chosen together are attached to a new working paper once', async (t) => {
  const {auditor, engagement, deps} = await officeAt(t, 'fieldwork')
  const files = ['ก.pdf', 'สำเนา.pdf'].map((name) => ({field: 'files', name, bytes: sampleFileBytes.pdf}))
  const {location} = await auditor.client.upload(
    `${engagement}/papers`,
    {...workingPaperInput, reference: 'A-1'},
    files,
  )
  const paperId = idFromPath(location ?? '')
  t.deepEqual(await deps.db.selectFrom('evidence').select('name').where('paperId', '=', paperId).execute(), [
    {name: 'ก.pdf'},
  ])
})

test('a form field that a later audit stage requires is labelled as required later, not as optional', async (t) => {
  const {auditor, engagement} = await officeAt(t, 'fieldwork')
  const needed = {
    plan: ['scope'],
    'programme/procedures/new': ['officialId'],
    'papers/new': ['procedureId', 'purpose', 'source', 'workDone', 'result', 'conclusion'],
    'findings/new': ['criteria', 'conditionFound', 'cause', 'effect', 'recommendation', 'owner', 'dueOn'],
  }
  for (const [path, names] of Object.entries(needed)) {
    const {text} = await auditor.client.get(`${engagement}/${path}`)
    for (const name of names)
      t.regex(text, new RegExp(`for="f-${name}">[^<]*<span class="field-optional">\\(ต้อง`), name)
  }
})

test('the wrap-up form ends fieldwork and issues the draft report only if the prerequisites of both are met, and otherwise saves nothing', async (t) => {
  const office = await officeAt(t, 'fieldwork')
  const {chief, engagement, agency, deps} = office
  const path = `${engagement}/wrap-up`
  const typed = {minutes: 'แจ้งผล', letter: 'มห 2'}
  t.is((await chief.client.get(path)).status, 409)
  const [{id}] = (await readPageJson(chief, `${engagement}/programme`)).items
  await submitLinkedForm(t, chief, `${engagement}/programme/procedures/${id}/not-done`, {reason: 'ไม่มีรายการ'})
  await postAndAssertAccepted(t, chief, `${engagement}/meetings`, auditMeetingInput())
  await postAndAssertAccepted(t, chief, `${engagement}/findings`, {title: 'ยังไม่ครบ', severity: 'สูง', agencyId: agency})
  const form = await open(chief, path)
  t.deepEqual(wrongFields(await form.post({heldOn: '16/1/2570'})), ['heldOn', 'minutes', 'letter'])
  t.deepEqual(wrongFields(await form.post({...typed, endedOn: '1/1/2570', responseDueOn: '1/1/2570'})), [
    'endedOn',
    'responseDueOn',
  ])
  t.regex(extractFormErrors((await form.post(typed)).text), /องค์ประกอบยังไม่ครบ/)
  t.is((await deps.db.selectFrom('auditMeeting').select('id').execute()).length, 1)
  await postAndAssertAccepted(t, chief, `${engagement}/meetings`, auditMeetingInput({kind: 'closing'}))
  t.is((await form.post({...typed, issue: ''})).status, 409, 'the minutes were written meanwhile')
  await (await open(chief, path)).post({issue: ''})
  t.is((await loadEngagementState(office)).state, 'draft-report')
})

test('only the agency’s head can confirm its responses to all findings; confirming an outdated version is rejected, and the drafter remains the recorded author', async (t) => {
  const {contact, head, auditor, staff, id, responses, ofFinding, deps} = await officeAt(t, 'response')
  const stranger = await staff('unit-head', 'หน่วยอื่น', {unitId: id('สำนักงานจังหวัดมุกดาหาร')})
  for (const who of [auditor, stranger]) t.is((await who.client.get(responses)).status, 404)
  const form = await open(contact, responses)
  const agreed = ofFinding({stance: 'agree', action: 'เรียกคืน\r\nภายในกำหนด'})
  t.deepEqual(wrongFields(await form.post(ofFinding({stance: 'in-part', actionDueOn: '1/1/2570'}))), [
    'reasons',
    'action',
    'actionDueOn',
  ])
  t.is((await form.post({...agreed, confirm: 'yes'})).status, 403)
  const stale = await open(head, responses)
  await form.post(agreed)
  t.is((await form.post({...(await open(contact, responses)).shown, confirm: 'yes'})).status, 403)
  t.is((await stale.post(agreed)).status, 409)
  await (await open(head, responses)).post(agreed)
  t.like(await deps.db.selectFrom('findingResponse').selectAll().execute(), [
    {givenByName: 'ผู้ประสานงาน', confirmedByName: 'หัวหน้าหน่วยรับตรวจ', owner: 'หัวหน้ากลุ่มงานบัญชี', actionDueOn: '2027-03-31'},
  ])
  t.is((await head.client.get(responses)).status, 409)
})

test('recording the agency’s signed reply letter replaces its unconfirmed online response and attachments, but not a response that its head has confirmed', async (t) => {
  const {contact, head, auditor, engagement, responses, ofFinding, deps, made} = await officeAt(t, 'response')
  await (await open(contact, responses)).upload(ofFinding({stance: 'agree', action: 'เรียกคืน'}), `files-${made.finding}`)
  const draftFiles = () => deps.db.selectFrom('file').select('id').where('subject', '=', 'AgencyAnswer').execute()
  t.is((await draftFiles()).length, 1)
  const confirmation = await open(head, responses)
  const form = await open(auditor, `${engagement}/response-letter`)
  t.deepEqual(wrongFields(await form.post()), ['doneOn', 'scans', 'stance'])
  const letter = {doneOn: today, signer: head.caller.actor.name}
  const record = () => form.upload({...letter, ...ofFinding({stance: 'disagree', reasons: 'มีครบ'})}, 'scans')
  t.is((await record()).status, 303)
  t.deepEqual(await draftFiles(), [])
  t.is((await confirmation.post({confirm: 'yes'})).status, 409)
  const finding = `/audit/findings/${made.finding}`
  const second = await open(auditor, `${finding}/answer-letter`)
  t.is((await second.upload({...letter, stance: 'disagree', reasons: 'ฉบับที่สอง'}, 'scans')).status, 409)
  t.deepEqual(await deps.db.selectFrom('findingResponse').select(['reasons', 'owner', 'actionDueOn']).execute(), [
    {reasons: 'มีครบ', owner: null, actionDueOn: null},
  ])
  t.is((await auditor.client.get(finding)).status, 200)
  t.is((await contact.client.get(`/audits/findings/${made.finding}`)).status, 200)
})

test('the contact is told if the agency’s head has no account to confirm a response with', async (t) => {
  const {contact, responses, deps} = await officeAt(t, 'response')
  t.notRegex((await contact.client.get(responses)).text, /ยังไม่มีบัญชีผู้ใช้/)
  await deps.db.deleteFrom('roleGrant').where('role', '=', 'unit-head').execute()
  t.regex((await contact.client.get(responses)).text, /ยังไม่มีบัญชีผู้ใช้/)
})

test('only the chief auditor submits the report, after the auditee has responded and any objection has a reply', async (t) => {
  const office = await officeAt(t, 'response')
  const {chief, auditor, head, engagement, responses, ofFinding, deps} = office
  const path = `${engagement}/reporting`
  const orders = () => deps.db.selectFrom('reportOrder').selectAll().execute()
  const early = await open(chief, path)
  const blank = Object.keys(early.shown).filter((name) => /^(conclusion|summary)/.test(name))
  const texts = Object.fromEntries(blank.map((name) => [name, 'ควรปรับปรุง']))
  t.deepEqual(wrongFields(await early.post(ofFinding({byWhen: '1/1/2570'}))), ['byWhen', 'summary'])
  t.is((await early.post({...texts, propose: 'yes'})).status, 409)
  await (await open(head, responses)).post(ofFinding({stance: 'disagree', reasons: 'มีครบ'}))
  t.is((await early.post(texts)).status, 409, 'he has not seen the response')
  const reply = ofFinding({reply: 'ยืนยันข้อตรวจพบ'})
  const draft = await open(auditor, path)
  t.is((await draft.post({...texts, ...reply, propose: 'yes'})).status, 403)
  t.is((await (await createApiClient(chief.client)).post(path)).status, 403)
  await draft.post(texts)
  const [order] = await orders()
  t.like(order, {what: 'ให้เรียกใบสำคัญและเรียกเงินคืน\n(ผู้รับผิดชอบ: หัวหน้ากลุ่มงานบัญชี)', byWhen: '2027-03-31'})
  await (await open(auditor, path)).post({[`what-${order?.id}`]: 'ให้เรียกคืน'})
  t.deepEqual(
    (await orders()).map(({what}) => what),
    ['ให้เรียกคืน'],
  )
  const form = await open(chief, path)
  t.deepEqual(wrongFields(await form.post()), ['reply'])
  await form.post({...reply, [`what-${order?.id}`]: ''})
  t.is((await loadEngagementState(office)).state, 'final-report')
  t.deepEqual(await orders(), [])
})

test('the closing form requires evidence to close a finding, and also closes the audit only when the chief auditor submits it', async (t) => {
  const office = await officeAt(t, 'follow-up')
  const {chief, auditor, engagement, ofFinding, made} = office
  const path = `${engagement}/closing`
  const files = `files-${made.finding}`
  const done = {letter: 'มห 4', ...ofFinding({outcome: 'verified', words: 'ครบ', returned: '12,500.50'})}
  const form = await open(chief, path)
  t.deepEqual(wrongFields(await form.post(ofFinding({outcome: 'verified'}))), ['letter', 'words', 'files'])
  t.deepEqual(wrongFields(await form.post({...done, ...ofFinding({outcome: 'later'})})), ['outcome'])
  t.deepEqual(wrongFields(await form.upload({...done, sentOn: '1/1/2570', onDay: '1/1/2570'}, files)), [
    'sentOn',
    'onDay',
  ])
  t.is((await (await open(auditor, path)).upload({...done, close: 'yes'}, files)).status, 403)
  t.is((await form.post({...done, ...ofFinding({outcome: 'not-verified', returned: ''})})).status, 303)
  t.is((await form.upload(done, files)).status, 409)
  t.is((await loadEngagementState(office)).state, 'follow-up')
  const again = await open(chief, path)
  t.is((await again.post()).status, 422)
  t.deepEqual(wrongFields(await again.upload({...done, ...ofFinding({returned: '500'})}, files)), ['unreturnedReason'])
  await again.upload(done, files)
  t.is((await loadEngagementState(office)).state, 'closed')
})

test('a finding that was verified earlier is closed without a second verification', async (t) => {
  const {chief, auditor, engagement, ofFinding, made, deps} = await officeAt(t, 'follow-up')
  await (await open(auditor, `/audit/findings/${made.finding}/verification`)).upload(
    {outcome: 'verified', words: 'ครบ'},
    'files',
  )
  await (await open(chief, `${engagement}/closing`)).post({
    letter: 'มห 4',
    ...ofFinding({words: 'ยุติ', unreturnedReason: 'ผ่อนชำระ'}),
  })
  t.deepEqual(await deps.db.selectFrom('followUp').select('kind').orderBy('id').execute(), [
    {kind: 'verified'},
    {kind: 'closed'},
  ])
  t.is((await readPageJson(chief, engagement)).gate, null)
})

test('the preparation form of an unplanned audit also requires an objective', async (t) => {
  const {chief, agency} = await officeAt(t, 'planned')
  const special = {title: 'ตรวจเงินสด', agencyId: agency, kind: 'compliance', specialReason: 'ผู้ว่าสั่ง', personDays: '2'}
  const engagement = await postAndAssertAccepted(t, chief, '/audit/engagements', special)
  const form = await open(chief, (await readPageJson(chief, engagement)).next.main.href)
  const typed = {...prepared, team: idOf(chief), leadId: idOf(chief)}
  t.deepEqual(wrongFields(await form.post(typed)), ['objective'])
  t.is((await form.post({...typed, objective: 'เงินสดครบ'})).status, 303)
})

test('recording the opening meeting starts the fieldwork', async (t) => {
  const {deps, chief, engagement} = await officeAt(t, 'programme-approved')
  const form = await open(chief, `${engagement}/opening`)
  t.is((await form.post({minutes: 'ชี้แจงขอบเขต'})).status, 303)
  t.deepEqual(await deps.db.selectFrom('engagement').select('state').execute(), [{state: 'fieldwork'}])
})

test('the opening and wrap-up forms start and end fieldwork even without meeting minutes', async (t) => {
  const office = await officeAt(t, 'programme-approved')
  const {deps, chief, engagement} = office
  t.is((await (await open(chief, `${engagement}/opening`)).post()).status, 303)
  const [{id}] = (await readPageJson(chief, `${engagement}/programme`)).items
  await submitLinkedForm(t, chief, `${engagement}/programme/procedures/${id}/not-done`, {reason: 'ไม่มีรายการ'})
  await postAndAssertAccepted(t, chief, `${engagement}/meetings`, auditMeetingInput())
  t.is((await (await open(chief, `${engagement}/wrap-up`)).post({issue: ''})).status, 303)
  t.is((await loadEngagementState(office)).state, 'draft-report')
  t.is((await deps.db.selectFrom('auditMeeting').select('id').execute()).length, 1)
})

test('the reporting form saves a draft without conclusions, but requires them to submit the report', async (t) => {
  const {chief, engagement} = await officeAt(t, 'response')
  t.notRegex((await chief.client.get(`${engagement}/report`)).text, /report\/edit/)
  const form = await open(chief, `${engagement}/reporting`)
  const typed = {summary: 'สรุป', rating: 'ควรปรับปรุง'}
  t.true(wrongFields(await form.post({...typed, propose: 'yes'})).includes('conclusion'))
  t.is((await form.post({...typed, propose: ''})).status, 303)
  t.like(await readPageJson(chief, `${engagement}/report`), {summary: 'สรุป', conclusion: null})
})
