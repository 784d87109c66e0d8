import test from 'ava'
import {submitControlForm} from '../../../support/modules/control/control.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {unescapeTemplateHtml} from '../../../support/pages/html.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../../support/services/deputy.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {createPaperSignatureActions} from '../../../support/services/pen.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

for (const kind of ['delegated', 'acting-for'] as const)
  test(`clause 4 names a deputy who signs (${kind}), and the submitted request does not look changed`, async (t) => {
    const {deps, hr, head, drafted} = await setUpAgreementOffice(t, {today: '2027-01-25'})
    const path = await drafted()
    for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
    const request = (await submitControlForm(hr, `${path}/proposal`)).location?.replace(/\?.*/, '') ?? ''
    await postExpectingRedirect(t, head.client, `${request}/signature`, {outcome: 'sign', version: '1'})
    const deputyId = (await insertDeputyWithMandates(deps, {kind})).replace('governor.', '')
    const clause = new RegExp(`ข้าพเจ้า ${deputyName} ${deputySignature(kind)[1]} ผู้ว่าราชการจังหวัด\\S* ได้พิจารณา`)
    async function assertNamed() {
      for (const page of [request, path]) t.regex(await fetchPrintedDocumentText(hr.client, `${page}/print`), clause)
    }
    await assertNamed()
    await createPaperSignatureActions(t, hr.client, request, deputyId).record('sign', '25/1/2570')
    t.like(await deps.db.selectFrom('agreement').selectAll().executeTakeFirst(), {state: 'signed'})
    await assertNamed()
  })

const scan = {field: 'scans', name: 'คำรับรอง.pdf', bytes: sampleFileBytes.pdf}

for (const kind of ['delegated', 'acting-for'] as const)
  for (const party of ['receiver', 'maker'] as const)
    test(`a draft is printed for the governor or a deputy (${kind}) as its ${party}, and recorded as printed`, async (t) => {
      const {deps, id, hr, drafted, pageVersion} = await setUpAgreementOffice(t, {today: '2027-01-25'})
      const path = await drafted(party === 'maker' ? {kind: 'ministry.province', unitId: id('จังหวัดมุกดาหาร')} : {})
      for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
      const row = await deps.db.selectFrom('agreement').selectAll().executeTakeFirstOrThrow()
      const governorName = row[`${party}Name`]
      await insertDeputyWithMandates(deps, {kind})
      const field = party === 'maker' ? 'makerName' : 'signer'
      const deputyClause = new RegExp(`ข้าพเจ้า ${deputyName} ${deputySignature(kind)[1]} `)
      for (const name of [governorName, deputyName]) {
        const {text} = await hr.client.get(`${path}/print`)
        const href = new RegExp(`href="([^"]*signer[^"]*)"[^>]*>[^<]*${name}`).exec(text)?.[1]
        t.truthy(href, `a link for ${name}`)
        const printed = await fetchPrintedDocumentText(hr.client, unescapeTemplateHtml(href ?? ''))
        t.true(printed.includes(`(${name})`) && printed.includes(`ข้าพเจ้า ${name} `))
        t.is(deputyClause.test(printed), name === deputyName)
        t.regex((await hr.client.get(`${path}/from-paper`)).text, new RegExp(`name="${field}"[^>]*value="${name}"`))
      }
      const version = String((await pageVersion(path)).version)
      const paper = {doneOn: '25/1/2570', signer: 'นายปลัด กระทรวง', [field]: deputyName, version}
      t.is((await hr.client.upload(`${path}/from-paper`, paper, [scan])).status, 303)
      t.regex(await fetchPrintedDocumentText(hr.client, `${path}/print`), deputyClause)
    })

test('the routing slip of an agreement can be printed for each possible signer', async (t) => {
  const {deps, hr, drafted} = await setUpAgreementOffice(t, {today: '2027-01-25'})
  const path = await drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  const request = (await submitControlForm(hr, `${path}/proposal`)).location?.replace(/\?.*/, '') ?? ''
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const href = /href="([^"]*print\?signer[^"]*)"/.exec((await hr.client.get(`${request}/print`)).text)?.[1]
  t.truthy(href)
  t.notRegex(await fetchPrintedDocumentText(hr.client, unescapeTemplateHtml(href ?? '')), /ข้าพเจ้า นายปิติ/)
})
