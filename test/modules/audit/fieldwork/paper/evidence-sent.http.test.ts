import {hash} from 'node:crypto'
import test from 'ava'
import {
  buildTextUpload,
  disagreeingResponse,
  fetchPageText,
  setUpFindingResponses,
} from '../../../../support/modules/audit/answers.ts'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {findingResponseInput} from '../../../../support/modules/audit/follow-up.ts'
import {
  createEngagementInState,
  createExternalPeer,
  workingPaperInput,
} from '../../../../support/modules/audit/working-papers.ts'

type Choice = {value: string; label: string}

test('a file uploaded by the auditee can be linked as evidence, with its origin and hash', async (t) => {
  const office = await setUpFindingResponses(t)
  const {deps, address: path, auditor, chief, contact, stranger} = office
  const [id = '', other = ''] = await office.several('เรื่องหนึ่ง', 'เรื่องสอง')
  await postAndAssertAccepted(t, auditor, `${path}/requests`, {
    what: 'สัญญาจ้าง',
    letter: 'ก',
    askedOn: '15/1/2570',
    dueOn: '30/1/2570',
  })
  const [asked] = (await readPageJson(contact, '/audits')).requests
  await contact.client.upload(`${asked.href}/delivery`, {note: ''}, buildTextUpload('สัญญา.txt'))
  await office.answers(id, disagreeingResponse, 'คำชี้แจง.txt')
  await contact.client.upload(`/audits/findings/${id}/progress`, {words: 'ก', percent: '50'}, buildTextUpload('ผล.txt'))
  await contact.client.upload(
    `/audits/findings/${other}/response`,
    findingResponseInput(),
    buildTextUpload('ยังไม่ยืนยัน.txt'),
  )
  const paper = await postAndAssertAccepted(t, auditor, `${path}/papers`, {...workingPaperInput, reference: 'A-1'})
  const form = (await readPageJson(auditor, paper)).useSent
  const offered = async (at: string): Promise<Choice[]> =>
    (await readPageJson(chief, at)).form.fields.sent?.options ?? []
  const options = await offered(form)
  t.deepEqual(
    options.map(({label}) => label),
    ['ผล.txt', 'คำชี้แจง.txt', 'สัญญา.txt'],
  )
  const [unconfirmed] = (await readPageJson(contact, `/audits/findings/${other}`)).waiting.files
  for (const sent of [[], [unconfirmed.id], ['ก']]) t.is((await auditor.client.post(form, {sent})).status, 422)

  const stored = () => deps.db.selectFrom('file').select('id').orderBy('id').execute()
  const before = await stored()
  const sent = options.map(({value}) => value)
  await postAndAssertAccepted(t, auditor, form, {sent})
  const {evidence} = await readPageJson(auditor, paper)
  t.is(evidence[0].sha256, hash('sha256', buildTextUpload('สัญญา.txt').bytes))
  t.regex(evidence[0].origin, /^ได้รับตามคำขอเอกสาร “สัญญาจ้าง” ส่งโดย ผู้ประสานงาน เมื่อ/)
  t.regex(await fetchPageText(auditor, `${paper}/print`), /มากับคำชี้แจงข้อตรวจพบ “เรื่องหนึ่ง”.*มากับรายงานความคืบหน้า/)
  t.deepEqual(await offered(form), [])
  t.regex(extractFormErrors((await auditor.client.post(form, {sent})).text), /แนบอยู่แล้วในกระดาษทำการ A-1/)

  const reviewer = await createExternalPeer(deps, office.engagementId, chief.client)
  t.is((await reviewer.client.get(evidence[0].href)).text, 'เนื้อหาของ สัญญา.txt')
  t.is((await reviewer.client.get(`/files/${sent[2]}`)).status, 404)
  for (const who of [contact, stranger]) t.is((await who.client.get(evidence[0].href)).status, 404)
  const second = await postAndAssertAccepted(t, auditor, `${path}/papers`, {...workingPaperInput, reference: 'A-2'})
  await postAndAssertAccepted(t, auditor, `${second}/evidence/sent`, {reused: evidence[0].id})
  await postAndAssertAccepted(t, auditor, evidence[0].removal.action)
  const [reused] = (await readPageJson(auditor, second)).evidence
  t.is(reused.origin, evidence[0].origin)
  t.is((await reviewer.client.get(reused.href)).text, 'เนื้อหาของ สัญญา.txt')
  await postAndAssertAccepted(t, auditor, reused.removal.action)
  t.deepEqual(await stored(), before, 'nothing was copied, and the agency keeps what it sent')

  const later = async (agency: string) => {
    const engagement = await createEngagementInState(deps, office.unit, agency, 'fieldwork')
    return `${await postAndAssertAccepted(t, chief, `/audit/engagements/${engagement}/papers`, {...workingPaperInput, reference: 'A-1'})}/evidence/sent`
  }
  t.regex(await fetchPageText(chief, await later(office.agency)), /ผล\.txt.*ในงานตรวจสอบ “ตรวจสอบการเบิกจ่าย”/)
  const elsewhere = await later(office.id('สำนักงานที่ดินจังหวัดมุกดาหาร'))
  t.deepEqual(await offered(elsewhere), [])
  t.is((await chief.client.post(elsewhere, {sent})).status, 422)
})
