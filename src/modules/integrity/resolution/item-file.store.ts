import type {Ability, Reader} from '#core'
import {notBarredFromDocketCondition} from '../docket/access.store.ts'

/**
 * Finds the docket of a step, unless the user is excluded from it. The caller must already have checked that the user
 * has access.
 */
export const findDocketUnlessExcluded = (db: Reader, ability: Ability, stepId: string) =>
  db
    .selectFrom('docket')
    .innerJoin('docketStep', 'docketStep.docketId', 'docket.id')
    .selectAll('docket')
    .where('docketStep.id', '=', stepId)
    .where('docket.destroyedOn', 'is', null)
    .where(notBarredFromDocketCondition(ability))
    .executeTakeFirst()

/**
 * Returns each account's latest event after `since` that may mean a change of owner: use of a password setup link, or a
 * new link to an official or an identity provider.
 */
export async function listAccountOwnerChanges(db: Reader, accountIds: string[], since: string) {
  const rows = await db
    .selectFrom('event')
    .innerJoin('account', 'account.id', 'event.subjectId')
    .select(['event.id', 'account.id as accountId', 'account.name', 'account.accountName'])
    .where('event.subject', '=', 'Account')
    .where('event.subjectId', 'in', ['', ...accountIds])
    .where('event.type', 'in', [
      'identity.account.link-used',
      'identity.account.tied',
      'identity.account.sign-on-linked',
    ])
    .where('event.at', '>', since)
    .orderBy('event.id')
    .execute()
  return [...new Map(rows.map((row) => [row.accountId, {...row, id: String(row.id)}])).values()]
}
