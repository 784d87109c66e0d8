import test, {type ExecutionContext} from 'ava'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {paperApprovalInput, submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {readApprovalPage} from '../../support/services/paper-office.ts'
import {extractErrorFields, setUpPaperSigningOffice} from '../../support/services/pen-office.ts'
import {submitSignatureForm} from '../../support/services/signatures.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

const letter = 'มห 0017.5/88'

async function draftedCharter(t: ExecutionContext) {
  const office = await setUpPaperSigningOffice(t)
  const charter = await postAndAssertAccepted(t, office.auditor, '/audit/charter', {text: 'กฎบัตร'})
  const print = `${charter}/print`
  const scanFor = async ({client}: TestPersonWithClient) =>
    /href="(\/files\/\w+)"/.exec((await client.get(print)).text)?.[1]
  const approved = {signer: office.governorId, outcome: 'approve', signedOn: '15/1/2570'}
  return {...office, charter, print, scanFor, approved}
}

test('one form records a signed document’s number, date, scan and the signer’s text changes, and the archived document shows them', async (t) => {
  const {deps, chief, staff, charter, print, record, approved, scanFor} = await draftedCharter(t)
  const request = await postAndAssertAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
  t.regex((await chief.client.get(`${request}/paper`)).text, /name="letter".*name="scan".*name="signerChanges"/s)
  t.deepEqual(
    extractErrorFields(await record(request, {...approved, letter, outcome: 'reject', words: 'ไม่ครบ'}, chief)),
    ['letter'],
  )
  t.is((await record(request, {...approved, letter, signerChanges: 'ตัดวรรคท้าย'}, chief)).status, 303)
  for (const address of [print, `${request}/print`])
    t.true((await fetchPrintedDocumentText(chief.client, address)).includes(letter))
  t.regex((await chief.client.get(print)).text, /ตัดวรรคท้าย/)
  t.is((await chief.client.get((await scanFor(chief)) ?? '/files/none')).status, 200)
  t.is((await deps.db.selectFrom('file').select('id').execute()).length, 1)
  await deps.db.updateTable('auditCharter').set({publishedOn: '2027-01-15'}).execute()
  const head = await staff('unit-head', 'หัวหน้าส่วนราชการ')
  t.true((await fetchPrintedDocumentText(head.client, print)).includes(letter))
  t.is(await scanFor(head), undefined, 'an agency reads the published charter, but not its request')
})

test('withdrawing a wrongly entered paper signature also removes the document number and the signer’s text changes', async (t) => {
  const {chief, charter, print, record, approved, versionOf} = await draftedCharter(t)
  const request = await postAndAssertAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
  t.is((await record(request, {...approved, letter, signerChanges: 'ตัดวรรคท้าย'}, chief)).status, 303)
  const {withdraw} = (await readApprovalPage(chief, request)).steps[0]
  await chief.client.post(withdraw, {reason: 'ผิดเรื่อง', version: await versionOf(request)})
  t.is((await record(request, approved, chief)).status, 303)
  t.notRegex((await chief.client.get(print)).text, /0017\.5\/88|ตัดวรรคท้าย/)
})

test('entering an approval that was signed on paper adds its number and scan to the archived document, also after the entry is corrected', async (t) => {
  const {deps, chief, charter, print, scanFor} = await draftedCharter(t)
  const paper = {...paperApprovalInput, signer: 'นายวิชัย ใจดี'}
  t.is((await submitWithScan(chief.client, `${charter}/from-paper`, paper)).status, 303)
  t.true((await fetchPrintedDocumentText(chief.client, print)).includes(paper.paperNumber))
  const {id} = await deps.db
    .selectFrom('signature')
    .select('id')
    .where('source', '=', 'entry')
    .executeTakeFirstOrThrow()
  for (const paperNumber of [paper.paperNumber, letter]) {
    const correction = {...paper, doneOn: '24/9/2569', paperNumber, reason: 'พิมพ์ผิด'}
    t.is((await submitWithScan(chief.client, `/signatures/${id}/correction`, correction, [])).status, 303)
    t.true((await fetchPrintedDocumentText(chief.client, print)).includes(paperNumber))
    t.truthy(await scanFor(chief))
  }
})

test('a document number entered while approval is pending appears on the archived memorandum', async (t) => {
  const {chief, charter, print, record, approved} = await draftedCharter(t)
  const request = await postAndAssertAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
  t.is((await chief.client.post(`${request}/number`, {paperNumber: letter, version: '0'})).status, 303)
  t.is((await record(request, {...approved, signerChanges: 'ตัดวรรคท้าย'}, chief)).status, 303)
  for (const address of [print, `${request}/print`])
    t.true((await fetchPrintedDocumentText(chief.client, address)).includes(letter))
  const correction = {paperNumber: 'มห 0017.5/89', reason: 'พิมพ์ผิด'}
  t.is((await submitSignatureForm(chief.client, `${request}/number`, correction)).status, 303)
  for (const address of [print, `${request}/print`])
    t.regex(await fetchPrintedDocumentText(chief.client, address), /0017\.5\/89/)
  t.regex((await chief.client.get(print)).text, /ตัดวรรคท้าย/)
})

test('a request without an archived document asks for neither a number nor the signer’s changes', async (t) => {
  const {clerk, waiting} = await setUpPaperSigningOffice(t)
  const {text} = await clerk.client.get(`${await waiting()}/paper`)
  t.regex(text, /name="scan"/)
  t.notRegex(text, /name="(letter|signerChanges)"/)
})

for (const isPrintedAgain of [false, true])
  test(`a paper approval of a changed document ${isPrintedAgain ? 'that was printed again raises no' : 'raises a'} question`, async (t) => {
    const {deps, chief, charter, record, approved, versionOf} = await draftedCharter(t)
    const propose = () => postAndAssertAccepted(t, chief, `${charter}/proposal`, {route: 'governor', note: ''})
    const printed = await propose()
    await chief.client.get(`${printed}/print`)
    await postAndAssertAccepted(t, chief, `${printed}/recall`, {reason: 'แก้ข้อความ', version: await versionOf(printed)})
    await deps.db.updateTable('auditCharter').set({text: 'กฎบัตรที่แก้แล้ว'}).execute()
    const request = await propose()
    if (isPrintedAgain) await chief.client.get(`${request}/print`)
    const {text, status} = await record(request, {...approved, confirmed: 'none'}, chief)
    t.is(text.includes('เปลี่ยนไปจากฉบับที่พิมพ์'), !isPrintedAgain)
    t.is(status === 303, isPrintedAgain)
  })
