import test, {type ExecutionContext} from 'ava'
import {disputeSteps} from '#modules/damrongtham/consumer/consumer.actions.ts'
import {findDispute, listMediations} from '#modules/damrongtham/consumer/consumer.store.ts'
import {permitSteps} from '#modules/damrongtham/permission/permission.steps.ts'
import {listPermitDelays, permitRequestById} from '#modules/damrongtham/permission/permission.store.ts'
import {manualsPath} from '#modules/damrongtham/permission/permission.ts'
import {
  type CentreFormFields,
  listRejectedCorrectionFields,
  postCorrectionJson,
  submitAndConfirm,
} from '../../../support/modules/damrongtham/centre-corrections.ts'
import {setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'

const ofDispute = {
  sheet: {firmName: 'ร้านโขง', goods: 'ตู้เย็น', damage: 'ไม่เย็น', wish: 'ขอเงินคืน'},
  evidence: {evidenceWanted: 'ใบเสร็จ', evidenceAskedOn: '5/1/2570'},
  'evidence-came': {evidence: 'ใบเสร็จ'},
  invitation: {plannedOn: '7/1/2570', beginsAt: '9.30', venue: 'ห้องไกล่เกลี่ย'},
  record: {heldOn: '7/1/2570', present: 'สองฝ่าย', result: 'agreed'},
  agreement: {settledOn: '8/1/2570', terms: 'คืนเงิน'},
  unsettled: {unsettledWhy: 'broken', unsettledKnownOn: '11/1/2570'},
  referral: {opinion: 'ควรฟ้อง', referredOn: '12/1/2570', letter: 'มห 1/11'},
  outcome: {decidedOn: '14/1/2570', decision: 'ให้ฟ้อง'},
}

async function dispute(t: ExecutionContext) {
  const {sorted, officer, deps} = await setUpReferralOffice(t)
  const matter = await sorted({nature: 'consumer'})
  const at = `${matter.address}/consumer`
  const take = (name: string, fields: CentreFormFields) => submitAndConfirm(t, officer, `${at}/${name}`, fields)
  return {matter, officer, db: deps.db, at, take}
}

const keyOf = (name: string) => (['invitation', 'record', 'delay'].includes(name) ? `${name}-1` : name)

test('withdrawing any step of a dispute restores the previous state, and the step can be recorded again', async (t) => {
  const {matter, db, take, officer, at} = await dispute(t)
  t.deepEqual(Object.keys(ofDispute), Object.keys(disputeSteps))
  const standing = async () => [
    {...(await findDispute(db, matter.id)), version: 0, evidence: null},
    await listMediations(db, [matter.id]),
    await matter.stands(),
  ]
  for (const [name, fields] of Object.entries(ofDispute)) {
    const was = await standing()
    await take(name, fields)
    t.not(await take('mistake', {step: keyOf(name)}), '')
    t.deepEqual(await standing(), was, name)
    await take(name, fields)
  }
  for (const step of ['sheet', 'other']) t.is((await postCorrectionJson(officer, `${at}/mistake`, {step})).status, 409)
  await matter.put({state: 'closed', outcome: 'referred', closedOn: '2027-01-15'})
  t.is((await postCorrectionJson(officer, `${at}/mistake`, {step: 'outcome'})).status, 409)
  const all = Object.assign({}, ...Object.values(ofDispute))
  t.deepEqual(
    await listRejectedCorrectionFields(officer, `${at}/correction`, {
      ...all,
      settledOn: '6/1/2570',
      decidedOn: '1/1/2571',
    }),
    ['decidedOn', 'settledOn'],
  )
  await take('correction', {...all, letter: 'มห 1/12'})
  t.regex((await officer.getJson(`${at}/papers/referral`)).text, /มห 1\/12/)
  t.regex((await officer.getJson(`${at}/papers/referral?edition=1`)).text, /มห 1\/11/)
})

test('a mediation that was marked as failed can be corrected after the referral', async (t) => {
  const {matter, db, take, officer, at} = await dispute(t)
  const {sheet, invitation, record, referral, agreement} = ofDispute
  for (const [name, fields] of Object.entries({sheet, invitation, record: {...record, result: 'failed'}, referral}))
    await take(name, fields)
  t.is((await db.selectFrom('lateEntry').select('id').where('doneOn', '=', '2027-01-07').execute()).length, 1)
  t.is((await postCorrectionJson(officer, `${at}/mistake`, {step: 'unsettled'})).status, 409)
  const [{correct}] = (await matter.page()).sections.main.at(-1).model.meetings
  const failed = {...invitation, ...record, result: 'failed'}
  t.deepEqual(await listRejectedCorrectionFields(officer, correct, {...failed, heldOn: '13/1/2570', offer: 'ครึ่งหนึ่ง'}), [
    'heldOn',
    'mayRecord',
  ])
  await submitAndConfirm(t, officer, correct, {...failed, heldOn: '8/1/2570'})
  t.like(await findDispute(db, matter.id), {unsettledKnownOn: '2027-01-08', referredOn: '2027-01-12'})
  t.regex(await submitAndConfirm(t, officer, correct, {...invitation, ...record}), /จาก บันทึกไว้/)
  t.like(await findDispute(db, matter.id), {unsettledKnownOn: null, unsettledWhy: null, referredOn: null})
  await take('agreement', agreement)
})

const ofRequest = {
  return: {},
  withdrawal: {grounds: 'ขอถอน', withdrawnOn: '3/12/2569'},
  papers: {brought: 'แผนที่', broughtOn: '4/12/2569'},
  delay: {why: 'รอ', explainedOn: '22/12/2569'},
  decision: {decision: 'granted', decidedOn: '25/12/2569'},
  telling: {toldOn: '28/12/2569', letter: 'มห 1/11'},
}

test('every step of a permit application can be withdrawn, and its dates and numbers can be corrected after it ends', async (t) => {
  const {officer, deps} = await setUpReferralOffice(t)
  t.deepEqual(Object.keys(ofRequest).sort(), Object.keys(permitSteps).sort())
  const manual = {title: 'ค้าของเก่า', agency: 'ปกครอง', steps: 'ยื่น', papers: 'คำขอ\nแผนที่', days: '15', fee: '0'}
  const request = {
    applicant: 'นายคำพอง',
    contact: '089',
    papers: 'คำขอ',
    receivedOn: '1/12/2568',
    supplyBy: '8/12/2569',
  }
  const {location} = await officer.post(`${manualsPath}/new`, manual)
  const at = (await officer.post(`${location}/request`, request)).location ?? ''
  const row = () => permitRequestById(deps.db, at.slice(-26))
  const take = (name: string, fields: CentreFormFields) => submitAndConfirm(t, officer, `${at}/${name}`, fields)
  const standing = async () => [{...(await row()), version: 0}, await listPermitDelays(deps.db, [at.slice(-26)])]
  for (const [name, fields] of Object.entries(ofRequest)) {
    const was = await standing()
    await take(name, fields)
    await take('mistake', {step: keyOf(name)})
    t.deepEqual(await standing(), was, name)
    if (name !== 'return' && name !== 'withdrawal') await take(name, fields)
  }
  const right = {
    ...request,
    ...ofRequest.decision,
    ...ofRequest.telling,
    receivedOn: '1/12/2569',
    completeOn: '3/12/2569',
  }
  t.deepEqual(await listRejectedCorrectionFields(officer, `${at}/correction`, {...right, decidedOn: '21/12/2569'}), [
    'decidedOn',
  ])
  t.regex(await take('correction', {...right, letter: 'มห 1/12'}), /1\/2569 เป็น 1\/2570/)
  t.like(await row(), {dueOn: '2026-12-18', letter: 'มห 1/12', state: 'ended'})
  const [{correct}] = (await officer.getJson(at)).json().delays
  t.deepEqual(await listRejectedCorrectionFields(officer, correct, {why: 'รอ', explainedOn: '26/12/2569'}), [
    'explainedOn',
  ])
  await submitAndConfirm(t, officer, correct, {why: 'รอผลตรวจ', explainedOn: '21/12/2569'})
  t.regex((await officer.get(`${at}/papers/delay?round=1`)).text, /รอผลตรวจ/)
  await take('mistake', {step: 'request'})
  t.like(await row(), {state: 'ended', decision: 'mistaken'})
  await take('mistake', {step: 'mistake'})
  t.like(await row(), {state: 'incomplete', decision: null})
})
