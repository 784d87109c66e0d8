// Seats several members at once from their names, as an appointment order lists them, and invites them.
import type {Ability, Reader, Tx} from '#core'
import {conflict, invalidField, Refusal} from '#lib'
import {findOfficialsByName, provinceOfUnit, searchPermittedPositions} from '#modules/personnel'
import {type AccountSlip, requestInvitation} from '#services/accounts'
import {provinceName} from '#services/registers'
import {rowField} from '#web'
import type {CommitteeTable} from '../tables.ts'
import {lockEditableCommittee} from './committee.actions.ts'
import {appointCommitteeMember} from './member.actions.ts'
import type {NewMember} from './member.fields.ts'
import {listCommitteeMembersOn, listCommitteeSeats} from './member.store.ts'
import {countsAsMember, exOfficioOffices, type MemberSource} from './member.ts'
import {syncCommitteeAccess} from './member-access.actions.ts'
import {listUsernamesOfName} from './member-record.store.ts'
import {capacityOfRow, type SeatingInput} from './seating.fields.ts'

type Searcher = {db: Reader; ability: Ability}
type Named = Partial<NewMember> & {way: MemberSource}

/**
 * Resolves a written name to an office, an official, or else an external person. Returns null if several officials have
 * that name.
 */
export async function resolveMemberName(
  {db}: Searcher,
  {unitId}: CommitteeTable,
  written: string,
): Promise<Named | null> {
  const office = exOfficioOffices.find(({name}) => written.startsWith(name))
  if (office) return {way: 'post', positionId: office.office, name: office.name}
  const called = await findOfficialsByName(db, await provinceOfUnit(db, unitId), [written])
  const [official, other] = called.get(written) ?? []
  if (other) return null
  return official ? {way: 'official', officialId: official.id} : {way: 'person', name: written}
}

const maxPositionsSearched = 200

/**
 * Resolves a name as `resolveMemberName` does, but also takes the title of a position, with or without the province's
 * name, for an ex officio seat. Returns null if several officials or positions match.
 */
export async function resolveNameOrTitle(searcher: Searcher, committee: CommitteeTable, written: string) {
  const named = await resolveMemberName(searcher, committee, written)
  if (named?.way !== 'person') return named
  const {db, ability} = searcher
  const province = await provinceName(db, await provinceOfUnit(db, committee.unitId))
  const shorten = (title: string) => title.replace(province, 'จังหวัด')
  const found = await searchPermittedPositions(db, ability, 'seat', shorten(written), maxPositionsSearched)
  const [post, other] = found.filter(({title}) => shorten(title) === shorten(written))
  if (other) return null
  return post ? ({way: 'post', positionId: post.id} as Named) : named
}

/** Shows an error of the form for one member at the name in that member's row. */
function moveErrorToRow(error: unknown, key: string): unknown {
  const [problem] = error instanceof Refusal ? error.problems : []
  return problem ? invalidField(rowField('name', key), problem.message.key, problem.message.values) : error
}

/**
 * Offers an external member the existing account of the same name. The secretary must confirm it, because it may be a
 * namesake's.
 * @returns the username, or null if there is no such account
 * @throws Refusal invalid at the row's name: there are several such accounts, or nobody can be asked
 */
async function offerExistingAccount(tx: Tx, name: string, key: string): Promise<string | null> {
  const usernames = await listUsernamesOfName(tx.db, name)
  const [username] = usernames
  if (!username) return null
  if (usernames.length > 1 || !tx.ask)
    throw invalidField(rowField('name', key), 'committee.problem.chooseAccount', {usernames: usernames.join(', ')})
  tx.ask({key: 'committee.hasAccount', values: {name, username}})
  return username
}

/**
 * Appoints everyone who is named in a row. With `invite`, external members among them and every official on the
 * committee get an account, unless they have one. `seatCount` is the number of seats that the form was made for.
 * @returns the slips of the new accounts
 * @throws Refusal invalid at a row's name; conflict if somebody else has seated a member meanwhile
 */
export async function seatMembers(tx: Tx, id: string, input: SeatingInput, seatCount: number): Promise<AccountSlip[]> {
  const committee = await lockEditableCommittee(tx, id)
  if ((await listCommitteeSeats(tx.db, [id])).length !== seatCount) throw conflict('refusal.changed')
  const {rows, invite, ...term} = input
  const slips: AccountSlip[] = []
  for (const {key, name, ...details} of rows) {
    if (name === null) continue
    const named = await resolveNameOrTitle(tx, committee, name)
    if (!named) throw invalidField(rowField('name', key), 'committee.problem.ambiguousName')
    const {way, ...who} = named
    const capacity = capacityOfRow(key)
    const needsAccount = way === 'person' && countsAsMember(capacity)
    const existing = needsAccount ? await offerExistingAccount(tx, name, key) : null
    const slip =
      invite && needsAccount && !existing ? await requestInvitation(tx, {name, officialId: null}, committee) : null
    if (slip) slips.push(slip)
    const member = {...details, ...who, ...term, accountName: slip?.accountName ?? existing, replacesId: null}
    await appointCommitteeMember(tx, id, {way, capacity}, member).catch((error: unknown) => {
      throw moveErrorToRow(error, key)
    })
  }
  if (!invite) return slips
  const members = await listCommitteeMembersOn(tx.db, [id], term.fromDay > tx.today ? term.fromDay : tx.today)
  for (const {name, officialId, counted} of members) {
    const slip = counted && name && officialId ? await requestInvitation(tx, {name, officialId}, committee) : null
    if (slip) slips.push(slip)
  }
  await syncCommitteeAccess(tx, committee)
  return slips
}
