import test, {type ExecutionContext} from 'ava'
import {listPermitDelays} from '#modules/damrongtham/permission/permission.store.ts'
import {manualsPath} from '#modules/damrongtham/permission/permission.ts'
import {samplePetitioner} from '../../support/modules/damrongtham/centre.ts'
import {
  listRejectedCorrectionFields,
  postCorrectionJson,
  submitAndConfirm,
} from '../../support/modules/damrongtham/centre-corrections.ts'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {setUpPetitionPortals} from '../../support/modules/damrongtham/petitions.ts'

async function office(t: ExecutionContext) {
  const centre = await setUpReferralOffice(t)
  return {...centre, ...(await setUpPetitionPortals(t, centre))}
}

const typed = {what: 'สะพานขาด', channel: 'มาด้วยตนเอง', nature: 'complaint'}
const visit = {visitedOn: '6/1/2570', place: 'สะพาน', visitors: 'เจ้าหน้าที่', found: 'สะพานขาดจริง'}
const sheet = {firmName: 'ร้านโขง', goods: 'ตู้เย็น', damage: 'ไม่เย็น', wish: 'ขอเงินคืน'}

test('the date of receipt cannot be corrected to after a site visit or a step of a consumer dispute', async (t) => {
  const {sorted, take, officer} = await office(t)
  const visited = await sorted({receivedOn: '2027-01-04'})
  await take(visited, 'visits/new', visit)
  const disputed = await sorted({receivedOn: '2027-01-04', nature: 'consumer'})
  await submitAndConfirm(t, officer, `${disputed.address}/consumer/sheet`, sheet)
  await submitAndConfirm(t, officer, `${disputed.address}/consumer/agreement`, {settledOn: '6/1/2570', terms: 'คืนเงิน'})
  for (const {address} of [visited, disputed]) {
    const path = `${address}/correction`
    const {fields = {}} =
      (await postCorrectionJson(officer, path, {...typed, receivedOn: '7/1/2570'})).json().error ?? {}
    t.regex(String(fields.receivedOn), /6 ม\.ค\. 2570.*วันที่รับ.*7 ม\.ค\. 2570/)
    await submitAndConfirm(t, officer, path, {...typed, receivedOn: '6/1/2570'})
  }
})

test('closing a matter before its site visit raises a question', async (t) => {
  const {sorted, take, post, head} = await office(t)
  const matter = await sorted({receivedOn: '2027-01-04'})
  await take(matter, 'visits/new', visit)
  const closing = {outcome: 'withdrawn', confirmed: 'none'}
  const {error} = (await post(matter, 'closing', {...closing, closedOn: '5/1/2570'}, head)).json()
  t.regex(String(error?.questions), /6 ม\.ค\. 2570/)
  t.is((await post(matter, 'closing', {...closing, closedOn: '6/1/2570'}, head)).status, 200)
})

test('a backdated notification does not count as told to a joined petitioner who had not yet filed', async (t) => {
  const {sorted, matter, take, rowOf} = await office(t)
  const lead = await sorted({receivedOn: '2027-01-04'})
  const early = await matter({receivedOn: '2027-01-05'}, {...samplePetitioner, name: 'นายสมปอง ทองดี'})
  const late = await matter({receivedOn: '2027-01-11'}, {...samplePetitioner, name: 'นายสมศักดิ์ ใจงาม'})
  await take(lead, 'joining', {ids: [early.id, late.id]})
  await take(lead, 'telling', {what: 'progress', way: 'phone', words: 'รับเรื่องแล้ว', onDay: '6/1/2570', toAll: 'yes'})
  t.deepEqual([(await rowOf(early.id)).toldOn, (await rowOf(late.id)).toldOn], ['2027-01-06', null])
})

test('joining two matters with unsigned letters to one agency leaves one of the letters', async (t) => {
  const {sorted, take, land} = await office(t)
  const [lead, other] = [await sorted(), await sorted()]
  const letters = [await lead.proposed(), await other.proposed(), await other.proposed({agencyId: land})]
  await take(lead, 'joining', {ids: [other.id]})
  t.like(await Promise.all(letters.map(({row}) => row())), [{state: 'proposed'}, {state: 'ended'}, {state: 'proposed'}])
})

