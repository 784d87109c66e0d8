import type {ExecutionContext} from 'ava'
import {electronicMeetingSafeguards} from '#modules/committee/meeting/meeting.ts'
import {setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
} from '../../../support/modules/committee/meetings.ts'
import {absentFromItemInput, proceedingsRowInput} from '../../../support/modules/committee/proceedings.ts'
import type {RuleTestCases} from '../row.ts'
import {checkAndListRuleResults, setToday} from '../scenarios.ts'

type Office = Awaited<ReturnType<typeof setUpCommitteeWithMembers>>

const reason = 'พิมพ์ผิด'
const nextOn = '2027-02-15'
const interested = 'นางสาวมาลี รักไทย'
const notice = {letter: 'ว 2', sentOn: '2027-01-12', version: '1'}

const plan = (t: ExecutionContext, {secretary, committeeId}: Office, heldOn: string, fields = {}) =>
  postAcceptedForm(t, secretary, '/meetings', {committeeId, heldOn, startsAt: '09:30', place: 'ห้อง 1', ...fields})

async function openOn(t: ExecutionContext, office: Office, heldOn: string, fields = {}) {
  setToday(office.deps, heldOn)
  const path = await plan(t, office, heldOn, fields)
  await postAcceptedForm(t, office.secretary, `${path}/notice`, notice)
  for (const {id} of office.members) await postAcceptedForm(t, office.secretary, `${path}/arrivals`, {memberId: id})
  await postAcceptedForm(t, office.secretary, `${path}/opening`)
  return path
}

/** Sets up a finished meeting of six members that passed one resolution. */
async function decided(t: ExecutionContext, {vote = {}, there = 6, item = {}} = {}) {
  const office = await setUpMeetingWithManualClock(t, [agendaItemInput(item)], there)
  const {post, meeting, items} = office
  await post(`${meeting}/opening`)
  await post(`${items[0]}/opening`)
  await post(`${items[0]}/resolution`, {way: 'assent', text: 'เห็นชอบ', ...vote})
  office.at('09:40')
  await post(`${meeting}/ending`)
  await office.continueOn('2027-01-15')
  const correctItem = (fields: object) => office.edit(`${items[0]}/correction`, {...agendaItemInput(), ...fields})
  return {...office, owner: office.secretary, correctItem}
}

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'prime-minister/minutes-form-11',
      async arrange(t) {
        const office = await decided(t)
        await plan(t, office, nextOn)
        return {...office, dueOn: nextOn, perform: (completedOn, form) => form.send({completedOn})}
      },
    },
    {
      rule: 'prime-minister/minutes-confirmed-next-meeting',
      isDateFinal: true,
      async arrange(t) {
        const office = await decided(t)
        for (const step of ['minutes', 'minutes/sending']) await office.post(`${office.meeting}/${step}`)
        const next = await openOn(t, office, nextOn)
        // A resolution would meet the deadline by itself, so the item is only noted.
        const noteMinutes = async (meeting: string) =>
          office.post(`${(await office.read(meeting)).agenda[1].items[0].href}/closing`, {as: 'noted'})
        await noteMinutes(next)
        await office.post(`${next}/ending`)
        return {
          ...office,
          dueOn: nextOn,
          async perform(doneOn, form) {
            const meeting = doneOn === nextOn ? next : await openOn(t, office, doneOn)
            if (meeting !== next) await noteMinutes(meeting)
            await office.edit(form.href, {meetingId: meeting.split('/').at(-1)})
          },
        }
      },
    },
  ],
  breaches: [
    {
      rule: 'administrative-procedure/dissent-with-reasons',
      async arrange(t) {
        const office = await decided(t, {vote: {way: 'show', for: '5', against: '1'}})
        const memberId = office.members[2]!.id
        await office.post(`${office.items[0]}/dissents`, {memberId, withoutReason: 'yes'})
        return {...office, resolve: (form) => form.send({memberId, reason: 'ข้อมูลไม่พอ'})}
      },
    },
    {
      rule: 'administrative-procedure/recusal',
      async arrange(t) {
        const office = await decided(t)
        await office.correctItem({parties: interested})
        return {
          ...office,
          resolve: (form) => form.send(absentFromItemInput(office.items[0], office.members[2], 'party')),
        }
      },
    },
    {
      rule: 'administrative-procedure/resolution-majority',
      async arrange(t) {
        const office = await decided(t, {there: 3})
        await office.correctItem({recusedId: office.members[2]!.id, ground: 'kin'})
        const everybodyCame = Object.assign(
          {},
          ...office.members.map(({id}) => proceedingsRowInput(id, {attendance: 'room'})),
        )
        return {...office, resolve: (form) => form.send(everybodyCame)}
      },
    },
    {
      rule: 'prime-minister/electronic-meeting-controls',
      async arrange(t) {
        const office = await setUpCommitteeWithMembers(t, {members: 1})
        const meeting = await openOn(t, office, '2027-01-15', {electronic: 'yes', controls: 'identity'})
        await postAcceptedForm(t, office.secretary, `${meeting}/ending`)
        const {version} = await office.deps.db.selectFrom('meeting').select('version').executeTakeFirstOrThrow()
        const stated = {controls: 'identity', missingControls: ['voting', 'traffic'], reason, version: String(version)}
        t.is((await office.secretary.post(`${meeting}/controls`, stated)).status, 303)
        return {
          ...office,
          owner: office.secretary,
          resolve: (form) => form.send({controls: [...electronicMeetingSafeguards], missingControls: [], reason}),
        }
      },
    },
  ],
  enforced: [
    {
      rules: ['administrative-procedure/notice-three-days'],
      async prove(t) {
        const office = await setUpCommitteeWithMembers(t, {members: 1})
        const path = `${await plan(t, office, '2027-01-15')}/notice`
        t.is((await office.secretary.post(path, {...notice, sentOn: '2027-01-13'})).status, 422)
        await postAcceptedForm(t, office.secretary, path, notice)
      },
    },
    {
      rules: ['administrative-procedure/quorum-half', 'administrative-procedure/resolution-majority'],
      async prove(t) {
        const {deps, secretary, meeting, items, member, post} = await setUpMeetingWithManualClock(
          t,
          [agendaItemInput()],
          2,
        )
        t.is((await secretary.post(`${meeting}/opening`, {})).status, 409)
        await member('arrivals', 2)
        await post(`${meeting}/opening`)
        await post(`${items[0]}/opening`)
        await member('departures', 2)
        const vote = {way: 'show', for: '0', against: '2', text: 'เห็นชอบ'}
        t.is((await secretary.post(`${items[0]}/resolution`, vote)).status, 409)
        await member('arrivals', 2)
        await post(`${items[0]}/resolution`, vote)
        t.like(await deps.db.selectFrom('resolution').selectAll().execute(), [{carried: 0}])
      },
    },
    {
      rules: ['administrative-procedure/recusal'],
      async prove(t) {
        const {deps} = await decided(t, {item: {parties: interested}})
        t.like(await deps.db.selectFrom('resolution').selectAll().execute(), [{members: 6, present: 5}])
        t.like(await checkAndListRuleResults({deps}, 'administrative-procedure/recusal'), [{state: 'met'}])
      },
    },
  ],
}
