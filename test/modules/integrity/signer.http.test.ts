import test, {type ExecutionContext} from 'ava'
import {scan} from '../../support/audit-paper.ts'
import {read} from '../../support/audit-plans.ts'
import {awaitsComparison, compared} from '../../support/comparison.ts'
import {fourAccounts} from '../../support/four-accounts.ts'

const today = '25/1/2570'
const dismissed = {end: 'closed', words: 'ไม่มีข้อกล่าวหา'}
const takenUp = {end: 'ours', marks: ['signed', 'identified', 'enough'], words: 'อยู่ในอำนาจ'}

async function withCase(t: ExecutionContext, against: 'secretary' | 'clerk') {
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
