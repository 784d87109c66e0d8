import type {Reader} from '#core'
import {selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'
import {selectCurrentAuditors} from '../../planning/auditor/auditor.store.ts'
import type {Signer} from '../programme/review-method.ts'

type Role = 'chief-auditor' | 'auditor'

/**
 * Lists the auditors that the personnel register posts to a unit. `signers` have an account with one of `roles` on
 * `day`, and `withoutAccount` holds the official ids of the rest.
 */
export async function listAuditUnitSigners(
  db: Reader,
  unitId: string,
  day: Day,
  roles: Role[] = ['chief-auditor', 'auditor'],
) {
  const rows = await selectCurrentAuditors(db)
    .leftJoin('account', (join) =>
      join
        .onRef('account.officialId', '=', 'official.id')
        .on('account.closedAt', 'is', null)
        .on('account.id', 'in', selectRoleHolders(db, roles, day)),
    )
    .select(['account.id as accountId', 'official.id as officialId'])
    .where('official.unitId', '=', unitId)
    .orderBy('account.id')
    .execute()
  return {
    signers: rows.flatMap(({accountId, officialId}): Signer[] => (accountId ? [{accountId, officialId}] : [])),
    withoutAccount: rows.flatMap(({accountId, officialId}) => (accountId ? [] : officialId)),
  }
}

/** The peer reviewers of an engagement on a day. */
export const listActivePeerReviewers = (db: Reader, engagementId: string, day: Day): Promise<{accountId: string}[]> =>
  db
    .selectFrom('engagementPeer')
    .innerJoin('account', 'account.id', 'engagementPeer.accountId')
    .select('engagementPeer.accountId')
    .distinct()
    .where('engagementPeer.engagementId', '=', engagementId)
    .where('engagementPeer.fromDay', '<=', day)
    .where((where) => where.or([where('engagementPeer.toDay', 'is', null), where('engagementPeer.toDay', '>=', day)]))
    .where('engagementPeer.reason', 'is', null)
    .where('account.closedAt', 'is', null)
    .orderBy('engagementPeer.accountId')
    .execute()

/**
 * Returns the ids of the officials who own the given accounts. One person may have had two accounts, so the rule
 * against reviewing one's own work must compare officials as well as accounts.
 */
export async function listLinkedOfficialIds(db: Reader, accountIds: readonly string[]): Promise<string[]> {
  if (accountIds.length === 0) return []
  const rows = await db.selectFrom('account').select('officialId').where('id', 'in', accountIds).execute()
  return rows.flatMap(({officialId}) => officialId ?? [])
}
