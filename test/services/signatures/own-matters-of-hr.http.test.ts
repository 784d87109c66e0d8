import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {newId} from '#lib'
import {roundPublicationPrintPath, salaryLinePath} from '#modules/salary/round/round.ts'
import {runJobs} from '#services/jobs'
import {extractErrorText} from '../../support/modules/committee/meetings.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {
  extractFieldError,
  provinceIssuerInput,
  setUpHrOfficeForPaperEntry,
} from '../../support/modules/personnel/hr-papers.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {salaryRoundsTestPath} from '../../support/modules/salary/salary.ts'
import {createTestPerson} from '../../support/people.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../support/services/alerts.ts'

const concerned = translator('th')('paperRecord.signer.concerned')

test('a signer missing from the personnel register raises an alert for an order issued by the province, but not for one issued by a central department', async (t) => {
  const {order, post, auditor, treasurer, client} = await setUpHrOfficeForPaperEntry(t)
  await post(`${await order()}/enforcement`, {version: '1'})
  t.deepEqual(await readOpenAlertTexts(auditor.client), [])
  const own = await order(provinceIssuerInput, treasurer)
  await post(`${own}/enforcement`, {version: '1'})
  t.regex((await readOpenAlertTexts(auditor.client)).join(), /ลงนาม ด้วยปากกา/)
  t.true((await client.get(own)).text.includes(translator('th')('paperRecord.signer.unverified')))
})

test('an official cannot sign an order about their own pay, whether it is a department’s order, signed on paper or signed on screen', async (t) => {
  const {deps, order, client, clerk, governor, pen, account} = await setUpHrOfficeForPaperEntry(t)
  const answer = await client.post(`${await order({signedByName: clerk.name})}/enforcement`, {version: '1'})
  t.is(answer.status, 422)
  t.true(answer.text.includes(concerned))
  t.is(extractFieldError(await pen(await order({}, governor, '/personnel/orders'), 'approve'), 'signer'), concerned)
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  const onScreen = (await account('governor', governor)).client
  t.is((await onScreen.post(`/decisions/${id}/signature`, {outcome: 'approve', version: '1'})).status, 403)
})

test('the governor may sign an order that assigns the governor an additional duty', async (t) => {
  const {post, pen, governor, treasury} = await setUpHrOfficeForPaperEntry(t)
  const path = await post('/personnel/orders', {kind: 'act-for', subject: 'รักษาราชการแทน', effectiveOn: '1/2/2570'})
  const duty = {toUnitId: treasury, office: 'unit-head', position: 'ผู้ว่าราชการจังหวัด', untilOn: '5/2/2570'}
  await post(`${path}/lines`, {officialId: governor.officialId, ...duty})
  t.is((await pen(path, 'approve')).status, 303)
})

test('when a user enters a paper-signed order about their own pay, a second person must verify the order and any change to it', async (t) => {
  const {deps, order, nobody, provinceId, clerk, auditor, send} = await setUpHrOfficeForPaperEntry(t)
  const client = nobody.as(
    (await createTestPerson(deps, {roles: ['hr-officer'], unitId: provinceId, name: clerk.name})).cookie,
  )
  const path = await order()
  const {id} = await deps.db.selectFrom('personnelOrderLine').select('id').executeTakeFirstOrThrow()
  const enforce = async () => {
    const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
    return client.post(`${path}/enforcement`, {version: String(version)})
  }
  const first = await enforce()
  t.regex((await auditor.client.get(first.location ?? '')).text, /26,000/)
  t.is((await send(`${path}/lines/${id}/change`, {toSalary: '26100'}, [])).status, 303)
  await t.throwsAsync(confirmAsSecondPerson(auditor.client, first), {message: /409/})
  await confirmAsSecondPerson(auditor.client, await enforce())
  const correction = `${path}/correction/lines/${id}/change`
  const typed = {...prefilledValues((await client.getJson(correction)).json().form), toSalary: '26200', reason: 'พิมพ์ผิด'}
  t.is((await client.post(correction, typed)).status, 422)
})

