// The team of an engagement, and its reviewers from outside.
import {type Reader, withEvents} from '#core'
import type {Day} from '#thai'
import type {EngagementMemberTable, EngagementPeerReviewerTable} from '../engagement/tables.ts'

export const engagementMembers = withEvents('engagementMember', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  as: {role: 'teamRole', affirmedOn: 'day'},
  // The event records the auditor's name instead of the id, and has its own field for the reason.
  unlogged: ['officialId', 'reason'],
})

export const engagementPeerReviewers = withEvents('engagementPeer', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  as: {name: 'peer'},
  known: ['name'],
  // These columns are left out of the changes logged in the audit trail. The event already identifies the peer by name,
  // and has its own field for the reason.
  unlogged: ['accountId', 'reason'],
})

/** Whether an official is on the team on a day. */
export async function isTeamMember(
  db: Reader,
  engagementId: string,
  officialId: string | null,
  day: Day,
): Promise<boolean> {
  if (officialId === null) return false
  const membership = await db
    .selectFrom('engagementMember')
    .select('id')
    .where('engagementId', '=', engagementId)
    .where('officialId', '=', officialId)
    .where('fromDay', '<=', day)
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', day)]))
    .executeTakeFirst()
  return membership !== undefined
}

export const listTeamMemberships = (db: Reader, engagementId: string): Promise<EngagementMemberTable[]> =>
  db.selectFrom('engagementMember').selectAll().where('engagementId', '=', engagementId).orderBy('id').execute()

export const listEngagementPeerReviewers = (db: Reader, engagementId: string): Promise<EngagementPeerReviewerTable[]> =>
  db.selectFrom('engagementPeer').selectAll().where('engagementId', '=', engagementId).orderBy('id').execute()

/** Loads an account's name, its linked official and that official's unit. The ids are null if no official is linked. */
export const loadAccountWithOfficial = (db: Reader, accountId: string) =>
  db
    .selectFrom('account')
    .leftJoin('official', 'official.id', 'account.officialId')
    .select(['account.name', 'account.officialId', 'official.unitId'])
    .where('account.id', '=', accountId)
    .executeTakeFirst()

/** Maps each account that prepared working papers in an engagement to its official's id. */
export async function mapPreparersToOfficials(db: Reader, engagementId: string): Promise<Map<string, string | null>> {
  const rows = await db
    .selectFrom('account')
    .select(['id', 'officialId'])
    .where('id', 'in', (query) =>
      query.selectFrom('workingPaper').select('preparerId').where('engagementId', '=', engagementId),
    )
    .execute()
  return new Map(rows.map(({id, officialId}) => [id, officialId]))
}

export async function hasSignedOff(db: Reader, engagementId: string, accountId: string): Promise<boolean> {
  const signed = db.selectFrom('signOff').select('id').where('engagementId', '=', engagementId)
  return (await signed.where('accountId', '=', accountId).executeTakeFirst()) !== undefined
}
