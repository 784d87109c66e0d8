import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {setUpCommitteeWithMembers} from '../../../support/modules/committee/meetings.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {importTable} from '../../../support/services/import-table.ts'
import {committeeMembersCsv, enterExistingCommittee} from '../../../support/services/moving-in/committee.ts'

test('an existing committee can be entered with its members, last meeting and next meeting without causing a breach', async (t) => {
  const {deps, unitId, secretary} = await setUpCommitteeWithMembers(t, {members: 0, today: '2027-01-25'})
  const officialId = await insertTestOfficial(deps, unitId, {firstName: 'สำรอง', surname: 'มั่นคง'})
  const {committee} = await enterExistingCommittee(t, secretary, unitId)
  t.is((await secretary.getJson(committee)).json().members.length, 8)
  t.truthy(
    await deps.db.selectFrom('committeeMember').select('id').where('officialId', '=', officialId).executeTakeFirst(),
  )
  await runComplianceCheck(deps)
  const results = deps.db.selectFrom('ruleResult').select('ruleId').where('outcome', '=', 'breached')
  t.deepEqual(await results.where('subject', 'in', ['committee', 'meeting', 'resolution']).execute(), [])
})

test('a member import with invalid rows adds no one and reports each invalid row', async (t) => {
  const {deps, unitId, secretary, members} = await setUpCommitteeWithMembers(t, {members: 1})
  const path = `/committees/${await insertTestCommittee(deps, unitId)}`
  const wrong = `${committeeMembersCsv.replace('กฎหมาย', 'ดนตรี')}นายซ้ำ สองที่,ประธาน,,\n`
  const file = {field: 'file', name: 'กรรมการ.csv', bytes: Buffer.from(wrong)}
  const {text} = await importTable(secretary, `${path}/members/import`, {}, file)
  t.regex(text, /แถว 4 ด้านที่เชี่ยวชาญ/)
  t.regex(text, /แถว 10 .*มีประธานอยู่แล้ว/)
  t.deepEqual((await secretary.getJson(path)).json().members, [])
  t.is((await members[0]!.client.upload(`${path}/members/import`, {}, file)).status, 404)
})
