import test from 'ava'
import {verifyTrail} from '#services/seals'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {readApprovalPage, signRequestOnScreen} from '../../../support/services/paper-office.ts'

/** A day after the first half of fiscal year 2570. */
const april = {today: '2027-04-05'}

test('results are reported with evidence, scored by interpolating between target levels, and submitted as a self-assessment', async (t) => {
  const office = await setUpAgreementOffice(t, april)
  const {head, clerk, hr, governor, deps} = office
  const path = await office.signed()
  t.regex((await clerk.client.get('/')).text, /ส่งรายงานผลตามคำรับรอง/)
  const [first, second, third] = (await readAgreementPage(clerk, path)).indicators.map(({href}: {href: string}) => href)
  const file = {field: 'evidence', name: 'รายงาน GFMIS.pdf', bytes: sampleFileBytes.pdf}
  t.is((await clerk.client.upload(`${first}/results/6`, {value: '82', note: '', version: '0'}, file)).status, 303)
  await postExpectingRedirect(t, clerk.client, `${second}/results/6`, {value: '2.5', note: '', version: '0'})
  const report = `${path}/reports/6`
  const partly = await readAgreementPage(head, report)
  t.is(partly.score, '3.45', '(40 x 3.4 + 35.5 x 3.5) / 75.5')
  t.regex(partly.partly, /75\.5/)
  const early = await head.client.post(`${report}/sending`, {version: '1'})
  t.is(early.status, 422)
  t.regex(early.text, /ยังไม่ได้รายงานผลของตัวชี้วัดที่ 3/)
  t.regex(early.text, /ยังไม่ได้กรอกผลการดำเนินงาน/)
  const nothing = await clerk.client.post(`${third}/results/6`, {version: '0'})
  t.is(nothing.status, 422)
  t.regex(nothing.text, /หากไม่มีข้อมูล โปรดระบุเหตุผล/)
  await postExpectingRedirect(t, clerk.client, `${third}/results/6`, {value: 'yes', version: '0'})
  await postExpectingRedirect(t, head.client, `${report}/edit`, {achievements: 'เบิกจ่ายได้ตามแผน', version: '1'})
  await postExpectingRedirect(t, head.client, `${report}/sending`, {version: '2'})
  const page = await readAgreementPage(governor, report)
  t.is(page.score, '3.83', '0.4 x 3.4 + 0.355 x 3.5 + 0.245 x 5')
  t.is((await readAgreementPage(governor, '/agreements')).items[0].score, 3.83)
  const [period] = (await readAgreementPage(governor, first)).periods
  t.is(period.value, '82 (ร้อยละ)')
  t.is((await governor.client.get(period.files[0].href)).status, 200)
  t.is((await clerk.client.post(`${first}/results/6`, {value: '90', version: '1'})).status, 409, 'what was sent stands')
  t.is((await head.client.get(`${report}/reopening`)).status, 403)
  await postExpectingRedirect(t, hr.client, `${report}/reopening`, {reason: 'ตัวเลขคลาดเคลื่อน', version: '3'})
  await postExpectingRedirect(t, clerk.client, `${first}/results/6`, {value: '90', version: '1'})
  for (const path of [report, `${report}/edit`, first, `${first}/results/6`, `${third}/results/6`])
    t.deepEqual(await listHtmlValidationErrors((await head.client.get(path)).text), [], path)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('when two users report the same result, the second gets a conflict that shows both values', async (t) => {
  const {head, clerk, signed} = await setUpAgreementOffice(t, april)
  const [{href}] = (await readAgreementPage(clerk, await signed())).indicators
  await postExpectingRedirect(t, clerk.client, `${href}/results/6`, {value: '82', version: '0'})
  const late = await head.client.post(`${href}/results/6`, {value: '83', version: '0'})
  t.is(late.status, 409)
  t.regex(late.text, /value="83"/)
  t.regex(late.text, /82/)
  t.is((await clerk.client.post(`${href}/results/12`, {value: '82', version: '0'})).status, 409, 'a period to come')
  t.is((await clerk.client.get(`${href}/results/7`)).status, 404)
})

test('the owner of an indicator can report its results, but cannot open the rest of the agreement', async (t) => {
  const office = await setUpAgreementOffice(t, april)
  const {hr, staff, deps, unitId} = office
  const officialId = await insertTestOfficial(deps, unitId, {firstName: 'ห้า', surname: 'รับผิดชอบ'})
  const owner = await staff(null, 'นายห้า', {officialId})
  const pagePath = await office.drafted()
  await postExpectingRedirect(t, hr.client, `${pagePath}/indicators`, {
    ...agreementIndicatorInputs[0],
    owner: 'ห้า รับผิดชอบ',
    weight: '50',
  })
  await postExpectingRedirect(t, hr.client, `${pagePath}/indicators`, {...agreementIndicatorInputs[1], weight: '50'})
  await office.proposed(pagePath)
  const [own, other] = (await readAgreementPage(hr, pagePath)).indicators
  const mine = await readAgreementPage(owner, '/indicators')
  t.is(mine.total, 1)
  t.is(mine.items[0].href, own.href)
  t.regex((await owner.client.get('/')).text, /รายงานผลตัวชี้วัดของท่าน/)
  await postExpectingRedirect(t, owner.client, `${own.href}/results/6`, {value: '75', version: '0'})
  t.is((await readAgreementPage(owner, own.href)).periods[0].score, '2.00')
  for (const path of [pagePath, other.href, `${pagePath}/reports/6`, `${other.href}/results/6`])
    t.is((await owner.client.get(path)).status, 404, path)
  t.is((await owner.client.post(`${other.href}/results/6`, {value: '1', version: '0'})).status, 404)
})

test('a mid-period change does not affect the signed agreement until both parties have signed the change', async (t) => {
  const office = await setUpAgreementOffice(t, april)
  const {hr, head, governor} = office
  const path = await office.signed()
  const [first, , third] = (await readAgreementPage(hr, path)).indicators
  await postExpectingRedirect(t, hr.client, `${first.href}/results/6`, {value: '82', version: '0'})
  await postExpectingRedirect(t, hr.client, `${third.href}/results/6`, {value: 'no', note: 'ช้าสองเดือน', version: '0'})
  const version = async () => String((await office.pageVersion(path)).version)
  await postExpectingRedirect(t, head.client, `${path}/change`, {reason: 'งบลงทุนถูกโอนกลับ', version: await version()})
  const nothing = await hr.client.post(`${path}/proposal`, {version: await version()})
  t.is(nothing.status, 409, 'there is nothing to sign yet')
  const drafted = (await readAgreementPage(hr, path)).indicators
  await postExpectingRedirect(t, hr.client, `${drafted[2].href}/removal`, {version: '1'})
  await postExpectingRedirect(t, hr.client, drafted[0].href, {
    ...agreementIndicatorInputs[0],
    weight: '64.5',
    target5: '95',
    version: '1',
  })
  const governs = await readAgreementPage(governor, path)
  t.is(governs.indicators.length, 3, 'the former edition holds')
  t.is(governs.change.differences.length, 2)
  const paper = await postExpectingRedirect(t, hr.client, `${path}/proposal`, {version: await version()})
  t.regex(JSON.stringify((await readApprovalPage(governor, paper)).document), /70 \/ 75 \/ 80 \/ 85 \/ 95/)
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 303)
  t.is((await readAgreementPage(governor, path)).indicators.length, 3)
  t.is((await signRequestOnScreen(office, governor, paper, {outcome: 'sign'})).status, 303)
  const after = await readAgreementPage(governor, path)
  t.deepEqual(
    after.indicators.map(({weight}: {weight: string}) => weight),
    ['64.5', '35.5'],
  )
  t.is(after.editions[0].differences.length, 2)
  t.deepEqual(
    after.dropped.map(({href}: {href: string}) => href),
    [third.href],
  )
  t.is((await readAgreementPage(hr, third.href)).periods[0].note, 'ช้าสองเดือน', 'its results stay')
  t.is((await readAgreementPage(governor, `${path}/reports/6`)).items.length, 2)
})

test('a change to an agreement that one party declines to sign can be revised or withdrawn', async (t) => {
  const office = await setUpAgreementOffice(t, april)
  const {hr, head} = office
  const path = await office.signed()
  const version = async () => String((await office.pageVersion(path)).version)
  await postExpectingRedirect(t, hr.client, `${path}/change`, {reason: 'ปรับเป้าหมาย', version: await version()})
  t.is((await hr.client.post(`${path}/change`, {reason: 'อีกเรื่อง', version: await version()})).status, 409)
  const [{href}] = (await readAgreementPage(hr, path)).indicators
  await postExpectingRedirect(t, hr.client, href, {...agreementIndicatorInputs[0], target5: '95', version: '1'})
  const paper = await postExpectingRedirect(t, hr.client, `${path}/proposal`, {version: await version()})
  t.is(
    (await hr.client.post(href, {...agreementIndicatorInputs[0], version: '2'})).status,
    409,
    'it is frozen while it is up',
  )
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'decline', words: 'สูงเกินไป'})).status, 303)
  const page = await readAgreementPage(hr, path)
  t.is(page.returned.title, 'คู่ลงนามฝ่ายหนึ่งปฏิเสธการลงนาม')
  await postExpectingRedirect(t, hr.client, page.change.withdrawal.action, {
    version: String(page.change.withdrawal.form.version),
  })
  t.is((await readAgreementPage(hr, path)).change, null)
  t.is((await readAgreementPage(hr, path)).badge.label, 'ลงนามครบแล้ว')
})