test('when a user enters their own secondment order, the person who verifies it sees the destination unit and end date', async (t) => {
  const {post, pen, hr, auditor, treasury} = await setUpHrOfficeForPaperEntry(t, {untied: true})
  const path = await post('/personnel/orders', {kind: 'second', subject: 'ให้ช่วยราชการ', effectiveOn: '1/2/2570'})
  await post(`${path}/lines`, {officialId: hr.officialId, toUnitId: treasury, untilOn: '31/3/2570'})
  const comparison = (await pen(path, 'approve')).location ?? ''
  const {claims} = (await auditor.client.getJson(comparison)).json()
  t.regex(JSON.stringify(claims), /สำนักงานคลังจังหวัดมุกดาหาร, ถึง 31 มี\.ค\. 2570/)
})

test('a user’s own leave or agreement recorded from paper needs verification by a second person', async (t) => {
  const {deps, leave, agreement, send, hr, home, auditor} = await setUpHrOfficeForPaperEntry(t, {untied: true})
  await confirmAsSecondPerson(auditor.client, await leave({}, hr))
  const {id} = await deps.db.selectFrom('officialLeave').select('id').executeTakeFirstOrThrow()
  t.is((await send(`/personnel/leave/${id}/mistake`, {wrong: 'leave', why: 'พิมพ์ผิด'}, [])).status, 403)
  const path = await agreement({kind: 'agency.person', unitId: home, official: hr.name})
  await confirmAsSecondPerson(auditor.client, await send(`${path}/from-paper`, {doneOn: '15/10/2569'}))
})

/**
 * Sets up a salary round that includes the head of HR and the chief auditor. The chief auditor has verified the scores,
 * and HR's proposal is ready.
 */
async function withRound(t: ExecutionContext) {
  const office = await setUpHrOfficeForPaperEntry(t, {untied: true})
  const {deps, client, scores, send, page, pen, hr, auditor, governor} = office
  const {admin, secretary, clerk, chief, treasurer, deputy} = office
  const list = await send(await scores(hr, auditor, admin, secretary, clerk, chief, treasurer, deputy, governor), {
    doneOn: '15/10/2569',
  })
  t.deepEqual((await auditor.client.get(list.location ?? '')).text.match(/\b[89]\d\.25/g), ['91.25'])
  await confirmAsSecondPerson(auditor.client, list)
  async function save(path: string, typed = {}) {
    const {status, location, text} = await send(path, typed, [])
    t.is(status, 303, `${path}: ${extractErrorText(text)}`)
    return location?.replace(/\?.*/, '') ?? ''
  }
  const stated = {halfYearFrom: '2026-04-01', recordedAt: deps.clock.now(), recordedByName: hr.name, version: 1}
  for (const unitId of [office.home, office.treasury, office.id('หน่วยงานตรวจสอบภายใน')])
    await deps.db
      .insertInto('leaveStatement')
      .values({id: newId(), unitId, ...stated})
      .execute()
  await save(`${salaryRoundsTestPath}/tables/new`, {validFrom: '1/10/2560', source: 'ตารางของสำนักงาน'})
  const round = await save(`${salaryRoundsTestPath}/new`, {round: '2026-10-01-officials'})
  await save(`${round}/conditions`, {postsDeclared: 'yes', conductDeclared: 'yes'})
  for (const [{officialId}, status] of [
    [hr, 403],
    [clerk, 303],
  ] as const) {
    const {id} = await deps.db
      .selectFrom('salaryLine')
      .select('id')
      .where('officialId', '=', officialId)
      .executeTakeFirstOrThrow()
    t.is((await send(`${salaryLinePath(id)}/answers`, {remark: 'ตรวจแล้ว'}, [])).status, status)
  }
  await save(`${round}/proposal`)
  async function signOrder() {
    await save(`${round}/screening`, {screenedOn: '10/1/2570', screening: 'เห็นชอบ'})
    await save(`${round}/orders`, {cites: 'กฎ ก.พ.'})
    const [{href}] = (await page(round)).orders
    t.true((await client.get(`${href}/print`)).text.includes(`(${governor.name})`))
    return {href, signed: await pen(href, 'approve')}
  }
  return {...office, round, save, signOrder}
}

