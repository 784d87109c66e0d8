import test from 'ava'
import {postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {setUpFourAccountOffice} from '../../support/services/four-accounts.ts'
import {createCommitteeOfOfficeHolders, draftPlan, submitAcceptedWithScan} from '../../support/services/paper-acts.ts'

test('an approval slip prints the name of a governor who has no account, and leaves the deputy’s name blank if there are two deputies', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const {auditor, governor, deputy, official, home} = office
  const plan = await draftPlan(t, office)
  const request = await postAndAssertAccepted(t, auditor, `${plan}/proposal`, {route: 'deputy-governor', note: ''})
  const printed = async () => {
    const {text} = await auditor.client.get(`${request}/print`)
    return [governor, deputy].map(({name}) => text.includes(`(${name})`))
  }
  t.deepEqual(await printed(), [true, true])
  await official('รอง คนที่สอง', home, {positionTitle: 'รองผู้ว่าราชการจังหวัด'})
  t.deepEqual(await printed(), [true, false])
  t.like(await readPageJson(auditor, `${plan}/print`), {signerName: auditor.name})
})

test('a meeting invitation prints the secretary’s name as signer, and a letter about a resolution prints the chair’s name', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const {deps, secretary, governor, chief} = office
  const committeeId = await createCommitteeOfOfficeHolders(t, office)
  const minutes = {committeeId, number: '4', doneOn: '18/11/2569', 'title-1': 'อัตรากำลัง', 'text-1': 'เห็นชอบ'}
  await submitAcceptedWithScan(t, secretary, '/meetings/from-paper', {...minutes, signer: governor.name})
  const meeting = await postAndAssertAccepted(t, secretary, '/meetings', {
    committeeId,
    heldOn: '10/2/2570',
    startsAt: '09:30',
    place: 'ห้อง 1',
  })
  t.true((await secretary.client.get(`${meeting}/invitation`)).text.includes(`(${chief.name})`))

  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const letters = `/resolutions/${id}/letters`
  const offered = (await readPageJson(secretary, `${letters}/new`)).form.fields.signer.value
  await postAndAssertAccepted(t, secretary, letters, {addressee: 'คลังจังหวัด', text: 'เพื่อทราบ', signer: offered})
  const letter = await deps.db.selectFrom('resolutionLetter').select('id').executeTakeFirstOrThrow()
  t.like(await readPageJson(secretary, `${letters}/${letter.id}/print`), {signerName: governor.name})
})

test('a signer is matched to the personnel register by a former name', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const {db} = office.deps
  const committeeId = await createCommitteeOfOfficeHolders(t, office)
  await db
    .updateTable('official')
    .set({formerNames: 'เดิม เคยใช้'})
    .where('positionTitle', '=', 'ผู้ว่าราชการจังหวัด')
    .execute()
  const minutes = {committeeId, number: '4', doneOn: '18/11/2569', signer: 'ดร.เดิม เคยใช้'}
  await submitAcceptedWithScan(t, office.secretary, '/meetings/from-paper', {
    ...minutes,
    'title-1': 'อัตรากำลัง',
    'text-1': 'เห็นชอบ',
  })
  const paper = await db
    .selectFrom('signature')
    .selectAll()
    .where('doneOn', '=', '2026-11-18')
    .executeTakeFirstOrThrow()
  t.falsy(paper.unverified)
  t.truthy(paper.signerId)
})
