// Stores committee memberships, and searches for officials who can be appointed as members.

import {sql} from 'kysely'
import {type Ability, columnsMatchWords, type Reader, readInBatches, visible, type Writer, withEvents} from '#core'
import {leftServiceStatus, matchesCurrentOfficialText} from '#modules/personnel'
import type {ResponsibilityHolder} from '#services/handover'
import type {Day} from '#thai'
import {isSameName, listNameKeys, normalisePersonName} from '#thai'
import type {CommitteeMemberTable} from '../tables.ts'
import {seatRolesEndingOnLeavingOffice} from './member.ts'

export const committeeMembers = withEvents('committeeMember', {
  subject: 'Committee',
  of: 'committeeId',
  event: 'committee.member',
  as: {name: 'member', capacity: 'seatCapacity', fields: 'expertIn'},
  lists: ['fields'],
  unlogged: [
    // These columns are not logged in the audit trail. The member's name, which is logged, already identifies the
    // person or position, and changes of access have their own events.
    'positionId',
    'office',
    'officialId',
    'grantId',
    // These columns are logged in another form: as the predecessor's name, the member's last day, and the event's
    // reason.
    'replacesId',
    'endedOn',
    'endedReason',
  ],
})

/**
 * Stores a seat's account and role assignment. It does not increment `version`, because this change need not invalidate
 * an open form.
 */
export const setSeatAccountAndGrant = (
  db: Writer,
  id: string,
  access: Pick<CommitteeMemberTable, 'accountId' | 'grantId'>,
) => db.updateTable('committeeMember').set(access).where('id', '=', id).execute()

/** Returns those of the given account IDs whose accounts are not closed. */
export async function filterActiveAccountIds(db: Reader, accountIds: readonly string[]): Promise<Set<string>> {
  if (accountIds.length === 0) return new Set()
  const rows = await db
    .selectFrom('account')
    .select('id')
    .where('id', 'in', accountIds)
    .where('closedAt', 'is', null)
    .execute()
  return new Set(rows.map(({id}) => id))
}

/** The officials among these who are civil servants in service. */
export async function filterCivilServantIds(db: Reader, officialIds: readonly string[]): Promise<Set<string>> {
  const rows = await readInBatches(new Set(officialIds), (batch) =>
    db
      .selectFrom('official')
      .select('id')
      .where('id', 'in', batch)
      .where('personnelType', '=', 'ข้าราชการ')
      .where('status', '<>', leftServiceStatus),
  )
  return new Set(rows.map(({id}) => id))
}

/** Lists the committees in which these officials have or had a seat in their own name. */
export async function listCommitteeIdsOfOfficials(db: Reader, officialIds: readonly string[]): Promise<string[]> {
  const rows = await readInBatches(new Set(officialIds), (batch) =>
    db.selectFrom('committeeMember').select('committeeId').where('officialId', 'in', batch),
  )
  return rows.map(({committeeId}) => committeeId)
}

const selectSeatCandidates = (db: Reader, ability: Ability) =>
  db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select([
      'official.id',
      'official.title',
      'official.firstName',
      'official.surname',
      'official.positionTitle',
      'official.positionId',
      'unit.name as unitName',
      'unit.ministry',
    ])
    .where('official.status', '<>', leftServiceStatus)
    .where(visible(ability, 'seat', 'Official', 'official'))

/** Officials in service who may be given a seat, found by part of their name. */
export const searchSeatCandidates = (db: Reader, ability: Ability, text: string, limit: number) =>
  selectSeatCandidates(db, ability)
    .where(matchesCurrentOfficialText(text))
    .orderBy('official.sortKey')
    .orderBy('official.id')
    .limit(sql.lit(limit))
    .execute()

/** Searches by position title for eligible officials whose position is not in the position register. */
export const searchSeatCandidatesByTitle = (db: Reader, ability: Ability, text: string, limit: number) =>
  selectSeatCandidates(db, ability)
    .where('official.positionId', 'is', null)
    .where(columnsMatchWords(['official.positionTitle'], text))
    .orderBy('official.sortKey')
    .orderBy('official.id')
    .limit(sql.lit(limit))
    .execute()

