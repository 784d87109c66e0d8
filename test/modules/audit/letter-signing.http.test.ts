// Who is printed as the signer of the documents of audit, quality, internal control, compliance and PMQA.
import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {editDocumentWordingPath} from '#services/documents'
import type {Client} from '../../support/client.ts'
import {downloadBytes} from '../../support/formats/pdf.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {
  acknowledgeDecisionInput,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {
  type EngagementOffice,
  engagementLifecycleStages,
  planEngagement,
  setUpEngagementWithUsers,
  submitLinkedForm,
  today,
} from '../../support/modules/audit/engagement-walk.ts'
import {scheduleSlotInput} from '../../support/modules/audit/schedule.ts'
import {setUpControlOfficeInDecember} from '../../support/modules/control/december-office.ts'
import {setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'
import {externalAssessmentsUrl} from '../../support/modules/quality/quality.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'

const print = async (client: Client, path: string) =>
  (await fetchPrintedDocumentText(client, path)).replace(/\s+/g, ' ')
const delegated = deputySignature('delegated').join(' ')
const acting = deputySignature('acting-for').join(' ')

async function advanceTo(t: ExecutionContext, office: EngagementOffice, state: string) {
  const last = engagementLifecycleStages.findIndex((stage) => stage.state === state)
  for (const {come} of engagementLifecycleStages.slice(0, last + 1)) await come(t, office)
}

/** Gives the deputy an order to act as the head of one unit. */
async function insertActingUnitHead(deps: Deps, unitId: string) {
  await insertDeputyWithMandates(deps, {kind: 'acting-for', agencies: [unitId]})
  await deps.db.updateTable('mandate').set({office: 'unit-head', unitId}).execute()
}

type Letter = {
  deps: Deps
  client: Client
  kind: string
  id: string
  path: string
  form: string
  input: object
  record(fields?: object): Promise<unknown>
}

const letters: Record<string, (t: ExecutionContext) => Promise<Letter>> = {
  async 'the notice on the preparation form'(t) {
    const office = await setUpEngagementWithUsers(t)
    await planEngagement(t, office)
    const {deps, chief, engagement} = office
    const input = {
      leadId: chief.caller.actor.officialId ?? '',
      scope: 'ปี 2570',
      notify: 'on',
      letter: 'มห 1/1',
      onDay: today,
    }
    const record = (fields = {}) => submitLinkedForm(t, chief, `${engagement}/preparation`, {...input, ...fields})
    return {
      deps,
      client: chief.client,
      kind: 'audit-notice',
      id: idFromPath(engagement),
      path: `${engagement}/notice/print`,
      form: `${engagement}/preparation`,
      input,
      record,
    }
  },
  async 'the letter about new audit dates'(t) {
    const office = await setUpEngagementWithUsers(t)
    await advanceTo(t, office, 'notified')
    const {deps, chief, engagement} = office
    const id = idFromPath(engagement)
    const days = {fromDay: '1/11/2570', toDay: '2/11/2570', personDays: '2'}
    const slot = scheduleSlotInput(`engagement.${id}`, chief.caller.actor.officialId ?? '', days)
    await postAndAssertAccepted(t, chief, '/audit/schedule/slots', slot)
    const form = `${engagement}/notice/new-days`
    const input = {onDay: today, letter: 'มห 1/2'}
    const record = (fields = {}) => submitLinkedForm(t, chief, form, {...input, ...fields})
    return {deps, client: chief.client, kind: 'audit-new-days', id, path: `${form}/print`, form, input, record}
  },
  async 'the covering letter'(t) {
    const office = await setUpEngagementWithUsers(t)
    await advanceTo(t, office, 'follow-up')
    const {deps, chief, engagement} = office
    const form = `${engagement}/distribution/report/new`
    const {options} = (await readPageJson(chief, form)).form.fields.recipients
    const sent = {
      recipients: options.map(({value}: {value: string}) => value),
      letter: 'มห 1/4',
      sentOn: today,
      way: 'letter',
    }
    const record = (fields = {}) => submitLinkedForm(t, chief, form, {...sent, ...fields})
    return {
      deps,
      client: chief.client,
      kind: 'report-letter',
      id: idFromPath(engagement),
      path: `${engagement}/report/letter`,
      form,
      input: sent,
      record,
    }
  },
  async 'the quality letter'(t) {
    const {deps, chief, governor} = await setUpAuditOffice(t)
    const page = await postAndAssertAccepted(t, chief, `${externalAssessmentsUrl}/received-report`, {
      kind: 'comptroller-general',
      form: 'full',
      assessorNames: 'นางสุภาวดี ศรีประเสริฐ',
      completedOn: '30/6/2569',
      verdict: 'เป็นไปตามมาตรฐาน',
    })
    const request = await postAndAssertAccepted(t, chief, `${page}/proposal`, {route: 'governor', note: ''})
    await postAndAssertAccepted(t, governor, `${request}/signature`, acknowledgeDecisionInput)
    const form = `${page}/sending`
    const input = {sentLetter: 'มห 1/8', sentOn: today}
    const record = (fields = {}) => submitLinkedForm(t, chief, form, {...input, ...fields})
    return {
      deps,
      client: chief.client,
      kind: 'quality-assessment-letter',
      id: idFromPath(page),
      path: `${page}/letter`,
      form,
      input,
      record,
    }
  },
}

/** Asserts the signer of each draft without a mandate, under a delegation, and under an acting order. */
async function assertUsualSigners(t: ExecutionContext, deps: Deps, client: Client, paths: string[]) {
  const assertPrinted = async (signature: string) => {
    for (const path of paths) t.true((await print(client, path)).includes(signature), `${path}: ${signature}`)
  }
  for (const path of paths) t.regex(await print(client, path), /\([^\s)][^)]*\) ผู้ว่าราชการ/, path)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  await assertPrinted(delegated)
  await deps.db.updateTable('mandate').set({kind: 'acting-for'}).execute()
  await assertPrinted(acting)
}

