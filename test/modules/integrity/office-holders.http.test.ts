import test, {type ExecutionContext} from 'ava'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {signedScanUpload} from '../../support/services/moving-in/case.ts'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'

const governor = 'เกรียง ใจดี'
const deputy = 'รอบคอบ ใจดี'
const screening = {marks: ['signed', 'identified', 'enough'], end: 'other-commander', words: 'ส่งกระทรวง'}

/** Sets up an office in which only the head of HR has an account. */
async function office(t: ExecutionContext) {
  const {deps, as, start, addUnits} = await setUpEmptyInstallation(t, {today: '2027-01-25'})
  await start()
  const province = (await addUnits()).named('จังหวัดยโสธร').id
  const hr = await as('hr-head', province)
  const register = async () => ({
    governorId: await insertTestOfficial(deps, province, {firstName: 'เกรียง', positionTitle: 'ผู้ว่าราชการจังหวัด'}),
    deputyId: await insertTestOfficial(deps, province, {firstName: 'รอบคอบ', positionTitle: 'รองผู้ว่าราชการจังหวัด'}),
  })
  async function complain(fields: object) {
    const letter = {
      channel: 'letter',
      receivedOn: '4/1/2570',
      title: 'ก',
      category: 'duty',
      what: 'ข',
      signed: 'yes',
      name: 'สมศรี ร้องเรียน',
    }
    const {location} = await hr.post('/integrity/complaints/new', {...letter, ...fields})
    return `${location?.replace(/\?.*/, '')}/steps/new/screened`
  }
  return {deps, hr, register, complain}
}

test('a complaint about a governor who has no account is routed to the deputy governor', async (t) => {
  const {deps, hr, register, complain} = await office(t)
  await register()
  for (const fields of [{accused: governor}, {what: governor}, {against: 'ผู้ว่าฯ'}, {named: 'governor'}, {}])
    await hr.post(await complain(fields), screening)
  const steps = await deps.db
    .selectFrom('decisionStep')
    .selectAll()
    .where('kind', '=', 'decision')
    .orderBy('id')
    .execute()
  t.deepEqual(
    steps.map(({office}) => office),
    [...Array(4).fill('deputy-governor'), 'governor'],
  )
})

test('for a complaint about the governor, the deputy’s paper signature is accepted and the governor’s is rejected, even as a typed name', async (t) => {
  const {deps, hr, register, complain} = await office(t)
  const {governorId, deputyId} = await register()
  await hr.post(await complain({named: 'governor'}), screening)
  const {id, version} = await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
  const pen = {signedOn: '25/1/2570', outcome: 'approve', version: String(version)}
  const sign = async (fields: object) =>
    (await hr.upload(`/decisions/${id}/paper`, {...pen, ...fields}, {...signedScanUpload, field: 'scan'})).status
  t.is(await sign({signer: governorId}), 422)
  t.is(await sign({signer: governor}), 422)
  t.is(await sign({signer: deputyId}), 303)
})

test('the governor cannot be recorded as the signer in a complaint about the governor, even if registered after the complaint', async (t) => {
  const {hr, register, complain} = await office(t)
  const form = await complain({against: 'ผู้ว่าฯ'})
  await register()
  const record = async (signer: string) =>
    (await hr.upload(`${form}?paper=1`, {...screening, onDay: '5/1/2570', signer}, signedScanUpload)).status
  t.is(await record(`นาย${governor}`), 422)
  t.is(await record('ผู้ว่าราชการจังหวัดยโสธร'), 422)
  t.is(await record(`${deputy} รักษาราชการแทนผู้ว่าราชการจังหวัด`), 303)
})

test('a person without an account is never made a docket’s case manager', async (t) => {
  const {deps, register, complain} = await office(t)
  await register()
  await complain({named: 'hr-head'})
  t.deepEqual(await deps.db.selectFrom('docket').select('desk').execute(), [{desk: null}])
})
