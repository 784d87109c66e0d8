import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {listDecisionSteps} from '#services/approvals/decision.store.ts'
import {loadApprovalKinds} from '#services/approvals/decision.ts'
import {listDocumentEditions, readSignatureLines} from '#services/documents'
import {composeDocument} from '#services/documents/layout/compose.ts'
import {formatDay} from '#thai'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {downloadBytes} from '../../support/formats/pdf.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {signedInClient} from '../../support/people.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'
import {lastReleasedFormat} from '../../support/releases/released-formats.ts'
import {readApprovalPage} from '../../support/services/paper-office.ts'
import {sampleScanUpload, setUpPaperSigningOffice} from '../../support/services/pen-office.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

/** For each type of approved plan, report or list, an account that may read it and its print page. */
const printPages: Record<string, [reader: string, path: string]> = {
  'audit-charter': ['chief-auditor', '/audit/charter/:id/print'],
  'long-term-audit-plan': ['chief-auditor', '/audit/long-term-plans/:id/print'],
  'annual-audit-plan': ['chief-auditor', '/audit/plans/:id/print'],
  'engagement-report': ['chief-auditor', '/audit/engagements/:id/report/print'],
  'annual-audit-report': ['chief-auditor', '/audit/annual-reports/:id/print'],
  'quality-assessment': ['chief-auditor', '/audit/quality/assessments/:id/print'],
  'development-plan': ['hr-head', '/duties/development/documents/:id/print'],
  'decoration-list': ['hr-head', '/duties/development/documents/:id/print'],
  'compliance-statement': ['hr-head', '/compliance/statements/:id/print'],
  'control-certificate': ['control-secretary', '/duties/control/reports/:id/print/1'],
  'risk-plan': ['control-secretary', '/duties/control/plans/:id/print'],
  'risk-report': ['control-secretary', '/duties/control/plans/:id/results/print'],
  'pmqa-assessment': ['hr-head', '/duties/years/:id/pmqa/print'],
  'ethics-plan': ['hr-head', '/duties/ethics/years/:id/plan'],
  'ethics-report': ['hr-head', '/duties/ethics/years/:id/report'],
  'gift-policy': ['hr-head', '/integrity/gift-policies/:id/print'],
  'disposal-list': ['centre-head', '/duties/privacy/disposals/:id/print'],
}

/** These requests issue a letter or an order, which names only its own signer. */
const outgoing = ['finding-edition', 'service-link', 'discipline']

const withoutSpaces = (text: string) => text.replace(/[\s\u200b\u2060]/g, '')

/** Checks the last approved document of each type in print and Word, and returns the types that were found. */
async function checkApprovedDocuments(t: ExecutionContext, deps: Deps): Promise<string[]> {
  const nobody = await serve(t, deps)
  const found: string[] = []
  for (const [matter, [reader, path]] of Object.entries(printPages)) {
    const request = await deps.db
      .selectFrom('decision')
      .selectAll()
      .where('matter', '=', matter)
      .where('state', 'in', ['approved', 'noted', 'ordered'])
      .orderBy('id', 'desc')
      .executeTakeFirst()
    if (!request) continue
    const step = (await listDecisionSteps(deps.db, request.id)).findLast(({state}) => state === 'done')
    const signature = withoutSpaces(readSignatureLines(step?.signature ?? '').join(''))
    const day = withoutSpaces(formatDay(step?.signedOn ?? '', 'th', 'long'))
    const client = await signedInClient(deps, nobody, reader)
    const address = `${path.replace(':id', request.subjectId)}?edition=approved&digits=arabic`
    const word = await readWordXml(await downloadBytes(client, `${address}&as=word`))
    for (const text of [await fetchPrintedDocumentText(client, address), word.replace(/<[^>]*>/g, '')]) {
      const parts = withoutSpaces(text).split(signature)
      t.is(parts.length, 2, `${matter} has the signature once`)
      t.true(`${parts[0]?.slice(-40)}${parts[1]?.slice(0, 60)}`.includes(day), `${matter} has the date beside it`)
    }
    found.push(matter)
  }
  return found
}

