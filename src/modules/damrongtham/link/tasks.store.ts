// Lists the referrals that await action, for tasks, cards and the briefing.
import {type Ability, cached, type Reader, visible} from '#core'
import {referralListColumns} from './link.store.ts'
import {activeReferralStates, referralSubject} from './link.ts'

/** Lists the whole office's active referrals, earliest due date first, with the columns that permissions test. */
export const listActiveReferrals = cached((db) =>
  db
    .selectFrom('link')
    .select([...referralListColumns, 'unitId', 'agencyId', 'matterId', 'hidden'])
    .where('state', 'in', activeReferralStates)
    .orderBy('dueOn')
    .orderBy('id')
    .execute(),
)

export type ActiveReferral = Awaited<ReturnType<typeof listActiveReferrals>>[number]

export async function hasReadableReferral(db: Reader, ability: Ability): Promise<boolean> {
  const readable = db
    .selectFrom('link')
    .select('id')
    .where(visible(ability, 'open', referralSubject, 'link'))
  return (await readable.limit(1).executeTakeFirst()) !== undefined
}
