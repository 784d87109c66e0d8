import type {ExecutionContext} from 'ava'
import {fixedDateClock} from '#lib'
import {bangkokInstant} from '#thai'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from './meetings.ts'

export const motionText = 'อนุมัติให้ย้ายนายดำ'

/** Sets up a meeting of six members whose notice has been sent, with a clock that the test controls. */
export async function setUpMeetingWithManualClock(
  t: ExecutionContext,
  items = [agendaItemInput({proposal: motionText})],
  there = 6,
) {
  const office = await setUpMeetingForToday(t, {items, there: 0})
  const {deps, secretary, meeting, members} = office
  let now = 0
  const at = (hour: string) => {
    now = Date.parse(bangkokInstant('2027-01-15', hour))
  }
  at('09:30')
  Object.assign(deps.clock, {now: () => new Date(now++).toISOString()})
  const renewSessions = () =>
    deps.db.updateTable('session').set({createdAt: deps.clock.now(), lastSeenAt: deps.clock.now()}).execute()
  await renewSessions()
  const post = (path: string, fields = {}) => postAcceptedForm(t, secretary, path, fields)
  const read = async (path: string) => (await secretary.getJson(path)).json()
  const versionOf = async (path: string) => String((await read(path)).form.version)
  const member = (act: string, nth: number) => post(`${meeting}/${act}`, {memberId: members[nth]?.id})
  for (let nth = 0; nth < there; nth++) await member('arrivals', nth)
  const minutes = async () => (await read(`${meeting}/minutes`)).document
  return {
    ...{...office, at, post, read, versionOf, member, minutes},
    edit: async (path: string, fields: object) =>
      post(path, {reason: 'พิมพ์ผิด', version: await versionOf(path), ...fields}),
    /** Switches back to a running clock on the given date, and keeps all users signed in. */
    async continueOn(day: string) {
      Object.assign(deps.clock, fixedDateClock(day))
      await renewSessions()
    },
    async end() {
      for (const step of ['ending', 'minutes', 'minutes/sending']) await post(`${meeting}/${step}`)
      return minutes()
    },
  }
}

/**
 * Records the meeting's resolution to approve the previous minutes with corrections. The resolution alone does not mark
 * those minutes as confirmed: that remains a separate step.
 */
export async function approveMinutesWithCorrections(
  t: ExecutionContext,
  secretary: Parameters<typeof postAcceptedForm>[1],
  meeting: string,
) {
  const [{href}] = (await secretary.getJson(meeting)).json().agenda[1].items
  await postAcceptedForm(t, secretary, `${href}/opening`)
  await postAcceptedForm(t, secretary, `${href}/resolution`, {
    way: 'assent',
    text: 'รับรองโดยมีการแก้ไข',
    corrected: 'yes',
  })
}