export const findSeatCandidate = (db: Reader, ability: Ability, id: string) =>
  selectSeatCandidates(db, ability).where('official.id', '=', id).executeTakeFirst()

export async function findMemberUsername(db: Reader, accountId: string | null): Promise<string | null> {
  if (accountId === null) return null
  const row = await db.selectFrom('account').select('accountName').where('id', '=', accountId).executeTakeFirst()
  return row?.accountName ?? null
}

/** Returns the ID of the official who heads the named agency, identified by a managerial position, or null. */
export async function findAgencyHeadId(db: Reader, agency: string): Promise<string | null> {
  const row = await db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select('official.id')
    .where('unit.name', '=', agency)
    .where('official.positionType', '=', 'อำนวยการ')
    .where('official.status', '<>', leftServiceStatus)
    .orderBy('official.sortKey')
    .executeTakeFirst()
  return row?.id ?? null
}

export const deleteMemberReplies = (db: Writer, memberId: string) =>
  db.deleteFrom('meetingReply').where('memberId', '=', memberId).execute()

/** Lists the role grants to which the seats of these committees refer. */
export const listSeatGrants = (db: Reader, committeeIds: readonly string[]) =>
  db
    .selectFrom('committeeMember')
    .innerJoin('roleGrant', 'roleGrant.id', 'committeeMember.grantId')
    .select(['committeeMember.id as seatId', 'roleGrant.accountId', 'roleGrant.revokedAt'])
    .where('committeeMember.committeeId', 'in', committeeIds)
    .execute()

/** Points the recusals of an external member's seat at the member's corrected account, or at `personId` without one. */
export const setSeatRecusalPerson = (db: Writer, memberId: string, personId: string) =>
  db.updateTable('recusal').set({personId}).where('memberId', '=', memberId).execute()

/** Lists the usernames of the open accounts that bear a person's name, whatever the title. */
export async function listUsernamesOfName(db: Reader, name: string): Promise<string[]> {
  const rows = await db.selectFrom('account').select(['name', 'accountName']).where('closedAt', 'is', null).execute()
  const keys = listNameKeys(name)
  return rows
    .filter((row) => keys.some((key) => normalisePersonName(row.name).includes(key)) && isSameName(row.name, name))
    .map(({accountName}) => accountName)
    .sort()
}

export const selectSeatsByHolder = (db: Reader, {officialId, accountId}: ResponsibilityHolder) =>
  db
    .selectFrom('committeeMember as seat')
    .innerJoin('committee', 'committee.id', 'seat.committeeId')
    .selectAll('committee')
    .select(['seat.id as seatId', 'seat.capacity'])
    .where((is) => is('seat.officialId', '=', officialId).or('seat.accountId', '=', accountId ?? ''))

/**
 * Lists the committee seats that need a successor when a person leaves. These are seats to which the person was
 * appointed by name, not ex officio, and for which no successor is recorded. Seats that are already vacant because the
 * person left are included.
 */
export const listSeatsToHandOver = (db: Reader, holder: ResponsibilityHolder, day: Day) =>
  selectSeatsByHolder(db, holder)
    .leftJoin('committeeMember as successor', 'successor.replacesId', 'seat.id')
    .where('seat.positionId', 'is', null)
    .where('seat.office', 'is', null)
    .where('seat.capacity', 'in', seatRolesEndingOnLeavingOffice)
    .where((is) =>
      is('seat.endedOn', 'is', null).or(is('seat.endedOn', '>', day).and('seat.endedOn', '>', is.ref('seat.fromDay'))),
    )
    .where('successor.id', 'is', null)
    // Skip a seat if the same official has since taken a newer seat on that committee, after leaving and returning.
    // Only the newer seat needs to be handed over.
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('committeeMember as later')
            .select('later.id')
            .whereRef('later.committeeId', '=', 'seat.committeeId')
            .whereRef('later.officialId', '=', 'seat.officialId')
            .whereRef('later.fromDay', '>', 'seat.fromDay')
            .where('later.fromDay', '<=', day)
            .where((is) => is('later.endedOn', 'is', null).or('later.endedOn', '>', is.ref('later.fromDay'))),
        ),
      ),
    )
    .where('committee.closedOn', 'is', null)
    .orderBy('seat.id')
    .execute()
