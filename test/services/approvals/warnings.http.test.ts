import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {listDeclaredDocuments, translator} from '#core'
import type {Evaluation} from '#core/rules'
import {runComplianceCheck} from '#modules/compliance'
import {awaitsOnlySignature} from '#modules/compliance/awaited-signature.ts'
import {loadApprovalKinds, toWarningLines} from '#services/approvals'
import {buildRoutingSlipWarnings} from '#services/approvals/request-warnings.ts'
import {findSigningSnapshot} from '#services/approvals/signed-snapshot.ts'
import {parseDocumentHtml} from '#services/documents'
import {buildWordFile} from '#services/documents/word/word.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {setUpFindingResponses} from '../../support/modules/audit/answers.ts'
import {acknowledgeDecisionInput, postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {createTestPerson} from '../../support/people.ts'
import {salaryDeductionInput, setUpDisciplinaryDecisionOffice} from '../../support/services/disciplinary-decisions.ts'
import {readApprovalPage, setUpApprovalOffice, signRequestOnScreen} from '../../support/services/paper-office.ts'
import {requestIdFromPath} from '../../support/services/pen-office.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

/** Submits a promotion order that cites no delegation, which breaches section 57. No compliance check has run yet. */
async function proposedPromotion(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {hr, official} = desk
  const governor = await desk.as({roles: ['governor'], name: 'นายวิชัย ปกครอง'})
  const head = {
    kind: 'promote',
    subject: 'เลื่อนข้าราชการ',
    effectiveOn: '1/2/2570',
    cites: 'มาตรา 63',
    delegationCited: 'no',
  }
  const order = (await hr.post('/personnel/orders', head)).location?.split('?')[0]
  const line = {officialId: official.id, toPositionType: 'วิชาการ', toPositionLevel: 'ชำนาญการพิเศษ'}
  t.is((await hr.post(`${order}/lines`, line)).status, 303)
  const {status, location} = await hr.post(`${order}/proposal`, {route: 'governor', note: ''})
  t.is(status, 303)
  return {...desk, governor, request: location?.split('?')[0] ?? ''}
}

const breach = /ใบสั่งการ.*สั่งเลื่อนหรือโอนโดยไม่อ้างการมอบอำนาจ ในกรณีของ [^\n]*สมชาย[^\n]*มาตรา 57/s

test('a rule violation appears in Thai on the approval slip when printed alone, in a batch or as Word, whether or not the compliance check has run', async (t) => {
  const {deps, hr, request} = await proposedPromotion(t)
  const unchecked = await fetchPrintedDocumentText(hr, `${request}/print`)
  t.regex(unchecked, breach)
  t.regex(await fetchPrintedDocumentText(hr, `/decisions/folder/print?papers=${requestIdFromPath(request)}`), breach)
  const word = await readWordXml(
    await buildWordFile(parseDocumentHtml((await hr.get(`${request}/print`)).text), 'คำสั่ง'),
  )
  t.regex(word.replace(/\u200b|<[^>]*>/g, ''), /ไม่อ้างการมอบอำนาจ/)
  await runComplianceCheck(deps)
  await deps.db.updateTable('account').set({lang: 'en'}).execute()
  t.is(await fetchPrintedDocumentText(hr, `${request}/print`), unchecked)
})

test('the approval slip names its subject and keeps the warnings on the same page as the signature', async (t) => {
  const {hr, request} = await proposedPromotion(t)
  t.regex(
    await fetchPrintedDocumentText(hr, `${request}/print`),
    /ใบสั่งการ\s*เรื่อง [^\n]*เลื่อนข้าราชการ.*ไม่อ้างการมอบอำนาจ/s,
  )
  const word = await readWordXml(
    await buildWordFile(parseDocumentHtml((await hr.get(`${request}/print`)).text), 'คำสั่ง'),
  )
  const [, slip = ''] = word.replaceAll('\u200b', '').split('ใบสั่งการ')
  const paragraphs = slip.slice(0, slip.indexOf('นายวิชัย')).split('<w:p>').slice(1)
  t.true(paragraphs.some((xml) => xml.includes('ไม่อ้างการมอบอำนาจ')))
  t.true(paragraphs.every((xml) => xml.includes('<w:keepNext/>')))
})

test('an approval request’s page warns the signer of a rule breach, but hides the warning from the front office, which may not read the order', async (t) => {
  const {deps, as, governor, request} = await proposedPromotion(t)
  const front = await as({roles: ['front-office']})
  for (const isChecked of [false, true]) {
    if (isChecked) await runComplianceCheck(deps)
    t.regex(JSON.stringify((await governor.getJson(request)).json().warnings), /มาตรา 57/)
    t.like((await front.getJson(request)).json(), {warnings: null, toSign: null})
  }
})

test('a rule that several people breach is one sentence, and warnings that an earlier release stored keep their text', (t) => {
  const warn = (name: string) => ({text: name, parts: {statement: 'No consent', name, note: 'Act s. 1'}})
  const stored = [{text: 'Breached: A'}, {text: 'Breached: A'}]
  t.deepEqual(toWarningLines([...[...'ABCDE'].map(warn), ...stored], translator('en')), [
    'No consent, in the case of A, B, C and 2 more (Act s. 1)',
    'Breached: A',
    'Breached: A',
  ])
})

test('a slip that was signed before its steps stood side by side keeps its layout', async (t) => {
  const {deps, hr, governor, request} = await proposedPromotion(t)
  const print = async () => (await hr.get(`${request}/print`)).text
  await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})
  t.regex(await print(), /slip-columns/)
  const {names} = await deps.db.selectFrom('decision').select('names').executeTakeFirstOrThrow()
  const earlier = String(names).replace(/,\\"hasCompactSlip\\":true/, '')
  await deps.db.updateTable('decision').set({names: earlier}).execute()
  t.regex(await print(), /slip-route.*slip-reference/s)
})

