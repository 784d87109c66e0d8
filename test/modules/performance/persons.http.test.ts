import test from 'ava'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../support/modules/performance/agreements.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {signRequestOnScreen} from '../../support/services/paper-office.ts'
import {createPaperSignatureActions} from '../../support/services/pen.ts'
import {readSignerOptions} from '../../support/services/signer-field.ts'

const whole = {...agreementIndicatorInputs[0], weight: '100'}

test('an official signs their personal agreement by submitting it, and the head of their agency is the receiving party', async (t) => {
  const office = await setUpAgreementOffice(t)
  const {head, governor, hr, staff, deps, unitId} = office
  const officialId = await insertTestOfficial(deps, unitId, {firstName: 'หก'})
  const official = await staff(null, 'นายหก', {officialId})
  const pagePath = await postExpectingRedirect(t, official.client, '/agreements', {
    kind: 'agency.person',
    fiscalYear: '2570',
  })
  await postExpectingRedirect(t, official.client, `${pagePath}/indicators`, whole)
  const version = async () => String((await office.pageVersion(pagePath)).version)
  const unsigned = await hr.client.post(`${pagePath}/proposal`, {version: await version()})
  t.is(unsigned.status, 422, 'nobody signs for him without a day of his pen')
  const paper = await postExpectingRedirect(t, official.client, `${pagePath}/proposal`, {version: await version()})
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 303)
  t.is((await readAgreementPage(official, pagePath)).badge.label, 'ลงนามครบแล้ว')

  const colleague = await staff(null, 'นายเจ็ด', {
    officialId: await insertTestOfficial(deps, unitId, {firstName: 'เจ็ด'}),
  })
  const contact = await staff('agency-hr-clerk', 'เจ้าหน้าที่', {unitId})
  const administrator = await staff('administrator', 'ผู้ดูแลระบบ')
  const [{href}] = (await readAgreementPage(official, pagePath)).indicators
  for (const other of [colleague, contact, governor, administrator, office.chief])
    for (const path of [pagePath, href, `${pagePath}/reports/6`])
      t.is((await other.client.get(path)).status, 404, 'what a person agreed is between him and his superiors')
  t.is((await readAgreementPage(colleague, '/agreements')).total, 0)
})

test('a personal agreement signed on paper keeps its date of signature, and a unit head cannot countersign their own agreement', async (t) => {
  const office = await setUpAgreementOffice(t)
  const {hr, head} = office
  const fields = {kind: 'agency.person', fiscalYear: '2570', unitId: office.unitId, official: 'สี่ ใจดี'}
  const path = await postExpectingRedirect(t, hr.client, '/agreements', fields)
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, whole)
  const version = String((await office.pageVersion(path)).version)
  t.truthy(
    (await hr.client.getJson(`${path}/proposal`)).json().form.fields.scan.shownIf,
    'the scan comes with the last signature',
  )
  t.regex((await hr.client.post(`${path}/proposal`, {signedOn: '1/2/2570', version})).text, /วันที่ต้องไม่เกินวันนี้/)
  const paper = await postExpectingRedirect(t, hr.client, `${path}/proposal`, {signedOn: '5/1/2570', version})
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 403)
  const acting = await office.staff('unit-head', 'ผู้รักษาราชการแทน', {unitId: office.unitId})
  t.is((await signRequestOnScreen(office, acting, paper, {outcome: 'sign'})).status, 303)
  t.regex((await readAgreementPage(hr, path)).facts[0].note, /5 มกราคม/)
})

test('the province’s agreement is signed by the governor, and HR records the signature of the external receiving party', async (t) => {
  const office = await setUpAgreementOffice(t)
  const {hr, governor, id} = office
  const fields = {kind: 'public-sector-development.province', fiscalYear: '2570', unitId: id('จังหวัดมุกดาหาร')}
  const path = await postExpectingRedirect(t, hr.client, '/agreements', fields)
  const page = await readAgreementPage(hr, path)
  t.regex(JSON.stringify(page.facts), /ขั้นต้น 50/)
  const beyond = await hr.client.post(`${path}/indicators`, whole)
  t.is(beyond.status, 422)
  t.regex(beyond.text, /เกณฑ์ 50-75-100 มีเพียง 3 ระดับ/)
  const {target4: _, target5: __, ...three} = whole as Record<string, string>
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, three)
  const version = async () => String((await office.pageVersion(path)).version)
  const paper = await postExpectingRedirect(t, hr.client, `${path}/proposal`, {version: await version()})
  t.is((await signRequestOnScreen(office, governor, paper, {outcome: 'sign'})).status, 303)
  t.is((await readAgreementPage(hr, path)).badge.label, 'รออีกฝ่ายลงนาม')
  const receiver = {receiverName: 'ปลัดกระทรวงมหาดไทย', signedOn: '14/1/2570', version: await version()}
  await postExpectingRedirect(t, hr.client, `${path}/signature`, receiver)
  t.is((await readAgreementPage(governor, path)).badge.label, 'ลงนามครบแล้ว')
  t.is((await hr.client.post(`${path}/signature`, receiver)).status, 409)
})

for (const hasScan of [false, true])
  test(`the external party’s signature asks for ${hasScan ? 'no second' : 'the first'} scan of an agreement`, async (t) => {
    const office = await setUpAgreementOffice(t)
    const {hr, governor, id} = office
    const fields = {kind: 'public-sector-development.province', fiscalYear: '2570', unitId: id('จังหวัดมุกดาหาร')}
    const path = await postExpectingRedirect(t, hr.client, '/agreements', fields)
    const {target4: _, target5: __, ...three} = whole as Record<string, string>
    await postExpectingRedirect(t, hr.client, `${path}/indicators`, three)
    await readSignerOptions(t, hr.client, `${path}/from-paper`, 'makerName')
    const version = String((await office.pageVersion(path)).version)
    const paper = await postExpectingRedirect(t, hr.client, `${path}/proposal`, {version})
    if (hasScan) await createPaperSignatureActions(t, hr.client, paper, governor.accountId).record('sign', '15/1/2570')
    else await signRequestOnScreen(office, governor, paper, {outcome: 'sign'})
    const shown = (await hr.client.getJson(`${path}/signature`)).json().form.fields
    t.deepEqual([Boolean(shown.scan.shownIf), 'withScan' in shown], [hasScan, hasScan])
  })
