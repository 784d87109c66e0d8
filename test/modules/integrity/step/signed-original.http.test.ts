import test, {type ExecutionContext} from 'ava'
import {signedOriginalPath} from '#services/documents'
import {readPrefilledFields} from '../../../support/modules/integrity/docket-corrections.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {
  salaryDeductionInput,
  setUpDisciplinaryDecisionOffice,
} from '../../../support/services/disciplinary-decisions.ts'
import {signedScanUpload} from '../../../support/services/moving-in/case.ts'
import {listRemovableScans, signatureScan, submitSignatureForm} from '../../../support/services/signatures.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

const original = {...signedScanUpload, field: 'scan'}
const signerChanges = 'แก้ 15 วัน เป็น 7 วัน'
const warning = /ให้ถือตามต้นฉบับ/

async function changedLetter(t: ExecutionContext) {
  const {minor, officer, governor} = await setUpDisciplinaryDecisionOffice(t)
  const {take, page} = await minor()
  await take('told', {what: 'receipt'})
  const [{id, paper, number}] = (await page(officer)).steps
  const formOf = (edition: number) => signedOriginalPath('docket-paper', id, edition)
  t.is((await submitSignatureForm(officer, formOf(1), {signerChanges}, signatureScan)).status, 303)
  return {officer, governor, paper, number, formOf}
}

test('an issued letter keeps its scan and the signer’s text changes when its document number is added and its signing date is changed', async (t) => {
  const {officer, governor, paper, number} = await changedLetter(t)
  t.like(await readPrefilledFields(officer, number), {signerChanges})
  t.is((await officer.post(number, {letter: 'มห 7', signedOn: '14/1/2570'})).status, 303)
  t.regex(await fetchPrintedDocumentText(officer, paper), warning)
  const download = `${paper}?as=scan`
  t.deepEqual([(await officer.get(download)).status, (await governor.get(download)).status], [200, 404])
})

test('a wrong scan is removed from all versions of the document', async (t) => {
  const {officer, paper, formOf} = await changedLetter(t)
  const correction = {reason: 'บันทึกผิด'}
  t.is(
    (await submitSignatureForm(officer, formOf(1), {...correction, paperNumber: 'มห 7', doneOn: '15/1/2570'})).status,
    303,
  )
  t.regex(await fetchPrintedDocumentText(officer, paper), warning)
  const wrongScans = await listRemovableScans(officer, formOf(2))
  t.is((await submitSignatureForm(officer, formOf(2), {...correction, wrongScans})).status, 303)
  for (const edition of [1, 2]) t.is((await officer.get(`${paper}?edition=${edition}&as=scan`)).status, 404)
})

test('the note of a signer’s changes to a gift report is kept when the gift is returned or handed over, but cleared when the ruling is signed again', async (t) => {
  const {head, officer, governor} = await setUpComplaintCaseOffice(t)
  const gift = {what1: 'ผ้าไหม', value1: '4,000', giver: 'ร้านโขงทอง', giverIs: 'other', occasion: 'ปีใหม่'}
  const path = (await head.post('/integrity/gifts/new', {...gift, receivedOn: '1/1/2570'})).location ?? ''
  const ruling = {ruling: 'returned', decidedByName: governor.name, decidedOn: '15/1/2570', version: '1'}
  t.is(
    (await officer.upload(`${path}/paper-decision`, {...ruling, letter: 'มห 9', signerChanges}, original)).status,
    303,
  )
  t.is(await submitWithReason(head, `${path}/settlement`, {outcome: 'returned'}), 303)
  t.regex(await fetchPrintedDocumentText(officer, `${path}/print`), warning)
  for (const step of ['settlement', 'ruling']) t.is(await submitWithReason(officer, `${path}/mistake`, {step}), 303)
  t.is(await submitWithReason(governor, `${path}/decision`, {ruling: 'returned'}), 303)
  t.notRegex(await fetchPrintedDocumentText(officer, `${path}/print`), warning)
})

test('the covering memorandum for an outgoing letter quotes the draft letter and asks the approver to sign it', async (t) => {
  const {minor, officer} = await setUpDisciplinaryDecisionOffice(t)
  const {take, send, page} = await minor()
  await take('penalty-ordered', salaryDeductionInput)
  await send('reported-up', {to: 'ministry-subcommittee'})
  const [{decision}] = (await page(officer)).waiting
  t.regex(
    await fetchPrintedDocumentText(officer, `${decision}/print`),
    /ขอเสนอร่างหนังสือ.*จบข้อความของร่างหนังสือ.*หากเห็นชอบโปรดลงนาม/s,
  )
})
