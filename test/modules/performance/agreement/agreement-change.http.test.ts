import test, {type ExecutionContext} from 'ava'
import {agreementFrameworks, type FrameworkVersion} from '#modules/performance/framework/framework.ts'
import {verifyTrail} from '#services/seals'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {postWithCurrentVersion, versionOf} from '../../../support/modules/performance/appraisals.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {signRequestOnScreen} from '../../../support/services/paper-office.ts'

/** A date shortly after the first half of fiscal year 2570. */
const april = {today: '2027-04-05'}

/** Adds a framework version that requires a three-level scale and one report a year from May 2027. */
const midYear = (t: ExecutionContext, framework: string): void => {
  const versions = agreementFrameworks.find((each) => each.framework === framework)?.versions as FrameworkVersion[]
  const [last] = versions.slice(-1)
  versions.push({...last!, from: '2027-05-01', scale: '50-75-100', periods: [12]})
  // Remove the added framework version afterwards, because all tests in this process share the list.
  t.teardown(() => void versions.pop())
}

test('the first version of a report stays unchanged after the report is reopened and sent again', async (t) => {
  const office = await setUpAgreementOffice(t, april)
  const {hr, head, clerk, deps} = office
  const path = await office.signed()
  const report = `${path}/reports/6`
  for (const [at, {href}] of (await readAgreementPage(hr, path)).indicators.entries())
    await postExpectingRedirect(t, clerk.client, `${href}/results/6`, {
      value: ['82', '2.5', 'yes'][at] ?? '',
      version: '0',
    })
  await postExpectingRedirect(t, head.client, `${report}/edit`, {achievements: 'ตามแผน', version: '1'})
  await postExpectingRedirect(t, head.client, `${report}/sending`, {version: '2'})
  const sheet = async (query = '') =>
    /<main[\s\S]*<\/main>/.exec((await hr.client.get(`${report}/print${query}`)).text)?.[0] ?? ''
  const first = await sheet()
  t.regex(first, /ตามแผน/)
  await deps.db.updateTable('agreement').set({makerName: 'นายหัวหน้า คนใหม่'}).execute()
  t.is(await sheet(), first)
  await postExpectingRedirect(t, hr.client, `${report}/reopening`, {reason: 'ข้อความผิด', version: '3'})
  await postExpectingRedirect(t, head.client, `${report}/edit`, {achievements: 'ช้ากว่าแผน', version: '4'})
  t.regex(await sheet(), /ช้ากว่าแผน/)
  await postExpectingRedirect(t, head.client, `${report}/sending`, {version: '5'})
  t.regex(await sheet(), /ช้ากว่าแผน/)
  t.is(await sheet('?edition=1'), first)
})

