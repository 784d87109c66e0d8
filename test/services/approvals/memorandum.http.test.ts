import test from 'ava'
import {transact, translator} from '#core'
import {wipeDataAttachedToRecords} from '#services/disposal'
import {activeEmblemCategory, emblemRecord} from '#services/documents/emblem/emblem.store.ts'
import {storeFile} from '#services/files'
import {changeSettings} from '#services/settings'
import {consoleCaller} from '../../support/console.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {setUpApprovalOffice, signRequestOnScreen} from '../../support/services/paper-office.ts'
import {extractErrorFields} from '../../support/services/pen-office.ts'
import {submitSignatureForm} from '../../support/services/signatures.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

const letter = 'มห 0017.5/1450'

test('a decided memorandum keeps its emblem, telephone number and digit style when settings change, but a pending one is updated', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {deps, clerk, governor, proposed} = office
  const decided = await proposed()
  const open = await proposed()
  t.is((await signRequestOnScreen(office, governor, decided, {outcome: 'approve'})).status, 303)
  const sheetOf = async (request: string) =>
    /<main.*<\/main>/s.exec((await clerk.client.get(`${request}/print`)).text)?.[0] ?? ''
  const asSigned = await sheetOf(decided)
  t.regex(asSigned, /4200/)
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await changeSettings(tx, 'เปลี่ยนแบบหนังสือ', {'office.thaiDigits': 'on', 'office.phone': '0 4299 9999'})
    await storeFile(tx, {...emblemRecord, name: 'ครุฑ.png', bytes: sampleFileBytes.png, category: activeEmblemCategory})
  })
  t.is(await sheetOf(decided), asSigned)
  t.regex(await sheetOf(open), /class="emblem".*๔๒๙๙/s)
  t.regex(await fetchPrintedDocumentText(clerk.client, `${decided}/print?digits=thai`), /๔๒๐๐/)
})

test('the submitter can give a decided memorandum its document number, which is erased when the underlying record is destroyed', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {deps, clerk, governor, proposed} = office
  const request = await proposed()
  await signRequestOnScreen(office, governor, request, {outcome: 'approve'})
  const form = `${request}/number`
  t.is((await governor.client.post(form, {paperNumber: letter, version: '0'})).status, 403)
  t.deepEqual(extractErrorFields(await clerk.client.post(form, {paperNumber: '', version: '0'})), ['paperNumber'])
  t.is((await clerk.client.post(form, {paperNumber: letter, version: '0'})).status, 303)
  t.true((await fetchPrintedDocumentText(governor.client, `${request}/print`)).includes(letter))
  const correct = (fields = {}) => submitSignatureForm(clerk.client, form, {paperNumber: 'มห 0017.5/1', ...fields})
  t.deepEqual(extractErrorFields(await correct()), ['reason'])
  t.is((await correct({reason: 'พิมพ์ผิด', version: '0'})).status, 409)
  const listNumbers = () =>
    deps.db.selectFrom('signature').select('paperNumber').where('source', '=', 'original').execute()
  t.deepEqual(await listNumbers(), [{paperNumber: letter}])
  const {subject, subjectId} = await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
  await transact(deps, await consoleCaller(deps), (tx) => wipeDataAttachedToRecords(tx, {[subject]: [subjectId]}))
  t.deepEqual(await listNumbers(), [])
})

test('a number already used by another memorandum needs confirmation, but a memorandum’s own number is only reported as unchanged', async (t) => {
  const {clerk, proposed} = await setUpApprovalOffice(t)
  const send = (request: string) =>
    submitSignatureForm(clerk.client, `${request}/number`, {paperNumber: letter, reason: 'ตรวจซ้ำ', confirmed: ''})
  const first = await proposed()
  t.is((await send(first)).status, 303)
  const again = await send(first)
  t.deepEqual([again.status, again.text.includes(translator('th')('paperRecord.problem.unchanged'))], [409, true])
  t.true((await send(await proposed())).text.includes(translator('th')('original.question.duplicate', {letter})))
})

test('a submitter without a personnel file signs with their role’s title, under the Provincial Office’s letterhead', async (t) => {
  const {id, staff, governor, proposed} = await setUpApprovalOffice(t)
  const request = await proposed({by: await staff('hr-head', 'นางมาลี ศรีมุกดา'), unit: id('จังหวัดมุกดาหาร')})
  t.regex(
    await fetchPrintedDocumentText(governor.client, `${request}/print`),
    /ส่วนราชการ สำนักงานจังหวัดมุกดาหาร.*\(นางมาลี ศรีมุกดา\)\s+หัวหน้ากลุ่มงานบริหารทรัพยากรบุคคล/s,
  )
})
