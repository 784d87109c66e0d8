import test, {type ExecutionContext} from 'ava'
import {scan} from '../../support/audit/audit-paper.ts'
import {read} from '../../support/audit/audit-plans.ts'
import {awaitsComparison, compared} from '../../support/personnel/comparison.ts'
import {correct as correctFile} from '../../support/personnel/official-form.ts'
import {alertTexts} from '../../support/services/alerts.ts'
import {fourAccounts} from '../../support/services/four-accounts.ts'

const today = '25/1/2570'
const dismissed = {end: 'closed', words: 'ไม่มีข้อกล่าวหา'}
const takenUp = {end: 'ours', marks: ['signed', 'identified', 'enough'], words: 'อยู่ในอำนาจ'}

async function withCase(t: ExecutionContext, against: 'secretary' | 'clerk' | 'hr') {
  const office = await fourAccounts(t)
  const {hr, auditor, governor} = office
  const complaint = {
    channel: 'commander',
    sender: 'กรม',
    receivedOn: '1/9/2569',
    title: 'รับเงิน',
    category: 'corruption',
  }
  const entered = await hr.client.post('/integrity/complaints/new', {
    ...complaint,
    accused: office[against].name,
    what: 'รับเงินจากผู้รับจ้าง',
    signed: 'no',
  })
  const path = entered.location?.replace(/\?.*/, '') ?? ''
  const post = {personnelType: 'ข้าราชการ', rank: 'วิชาการ ชำนาญการ', administration: 'provincial', source: 'ก.พ. 7'}
  await hr.client.post(`${path}/steps/new/post-stated`, {...post, onDay: today})
  return {
    ...office,
    path,
    record: (kind: string, fields: object) =>
      hr.client.upload(`${path}/steps/new/${kind}?paper=1`, {onDay: today, signer: governor.name, ...fields}, scan),
    admit: () => hr.client.post(`${path}/readers/new`, {account: auditor.accountId, letter: '1/2570', untilOn: today}),
    state: async () => (await office.deps.db.selectFrom('docket').select('state').executeTakeFirstOrThrow()).state,
  }
}

test('HR dismisses a complaint against a colleague only with a second person who may read the case', async (t) => {
  const {hr, auditor, path, record, admit, state} = await withCase(t, 'secretary')
  const sent = await record('screened', {...dismissed, onDay: '4/9/2569'})
  const comparison = sent.location ?? ''
  t.is(await state(), 'received')
  t.true((await hr.client.get(path)).text.includes(comparison))
  t.regex((await read(hr, comparison)).status.text, /^ยังไม่มีผู้ตรวจเทียบได้ เพราะเป็นเรื่องลับ/)
  t.is((await auditor.client.get(comparison)).status, 404)
  t.deepEqual((await read(auditor, '/recorded-later/comparisons')).items, [])

  await admit()
  t.regex((await auditor.client.get(comparison)).text, /ไม่มีข้อกล่าวหา/)
  await compared(auditor.client, sent)

  t.is(await state(), 'closed-no-accusation')
  t.is((await read(hr, path)).steps[0].fromPaper.note, `ตรวจเทียบโดย ${auditor.name}`)
  t.deepEqual((await read(auditor, '/recorded-later/print')).sections[0].rows[0][0].text, 'เรื่องลับ')
})

test('another agency’s case is entered and carried on alone, but not decided alone, not even by a correction', async (t) => {
  const {hr, auditor, governor, path, record, admit, state} = await withCase(t, 'clerk')
  t.is((await record('screened', takenUp)).location, path)
  t.true(awaitsComparison(await record('grounds-decided', {grounds: 'none', words: 'ไม่มีมูล'})))
  const [{correct}] = (await read(hr, path)).steps
  const sent = await hr.client.post(correct, {
    ...dismissed,
    onDay: today,
    signer: governor.name,
    reason: 'พิมพ์ผิด',
    version: '1',
  })
  t.is(await state(), 'investigating')
  await admit()
  t.is((await read(auditor, sent.location ?? '')).files.length, 1)
  await compared(auditor.client, sent)
  t.is(await state(), 'closed-no-accusation')
})

