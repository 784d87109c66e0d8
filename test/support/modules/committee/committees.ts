import type {Deps} from '#core'
import {newId} from '#lib'
import type {CommitteeMemberTable, CommitteeTable} from '#modules/committee/tables.ts'

const recorded = {recordedAt: '2026-10-01T02:00:00.000Z', recordedByName: 'เลขานุการ'}

/**
 * Inserts a committee of a unit.
 * @returns The committee's id.
 */
export async function insertTestCommittee(
  {db}: Pick<Deps, 'db'>,
  unitId: string,
  more: Partial<CommitteeTable> = {},
): Promise<string> {
  const row: CommitteeTable = {
    id: newId(),
    unitId,
    kind: 'ocsc-subcommittee',
    name: 'อ.ก.พ.จังหวัดมุกดาหาร',
    establishedOn: '2024-05-01',
    letter: null,
    closedOn: null,
    closedReason: null,
    ...recorded,
    version: 1,
    ...more,
  }
  await db.insertInto('committee').values(row).execute()
  return row.id
}

/**
 * Inserts a committee member, by default for three years from May 2567.
 * @returns The seat's id.
 */
export async function insertTestMember(
  {db}: Pick<Deps, 'db'>,
  committeeId: string,
  more: Partial<CommitteeMemberTable> = {},
): Promise<string> {
  const row: CommitteeMemberTable = {
    id: newId(),
    committeeId,
    capacity: 'member',
    positionId: null,
    office: null,
    officialId: null,
    name: 'นางสาวจันทร์ ดีงาม',
    post: null,
    ministry: null,
    fields: null,
    localExecutive: null,
    otherCommittees: null,
    replacesId: null,
    accountId: null,
    grantId: null,
    letter: null,
    fromDay: '2024-05-01',
    toDay: '2027-04-30',
    endedOn: null,
    endedReason: null,
    ...recorded,
    version: 1,
    ...more,
  }
  await db.insertInto('committeeMember').values(row).execute()
  return row.id
}

/** Makes the last member of the only committee its member-secretary. */
export async function appointMemberSecretary({db}: Deps): Promise<void> {
  const {id} = await db
    .selectFrom('committeeMember')
    .select('id')
    .where('capacity', '!=', 'chair')
    .orderBy('id', 'desc')
    .executeTakeFirstOrThrow()
  await db.updateTable('committeeMember').set({capacity: 'member-secretary'}).where('id', '=', id).execute()
}
