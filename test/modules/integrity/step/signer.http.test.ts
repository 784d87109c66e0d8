import test, {type ExecutionContext} from 'ava'
import type {Client} from '../../../support/app.ts'
import {sampleScanUpload} from '../../../support/modules/audit/audit-paper.ts'
import {readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {dismissComplaintInput, openComplaintInMinimalOffice} from '../../../support/modules/integrity/small-case.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../../../support/modules/personnel/comparison.ts'
import {postOfficialCorrection, prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../../support/services/alerts.ts'
import {setUpFourAccountOffice} from '../../../support/services/four-accounts.ts'

const today = '25/1/2570'
const takenUp = {end: 'ours', marks: ['signed', 'identified', 'enough'], words: 'อยู่ในอำนาจ'}

async function withCase(t: ExecutionContext, against: 'secretary' | 'clerk' | 'hr' | 'auditor' | 'admin', typed = {}) {
  const office = await setUpFourAccountOffice(t)
  return {...office, ...(await openComplaintInMinimalOffice(office, office[against], typed))}
}

/** Asserts that the user can neither open the scan verification nor see it in the list or on the Today page. */
async function assertUnaware(t: ExecutionContext, {client}: {client: Client}, comparison: string) {
  t.is((await client.get(comparison)).status, 404)
  t.is((await client.post(comparison, {outcome: 'confirmed'})).status, 404)
  t.deepEqual((await client.getJson('/recorded-later/comparisons')).json().items, [])
  t.notRegex((await client.get('/')).text, /ตรวจเทียบการลงนาม/)
}

test('the chief auditor verifies the scanned decision to drop a case against a colleague of the HR staff, without getting access to the case', async (t) => {
  const {hr, auditor, admin, secretary, path, record, state} = await withCase(t, 'secretary')
  const sent = await record('screened', {...dismissComplaintInput, onDay: '4/9/2569'})
  const comparison = sent.location ?? ''
  t.is(await state(), 'received')
  t.true((await hr.client.get(path)).text.includes(comparison))
  for (const other of [secretary, admin]) await assertUnaware(t, other, comparison)

  t.regex((await auditor.client.get(comparison)).text, /ไม่มีข้อกล่าวหา/)
  await confirmAsSecondPerson(auditor.client, sent)

  t.is((await auditor.client.get(comparison)).status, 200)
  t.is((await auditor.client.get(path)).status, 404)
  t.is(await state(), 'closed-no-accusation')
  t.is((await readPageJson(hr, path)).steps[0].fromPaper.note, `ตรวจเทียบโดย ${auditor.name}`)
  t.deepEqual((await readPageJson(auditor, '/recorded-later/print')).sections[0].rows[0][0].text, 'เรื่องลับ')
})

test('a paper decision in a case against another agency’s official takes effect at once and raises one alert', async (t) => {
  const {auditor, path, record, admit, state} = await withCase(t, 'clerk')
  t.is((await record('screened', takenUp)).location, path)
  t.deepEqual(await readOpenAlertTexts(auditor.client), [])
  t.is((await record('grounds-decided', {grounds: 'none', words: 'ไม่มีมูล'})).location, path)
  t.is(await state(), 'no-grounds')
  t.like(await readOpenAlerts(auditor.client), {length: 1, 0: {href: null}})
  t.notRegex((await auditor.client.get('/alerts')).text, /เสมียน|ไม่มีมูล/)
  await admit(auditor)
  t.like(await readOpenAlerts(auditor.client), [{href: path}])
})

test('correcting a screening decision so that it drops an open case raises an alert, whatever its date', async (t) => {
  const {hr, auditor, governor, path, record, state} = await withCase(t, 'clerk')
  await record('screened', takenUp)
  const [{correct}] = (await readPageJson(hr, path)).steps
  for (const [index, onDay] of [today, '24/1/2570'].entries()) {
    const {version} = (await readPageJson(hr, correct)).form
    await hr.client.post(correct, {
      ...dismissComplaintInput,
      onDay,
      signer: governor.name,
      reason: 'ผิด',
      version: String(version),
    })
    t.is(await state(), 'closed-no-accusation')
    t.is((await readOpenAlertTexts(auditor.client)).length, index + 1)
  }
})

test('a decision to drop a case that is dated before the case was entered takes effect without verification or an alert', async (t) => {
  const {auditor, path, record, state} = await withCase(t, 'clerk')
  t.is((await record('screened', {...dismissComplaintInput, onDay: '4/9/2569'})).location, path)
  t.is(await state(), 'closed-no-accusation')
  t.deepEqual(await readOpenAlertTexts(auditor.client), [])
})

test('backdating a complaint’s receipt to before record keeping began raises an alert, and moving it to a later date does not', async (t) => {
  const {hr, auditor, path, admit} = await withCase(t, 'clerk', {receivedOn: '20/1/2570'})
  await admit(auditor)
  for (const [receivedOn, alerts] of [
    [today, 0],
    ['1/9/2569', 1],
  ] as const) {
    const shown = prefilledValues((await readPageJson(hr, `${path}/correction`)).form)
    t.is((await hr.client.post(`${path}/correction`, {...shown, receivedOn, reason: 'พิมพ์ผิด'})).status, 303)
    t.is((await readOpenAlertTexts(auditor.client)).length, alerts)
  }
  t.regex((await readOpenAlertTexts(auditor.client)).join(), /แก้ไขวันที่รับเรื่อง/)
})

test('a submitted decision to drop a case that is then signed on paper requires a scan, takes effect at once and raises one alert', async (t) => {
  const {hr, auditor, chief, governor, path, state} = await withCase(t, 'clerk')
  await hr.client.post(`${path}/steps/new/screened`, dismissComplaintInput)
  const [{decision}] = (await readPageJson(hr, path)).waiting
  const pens = {
    version: '1',
    signer: chief.officialId,
    outcome: 'agree',
    signedOn: today,
    'signer-2': governor.officialId,
    'outcome-2': 'approve',
    'signedOn-2': today,
  }
  t.is((await hr.client.post(`${decision}/paper`, pens)).status, 422)
  await hr.client.upload(`${decision}/paper`, pens, {...sampleScanUpload, field: 'scan'})
  t.is(await state(), 'closed-no-accusation')
  t.is((await readOpenAlertTexts(auditor.client)).length, 1)
})

test('an auditor whom a case accuses or names sees none of its alerts', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const staff = async (name: string) => office.account('auditor', await office.official(name, office.treasury))
  const [accused, named, other] = [await staff('ถูก กล่าวหา'), await staff('มีชื่อ ในคำร้อง'), await staff('อื่น ไม่เกี่ยว')]
  const {record} = await openComplaintInMinimalOffice(office, accused, {what: `รับเงินร่วมกับ ${named.name}`})
  await record('screened', dismissComplaintInput)
  const counts = await Array.fromAsync(
    [accused, named, other],
    async ({client}) => (await readOpenAlertTexts(client)).length,
  )
  t.deepEqual(counts, [0, 0, 1])
})

test('the committee secretary verifies the paper decision to drop a case against the chief auditor, and the chief auditor cannot see that verification', async (t) => {
  const {auditor, secretary, path, record, state} = await withCase(t, 'auditor')
  const sent = await record('screened', dismissComplaintInput)
  await assertUnaware(t, auditor, sent.location ?? '')
  await confirmAsSecondPerson(secretary.client, sent)
  t.is(await state(), 'closed-no-accusation')
  t.is((await secretary.client.get(path)).status, 404)
  t.deepEqual(await readOpenAlertTexts(auditor.client), [])
})

test('dropping a case that mentions the chief auditor needs a second person’s verification, because the chief auditor cannot be alerted', async (t) => {
  const {auditor, secretary, record} = await withCase(t, 'clerk', {what: 'รับเงินร่วมกับ นายเที่ยง ตรวจดี'})
  const sent = await record('screened', dismissComplaintInput)
  await assertUnaware(t, auditor, sent.location ?? '')
  await confirmAsSecondPerson(secretary.client, sent)
})

test('a committee secretary named in a complaint is not asked to verify the decision’s scan, and the Chief of the Provincial Office can verify it once given an account', async (t) => {
  const {hr, secretary, chief, account, record} = await withCase(t, 'auditor', {what: 'ร่วมกับ นายวาระ ประชุมดี'})
  const sent = await record('screened', dismissComplaintInput)
  await assertUnaware(t, secretary, sent.location ?? '')
  t.regex((await readPageJson(hr, sent.location ?? '')).status.text, /^ยังไม่มีผู้ใดตรวจเทียบรายการนี้ได้/)
  await confirmAsSecondPerson((await account('head-of-office', chief)).client, sent)
})

test('an order signed by the governor is also offered to the chief auditor for verification, but to no one else', async (t) => {
  const {hr, auditor, secretary, governor, deputy, account, record} = await withCase(t, 'admin')
  await account('governor', governor)
  const second = await account('deputy-governor', deputy)
  const comparison = (await record('screened', dismissComplaintInput)).location ?? ''
  t.true((await readPageJson(hr, comparison)).status.text.includes(auditor.name))
  for (const other of [second, secretary]) await assertUnaware(t, other, comparison)
})

test('the case manager can unseal the complainant’s contact details with a recorded reason, but not a sealed file', async (t) => {
  const {deps, hr, auditor} = await setUpFourAccountOffice(t)
  const letter = {channel: 'letter', receivedOn: today, title: 'ก', category: 'duty', what: 'ข', signed: 'yes'}
  const file = {field: 'sealedFiles', name: 'หนังสือ.txt', bytes: Buffer.from('ลงชื่อ')}
  const writer = {name: 'นางสมศรี ร้องจริง', phone: '0811111111'}
  const path = (await hr.client.upload('/integrity/complaints/new', {...letter, ...writer}, file)).location ?? ''
  const opening = `${path}/complainant/opening`
  await hr.client.post(`${path}/readers/new`, {account: auditor.accountId, letter: '1/2570', untilOn: today})
  t.true((await hr.client.get(path)).text.includes(opening))
  t.is((await auditor.client.post(opening, {reason: 'อยากรู้'})).status, 403)
  t.is((await hr.client.post(opening, {})).status, 422)

  const {text} = await hr.client.post(opening, {reason: 'จ่าหน้าซองแจ้งผล'})

  t.true(text.includes(writer.name) && text.includes(writer.phone))
  const {id} = await deps.db.selectFrom('file').select('id').executeTakeFirstOrThrow()
  t.false(text.includes(id))
  t.is((await hr.client.get(`${path}/complainant/files/${id}`)).status, 403)
  t.regex((await auditor.client.get(path)).text, /จ่าหน้าซองแจ้งผล/)
  t.notRegex((await hr.client.get('/')).text, /รับทราบการเปิดผนึก/)
})

test('HR cannot avoid a second person’s verification in a colleague’s case by editing the colleague’s personnel file to show another unit', async (t) => {
  const {hr, secretary, treasury, record} = await withCase(t, 'secretary')
  t.is(
    (await postOfficialCorrection(hr.client, secretary.officialId, {unitId: treasury, postingManner: 'correction'}))
      .status,
    303,
  )
  t.true(isAwaitingVerification(await record('screened', {...dismissComplaintInput, onDay: '4/9/2569'})))
})

test('an exclusion caused by linking an account to the wrong official ends when the link is corrected', async (t) => {
  const {admin, hr, clerk, path} = await withCase(t, 'clerk')
  for (const [{officialId}, status] of [
    [clerk, 404],
    [hr, 200],
  ] as const) {
    await admin.client.post(`/accounts/${hr.accountId}/person`, {officialId})
    t.is((await hr.client.get(path)).status, status)
  }
})

test('HR staff cannot record themselves as the chief auditor’s relative; recording the accused as one raises an alert and bars the auditor until it is removed', async (t) => {
  const {deps, hr, auditor, clerk} = await withCase(t, 'clerk')
  const entries = `/personnel/officials/${auditor.officialId}/entries/family`
  const enter = ({name}: {name: string}) =>
    hr.client.post(entries, {kinship: 'spouse', relative: name, neededFor: 'investigator', basis: 'แจ้งเอง'})
  const bars = async () =>
    (await deps.db.selectFrom('docketBar').select('id').where('why', '=', 'kin').execute()).length
  t.deepEqual([(await enter(hr)).status, (await enter(clerk)).status, await bars()], [422, 303, 1])
  t.regex((await readOpenAlertTexts(auditor.client)).join(), /ข้อมูลญาติของ นายเที่ยง/)
  const {entryId} = await deps.db
    .selectFrom('officialEntry')
    .select('entryId')
    .where('kind', '=', 'family')
    .executeTakeFirstOrThrow()
  await hr.client.post(`${entries}/${entryId}/removal`, {reason: 'ผิดคน', version: '1'})
  t.is(await bars(), 0)
})

test('the chief auditor’s paper decision to drop a case against HR needs verification by the committee secretary, even if the decision is backdated', async (t) => {
  const {hr, secretary, record, state} = await withCase(t, 'hr')
  const sent = await record('screened', {...dismissComplaintInput, onDay: '4/9/2569'})
  await assertUnaware(t, hr, sent.location ?? '')
  await confirmAsSecondPerson(secretary.client, sent)
  t.is(await state(), 'closed-no-accusation')
})