test('a mid-period change to the scoring framework is shown on the agreement, and applies only after both parties sign an amendment', async (t) => {
  const office = await setUpAgreementOffice(t, april)
  const {hr, head, clerk, governor, deps} = office
  const pagePath = await office.signed()
  const [first, second, third] = (await readAgreementPage(hr, pagePath)).indicators.map(
    ({href}: {href: string}) => href,
  )
  await postExpectingRedirect(t, clerk.client, `${first}/results/6`, {value: '82', version: '0'})
  await postExpectingRedirect(t, clerk.client, `${second}/results/6`, {value: '2.5', version: '0'})
  await postExpectingRedirect(t, clerk.client, `${third}/results/6`, {value: 'yes', version: '0'})
  await postExpectingRedirect(t, head.client, `${pagePath}/reports/6/edit`, {achievements: 'ตามแผน', version: '1'})
  await postExpectingRedirect(t, head.client, `${pagePath}/reports/6/sending`, {version: '2'})
  t.is((await readAgreementPage(hr, pagePath)).news, null)
  midYear(t, 'governor')
  deps.clock.today = () => '2027-05-03'
  t.regex((await hr.client.get(pagePath)).text, /กรอบการประเมินมีการเปลี่ยนแปลงตั้งแต่วันที่ 1 พฤษภาคม พ\.ศ\. 2570/)
  const version = async () => String((await office.pageVersion(pagePath)).version)
  await postExpectingRedirect(t, hr.client, `${pagePath}/change`, {
    reason: 'กรอบการประเมินเปลี่ยน',
    version: await version(),
  })
  const form = await readAgreementPage(hr, `${pagePath}/terms`)
  t.deepEqual(
    form.form.list.map(({name}: {name: string}) => name),
    ['scale', 'periods'],
    'the parties stay',
  )
  await postExpectingRedirect(t, hr.client, `${pagePath}/terms`, {
    scale: '50-75-100',
    periods: ['12'],
    version: String(form.version ?? 1),
  })
  t.is(
    (await readAgreementPage(governor, pagePath)).indicators[0].targets,
    '70 / 75 / 80 / 85 / 90',
    'what is signed holds',
  )
  const paper = await postExpectingRedirect(t, hr.client, `${pagePath}/proposal`, {version: await version()})
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 303)
  t.is((await signRequestOnScreen(office, governor, paper, {outcome: 'sign'})).status, 303)
  const page = await readAgreementPage(governor, pagePath)
  t.is(page.indicators[0].targets, '70 / 80 / 90')
  t.is(page.indicators[0].score, '80.00', '82 lies a fifth of the way from 75 to 100')
  t.is(page.news, null)
  t.deepEqual(
    page.reports.map(({name, score}: {name: string; score: string | null}) => [name, score]),
    [
      ['รอบ 6 เดือน', '3.83 (เกณฑ์เดิม 1 ถึง 5 คะแนน)'],
      ['รอบ 12 เดือน', null],
    ],
    'what was reported stays as it was sent, nine months are no longer asked for',
  )
  const report = await readAgreementPage(governor, `${pagePath}/reports/6`)
  t.is(report.items[0].targets, '70 / 75 / 80 / 85 / 90')
  t.is(report.items[0].score, '3.40')
  t.regex((await governor.client.get(`${pagePath}/reports/6/print`)).text, /3\.83 จาก 5 คะแนน/)
  for (const path of [pagePath, `${pagePath}/reports/6`])
    t.deepEqual(await listHtmlValidationErrors((await hr.client.get(path)).text), [], path)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('an amendment of the province’s agreement takes effect once the ministry has also signed it', async (t) => {
  const office = await setUpAgreementOffice(t, april)
  const {hr, governor, id} = office
  const path = await office.drafted({kind: 'ministry.province', unitId: id('จังหวัดมุกดาหาร')})
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, {...agreementIndicatorInputs[0], weight: '100'})
  const version = async () => String((await office.pageVersion(path)).version)
  const signedByBoth = async () => {
    const paper = await postExpectingRedirect(t, hr.client, `${path}/proposal`, {version: await version()})
    t.is((await signRequestOnScreen(office, governor, paper, {outcome: 'sign'})).status, 303)
    const before = await readAgreementPage(hr, path)
    const signature = {receiverName: 'นายปลัด กระทรวง', signedOn: '5/4/2570', version: await version()}
    await postExpectingRedirect(t, hr.client, before.outside, signature)
    return before
  }
  t.is((await signedByBoth()).badge.label, 'รออีกฝ่ายลงนาม')
  await postExpectingRedirect(t, hr.client, `${path}/change`, {reason: 'เป้าหมายต่ำเกินไป', version: await version()})
  const [{href}] = (await readAgreementPage(hr, path)).indicators
  await postExpectingRedirect(t, hr.client, href, {
    ...agreementIndicatorInputs[0],
    weight: '100',
    target5: '95',
    version: '1',
  })
  const before = await signedByBoth()
  t.is(before.indicators[0].targets, '70 / 75 / 80 / 85 / 90', 'one signature is not enough')
  t.regex(before.change.title, /รออีกฝ่ายลงนาม/)
  const after = await readAgreementPage(hr, path)
  t.is(after.indicators[0].targets, '70 / 75 / 80 / 85 / 95')
  t.is(after.facts.at(-1).value, '2')
  t.is(after.outside, null)

  const links: string[] = after.menu
    .map(({href}: {href: string}) => href)
    .filter((to: string) => /correction$/.test(to))
  const [first = '', second = ''] = await Array.fromAsync(links, async (to) => (await hr.client.get(to)).location ?? '')
  t.regex(first, /^\/signatures\//)
  const slip = {signer: 'นายปลัด มหาดไทย', doneOn: '2/4/2570', reason: 'พิมพ์ผิด'}
  t.is((await hr.client.post(first, {...slip, doneOn: '2/4/2571', version: await version()})).status, 422)
  t.is((await hr.client.post(first, {...slip, version: '1'})).status, 409)
  await office.deps.db.updateTable('agreement').set({makerSignedOn: '2027-04-01'}).execute()
  await postWithCurrentVersion(t, hr.client, first, slip)
  t.regex(JSON.stringify((await readAgreementPage(hr, path)).facts[1]), /นายปลัด มหาดไทย.*2 เมษายน/)
  t.regex((await hr.client.get(`${path}/print?edition=1`)).text, /นายปลัด กระทรวง/)
  await office.deps.db.updateTable('agreementChange').set({makerSignedOn: '2027-04-02'}).execute()
  await postWithCurrentVersion(t, hr.client, second, {...slip, signer: 'นายปลัด คนกลาง'})
  const afterAmendment = {...slip, doneOn: '3/4/2570', version: await versionOf(hr.client, first)}
  t.regex((await hr.client.post(first, afterAmendment)).text, /ต้องลงนามในวันเดียวกับหรือหลังฉบับก่อนหน้า/)
  await postWithCurrentVersion(t, hr.client, second, {...slip, signer: 'นายปลัด คนใหม่', doneOn: '3/4/2570'})
  t.regex((await hr.client.get(`${path}/print`)).text, /\(นายปลัด คนใหม่\).*3 เมษายน/)
  t.like((await readAgreementPage(hr, path)).editions, [{signedOn: '2027-04-03'}])
  // Early releases stored no signature for the ministry.
  await office.deps.db.deleteFrom('signature').where('act', '=', 'agreement-signed').execute()
  const earlier = {signer: 'นายปลัด คนก่อน', doneOn: '2/4/2570', version: await versionOf(hr.client, links[1] ?? '')}
  t.is((await hr.client.post(links[1] ?? '', earlier)).status, 422, 'a reason is required')
  await postWithCurrentVersion(t, hr.client, links[1] ?? '', {...slip, ...earlier})
  t.regex((await hr.client.get(`${path}/print`)).text, /\(นายปลัด คนก่อน\).*2 เมษายน/)
  await postWithCurrentVersion(t, hr.client, links[0] ?? '', {...slip, signer: 'นายปลัด คนแรก', doneOn: '1/4/2570'})
  t.regex(JSON.stringify((await readAgreementPage(hr, path)).facts[1]), /นายปลัด คนแรก.*1 เมษายน/)
  const unsigned = await office.drafted({kind: 'ministry.province', unitId: id('จังหวัดมุกดาหาร'), fiscalYear: '2571'})
  t.is((await hr.client.post(`${unsigned}/signature/correction`, {...slip, version: '1'})).status, 409)
})

test('HR cancels a draft agreement', async (t) => {
  const {deps, hr, drafted} = await setUpAgreementOffice(t)
  t.is(await submitWithReason(hr.client, `${await drafted()}/cancellation`), 303)
  t.deepEqual(await deps.db.selectFrom('agreement').select('state').execute(), [{state: 'cancelled'}])
})
