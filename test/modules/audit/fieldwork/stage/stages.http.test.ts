import test, {type ExecutionContext} from 'ava'
import {carryOverPath} from '#modules/audit/planning/plan/annual-audit-plan.ts'
import type {EngagementState} from '#modules/audit/tables.ts'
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
import {setUpApprovedPlan} from '../../../../support/modules/audit/engagements.ts'
import {auditMeetingInput, procedureInput} from '../../../../support/modules/audit/programmes.ts'
import {open, type Typed, wrongFields} from '../../../../support/modules/audit/stage-forms.ts'
import {workingPaperInput} from '../../../../support/modules/audit/working-papers.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'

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

const idOf = ({caller}: TestPersonWithClient) => caller.actor.officialId ?? ''
const prepared = {fromDay: '8/11/2570', toDay: '10/11/2570', scope: 'ปี 2570', letter: 'มห 1'}
const noDays = {fromDay: '', toDay: ''}
const interest = {what: 'ญาติเป็นผู้รับจ้าง', declaredOn: today}

test('the preparation form reports all fields missing for the audit notice together, and saves nothing', async (t) => {
  const {chief, auditor, engagement, deps} = await officeAt(t, 'planned')
  const form = await open(chief, `${engagement}/preparation`)
  const empty = await form.post({team: [], scope: '', onDay: '16/1/2570'})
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

test('scheduling warnings are accepted once for the whole team, and stay on the form when other fields have errors', async (t) => {
  const {chief, engagement, deps} = await officeAt(t, 'planned')
  const form = await open(chief, `${engagement}/preparation`)
  const accept = ['outsideMonths']
  const october = {...prepared, fromDay: '4/10/2570', toDay: '6/10/2570', accept, reason: 'หน่วยรับตรวจขอเลื่อน'}
  for (const [name, value] of [
    ['accept', accept.slice(1)],
    ['reason', ''],
    ['letter', ''],
  ] as [string, string[]][]) {
    const refused = await form.post({...october, [name]: value})
    t.deepEqual(wrongFields(refused), [name])
    t.is(refused.text.match(/value="[^"]*outsideMonths"/g)?.length, 1)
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
  t.regex((await chief.client.get(`${engagement}/notice/print`)).text, /สอง[^<]*หัวหน้าคณะ/)
})

test('a notice with no audit dates or with past dates needs one extra confirmation', async (t) => {
  const {chief, engagement, deps} = await officeAt(t, 'planned')
  await (await open(chief, `${engagement}/preparation`)).post({scope: 'ปี 2570', notify: '', ...noDays})
  deps.clock.today = () => '2027-11-09'
  const late = await (await open(chief, `${engagement}/preparation`)).post({...prepared, confirmed: 'none'})
  t.regex(late.text, /เป็นวันก่อนวันที่ของหนังสือ/)
  t.notRegex(JSON.stringify((await readPageJson(chief, engagement)).next), /notice"/, 'the notice is offered once')
  const alone = await open(chief, `${engagement}/notice`)
  t.regex((await alone.post({letter: 'มห 1', confirmed: 'none'})).text, /งานนี้ยังไม่ได้กำหนดวันเข้าตรวจ/)
  const form = await open(chief, `${engagement}/preparation`)
  const {text} = await form.post({letter: 'มห 1', confirmed: 'none', ...noDays})
  t.regex(text, /งานนี้ยังไม่ได้กำหนดวันเข้าตรวจ/)
  const [, confirmed = ''] = /name="confirmed" value="(\w+)"/.exec(text) ?? []
  t.is((await form.post({letter: 'มห 1', confirmed, ...noDays})).status, 303)
})

test('a team member can affirm independence only once, and not after declaring an impairment', async (t) => {
  const {chief, auditor, engagement} = await officeAt(t, 'notified')
  const {action} = (await readPageJson(chief, `${engagement}/team`)).affirm
  await postAndAssertAccepted(t, chief, action)
  await postAndAssertAccepted(t, auditor, `${engagement}/team/impairments`, interest)
  for (const who of [chief, auditor]) t.is((await who.client.post(action)).status, 409)
  t.like((await readPageJson(chief, `${engagement}/team`)).members, [{affirmedOn: '2027-01-15'}, {affirmedOn: null}])
})

test('signing off while saving is rejected for incomplete work, and an auditor who signs off cannot review the same work', async (t) => {
  const {auditor, engagement} = await officeAt(t, 'fieldwork')
  const paper = {...workingPaperInput, reference: 'A-1', sign: 'yes'}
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
    'papers/new': ['procedureId', 'purpose', 'source', 'workDone', 'result'],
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
  t.deepEqual(wrongFields(await form.post({heldOn: '16/1/2570'})), ['heldOn', 'letter'])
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
  t.deepEqual(wrongFields(await early.post({...ofFinding({byWhen: '1/1/2570'}), propose: ''})), ['byWhen'])
  t.deepEqual(wrongFields(await early.post({...texts, propose: 'yes'})), ['doneOn', 'scans', 'stance'])
  await (await open(head, responses)).post(ofFinding({stance: 'disagree', reasons: 'มีครบ'}))
  t.is((await early.post({...texts, propose: ''})).status, 409, 'he has not seen the response')
  const reply = ofFinding({reply: 'ยืนยันข้อตรวจพบ'})
  const draft = await open(auditor, path)
  t.is((await draft.post({...texts, ...reply, propose: 'yes'})).status, 403)
  await draft.post(texts)
  const [order] = await orders()
  t.like((await readPageJson(auditor, `${engagement}/report`)).orders, [
    {what: 'ให้เรียกใบสำคัญและเรียกเงินคืน\n(ผู้รับผิดชอบ: หัวหน้ากลุ่มงานบัญชี)', byWhen: '31 มีนาคม พ.ศ. 2570'},
  ])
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
  for (const {shown} of [form, await open(chief, `${engagement}/distribution/report/new`)])
    t.is(shown.recipients?.length, 1, 'only the agency is ticked')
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

test('the opening and wrap-up forms record both meetings with their attendees, and issue the draft report, without minutes', async (t) => {
  const office = await officeAt(t, 'programme-approved')
  const {deps, chief, engagement} = office
  t.is((await (await open(chief, `${engagement}/opening`)).post({attendees: 'นางคลัง จังหวัด'})).status, 303)
  const [{id}] = (await readPageJson(chief, `${engagement}/programme`)).items
  await submitLinkedForm(t, chief, `${engagement}/programme/procedures/${id}/not-done`, {reason: 'ไม่มีรายการ'})
  t.is((await (await open(chief, `${engagement}/wrap-up`)).post({letter: 'มห 2'})).status, 303)
  t.is((await loadEngagementState(office)).state, 'response')
  const meeting = {attendees: 'นางคลัง จังหวัด', minutes: ''}
  t.deepEqual(await deps.db.selectFrom('auditMeeting').select(['attendees', 'minutes']).execute(), [meeting, meeting])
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

/** Opens a plan item with the proposed values, and has the second auditor sign a programme of two procedures. */
async function officeWithProgramme(t: ExecutionContext) {
  const office = await setUpApprovedPlan(t)
  const {chief, auditor} = office
  const {prepare} = (await readPageJson(chief, '/audit/engagements?year=2571')).unopened[0]
  t.is((await auditor.client.get(prepare)).status, 403)
  const engagement = (await (await open(chief, prepare)).post({leadId: idOf(chief)})).location ?? ''
  t.is((await chief.client.get(prepare)).location, engagement)
  const programme = await open(auditor, (await readPageJson(auditor, engagement)).next.main.href)
  t.is((await programme.post({what: 'ตรวจสัญญา', 'what-2': 'ตรวจใบสำคัญ', sign: 'yes'})).status, 303)
  return {...office, engagement}
}

/** Starts the fieldwork of `officeWithProgramme`. `ofRow` names the fields of a procedure's row on the results form. */
async function officeInFieldwork(t: ExecutionContext) {
  const office = await officeWithProgramme(t)
  const {chief, engagement} = office
  await (await open(chief, `${engagement}/preparation`)).post({letter: 'มห 1', approve: 'yes'})
  await (await open(chief, `${engagement}/opening`)).post()
  const {items} = await readPageJson(chief, `${engagement}/programme`)
  const ofRow = (at: number, typed: Typed) =>
    Object.fromEntries(Object.entries(typed).map(([name, value]) => [`${name}-${items[at].id}`, value]))
  return {...office, ofRow}
}

test('procedures without an auditor belong to the lead, and their programme takes effect with the notice', async (t) => {
  const {chief, engagement, deps} = await officeWithProgramme(t)
  const form = await open(chief, `${engagement}/preparation`)
  const approval = {letter: 'มห 1', approve: 'yes'}
  t.is((await form.post(approval)).status, 303)
  t.deepEqual(await deps.db.selectFrom('engagement').select('state').execute(), [{state: 'programme-approved'}])
  const {items} = await readPageJson(chief, `${engagement}/programme`)
  t.like(items, [{what: 'ตรวจสัญญา', dueOn: null}, {what: 'ตรวจใบสำคัญ'}])
  t.regex(items[1].who, /หนึ่ง/)
  t.regex((await chief.client.get(`${engagement}/programme/print`)).text, /ตรวจใบสำคัญ.*หนึ่ง.*<\/table>/s)
})

test('the preparation form approves neither a programme that changed meanwhile nor the chief auditor’s own', async (t) => {
  const {chief, engagement} = await officeWithProgramme(t)
  const stale = await open(chief, `${engagement}/preparation`)
  await postAndAssertAccepted(t, chief, `${engagement}/programme/procedures`, procedureInput({sign: 'yes'}))
  t.is((await stale.post({letter: 'มห 1', approve: 'yes'})).status, 409)
  const own = await open(chief, `${engagement}/preparation`)
  t.false('approve' in own.shown)
  t.regex((await chief.client.get(`${engagement}/preparation`)).text, /เพราะท่านร่วมจัดทำ/)
  t.is((await own.post({letter: 'มห 1', approve: 'yes'})).status, 409, 'a self-check must wait')
})

test('a procedure that is due outside the audit’s days is asked back, and then shown to the reviewer and the signer', async (t) => {
  const {chief, auditor, engagement} = await officeWithProgramme(t)
  const late = procedureInput({dueOn: '1/3/2570', sign: 'yes'})
  const procedures = `${engagement}/programme/procedures`
  t.regex((await auditor.client.post(procedures, {...late, confirmed: 'none'})).text, /1 มี.*2570 ถูกต้องหรือไม่/)
  await postAndAssertAccepted(t, auditor, procedures, late)
  for (const page of ['programme', 'programme/review', 'preparation', 'plan/print', 'programme/print'])
    t.regex((await chief.client.get(`${engagement}/${page}`)).text, /ข้อ 3 กำหนดแล้วเสร็จ 1 มี/, page)
})

test('the results form needs a result and its evidence, takes the rest from the procedure, and skips an empty row', async (t) => {
  const {auditor, engagement, ofRow, deps} = await officeInFieldwork(t)
  const form = await open(auditor, `${engagement}/results`)
  t.is((await form.post()).status, 422)
  const result = {...ofRow(1, {result: 'ขาด 12 ฉบับ\nตามบัญชีแนบ', cause: 'ไม่ทราบระเบียบ'}), sign: 'yes'}
  t.deepEqual(wrongFields(await form.post(result)), ['source', 'severity'])
  const [files = ''] = Object.keys(ofRow(1, {files: ''}))
  t.is((await form.upload({...result, ...ofRow(1, {severity: 'สูง'})}, files)).status, 303)
  const [paper, ...others] = await deps.db.selectFrom('workingPaper').selectAll().execute()
  t.deepEqual(others, [])
  t.like(paper, {reference: 'A-1', title: 'ตรวจใบสำคัญ', workDone: 'ตรวจใบสำคัญ', state: 'prepared', conclusion: null})
  t.like(await deps.db.selectFrom('finding').selectAll().execute(), [
    {title: 'ขาด 12 ฉบับ', conditionFound: paper?.result},
  ])
  t.like(await deps.db.selectFrom('crossReference').selectAll().execute(), [{toId: paper?.id}])
  t.is(Object.keys((await open(auditor, `${engagement}/results`)).shown).filter((it) => /^result-/.test(it)).length, 1)
})

test('a file that is uploaded once on the results form is the evidence for signing each ticked procedure', async (t) => {
  const {auditor, engagement, ofRow, deps} = await officeInFieldwork(t)
  const form = await open(auditor, `${engagement}/results`)
  const sharedFor = (await readPageJson(auditor, `${engagement}/programme`)).items.map(({id}: {id: string}) => id)
  const results = {...ofRow(0, {result: 'ครบ'}), ...ofRow(1, {result: 'ถูกต้อง'})}
  t.deepEqual(wrongFields(await form.upload(results, 'sharedFiles')), ['sharedFor'])
  t.deepEqual(wrongFields(await form.upload({...results, sharedFor: 'x'}, 'sharedFiles')), ['sharedFor'])
  t.deepEqual(wrongFields(await form.post({...results, sharedFor})), ['sharedFiles'])
  const program = {field: 'sharedFiles', name: 'x.pdf', bytes: sampleFileBytes.exe}
  const refused = await auditor.client.upload(`${engagement}/results`, {...form.shown, ...results, sharedFor}, program)
  t.deepEqual(wrongFields(refused), ['sharedFiles'])
  const signed = {...results, sign: 'yes'}
  t.deepEqual(wrongFields(await form.upload({...signed, sharedFor: sharedFor[0]}, 'sharedFiles')), ['source'])
  t.is((await form.upload({...signed, sharedFor}, 'sharedFiles')).status, 303)
  const [file, ...copies] = await deps.db.selectFrom('file').select('id').where('name', '=', 'ก.pdf').execute()
  t.deepEqual(copies, [])
  const papers = deps.db.selectFrom('workingPaper').innerJoin('evidence', 'evidence.paperId', 'workingPaper.id')
  const paper = {state: 'prepared', fileId: file?.id}
  t.deepEqual(await papers.select(['state', 'fileId']).execute(), [paper, paper])
})

test('one form reviews the ticked papers as they were shown, and the wrap-up form reviews the rest', async (t) => {
  const {chief, auditor, engagement, ofRow, deps} = await officeInFieldwork(t)
  const done = {result: 'ครบ', source: 'ทะเบียนคุม'}
  await (await open(auditor, `${engagement}/results`)).post({...ofRow(0, done), ...ofRow(1, done), sign: 'yes'})
  const papers = () => deps.db.selectFrom('workingPaper').select(['id', 'state']).orderBy('reference').execute()
  const [first, second] = (await papers()).map(({id}) => ({[`reviewed-${id}`]: 'yes'}))
  const path = `${engagement}/paper-reviews`
  t.is((await auditor.client.get(path)).location, `${engagement}/papers`)
  const [reviews, stale] = [await open(chief, path), await open(chief, `${engagement}/wrap-up`)]
  t.is((await auditor.client.post(path, {...reviews.shown, ...first})).status, 422)
  t.is((await reviews.post(first)).status, 303)
  t.like(await papers(), [{state: 'reviewed'}, {state: 'prepared'}])
  t.is((await stale.post({...second, letter: 'มห 2'})).status, 409)
  const wrapUp = await open(chief, (await readPageJson(chief, engagement)).next.main.href)
  t.deepEqual(wrongFields(await wrapUp.post({letter: 'มห 2'})), ['reviewed'])
  t.is((await wrapUp.post({...second, letter: 'มห 2'})).status, 303)
  t.like(await papers(), [{state: 'reviewed'}, {state: 'reviewed'}])
})

test('the reporting form records the agency’s letter, needs a reply to its objection, and names its owner in the order', async (t) => {
  const office = await officeAt(t, 'response')
  const {chief, engagement, ofFinding, deps} = office
  const form = await open(chief, `${engagement}/reporting`)
  const conclusions = Object.keys(form.shown).filter((name) => name.startsWith('conclusion'))
  const typed = {
    ...Object.fromEntries(conclusions.map((name) => [name, 'ควรปรับปรุง'])),
    ...ofFinding({stance: 'in-part', reasons: 'มีบางส่วน', owner: 'นางคลัง'}),
    doneOn: today,
  }
  t.deepEqual(wrongFields(await form.upload(typed, 'scans')), ['action', 'reply'])
  await form.upload({...typed, ...ofFinding({action: 'เรียกคืน', reply: 'ยืนยัน'})}, 'scans')
  t.is((await loadEngagementState(office)).state, 'final-report')
  t.like(await deps.db.selectFrom('findingResponse').selectAll().execute(), [{action: 'เรียกคืน', reply: 'ยืนยัน'}])
  t.regex((await deps.db.selectFrom('reportOrder').select('what').executeTakeFirstOrThrow()).what, /นางคลัง/)
})

test('a missed audit offers new dates without past days or barred auditors, and is printed only as unscheduled', async (t) => {
  const {chief, auditor, engagement, deps} = await officeWithProgramme(t)
  await postAndAssertAccepted(t, auditor, `${engagement}/team/impairments`, interest)
  const printed = () => readPageJson(chief, '/audit/schedule/print?year=2571')
  const scheduledDays = async () =>
    (await printed()).items.reduce((sum: number, {taken}: {taken: number}) => sum + taken, 0)
  t.true((await scheduledDays()) > 0)
  deps.clock.today = () => '2028-03-01'
  t.is(await scheduledDays(), 0)
  t.regex((await printed()).notes.join(), /ยังไม่ได้จัดลงปฏิทิน/)
  const form = await open(chief, (await readPageJson(chief, engagement)).notices[0].items[0].href)
  t.like(form.shown, {what: `engagement.${idFromPath(engagement)}`, fromDay: '', toDay: ''})
  t.deepEqual(form.shown.officialId, [idOf(chief)])
})

test('carrying over an audit without recorded hours proposes only the days that its fieldwork has not used', async (t) => {
  const {chief, deps} = await officeInFieldwork(t)
  const {personDays} = await deps.db.selectFrom('engagement').select('personDays').executeTakeFirstOrThrow()
  await deps.db.updateTable('engagementSlot').set({personDays: 2}).execute()
  deps.clock.today = () => '2028-10-05'
  const {shown} = await open(chief, `${carryOverPath}?year=2572`)
  t.is(Object.entries(shown).find(([name]) => name.startsWith('personDays'))?.[1], String(personDays - 4))
})

test('the results form saves every field of a finding, and a row in which only the work performed was typed', async (t) => {
  const {auditor, engagement, ofRow, deps} = await officeInFieldwork(t)
  const form = await open(auditor, `${engagement}/results`)
  const [name = ''] = Object.keys(ofRow(1, {category: ''}))
  const {options} = (await readPageJson(auditor, `${engagement}/results`)).form.fields[name]
  const category = options.at(-1).value
  t.deepEqual(wrongFields(await form.post(ofRow(1, {owner: 'นางคลัง'}))), ['result', 'severity'])
  const finding = {result: 'เบิกซ้ำ', severity: 'ต่ำ', category, toReturn: '4,200', returned: '5,000'}
  t.deepEqual(wrongFields(await form.post(ofRow(1, finding))), ['returned'])
  const typed = {...ofRow(0, {workDone: 'อ่านสัญญา 3 ฉบับ'}), ...ofRow(1, {...finding, returned: '200'})}
  t.regex((await form.post({...typed, sign: 'yes'})).text, /ต้องระบุ “ผลการตรวจสอบ” ก่อนลงนาม/)
  t.is((await form.post(typed)).status, 303)
  t.like(await deps.db.selectFrom('finding').selectAll().execute(), [{category, toReturn: 420_000, returned: 20_000}])
  t.like(await deps.db.selectFrom('workingPaper').selectAll().orderBy('reference').execute(), [
    {workDone: 'อ่านสัญญา 3 ฉบับ', result: null},
    {result: 'เบิกซ้ำ'},
  ])
})

test('a combined form asks before it leaves out a letter’s number whose box is not ticked', async (t) => {
  const {chief, engagement} = await officeAt(t, 'planned')
  const form = await open(chief, `${engagement}/preparation`)
  const typed = {...prepared, notify: '', confirmed: 'none'}
  t.regex((await form.post(typed)).text, /“มห 1” จะไม่ถูกบันทึก/)
  t.is((await form.post({...typed, letter: ''})).status, 303)
})