test('a dismissal from before the case was entered is the office’s ordinary past', async (t) => {
  const {path, record, state} = await withCase(t, 'clerk')
  t.is((await record('screened', {...dismissed, onDay: '4/9/2569'})).location, path)
  t.is(await state(), 'closed-no-accusation')
})

test('a dismissal that goes the route and is signed by pen needs its scan and a second person too', async (t) => {
  const {hr, auditor, chief, governor, path, admit, state} = await withCase(t, 'clerk')
  await hr.client.post(`${path}/steps/new/screened`, dismissed)
  const [{decision}] = (await read(hr, path)).waiting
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
  const sent = await hr.client.upload(`${decision}/paper`, pens, {...scan, field: 'scan'})
  t.is(await state(), 'screening')
  await admit()
  await compared(auditor.client, sent)
  t.is(await state(), 'closed-no-accusation')
})

test('an earlier date does not make the dismissal of a live case the office’s past', async (t) => {
  const {hr, governor, path, record} = await withCase(t, 'clerk')
  const yesterday = {...dismissed, onDay: '24/1/2570'}
  await record('screened', takenUp)
  const [{correct}] = (await read(hr, path)).steps
  t.true(
    awaitsComparison(await hr.client.post(correct, {...yesterday, signer: governor.name, reason: 'ผิด', version: '1'})),
  )
})

test('nor does typing it again after it had to wait', async (t) => {
  const {hr, record} = await withCase(t, 'clerk')
  await hr.client.post(`${(await record('screened', dismissed)).location}/withdrawal`)
  t.true(awaitsComparison(await record('screened', {...dismissed, onDay: '24/1/2570'})))
})

test('a colleague stays one when HR corrects his unit', async (t) => {
  const {hr, secretary, treasury, record} = await withCase(t, 'secretary')
  t.is(
    (await correctFile(hr.client, secretary.officialId, {unitId: treasury, postingManner: 'correction'})).status,
    303,
  )
  t.true(awaitsComparison(await record('screened', {...dismissed, onDay: '4/9/2569'})))
})

test('a bar that a wrong tie caused ends with that tie', async (t) => {
  const {admin, hr, clerk, path} = await withCase(t, 'clerk')
  for (const [{officialId}, status] of [
    [clerk, 404],
    [hr, 200],
  ] as const) {
    await admin.client.post(`/accounts/${hr.accountId}/person`, {officialId})
    t.is((await hr.client.get(path)).status, status)
  }
})

test('HR cannot make herself the chief auditor’s relative; another’s entry is told, and its bar ends with it', async (t) => {
  const {deps, hr, auditor, clerk} = await withCase(t, 'clerk')
  const entries = `/personnel/officials/${auditor.officialId}/entries/family`
  const enter = ({name}: {name: string}) =>
    hr.client.post(entries, {kinship: 'spouse', relative: name, neededFor: 'investigator', basis: 'แจ้งเอง'})
  const bars = async () =>
    (await deps.db.selectFrom('docketBar').select('id').where('why', '=', 'kin').execute()).length
  t.deepEqual([(await enter(hr)).status, (await enter(clerk)).status, await bars()], [422, 303, 1])
  t.regex((await alertTexts(auditor.client)).join(), /รายการญาติของ นายเที่ยง/)
  const {entryId} = await deps.db
    .selectFrom('officialEntry')
    .select('entryId')
    .where('kind', '=', 'family')
    .executeTakeFirstOrThrow()
  await hr.client.post(`${entries}/${entryId}/removal`, {reason: 'ผิดคน', version: '1'})
  t.is(await bars(), 0)
})

test('the chief auditor decides a case against HR only with the secretary, whatever its date', async (t) => {
  const {deps, auditor, secretary, governor, state} = await withCase(t, 'hr')
  const path = `/integrity/dockets/${(await deps.db.selectFrom('docket').select('id').executeTakeFirstOrThrow()).id}`
  const paper = {...dismissed, onDay: '4/9/2569', signer: governor.name}
  const sent = await auditor.client.upload(`${path}/steps/new/screened?paper=1`, paper, scan)
  t.is((await secretary.client.get(sent.location ?? '')).status, 404)
  await auditor.client.post(`${path}/readers/new`, {account: secretary.accountId, letter: '1/2570', untilOn: today})
  await compared(secretary.client, sent)
  t.is(await state(), 'closed-no-accusation')
})
