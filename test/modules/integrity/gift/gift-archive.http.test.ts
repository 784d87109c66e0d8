import test, {type ExecutionContext} from 'ava'
import {signedOriginalPath} from '#services/documents'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {signedScanUpload} from '../../../support/services/moving-in/case.ts'
import {signatureScan, submitSignatureForm} from '../../../support/services/signatures.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

const original = {...signedScanUpload, field: 'scan'}

async function reportedGift(t: ExecutionContext, by: 'head' | 'governor' = 'head') {
  const office = await setUpComplaintCaseOffice(t)
  const gift = {what1: 'ผ้าไหม', value1: '4,000', giver: 'ร้านโขงทอง', giverIs: 'other', occasion: 'ปีใหม่'}
  const path = (await office[by].post('/integrity/gifts/new', {...gift, receivedOn: '1/1/2570'})).location ?? ''
  return {...office, path, print: `${path}/print`}
}

test('the printed gift report shows the name and position of the person who ruled and the ruling’s date', async (t) => {
  const {governor, path, print} = await reportedGift(t)
  await submitWithReason(governor, `${path}/decision`, {ruling: 'returned'})
  t.regex(await fetchPrintedDocumentText(governor, print), /เมืองมั่น\)\s+ผู้ว่าราชการจังหวัด\s+15 มกราคม/)
})

test('recording a gift ruling that was signed on paper archives the report with its number and scan, and a correction keeps the archived version', async (t) => {
  const {officer, governor, accused: stranger, path, print} = await reportedGift(t)
  const ruling = {ruling: 'returned', decidedByName: governor.name, decidedOn: '15/1/2570', version: '1'}
  t.is((await officer.upload(`${path}/paper-decision`, {...ruling, letter: 'มห 0017/36'}, original)).status, 303)
  t.is(await submitWithReason(officer, `${path}/correction`, {value1: '5,000'}), 303)
  t.regex(await fetchPrintedDocumentText(officer, print), /มห 0017\/36.*5,000/s)
  t.regex(await fetchPrintedDocumentText(officer, `${print}?edition=1`), /มห 0017\/36.*4,000/s)
  const download = `${print}?edition=1&as=scan`
  t.deepEqual([(await governor.get(download)).status, (await stranger.get(download)).status], [200, 404])
  t.is(await submitWithReason(officer, `${path}/mistake`, {step: 'ruling'}), 303)
  t.regex(await fetchPrintedDocumentText(officer, print), /\(\s+\) ให้ส่ง/, 'the ruling is open again')
})

test('after an on-screen ruling, HR staff record the number, date and scan, except for their own gift', async (t) => {
  const {head, officer, governor, path, print} = await reportedGift(t)
  await submitWithReason(governor, `${path}/decision`, {ruling: 'returned'})
  const form = signedOriginalPath('gift-memorandum', path.split('/').at(-1) ?? '', 1)
  const numbered = {paperNumber: 'มห 0017/37', doneOn: '14/1/2570', reason: 'ตามทะเบียน'}
  t.is((await submitSignatureForm(head, form, numbered, signatureScan)).status, 403)
  t.is((await submitSignatureForm(officer, form, numbered, signatureScan)).status, 303)
  t.is(await submitWithReason(head, `${path}/settlement`, {outcome: 'returned'}), 303)
  t.regex(await fetchPrintedDocumentText(head, print), /มห 0017\/37.*14 มกราคม 2570.*ส่งคืนผู้ให้แล้ว/s)
})

test('the governor’s own report is archived with its scan when it is sent to the ministry', async (t) => {
  const {officer, path, print} = await reportedGift(t, 'governor')
  t.is((await officer.get(`${print}?as=scan`)).status, 404)
  const sending = {sentUpTo: 'ปลัดกระทรวงมหาดไทย', sentUpLetter: 'มห 0017/38', sentUpOn: '15/1/2570', version: '1'}
  t.is((await officer.upload(`${path}/sending`, sending, original)).status, 303)
  t.is((await officer.get(`${print}?as=scan`)).status, 200)
})
