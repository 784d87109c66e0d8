import test, {type ExecutionContext} from 'ava'
import {verifyTrail} from '#services/seals'
import {type Member, postAcceptedForm, setUpCommitteeWithMembers} from '../../../support/modules/committee/meetings.ts'
import {createTestPerson} from '../../../support/people.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const photo = {field: 'pictures', name: 'ป้าย.png', bytes: sampleFileBytes.png}

async function visited(t: ExecutionContext) {
  const office = await setUpCommitteeWithMembers(t, {kind: 'good-governance'})
  const {secretary, committeeId} = office
  const road = {fiscalYear: '2570', name: 'ถนนเลียบโขง', agency: 'แขวงทางหลวง'}
  const project = await postAcceptedForm(t, secretary, `/committees/${committeeId}/oversight`, road)
  const visit = {visitedOn: '12/1/2570', others: 'กำนัน', observations: 'ล่าช้า', found: 'nothing'}
  await postAcceptedForm(t, secretary, `${project}/visits`, visit)
  const remarks = async () => (await secretary.getJson(project)).json().visits[0].remarks
  const [own, other] = office.members as [Member, Member]
  return {...office, project, own, other, remarks, add: String((await remarks()).add.href)}
}

test('a member can add photos and a comment to a visit, and can withdraw only their own', async (t) => {
  const {deps, unitId, secretary, own, other, remarks, add} = await visited(t)
  t.is((await own.client.post(add, {text: ' '})).status, 422)
  t.is((await own.client.upload(add, {text: 'ไม่มีป้าย'}, {...photo, bytes: Buffer.from('no picture')})).status, 422)
  t.is((await own.client.upload(add, {text: 'ไม่มีป้าย', memberId: other.id}, photo)).status, 303)
  const {items} = await remarks()
  t.like(items, [{name: own.name, text: 'ไม่มีป้าย'}, undefined])
  const [{pictures, withdraw}] = items
  t.is((await other.client.get(pictures[0].href)).status, 200)
  const governor = secretary.as((await createTestPerson(deps, {roles: ['governor'], unitId})).cookie)
  for (const path of [add, pictures[0].href]) t.is((await governor.get(path)).status, 404)
  t.is((await other.client.post(withdraw.action, {})).status, 403)
  await postAcceptedForm(t, own.client, withdraw.action)
  t.deepEqual((await remarks()).items, [])
  t.deepEqual(await deps.db.selectFrom('file').select('id').execute(), [])
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('the secretary can add photos for a member, and removing the visit deletes them', async (t) => {
  const {deps, secretary, own, remarks, add} = await visited(t)
  t.is((await secretary.upload(add, {memberId: own.id}, photo)).status, 303)
  t.like((await remarks()).items, [{name: own.name, text: null}])
  await postAcceptedForm(t, secretary, add.replace(/remarks$/, 'removal'), {reason: 'บันทึกผิดโครงการ'})
  t.deepEqual(await deps.db.selectFrom('file').select('id').execute(), [])
})

test('adding a comment to a site visit is rejected once the committee is closed', async (t) => {
  const {deps, own, add} = await visited(t)
  await deps.db.updateTable('committee').set({closedOn: '2027-01-20'}).execute()
  t.is((await own.client.post(add, {text: 'ไม่มีป้าย'})).status, 409)
})