test('a rule that lacks data is shown to the proposer on screen, but neither to the signer nor on the slip', async (t) => {
  const {deps, hr, governor, request} = await proposedPromotion(t)
  await runComplianceCheck(deps)
  await deps.db.updateTable('ruleResult').set({outcome: 'undecided'}).where('outcome', '=', 'breached').execute()
  t.regex(JSON.stringify((await hr.getJson(request)).json().warnings), /มาตรา 57/)
  t.is((await governor.getJson(request)).json().warnings, null)
  t.notRegex(await fetchPrintedDocumentText(hr, `${request}/print`), /ข้อควรทราบ/)
})

test('no listed rule warns that the proposed document is unsigned, but a late date or another fault still warns', async (t) => {
  const result = (rule: string, ...reasons: object[]) => ({rule, reasons: reasons as Evaluation['reasons']})
  for (const {name: matter, awaitedBy = {}} of listDeclaredDocuments(modules))
    for (const [rule, {fact, otherFacts = []}] of Object.entries(awaitedBy)) {
      const unsigned = {fact, actual: null, holds: false}
      t.true(awaitsOnlySignature(modules, result(rule, unsigned), matter), rule)
      t.false(awaitsOnlySignature(modules, result(rule, unsigned), 'finding-edition'), rule)
      if (fact) t.false(awaitsOnlySignature(modules, result(rule, {...unsigned, actual: '2027-01-01'}), matter), rule)
      for (const other of otherFacts)
        t.false(
          awaitsOnlySignature(modules, result(rule, unsigned, {fact: other, actual: 0, holds: false}), matter),
          rule,
        )
    }
})

test('the request’s page links to the printable order, which bears the signer’s name', async (t) => {
  const {governor, request} = await proposedPromotion(t)
  t.deepEqual(await listHtmlValidationErrors((await governor.get(request)).text), [])
  const order = await fetchPrintedDocumentText(governor, (await governor.getJson(request)).json().toSign)
  t.regex(order, /สั่ง ณ วันที่.*\(นายวิชัย ปกครอง\)/s)
  t.notRegex(order, /บันทึกข้อความ/)
})

