import test, {type ExecutionContext} from 'ava'
import {Refusal} from '#lib'
import {committeeRuleSubject} from '#modules/committee/committee/committee.rule-subject.ts'
import {
  isLinkedFromTodayPage,
  setUpMeetingWithResolution,
  toTaskCorrectionPath,
} from '../../../support/modules/committee/assignments.ts'
import {insertTestMember} from '../../../support/modules/committee/committees.ts'
import {runJobsOrFail} from '../../../support/modules/performance/appraisals.ts'
import {buildTestResponsibilityHolder, setUpDepartures} from '../../../support/modules/personnel/departures.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {clientForAccountId, createTestPerson} from '../../../support/people.ts'

async function officeWithLeaver(t: ExecutionContext, item: Record<string, string> = {}) {
  const office = await setUpMeetingWithResolution(t, item)
  const {deps, treasuryId, unitId, committeeId, secretary} = office
  const officialId = await insertTestOfficial(deps, treasuryId, {firstName: 'เกษม'})
  const {accountId} = await createTestPerson(deps, {officialId})
  const path = `/committees/${committeeId}`
  return {
    ...office,
    ...(await setUpDepartures(t, office, office.nobody)),
    path,
    from: {officialId, accountId, name: 'นายเกษม ใจดี'},
    to: buildTestResponsibilityHolder(await insertTestOfficial(deps, treasuryId, {firstName: 'สืบ'}), 'นายสืบ ใจดี'),
    keeper: (await createTestPerson(deps, {roles: ['committee-secretary'], unitId})).accountId,
    seat: (capacity: string) =>
      insertTestMember(deps, committeeId, {capacity, officialId, name: 'นายเกษม ใจดี', toDay: null}),
    opens: async (href: string) => (await (await clientForAccountId(deps, office.nobody, accountId)).get(href)).status,
    members: async (query = '') => JSON.stringify((await secretary.getJson(path + query)).json().members),
  }
}

test('a member who leaves the service loses their seat and access, and regains them if the departure is corrected', async (t) => {
  const {deps, from, path, seat, leave, change, night, opens, members} = await officeWithLeaver(t)
  await seat('elected')
  await night()
  t.is(await opens(path), 200)
  await leave(from.officialId, '10/1/2570')
  await runJobsOrFail(t, deps)
  t.notRegex(await members(), /เกษม/)
  t.regex(await members('?on=9/1/2570'), /เกษม/)
  t.is(await opens(path), 404)
  await change(from.officialId, {status: 'ปฏิบัติราชการ', statusManner: 'correction'})
  await night()
  t.is(await opens(path), 200)
})

test('an expert member stays on the committee after retiring from the civil service', async (t) => {
  const {from, seat, leave, members} = await officeWithLeaver(t)
  await seat('expert')
  await leave(from.officialId, '10/1/2570')
  t.regex(await members(), /เกษม/)
})

test('when a committee’s secretary transfers to another unit, the secretary’s seat is vacant until it is handed over to a successor', async (t) => {
  const {deps, from, to, keeper, path, secretary, seat, move, kind, members} = await officeWithLeaver(t)
  const id = await seat('secretary')
  const unit = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('name', '=', 'สำนักงานวัฒนธรรมจังหวัดมุกดาหาร')
    .executeTakeFirstOrThrow()
  const isVacant = async () => (await secretary.getJson(path)).text.includes(`replacesId=${id}`)
  await move(from.officialId, unit.id, '10/1/2570')
  t.notRegex(await members(), /เกษม/)
  t.true(await isVacant())
  await t.throwsAsync((await kind('committee', 'seat')).pass(id, from, to), {instanceOf: Refusal})
  const {of, pass} = await kind('committee', 'seat', keeper)
  t.like(await of(from), [{id, isPassable: true}])
  await pass(id, from, to)
  t.regex(await members(), /นายสืบ/)
  t.deepEqual([await of(from), await isVacant()], [[], false])
})

test('for an official who left a committee and was reappointed, only the current appointment is offered for handover', async (t) => {
  const {deps, committeeId, from, to, keeper, seat, kind} = await officeWithLeaver(t)
  await seat('secretary')
  const {officialId, name} = from
  const id = await insertTestMember(deps, committeeId, {
    capacity: 'secretary',
    officialId,
    name,
    fromDay: '2027-01-05',
    toDay: null,
  })
  const {of, pass} = await kind('committee', 'seat', keeper)
  t.deepEqual(
    (await of(from)).map((item) => item.id),
    [id],
  )
  await pass(id, from, to)
  t.deepEqual(await of(from), [])
})

test('a seat can be ended from a future date without a successor', async (t) => {
  const {from, keeper, seat, kind, members} = await officeWithLeaver(t)
  const {of, pass} = await kind('committee', 'seat', keeper)
  await pass(await seat('secretary'), from, null, '2027-02-01')
  t.regex(await members(), /เกษม/)
  t.deepEqual(await of(from, '2027-02-01'), [])
})

test('when the assignee of a secret task leaves the service, the task appears on the secretary’s Today page and can be reassigned', async (t) => {
  const {from, to, keeper, secretary, give, leave, kind, opens} = await officeWithLeaver(t, {secrecy: 'secret'})
  const task = await give({who: from.name})
  const list = '/resolutions/tasks'
  const form = toTaskCorrectionPath(task)
  t.deepEqual([await opens(task), await isLinkedFromTodayPage(secretary, form)], [200, false])
  await leave(from.officialId, '15/1/2570')
  t.deepEqual([await opens(task), await isLinkedFromTodayPage(secretary, form)], [404, true])
  t.false((await secretary.getJson('/')).text.includes(from.name), 'Today does not quote a secret task')
  t.is((await secretary.getJson(list)).json().items[0].actions[1].link.href, form)
  const {of, pass} = await kind('committee', 'resolutionTask', keeper)
  const [item] = await of(from)
  t.like(item, {href: task, secret: true, isPassable: true})
  await pass(item!.id, from, to)
  const [{who, actions}] = (await secretary.getJson(list)).json().items
  t.deepEqual([who, actions.length], [to.name, 1])
})

test('the committee composition rule does not count a secretary who has left', async (t) => {
  const {deps, from, path, committeeId, secretary, seat, leave} = await officeWithLeaver(t)
  await deps.db.updateTable('committee').set({kind: 'ocsc-subcommittee'}).execute()
  await deps.db.updateTable('committeeMember').set({endedOn: '2027-01-01'}).execute()
  await insertTestMember(deps, committeeId, {capacity: 'chair', office: 'governor'})
  await seat('secretary')
  await runJobsOrFail(t, deps)
  t.regex((await secretary.get(path)).text, /เลขานุการ 1 คน \(ต้องมี 1 คน/)
  await leave(from.officialId, '10/1/2570')
  await runJobsOrFail(t, deps)
  t.regex((await secretary.get(path)).text, /เลขานุการ 0 คน \(ต้องมี 1 คน/)
})

test('a change to an official has only that official’s committees checked again', async (t) => {
  const {deps, from, to, committeeId, seat} = await officeWithLeaver(t)
  await seat('elected')
  const touched = (subjectId: string | null) =>
    committeeRuleSubject.touchedBy?.ids(deps.db, [
      {type: 'test.happened', subject: 'Official', subjectId: subjectId ?? ''},
    ])
  t.deepEqual([await touched(from.officialId), await touched(to.officialId)], [[committeeId], []])
})