test('a user can enter a paper-signed salary order that gives them the standard percentage without a second person’s verification, but one alert is raised', async (t) => {
  const {deps, client, auditor, governor, round, save, signOrder} = await withRound(t)

  const {href, signed} = await signOrder()

  t.deepEqual([signed.status, isAwaitingVerification(signed)], [303, false])
  await save(`${href}/issue`)
  t.is((await readOpenAlertTexts(auditor.client)).filter((text) => text.includes('ตามตารางร้อยละ')).length, 1)
  await runJobs(deps)
  for (const paper of [`${round}/letters/print`, roundPublicationPrintPath(round.split('/').at(-1) ?? '')])
    t.true((await client.get(paper)).text.includes(`(${governor.name})`), paper)
})

test('a paper-signed salary order that gives the user entering it an individually set percentage awaits verification, and the chief auditor can open its scan', async (t) => {
  const {deps, hr, auditor, signOrder} = await withRound(t)
  await deps.db.updateTable('salaryLine').set({ownPercent: 100}).where('officialId', '=', hr.officialId).execute()

  const {signed} = await signOrder()

  t.true(isAwaitingVerification(signed), extractErrorText(signed.text))
  const {document, files} = (await auditor.client.getJson(signed.location ?? '')).json()
  t.is(document, null)
  t.is((await auditor.client.get(files[0].href)).status, 200)
  await confirmAsSecondPerson(auditor.client, signed)
})

test('a governor’s signature dated before the governor took office raises an unverified-signer alert', async (t) => {
  const {deps, round, announce, governor, auditor, client} = await setUpHrOfficeForPaperEntry(t)
  await deps.db.updateTable('officialPosting').set({positionSince: '2026-10-01'}).execute()
  const path = await round()
  t.is((await announce(path, {doneOn: '25/9/2569'})).status, 303)
  t.true((await readOpenAlertTexts(auditor.client)).join().includes(governor.name))
  t.true((await client.get(`${path}/print`)).text.includes(`(${governor.name})`))
})

test('a head of HR without a colleague can enter their own score, which takes effect once a second person verifies it', async (t) => {
  const {deps, send, page, hr, auditor} = await setUpHrOfficeForPaperEntry(t)
  await send(`${salaryRoundsTestPath}/tables/new`, {validFrom: '1/10/2560', source: 'ตารางของสำนักงาน'}, [])
  await send(`${salaryRoundsTestPath}/new`, {round: '2026-10-01-officials'}, [])
  const line = () =>
    deps.db.selectFrom('salaryLine').selectAll().where('officialId', '=', hr.officialId).executeTakeFirstOrThrow()
  const sent = await send((await page(salaryLinePath((await line()).id))).answer, {score: '88.5'}, [])
  t.notRegex((await line()).answers ?? '', /8850/)
  t.regex((await auditor.client.get(sent.location ?? '')).text, /88\.5/)
  deps.clock.today = () => '2027-01-27'
  await confirmAsSecondPerson(auditor.client, sent)
  t.regex((await line()).answers ?? '', /8850/)
  t.like(await deps.db.selectFrom('signature').selectAll().execute(), [{recordedOn: '2027-01-25'}])
})

test('an unverified-signer alert about leave cannot be acknowledged by the person who took or recorded the leave', async (t) => {
  const {leave, hr, auditor} = await setUpHrOfficeForPaperEntry(t)
  await leave({decidedByName: 'นายสมมุติ ขึ้นเอง'}, auditor)
  t.like(await readOpenAlerts(auditor.client), [{id: null}])
  await leave({decidedByName: 'นายสมมุติ ขึ้นเอง'})
  t.deepEqual(
    await Promise.all([hr, auditor].map(async ({client}) => (await readOpenAlerts(client))[0]?.id === null)),
    [true, false],
  )
})