test('for every document type, the approval slip prints the rule results, warnings and changed data that the request page shows', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {deps, bought, governor} = office
  const request = await office.proposed()
  t.notRegex(await fetchPrintedDocumentText(governor.client, `${request}/print`), /ข้อควรทราบ/)
  const {subjectId} = await deps.db.selectFrom('decision').select('subjectId').executeTakeFirstOrThrow()
  bought.change(subjectId, {title: 'เรื่องใหม่'})
  bought.slice.recordWarnings = async (_deps, _caller, {subject}) => [
    {text: `ผลการตรวจของ ${subject}`, isSecret: false},
    {text: 'ผลการตรวจเรื่องลับ', isSecret: true},
  ]
  // One test purchase request stands in for every document type. In each iteration the request gets that type's
  // `subject` and `secrecy`, because these two values decide which warnings are looked up and printed.
  const purchase = (await loadApprovalKinds(deps.modules)).get('purchase') ?? {}
  for (const [matter, {subject, secrecy}] of await loadApprovalKinds(modules)) {
    Object.assign(purchase, {secrecy, doubt: async () => 'ยังไม่ได้ตรวจกับต้นฉบับ'})
    await deps.db.updateTable('decision').set({subject}).execute()
    const page = JSON.stringify(await readApprovalPage(governor, request))
    const slip = (await fetchPrintedDocumentText(governor.client, `${request}/print`)).split('ใบสั่งการ')[1] ?? ''
    for (const warning of [`ผลการตรวจของ ${subject}`, 'ยังไม่ได้ตรวจกับต้นฉบับ', '→ เรื่องใหม่'])
      t.true(page.includes(warning) && slip.includes(warning), `${matter}: ${warning}`)
    t.is(slip.includes('ผลการตรวจเรื่องลับ'), secrecy !== undefined, matter)
  }
  await deps.db.updateTable('decision').set({subject: 'Purchase'}).execute()
  t.is((await signRequestOnScreen(office, governor, request, {outcome: 'reject', words: 'ไม่จำเป็น'})).status, 303)
  bought.slice.recordWarnings = async () => [{text: 'พบภายหลัง', isSecret: false}]
  Object.assign(purchase, {secrecy: undefined, doubt: undefined})
  const decided = await fetchPrintedDocumentText(governor.client, `${request}/print`)
  t.regex(decided, /ผลการตรวจของ Purchase.*ยังไม่ได้ตรวจกับต้นฉบับ/s)
  t.notRegex(decided, /พบภายหลัง|ผลการตรวจเรื่องลับ/)
})

for (const way of ['screen', 'paper'])
  test(`a request signed on ${way} still prints its breach warning, but only for readers who may see the breach`, async (t) => {
    const {deps, as, hr, governor, province, request} = await proposedPromotion(t)
    const front = await as({roles: ['front-office']})
    const signer = (await front.getJson(`${request}/paper`)).json().form.fields.signer.options[0].value
    const approved = {outcome: 'approve', version: '1'}
    const answer = await (way === 'screen'
      ? governor.post(`${request}/signature`, approved)
      : front.post(`${request}/paper`, {...approved, signer, signedOn: '15/1/2570'}))
    t.is(answer.status, 303)
    t.regex(await fetchPrintedDocumentText(hr, `${request}/print`), breach)
    const decision = await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
    const {caller} = await createTestPerson(deps, {roles: ['front-office'], unitId: province})
    const known = {...decision, readable: true, isOwn: false}
    const {warnings} = await buildRoutingSlipWarnings(deps, caller, known, findSigningSnapshot(decision)?.warnings)
    t.notRegex(warnings.join(), /มาตรา 57/)
  })

test('the approval slip for a step in a disciplinary case lists the case’s rule violations', async (t) => {
  const {head, minor} = await setUpDisciplinaryDecisionOffice(t)
  const docket = await minor()
  t.true((await docket.send('penalty-ordered', salaryDeductionInput)).status < 300)
  const [{href}] = (await head.getJson('/decisions/proposed')).json().items
  t.regex(await fetchPrintedDocumentText(head, `${href}/print`), /ข้อควรทราบก่อนลงนาม.*ในกรณีของ/s)
})

test('an approval request to amend a finding refers to both the finding and its audit engagement as parent records', async (t) => {
  const audit = await setUpFindingResponses(t)
  const {deps, chief, governor} = audit
  const id = await audit.issued()
  await audit.answers(id)
  await postAndAssertAccepted(t, governor, `${await audit.sendsUp()}/signature`, acknowledgeDecisionInput)
  await postAndAssertAccepted(t, chief, `${await audit.amends(id, {dueOn: '30/4/2570'})}/proposal`, {
    route: 'governor',
    note: '',
  })
  const {matter, subjectId} = await deps.db
    .selectFrom('decision')
    .selectAll()
    .where('state', '=', 'open')
    .executeTakeFirstOrThrow()
  const {engagementId} = await deps.db
    .selectFrom('finding')
    .select('engagementId')
    .where('id', '=', id)
    .executeTakeFirstOrThrow()
  t.deepEqual(await (await loadApprovalKinds(modules)).get(matter)?.parents?.(deps.db, subjectId), [
    {subject: 'Finding', id},
    {subject: 'Engagement', id: engagementId},
  ])
})
