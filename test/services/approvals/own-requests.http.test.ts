import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {changeOfficial} from '../../modules/compliance/support.ts'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  setUpAgreementOffice,
} from '../../support/modules/performance/agreements.ts'
import {postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {replaceAccountRoles} from '../../support/people.ts'
import {readApprovalPage} from '../../support/services/paper-office.ts'

type Office = Awaited<ReturnType<typeof setUpAgreementOffice>>

async function passesToSuccessor(t: ExecutionContext, {deps, hr, chief, staff}: Office, paper: string) {
  const has = async ({client}: TestPersonWithClient) => [
    (await client.get(`${paper}/paper`)).status === 200,
    (await client.get('/decisions/paper')).text.includes(paper),
    (await client.get('/')).text.includes('/decisions/paper#documents'),
  ]
  t.deepEqual(await has(hr), [true, true, true])
  await replaceAccountRoles(deps, hr.accountId)
  for (const other of [hr, chief]) t.deepEqual(await has(other), [false, false, false])
  const successor = await staff('hr-head', 'คนใหม่')
  t.deepEqual(await has(successor), [true, true, true])
  await postExpectingRedirect(t, successor.client, `${paper}/recall`, {reason: 'แก้ไข', version: '1'})
}

test('a pending approval request for an agreement passes to the next head of HR', async (t) => {
  const office = await setUpAgreementOffice(t)
  const {hr} = office
  const path = await office.drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  const {version} = (await readApprovalPage(hr, `${path}/proposal`)).form
  await passesToSuccessor(
    t,
    office,
    await postExpectingRedirect(t, hr.client, `${path}/proposal`, {version: String(version)}),
  )
})

test('a pending request for a rule exception passes to the next person responsible for those records', async (t) => {
  const office = await setUpAgreementOffice(t)
  const {deps, hr, id} = office
  const subjectId = await insertTestOfficial(deps, id('สำนักงานจังหวัดมุกดาหาร'))
  await changeOfficial(deps, subjectId, {retiresOn: '2060-10-01'})
  await runComplianceCheck(deps)
  const results = deps.db.selectFrom('ruleResult').select('id').where('subjectId', '=', subjectId)
  const result = await results.where('ruleId', '=', 'civil-service/retirement-date').executeTakeFirstOrThrow()
  const grounds = {justification: 'รอคำวินิจฉัย', evidence: 'หนังสือที่ 12/2570', untilOn: '2027-02-15'}
  await passesToSuccessor(
    t,
    office,
    await postExpectingRedirect(t, hr.client, `/compliance/results/${result.id}/exception`, grounds),
  )
})

test('a request that an official submitted for their own agreement passes to HR only after the official leaves service', async (t) => {
  const {deps, hr, head, drafted} = await setUpAgreementOffice(t)
  const path = await drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  const {version} = (await readApprovalPage(head, `${path}/proposal`)).form
  const paper = await postExpectingRedirect(t, head.client, `${path}/proposal`, {version: String(version)})
  const officialId = head.caller.actor.officialId ?? ''
  await deps.db.updateTable('agreement').set({officialId}).execute()
  const isListed = async () => (await hr.client.get('/decisions/proposed')).text.includes(paper)
  t.false(await isListed())
  await postOfficialCorrection(hr.client, officialId, {
    status: 'พ้นจากราชการ',
    statusManner: 'change',
    statusSince: '15/1/2570',
  })
  t.true(await isListed())
})