test('the dates of a referral’s entries stay in order whichever entry is corrected', async (t) => {
  const {sorted, officer, on, deps} = await office(t)
  const link = await (await sorted()).sent()
  on('2027-01-29')
  await link.act(officer, 'receipt', {onDay: '18/1/2570'})
  await link.act(officer, 'progress', {onDay: '20/1/2570', words: 'กำลังตรวจสอบ'})
  await link.act(officer, 'answer', {onDay: '22/1/2570', words: 'ซ่อมแล้ว'})
  await link.act(officer, 'more', {onDay: '25/1/2570', words: 'ขอภาพถ่าย', dueOn: '27/1/2570'})
  const entries = await deps.db.selectFrom('linkEntry').selectAll().execute()
  const pathOf = (kind: string) => `${link.address}/entries/${entries.find((it) => it.kind === kind)?.id}/correction`
  const rejected = (kind: string, onDay: string) =>
    listRejectedCorrectionFields(officer, pathOf(kind), {onDay, words: 'ข้อความ', dueOn: '27/1/2570'})
  t.deepEqual(await rejected('receipt', '21/1/2570'), ['onDay'])
  t.deepEqual(await rejected('answer', '26/1/2570'), ['onDay'])
  t.deepEqual(await rejected('more', '28/1/2570'), ['dueOn'])
  await submitAndConfirm(t, officer, pathOf('answer'), {onDay: '25/1/2570', words: 'ซ่อมแล้ว'})
})

test('a letter that explains a delay cannot be corrected to after the date that it promises', async (t) => {
  const {officer, deps} = await office(t)
  const manual = {title: 'ค้าของเก่า', agency: 'ปกครอง', steps: 'ยื่น', papers: 'คำขอ', days: '15', fee: '0'}
  const {location} = await officer.post(`${manualsPath}/new`, manual)
  const request = {applicant: 'นายคำพอง', contact: '089', papers: 'คำขอ', receivedOn: '1/12/2569'}
  const at = (await officer.post(`${location}/request`, request)).location ?? ''
  const letter = {why: 'รอ', explainedOn: '22/12/2569', expectedOn: '24/12/2569'}
  await submitAndConfirm(t, officer, `${at}/delay`, letter)
  const [delay] = await listPermitDelays(deps.db, at.split('/').slice(-1))
  const path = `${at}/delays/${delay?.id}/correction`
  t.deepEqual(await listRejectedCorrectionFields(officer, path, {...letter, explainedOn: '25/12/2569'}), ['expectedOn'])
  await submitAndConfirm(t, officer, path, {...letter, explainedOn: '23/12/2569'})
})

test('no correction puts a delay letter before the due date, or a return before the missing documents were due', async (t) => {
  const {officer, deps} = await office(t)
  const manual = {title: 'ค้าของเก่า', agency: 'ปกครอง', steps: 'ยื่น', papers: 'คำขอ\nแผนที่', days: '15', fee: '0'}
  const {location} = await officer.post(`${manualsPath}/new`, manual)
  const request = {
    applicant: 'นายคำพอง',
    contact: '089',
    papers: 'คำขอ',
    receivedOn: '1/12/2569',
    supplyBy: '8/12/2569',
  }
  const receive = async () => (await officer.post(`${location}/request`, request)).location ?? ''
  const rejected = (path: string, fields: Record<string, string>) => listRejectedCorrectionFields(officer, path, fields)

  const returned = await receive()
  t.deepEqual(await rejected(`${returned}/return`, {decidedOn: '8/12/2569'}), ['decidedOn'])
  await submitAndConfirm(t, officer, `${returned}/return`, {decidedOn: '10/12/2569'})
  const ended = {...request, decidedOn: '10/12/2569', toldOn: '10/12/2569'}
  t.deepEqual(await rejected(`${returned}/correction`, {...ended, supplyBy: '10/12/2569'}), ['supplyBy'])
  await submitAndConfirm(t, officer, `${returned}/correction`, {...ended, supplyBy: '9/12/2569'})

  const delayed = await receive()
  await submitAndConfirm(t, officer, `${delayed}/papers`, {brought: 'แผนที่', broughtOn: '4/12/2569'})
  t.deepEqual(await rejected(`${delayed}/delay`, {why: 'รอ', explainedOn: '18/12/2569'}), ['explainedOn'])
  await submitAndConfirm(t, officer, `${delayed}/delay`, {why: 'รอ', explainedOn: '22/12/2569'})
  const [delay] = await listPermitDelays(deps.db, delayed.split('/').slice(-1))
  t.deepEqual(await rejected(`${delayed}/delays/${delay?.id}/correction`, {why: 'รอ', explainedOn: '18/12/2569'}), [
    'explainedOn',
  ])
  t.deepEqual(await rejected(`${delayed}/correction`, {...request, completeOn: '8/12/2569'}), ['completeOn'])
  await submitAndConfirm(t, officer, `${delayed}/correction`, {...request, completeOn: '7/12/2569'})
})
