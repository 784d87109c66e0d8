import test from 'ava'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {addedLetterSentence, createLetterEditingActions} from '../../support/modules/damrongtham/rewording.ts'
import {privacyRootPath} from '../../support/modules/privacy/disposals.ts'
import {
  dataBreachesUrl,
  dataRequestsUrl,
  locationHeader,
  readBreachVersion,
  setUpDataProtectionOffice,
} from '../../support/modules/privacy/privacy.ts'
import {buildNamedPdfUpload} from '../../support/services/stored-files.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

test('the text of a data request’s answer and of data breach letters can be edited before the letters get their numbers', async (t) => {
  const {guardian, head, accused: official, grant} = await setUpDataProtectionOffice(t)
  const {addSentence, rewordAndNumber} = createLetterEditingActions(t, guardian, head)
  const request = locationHeader(await official.postJson(`${dataRequestsUrl}/own`, {}))
  await grant(request)
  await rewordAndNumber(`${request}/letter`)

  const known = {title: 'อีเมลผิดผู้รับ', knownOn: '13/1/2570', knownTime: '9.00', kinds: 'confidentiality', risk: 'high'}
  const breach = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, known))
  const print = `${breach}/papers/notice`
  const sendings = {notice: {notifiedOn: '14/1/2570', notifiedTime: '9.00'}, supplement: {lastSentOn: '15/1/2570'}}
  for (const [step, fields] of Object.entries(sendings)) {
    await addSentence(`${breach}/${step}`)
    const version = await readBreachVersion(guardian, breach)
    t.is(
      (await guardian.upload(`${breach}/${step}`, {...fields, version}, buildNamedPdfUpload('signed.pdf', 'scan')))
        .status,
      303,
    )
    t.true((await fetchPrintedDocumentText(guardian, print)).includes(addedLetterSentence), step)
    t.regex((await guardian.get(`${print}?as=scan`)).text, /^%PDF/)
  }
  t.regex(await fetchPrintedDocumentText(guardian, `${print}?draft=supplement`), /\(เพิ่มเติม\)/)
  await guardian.postJson(`${breach}/telling`, {
    version: await readBreachVersion(guardian, breach),
    toldOn: '15/1/2570',
    toldHow: 'หนังสือ',
    remedy: 'เฝ้าระวังบัญชี',
  })
  await rewordAndNumber(`${breach}/papers/telling`)
})

test('a disposal proposal saved as a draft can have its text edited, and is then submitted for approval only once', async (t) => {
  const {deps, matter, on, head, governor} = await setUpReferralOffice(t)
  const {id, put} = await matter()
  await put({state: 'closed', outcome: 'solved', closedOn: '2027-01-15'})
  on('2037-01-16')
  const proposal = `${(await head.post(`${privacyRootPath}/retention/matter/list`, {records: id, asDraft: 'on'})).location}/proposal`
  const editor = await createLetterEditingActions(t, head, governor).addSentence(proposal)
  t.is((await head.post(proposal, {version: '1'})).status, 303)
  t.is((await head.post(proposal, {version: '2'})).status, 409)
  t.is((await head.get(editor)).status, 409)
  t.true(
    (await deps.db.selectFrom('decision').select('content').executeTakeFirstOrThrow()).content.includes(
      addedLetterSentence,
    ),
  )
})
