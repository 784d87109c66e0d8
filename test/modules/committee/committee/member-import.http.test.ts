import test from 'ava'
import {runJobs, scheduleJob} from '#services/jobs'
import {setUpCommitteeWithMembers} from '../../../support/modules/committee/meetings.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../../support/people.ts'
import {uploadAndPreview} from '../../../support/services/sent-tables.ts'

const headings = 'ชื่อ-สกุล,ตำแหน่งในคณะ'

test('the member import matches names in the appointment order to officials, and needs a position number if two officials share a name', async (t) => {
  const {deps, unitId, secretary, nobody, committeeId} = await setUpCommitteeWithMembers(t, {
    kind: 'screening',
    members: 0,
  })
  const chair = await insertTestOfficial(deps, unitId, {title: 'นางสาว', firstName: 'วราภรณ์', surname: 'ปากดี'})
  const married = await insertTestOfficial(deps, unitId, {title: 'นาง', firstName: 'มาลี'})
  await deps.db.updateTable('official').set({formerNames: 'มาลี รักไทย'}).where('id', '=', married).execute()
  await scheduleJob(deps.db, {kind: 'personnel.renew-keys'})
  await runJobs(deps)
  await insertTestOfficial(deps, unitId)
  const namesake = await insertTestOfficial(deps, unitId, {positionNumber: '9077'})
  const {cookie} = await createTestPerson(deps, {officialId: chair})
  const path = `/committees/${committeeId}`
  const send = (...rows: string[]) => uploadAndPreview(secretary, `${path}/members/import`, [headings, ...rows])
  const preview = await send(
    'น.ส.วราภรณ์ ปากดี,ประธานกรรมการ',
    'นางสาวมาลี รักไทย,กรรมการและเลขานุการ',
    'สมชาย ใจดี,กรรมการ',
    'สมชาย ใจดี (๙๐๗๗),อนุกรรมการ',
  )
  t.deepEqual(preview.rows, {unmatched: [4]})
  await preview.confirm()
  t.deepEqual(
    await deps.db.selectFrom('committeeMember').select(['officialId', 'capacity']).orderBy('capacity').execute(),
    [
      {officialId: chair, capacity: 'chair'},
      {officialId: namesake, capacity: 'member'},
      {officialId: married, capacity: 'member-secretary'},
    ],
  )
  t.is((await nobody.as(cookie).get(path)).status, 200)
  t.deepEqual((await send('วราภรณ์ ปากดี,ประธาน', 'มาลี ใจดี,กรรมการ')).rows, {known: [2], skipped: [3]})
})

test('the import preview says that a secretary who is not a member has no vote', async (t) => {
  const {secretary, committeeId} = await setUpCommitteeWithMembers(t, {members: 0})
  const {html} = await uploadAndPreview(secretary, `/committees/${committeeId}/members/import`, [
    headings,
    'หัวหน้าสำนักงานจังหวัด,อนุกรรมการและเลขานุการ',
  ])
  t.regex(html, /ไม่มีสิทธิออกเสียง/)
})

test('an imported vice-chair becomes an ordinary member if the committee type has no vice-chair, and the preview says so', async (t) => {
  const {secretary, committeeId} = await setUpCommitteeWithMembers(t, {kind: 'screening', members: 0})
  const lines = [headings, 'หัวหน้าสำนักงานจังหวัด,รองประธานกรรมการ']
  t.like(await uploadAndPreview(secretary, `/committees/${committeeId}/members/import`, lines), {
    taken: 1,
    rows: {noted: [2]},
  })
})