for (const [name, setUp] of Object.entries(letters)) {
  test(`${name} follows the mandates, and is archived with its acting signer and its edited head and foot`, async (t) => {
    const {deps, client, kind, id, path, record} = await setUp(t)
    await assertUsualSigners(t, deps, client, [path])
    const head = {to: 'นายอำเภอ', references: 'หนังสือ ก', copies: 'คลังจังหวัด'}
    t.is((await submitEditedWording(client, editDocumentWordingPath(kind, id), (text) => text, head)).status, 303)
    await record()
    await deps.db.deleteFrom('mandate').execute()
    const word = (await readWordXml(await downloadBytes(client, `${path}?as=word`))).replace(/<[^>]+>/g, '')
    for (const text of [await print(client, path), word])
      t.regex(text, /เรียน.นายอำเภอ.*อ้างถึง.?หนังสือ ก.*รองดี.*รักษาราชการแทน.*สำเนาส่ง.?คลังจังหวัด/s)
  })

  for (const isChanged of [false, true])
    test(`${name} raises ${isChanged ? 'one question if it was reworded' : 'no question if it is unchanged'} since its clean copy`, async (t) => {
      const {deps, client, kind, id, path, form, input} = await setUp(t)
      await deps.db.updateTable('engagement').set({scope: 'ปี 2570'}).execute()
      await print(client, `${path}?copy=clean`)
      if (isChanged) await submitEditedWording(client, editDocumentWordingPath(kind, id), (text) => `${text} เพิ่ม`)
      await print(client, path)
      const page = (await client.getJson(form)).json()
      const {status, text} = await client.post(page.action, {
        ...input,
        version: String(page.form.version),
        confirmed: 'none',
      })
      t.true(status < 422)
      t.is(text.includes('เปลี่ยนไปจากฉบับที่พิมพ์'), isChanged)
    })

  test(`${name} is archived with the signer whom the form states`, async (t) => {
    const {deps, client, kind, id, path, record} = await setUp(t)
    const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
    const {options} = (await client.getJson(editDocumentWordingPath(kind, id))).json().form.fields.signer
    await record({signer: options.find(({value}: {value: string}) => value !== deputyId).value})
    t.regex(await print(client, path), /\(ผู้ว่า\)/)
  })
}