test('every approved plan and report shows its approver once, with the date, in print and in Word', async (t) => {
  t.timeout(240_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  const unlisted = [...(await loadApprovalKinds(deps.modules))].filter(
    ([matter, {printed}]) => printed && !(matter in printPages),
  )
  t.deepEqual(unlisted.map(([matter]) => matter).sort(), outgoing.toSorted())
  t.deepEqual(await checkApprovedDocuments(t, deps), Object.keys(printPages))
})

test('plans and reports that the last release archived show their approver too', async (t) => {
  t.timeout(240_000)
  const deps = await upgradeTestDatabase(await openReleasedDatabase(t, lastReleasedFormat))
  t.true((await checkApprovedDocuments(t, deps)).includes('annual-audit-plan'))
})

test('the approval follows a corrected and a withdrawn signature, and the archived copy stays as it is', async (t) => {
  const {deps, auditor, chief, governorId, record, versionOf} = await setUpPaperSigningOffice(t)
  const charter = await postAndAssertAccepted(t, auditor, '/audit/charter', {text: 'กฎบัตร'})
  const printed = () => fetchPrintedDocumentText(chief.client, `${charter}/print?edition=1`)
  const archived = () => listDocumentEditions(deps.db, 'audit-charter', charter.slice(-26))
  const request = await postAndAssertAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
  t.notRegex(await printed(), /วิชัย/)
  t.is((await record(request, {signer: governorId, outcome: 'approve', signedOn: '15/1/2570'}, chief)).status, 303)
  t.regex(await printed(), /\nอนุมัติ\s+\(นายวิชัย .*\)\s+ผู้ว่าราชการจังหวัดมุกดาหาร\s+วันที่ 15 มกราคม พ.ศ. 2570/)
  const before = await archived()
  const [step] = (await readApprovalPage(chief, request)).steps
  const signer = {signer: 'นายมานะ แทนคุณ', signerCapacity: 'acting-for', signerPost: 'ปลัดจังหวัด'}
  const correction = {...signer, reason: 'เลือกผิด', version: await versionOf(request)}
  t.is((await chief.client.upload(step.correct, correction, {...sampleScanUpload, field: 'scans'})).status, 303)
  t.regex(await printed(), /\(นายมานะ แทนคุณ\)\s+ปลัดจังหวัด รักษาราชการแทน\s+ผู้ว่าราชการจังหวัดมุกดาหาร/)
  t.notRegex(await printed(), /วิชัย/)
  const withdrawal = {reason: 'ผิดเรื่อง', version: await versionOf(request)}
  t.is((await chief.client.post(step.withdraw, withdrawal)).status, 303)
  t.notRegex(await printed(), /มานะ|วิชัย/)
  t.deepEqual(await archived(), before)
})

test('after a withdrawn approval, a later request’s approval of the same text is shown', async (t) => {
  const {deps, auditor, chief, governorId, record, staff, versionOf} = await setUpPaperSigningOffice(t)
  const charter = await postAndAssertAccepted(t, auditor, '/audit/charter', {text: 'กฎบัตร'})
  const propose = () => postAndAssertAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
  const first = await propose()
  t.is((await record(first, {signer: governorId, outcome: 'approve', signedOn: '15/1/2570'}, chief)).status, 303)
  const [step] = (await readApprovalPage(chief, first)).steps
  await postAndAssertAccepted(t, chief, step.withdraw, {reason: 'ผิดเรื่อง', version: await versionOf(first)})
  await postAndAssertAccepted(t, chief, `${first}/recall`, {reason: 'เสนอใหม่', version: await versionOf(first)})
  const successor = await staff('governor', 'นายมานะ แทนคุณ')
  await postAndAssertAccepted(t, successor, `${await propose()}/signature`, {outcome: 'approve', version: '1'})
  t.is((await listDocumentEditions(deps.db, 'audit-charter', charter.slice(-26))).length, 1)
  t.regex(await fetchPrintedDocumentText(chief.client, `${charter}/print`), /\nอนุมัติ\s+\(นายมานะ แทนคุณ\)/)
})

test('while the annual plan is amended, its page links to the approved edition', async (t) => {
  t.timeout(240_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  const chief = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  const {id} = await deps.db
    .selectFrom('annualAuditPlan')
    .select('id')
    .where('fiscalYear', '=', 2570)
    .executeTakeFirstOrThrow()
  const page = async () => (await chief.getJson(`/audit/plans/${id}`)).json()
  const {approvedPrint, newEdition, print} = await page()
  t.is(approvedPrint, null)
  const approved = await fetchPrintedDocumentText(chief, print)
  t.is((await chief.post((await chief.getJson(newEdition)).json().action, {reason: 'ปรับแผน'})).status, 303)
  t.notRegex(await fetchPrintedDocumentText(chief, print), /\nอนุมัติ\s+\(/)
  t.is(await fetchPrintedDocumentText(chief, (await page()).approvedPrint), approved)
})

test('a letter or order that was approved on request is shown as it was archived', async (t) => {
  t.timeout(240_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  const kinds = await loadApprovalKinds(deps.modules)
  const checked = new Set<string>()
  for (const matter of outgoing) {
    const name = kinds.get(matter)?.printed?.name ?? ''
    for (const {sheet} of await deps.db.selectFrom('issuedPaper').select('sheet').where('kind', '=', name).execute()) {
      if (!sheet.includes('garuda-room')) continue
      const approval = {outcome: 'อนุมัติ', lines: ['(นายมานะ แทนคุณ)', 'ปลัดจังหวัด'], signedOn: '2027-01-15'}
      const {json} = composeDocument({sheet: {html: sheet, original: undefined}, approval})
      checked.add(matter)
      t.false(json.includes('นายมานะ แทนคุณ'), matter)
    }
  }
  t.deepEqual([...checked], outgoing)
})
