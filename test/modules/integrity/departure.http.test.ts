import test from 'ava'
import {Refusal} from '#lib'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {setUpComplaintCaseOffice} from '../../support/modules/integrity/dockets.ts'
import {setUpDepartures} from '../../support/modules/personnel/departures.ts'

test('only the case manager can reassign a case’s officer and custodian, and not to the accused', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  const {head, chief, officer, accused, colleague} = office
  const {kind} = await setUpDepartures(t, office, office.nobody)
  const {id, address} = await office.docket()
  const successor = await colleague('สืบ ต่องาน', ['hr-officer'])
  await postAcceptedForm(t, head, `${address}/complainant/custodian`, {accountId: officer.accountId})
  const cases = await kind('integrity', 'caseOfficer', head.accountId)
  const custody = await kind('integrity', 'custodian', head.accountId)
  const other = await kind('integrity', 'caseOfficer', chief.accountId)
  t.like(await cases.of(officer), [{id, secret: true, isPassable: true}])
  t.like(await other.of(officer), [{isPassable: false}])
  await t.throwsAsync(other.pass(id, officer, successor), {instanceOf: Refusal})
  await t.throwsAsync(cases.pass(id, officer, accused), {instanceOf: Refusal})
  await t.throwsAsync(custody.pass(id, officer, successor), {instanceOf: Refusal})
  await cases.pass(id, officer, successor)
  t.like(await custody.of(officer), [{id}])
  await custody.pass(id, officer, successor)
  t.deepEqual([(await officer.get(address)).status, (await successor.get(address)).status], [404, 200])
  t.deepEqual([await cases.of(officer), await custody.of(officer)], [[], []])
})

test('an authorised reader who moves to another unit loses access, and the case manager is asked to name a new custodian', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, head, colleague, named} = office
  const {kind, move, night} = await setUpDepartures(t, office, office.nobody)
  const {id, address} = await office.docket()
  const reader = await colleague('อ่าน ตรวจดี', ['auditor'])
  await postAcceptedForm(t, head, `${address}/readers/new`, {
    account: reader.accountId,
    letter: '1/2570',
    untilOn: '1/3/2570',
  })
  await postAcceptedForm(t, head, `${address}/complainant/custodian`, {accountId: reader.accountId})
  await deps.db.updateTable('docketDuty').set({recordedAt: '2026-10-01T03:00:00.000Z'}).execute()
  t.like(await (await kind('integrity', 'caseDutyByOrder')).of(reader), [{id, secret: true}])
  const state = async () => [
    (await reader.get(address)).status,
    (await head.get('/')).text.includes('กำหนดผู้รักษาข้อมูลผู้ร้อง'),
  ]
  t.deepEqual(await state(), [200, false])
  await move(reader.officialId, named('สำนักงานวัฒนธรรมจังหวัดมุกดาหาร').id, '1/12/2569')
  await night()
  t.deepEqual(await state(), [404, true])
})