test('correcting a notice’s number keeps its signer, although a delegation was recorded since', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {deps, chief, engagement} = office
  await advanceTo(t, office, 'notified')
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  await resubmitForm(t, chief, `${engagement}/correction`, {noticeLetter: 'มห 0017.6/99', reason: 'พิมพ์ผิด'})
  t.regex(await print(chief.client, `${engagement}/notice/print`), /มห 0017\.6\/99.*\(ผู้ว่า\)/)
})

test('correcting a notice’s number during fieldwork changes nothing else in its copy', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {deps, chief, engagement} = office
  await advanceTo(t, office, 'fieldwork')
  await deps.db.updateTable('engagement').set({scope: 'ขอบเขตใหม่'}).execute()
  await resubmitForm(t, chief, `${engagement}/correction`, {noticeLetter: 'มห 0017.6/99', reason: 'พิมพ์ผิด'})
  const text = await print(chief.client, `${engagement}/notice/print`)
  t.regex(text, /ที่ มห 0017\.6\/99.*\(ผู้ว่า\)/)
  t.notRegex(text, /ขอบเขตใหม่/)
})

test('a scope that is changed on the form for the signed notice raises one question, until the notice is printed again', async (t) => {
  const {deps, client, path, form, input} = await letters['the notice on the preparation form']!(t)
  async function send(fields: object) {
    const {version} = (await client.getJson(form)).json().form
    return client.post(form, {...input, version: String(version), confirmed: 'none', ...fields})
  }
  const question = /เปลี่ยนไปจากฉบับที่พิมพ์/
  await print(client, `${path}?copy=clean`)
  t.regex((await send({scope: 'ขอบเขตใหม่'})).text, question)
  t.deepEqual(await deps.db.selectFrom('issuedPaper').select('id').where('kind', '=', 'audit-notice').execute(), [])
  t.is((await send({scope: 'ขอบเขตใหม่', notify: '', letter: ''})).status, 303)
  t.regex((await send({scope: 'ขอบเขตใหม่'})).text, question)
  await print(client, `${path}?copy=clean`)
  t.notRegex((await send({scope: 'ขอบเขตใหม่'})).text, question)
})

for (const [hasDelegation, hasBegun] of [
  [false, false],
  [true, false],
  [false, true],
  [true, true],
])
  test(`moving a notice’s date out of an acting order ${hasBegun ? 'during fieldwork ' : ''}${hasDelegation ? 'prints the signer’s delegation' : 'raises a question'}`, async (t) => {
    const {deps, client, id, path, record} = await letters['the notice on the preparation form']!(t)
    await deps.db.updateTable('engagementMember').set({fromDay: '2027-01-04'}).execute()
    const orders = hasDelegation ? [{kind: 'delegated' as const}] : []
    await insertDeputyWithMandates(deps, {kind: 'acting-for', fromDay: '2027-01-15'}, ...orders)
    await record()
    if (hasBegun) await deps.db.updateTable('engagement').set({startedOn: '2027-01-15'}).execute()
    const {action, form} = (await client.getJson(`/audit/engagements/${id}/correction`)).json()
    const stored = Object.fromEntries(form.list.map(({name, value}: {name: string; value: string}) => [name, value]))
    const {version, confirmed} = form
    const input = {...stored, version: String(version), confirmed, notifiedOn: '14/1/2570', reason: 'พิมพ์ผิด'}
    const asked = await client.post(action, input)
    t.is(asked.text.includes(`ไม่มีคำสั่งในระบบที่ให้ ${deputyName}`), !hasDelegation)
    const digest = /name="confirmed" value="(\w+)"/.exec(asked.text)?.[1] ?? ''
    if (asked.status !== 303) t.is((await client.post(action, {...input, confirmed: digest})).status, 303)
    const text = await print(client, path)
    t.true(text.includes('14 มกราคม 2570') && text.includes(hasDelegation ? delegated : acting), text)
  })

