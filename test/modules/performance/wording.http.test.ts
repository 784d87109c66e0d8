import test from 'ava'
import {changeSettings} from '#services/settings'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {scoreAndReviewAppraisal} from '../../support/modules/integrity/screening.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  setUpAgreementOffice,
} from '../../support/modules/performance/agreements.ts'
import {
  openTestAppraisalRound,
  postWithCurrentVersion,
  provinceName,
  setUpAppraisalOffice,
} from '../../support/modules/performance/appraisals.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {addedWordingSentencePattern, addSentenceViaWordingEditor} from '../../support/services/form-wording.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

const scan = {field: 'scan', name: 'signed.pdf', bytes: sampleFileBytes.pdf}

test('an edited announcement of an appraisal round cites the circular above its deadlines, and shows a warning until that source is confirmed', async (t) => {
  const {deps, hr, governor, id} = await setUpAppraisalOffice(t)
  await postExpectingRedirect(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id(provinceName)})
  const round = (await hr.getJson('/appraisal?year=2570')).json().items[0].href
  await addSentenceViaWordingEditor(t, `${round}/proposal`, hr, governor)
  const request = await postExpectingRedirect(t, hr, `${round}/proposal`, {route: 'governor'})
  t.regex(
    await fetchPrintedDocumentText(hr, `${request}/print`),
    /ขอเสนอร่างประกาศ.*จึงประกาศมา.*จบข้อความของร่างประกาศ.*จึงเรียนมาเพื่อโปรดพิจารณา/s,
  )
  for (const page of [round, request])
    t.regex(await fetchPrintedDocumentText(hr, `${page}/print`), /รอบการประเมินเริ่มมาแล้ว \d+ วัน/)
  const pages = [`${round}/print`, request]
  for (const page of pages) t.regex((await hr.get(page)).text, /ยังไม่ได้ตรวจสอบหลักเกณฑ์ในประกาศนี้กับหนังสือ/)
  await writeFixtureInTransaction(deps, (_, tx) => changeSettings(tx, 'ตรวจแล้ว', {'appraisal.sourceChecked': 'on'}))
  for (const page of pages) t.notRegex((await hr.get(page)).text, /ยังไม่ได้ตรวจสอบหลักเกณฑ์ในประกาศนี้กับหนังสือ/)
  await postExpectingRedirect(t, governor, `${request}/signature`, {outcome: 'approve', version: '1'})
  await postWithCurrentVersion(t, hr, `${round}/announcement`, {announcedOn: '5/4/2570', announcementNumber: '12/2570'})
  const issued = await fetchPrintedDocumentText(hr, `${round}/print`)
  t.regex(issued, addedWordingSentencePattern)
  t.regex(issued, /ว 20.*กำหนดเวลา/s)
  t.notRegex(issued, /กำหนดเวลา.*ว 20/s)
})

test('only HR sees the draft of the honours announcement, which is published with a signature block', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {hr, official, otherHead, clerk} = office
  const round = await openTestAppraisalRound(t, office)
  const print = `${round}/honours/print`
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  await postExpectingRedirect(t, hr, `${round}/results`)
  await addSentenceViaWordingEditor(t, `${round}/honours`, hr, otherHead.client)
  t.regex(await fetchPrintedDocumentText(hr, print), /วีระ ขยันยิ่ง/)
  for (const reader of [otherHead.client, official.client, clerk]) {
    for (const query of ['', '?as=word', '?edition=1']) t.is((await reader.get(print + query)).status, 404)
    t.is((await reader.getJson(print)).status, 404)
  }
  await hr.upload(`${round}/honours`, {publishedOn: '5/4/2570', number: '21/2570', version: '0'}, scan)
  const issued = await fetchPrintedDocumentText(otherHead.client, print)
  t.regex(issued, addedWordingSentencePattern)
  t.notRegex(issued, /21\/2570/)
  t.regex(issued, /วีระ ขยันยิ่ง.*ประกาศ ณ วันที่ 5 เมษายน.*ผู้ว่าราชการ/s)
  t.is((await hr.get(`${print}?as=scan`)).status, 200)
})

test('a clause added to an agreement’s wording appears in the approval request and in the archived agreement', async (t) => {
  const {hr, clerk, drafted, proposed} = await setUpAgreementOffice(t)
  const agreement = await drafted()
  t.regex(await fetchPrintedDocumentText(hr.client, `${agreement}/print`), /ข้อควรทราบสำหรับผู้ลงนาม.*ตัวชี้วัด/s)
  for (const each of agreementIndicatorInputs)
    await postExpectingRedirect(t, hr.client, `${agreement}/indicators`, each)
  t.notRegex(await fetchPrintedDocumentText(hr.client, `${agreement}/print`), /ข้อควรทราบสำหรับผู้ลงนาม/)
  const editor = await addSentenceViaWordingEditor(t, `${agreement}/proposal`, hr.client, clerk.client)
  for (const page of [await proposed(agreement), agreement])
    t.regex(await fetchPrintedDocumentText(hr.client, `${page}/print`), addedWordingSentencePattern)
  t.is((await hr.client.get(editor)).status, 409)

  await postWithCurrentVersion(t, hr.client, `${agreement}/change`, {reason: 'งบประมาณลดลง'})
  await addSentenceViaWordingEditor(t, `${agreement}/proposal`, hr.client, clerk.client)
  const {href} = (await hr.client.getJson(agreement)).json().indicators[0]
  await postWithCurrentVersion(t, hr.client, href, {...agreementIndicatorInputs[0], target1: '65'})
  t.regex(await fetchPrintedDocumentText(hr.client, `${await proposed(agreement)}/print`), addedWordingSentencePattern)
})

test('the appraisal announcement for civil servants mentions position types, and the one for government employees does not', async (t) => {
  const {deps, hr, id} = await setUpAppraisalOffice(t)
  await postExpectingRedirect(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id(provinceName)})
  const rounds = await deps.db.selectFrom('appraisalRound').select(['id', 'staffKind']).execute()
  t.is(new Set(rounds.map(({staffKind}) => staffKind)).size, 2)
  for (const round of rounds) {
    for (const page of ['print', 'edit']) {
      const {text} = await hr.get(`/appraisal/rounds/${round.id}/${page}`)
      t.is(text.includes('อำนวยการ'), round.staffKind === 'ข้าราชการ', page)
    }
  }
})
