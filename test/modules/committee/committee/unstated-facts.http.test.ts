import test from 'ava'
import type {Deps} from '#core'
import {listCommitteeMembersOn} from '#modules/committee/committee/member.store.ts'
import {runComplianceCheck} from '#modules/compliance'
import {setUpEmptyCommittee} from '../../../support/modules/committee/appointments.ts'
import {insertTestMember} from '../../../support/modules/committee/committees.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'

async function check(deps: Deps, rule: string) {
  await runComplianceCheck(deps, {full: true})
  const results = deps.db.selectFrom('ruleResult').select(['outcome', 'grounds'])
  return results.where('ruleId', '=', `civil-service/${rule}`).executeTakeFirstOrThrow()
}

test('the chair’s office comes from the register or the typed post, and is otherwise unknown', async (t) => {
  const {deps, committeeId, governor, members} = await setUpSubcommitteeOffice(t)
  for (const capacity of ['vice-chair', 'expert', 'expert', 'secretary'])
    await insertTestMember(deps, committeeId, {capacity})
  const outcome = async () => (await check(deps, 'subcommittee-composition')).outcome
  t.is(await outcome(), 'met', 'the governor, appointed by name')
  t.is((await check(deps, 'expert-fields-covered')).outcome, 'undecided', 'no expert has a recorded field')
  const chair = deps.db.updateTable('committeeMember').where('id', '=', members[0]!.memberId)
  for (const [typed, expected] of [
    [{name: governor.name}, 'met'],
    [{}, 'undecided'],
    [{office: 'other'}, 'undecided'],
    [{post: 'รับราชการ'}, 'undecided'],
    [{post: 'ผู้ว่าราชการจังหวัดมุกดาหาร'}, 'met'],
    [{post: 'รองผู้ว่าราชการจังหวัดมุกดาหาร'}, 'breached'],
  ] as const) {
    await chair
      .set({officialId: null, accountId: null, name: 'นายนอก ทะเบียน', post: null, office: null, ...typed})
      .execute()
    t.is(await outcome(), expected, JSON.stringify(typed))
  }
})

test('new members who name no predecessor replace those whose term has ended, on the page and in meetings', async (t) => {
  const {deps, owner, committeeId, path, appoint} = await setUpEmptyCommittee(t)
  for (const _ of [1, 2]) await appoint('expert', {toDay: '2026-12-31'})
  for (const _ of [1, 2]) await appoint('expert', {fromDay: '2027-01-10'})
  const names = async (day: string) => (await listCommitteeMembersOn(deps.db, [committeeId], day)).map(({name}) => name)
  t.deepEqual(await names('2027-01-09'), ['นายกรรมการ คนที่1', 'นายกรรมการ คนที่2'])
  t.deepEqual(await names('2027-01-10'), ['นายกรรมการ คนที่3', 'นายกรรมการ คนที่4'])
  const {text} = await owner.get(path)
  t.notRegex(text, /ยังปฏิบัติหน้าที่ต่อ|\/resumption/)
  // Mukda only presumes who was replaced, so the former member can still be given a new term.
  const renewal = text.match(/href="([^"]*\/renewal)"/g) ?? []
  t.is(renewal.length, 4)
  for (const link of renewal) t.is((await owner.get(link.slice(6, -1))).status, 200)
})

test('a committee is renewed on the day its new members begin, although a former member leaves later', async (t) => {
  const {deps, appoint, end} = await setUpEmptyCommittee(t)
  await appoint('elected', {toDay: '2026-12-31'})
  await end(await appoint('elected', {toDay: '2026-12-31'}), '2027-01-10')
  await appoint('elected', {fromDay: '2027-01-10'})
  const {outcome, grounds} = await check(deps, 'subcommittee-renewed-in-60-days')
  t.is(outcome, 'met')
  t.notRegex(grounds, /2027-01-11/)
})

test('an expert can be appointed without the number of other sub-commissions', async (t) => {
  const {deps, appoint} = await setUpEmptyCommittee(t)
  await appoint('expert', {otherCommittees: ''})
  t.is((await check(deps, 'subcommittee-terms')).outcome, 'undecided')
})

test('the secretary can state that an absent member gave no reason', async (t) => {
  const {deps, secretary, members, meeting} = await setUpSubcommitteeOffice(t)
  const {address, invite} = await meeting()
  await invite()
  const reply = `${address}/members/${members[1]!.memberId}/reply`
  t.is((await secretary.post(reply, {answer: 'cannot', noReason: 'yes'})).status, 303)
  t.like(await deps.db.selectFrom('meetingReply').select('reason').execute(), [{reason: 'ไม่ได้แจ้งเหตุผล'}])
})

test('entering all members of the Good Governance Committee leaves the chair’s office unknown if it is not stated', async (t) => {
  const {deps, owner, path} = await setUpEmptyCommittee(t, 'good-governance')
  const chair = {'name-chair_1': 'นายนอก ทะเบียน', 'post-chair_1': 'รับราชการ', invite: '', fromDay: '2026-01-01'}
  await createFormSubmitterForLink(t, owner, `${path}/members/all`).send(chair)
  t.deepEqual(await deps.db.selectFrom('committeeMember').select('office').execute(), [{office: null}])
})