test('correcting the quality letter’s number keeps its signer', async (t) => {
  const {deps, client, path, record} = await letters['the quality letter']!(t)
  await record()
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  await record({sentLetter: 'มห 1/88'})
  t.regex(await print(client, path), /มห 1\/88.*\(ผู้ว่า\)/)
})

test('the draft report’s letter cites the notice, and names the chief auditor unless somebody acts as the unit’s head', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {deps, chief, engagement} = office
  await advanceTo(t, office, 'draft-report')
  const path = `${engagement}/report/draft-letter`
  await insertDeputyWithMandates(deps, {kind: 'acting-for'})
  t.regex(await print(chief.client, path), /อ้างถึง หนังสือ\S+ ที่ มห 0017\.6\/1 ลงวันที่ 15 มกราคม 2570.*\(หัวหน้าตรวจสอบ\)/)
  const {unitId} = await deps.db.selectFrom('engagement').select('unitId').executeTakeFirstOrThrow()
  await deps.db
    .updateTable('mandate')
    .set({office: 'unit-head', unitId, agencies: JSON.stringify([unitId])})
    .execute()
  for (const each of [path, '/audit/schedule/print', `${engagement}/follow-up/print`])
    t.true((await print(chief.client, each)).includes(acting), each)
  await submitLinkedForm(t, chief, `${engagement}/draft-report`, {
    onDay: today,
    letter: 'มห 1/3',
    responseDueOn: '14/2/2570',
  })
  await deps.db.deleteFrom('mandate').execute()
  t.true((await print(chief.client, path)).includes(acting))
})

test('the drafts of internal control and compliance follow the mandates, and a signed one keeps its request’s signature', async (t) => {
  const {deps, secretary, chief, send, decide, call} = await setUpControlOfficeInDecember(t)
  const {report, reviewed} = await call()
  await reviewed()
  await runComplianceCheck(deps)
  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  const forms = [1, 4, 5].map((form) => `${report}/print/${form}`)
  const others = [`${plan}/print`, `${plan}/results/print`, '/compliance/years/2570/statement/print']
  await assertUsualSigners(t, deps, chief.client, [...forms, ...others])
  await decide(await send(secretary, `${report}/proposal`), 'sign')
  for (const path of forms) t.false((await print(chief.client, path)).includes(deputyName))
})

test('an agency’s assessment names its head, or whoever acts for the head', async (t) => {
  const {deps, secretary, call} = await setUpControlOfficeInDecember(t)
  const {first} = await call()
  const path = `${first.own}/print`
  t.regex(await print(first.head.client, path), /\(หัวหน้า 1\)/)
  const assessments = deps.db.selectFrom('controlAssessment').select('unitId')
  const {unitId} = await assessments.where('id', '=', idFromPath(first.own)).executeTakeFirstOrThrow()
  await insertActingUnitHead(deps, unitId)
  t.true((await print(first.head.client, path)).includes(acting))
  const paper = {doneOn: '20/11/2569', paperNumber: 'มห 1/1', signer: deputyName}
  t.is((await submitWithScan(secretary.client, `${first.own}/from-paper`, paper)).status, 303)
  const archived = deps.db.selectFrom('issuedPaper').select('model').where('subjectId', '=', idFromPath(first.own))
  const {leaves} = JSON.parse((await archived.executeTakeFirstOrThrow()).model)
  t.like(leaves[0].signature, deputySignature('acting-for'))
})

test('the draft of a PMQA assessment follows the mandates', async (t) => {
  const {deps, hr, year} = await setUpPmqaYear(t)
  await assertUsualSigners(t, deps, hr, [`${year.address}/pmqa/print`])
})
