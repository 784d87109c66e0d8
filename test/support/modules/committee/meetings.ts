import type {ExecutionContext} from 'ava'
import {type Deps, transact} from '#core'
import {newId} from '#lib'
import {type Client, serve, testDeps} from '../../app.ts'
import {consoleCaller} from '../../console.ts'
import {createTestPerson} from '../../people.ts'
import {seedTestUnits} from '../personnel/units.ts'
import {insertTestCommittee, insertTestMember} from './committees.ts'

export type Member = {id: string; accountId: string; name: string; client: Client}

/** A committee with a chair, a vice-chair and members, who all have accounts, and its secretary. */
export async function setUpCommitteeWithMembers(
  t: ExecutionContext,
  {kind = 'ocsc-subcommittee', members = 5, today = '2027-01-15'} = {},
) {
  const deps = await testDeps(t, {today})
  const {units} = await seedTestUnits(deps)
  const unitId = units.find(({kind: each}) => each === 'province')?.id ?? units[0]?.id ?? ''
  const client = await serve(t, deps)
  const secretary = await createTestPerson(deps, {roles: ['committee-secretary'], unitId, name: 'นางเลขา ถนัดจด'})
  const committeeId = await insertTestCommittee(deps, unitId, {kind})
  const names = ['นายสมชาย ใจดี', 'นายวีระ กล้าหาญ', 'นางสาวมาลี รักไทย', 'นายปิติ ยินดี', 'นางชูใจ เลิศล้ำ', 'นายมานะ อดทน']
  const seats: Member[] = []
  for (const [at, name] of names.slice(0, members).entries())
    seats.push(
      await seatTestMember(deps, client, {
        committeeId,
        name,
        capacity: ['chair', 'vice-chair'][at] ?? 'elected',
        unitId,
      }),
    )
  return {deps, unitId, committeeId, members: seats, nobody: client, secretary: client.as(secretary.cookie)}
}

type Seat = {committeeId: string; name: string; capacity: string; unitId: string}

/** Gives a person a committee seat and the member role. Creates an account unless `who` is given. */
export async function seatTestMember(
  deps: Deps,
  client: Client,
  {committeeId, name, capacity, unitId}: Seat,
  who?: {accountId: string; cookie: string},
): Promise<Member> {
  const {accountId, cookie} = who ?? (await createTestPerson(deps, {name}))
  const grantId = newId()
  const now = deps.clock.now()
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await tx.db
      .insertInto('roleGrant')
      .values({
        id: grantId,
        accountId,
        role: 'committee-member',
        scopeKind: 'committee',
        scopeId: committeeId,
        fromDay: '2020-01-01',
        toDay: null,
        grantedBy: null,
        grantedAt: now,
        awaitsSecond: 0,
        confirmedBy: null,
        confirmedAt: null,
        revokedBy: null,
        revokedAt: null,
        reason: null,
        version: 1,
      })
      .execute()
    tx.record({type: 'test.member.made', subject: 'Committee', subjectId: committeeId, unitId})
  })
  const id = await insertTestMember(deps, committeeId, {capacity, name, accountId, grantId})
  return {id, accountId, name, client: client.as(cookie)}
}

/**
 * Posts a form and asserts that it is accepted.
 * @returns The redirect path.
 */
export async function postAcceptedForm(
  t: ExecutionContext,
  client: Client,
  path: string,
  fields: Record<string, string> = {},
) {
  const answer = await client.post(path, fields)
  t.is(answer.status, 303, `${path}: ${extractErrorText(answer.text)}`)
  return answer.location ?? ''
}

export const extractErrorText = (text: string): string =>
  [
    ...text.matchAll(
      /<div class="notice[^>]*>([\s\S]*?)<\/div>|<p class="form-error[^>]*>([\s\S]*?)<\/p>|<main[\s\S]*<\/main>/g,
    ),
  ]
    .map(([all]) => all.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' '))
    .join(' ')
    .slice(0, 900)

export const agendaItemInput = (more: Record<string, string> = {}) => ({
  part: '4',
  title: 'กำหนดแนวทางการบริหารทรัพยากรบุคคล',
  kind: 'guideline',
  proposal: 'เห็นชอบตามที่เสนอ',
  secrecy: 'open',
  ...more,
})

/**
 * Sets up a meeting for today whose notice has been sent. `items` go into part four of the agenda, and `there` is the
 * number of members recorded as present.
 */
export async function setUpMeetingForToday(
  t: ExecutionContext,
  {
    items = [agendaItemInput()],
    there = 6,
    members = 6,
    kind,
  }: {items?: Record<string, string>[]; there?: number; members?: number; kind?: string} = {},
) {
  const office = await setUpCommitteeWithMembers(t, {members, ...(kind ? {kind} : {})})
  const {secretary, committeeId} = office
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '15/1/2570',
    startsAt: '09:30',
    place: 'ห้องประชุมแก้วมุกดา',
  })
  const addresses: string[] = []
  for (const item of items) addresses.push(await postAcceptedForm(t, secretary, `${meeting}/items`, item))
  const notice = {letter: 'มห 0017/ว 12', sentOn: '5/1/2570', version: '1'}
  await postAcceptedForm(t, secretary, `${meeting}/notice`, notice)
  for (const {id} of office.members.slice(0, there))
    await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId: id})
  return {...office, meeting, items: addresses}
}
