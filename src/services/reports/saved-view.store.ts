import {type Ability, type Reader, visible} from '#core'

/** Lists the reader's own and shared views. Those of closed accounts are left out, because nobody could change them. */
export const listSavedViews = (db: Reader, ability: Ability) =>
  db
    .selectFrom('savedList')
    .innerJoin('account', 'account.id', 'savedList.accountId')
    .selectAll('savedList')
    .select('account.name as ownerName')
    .where(visible(ability, 'read', 'SavedList', 'savedList'))
    .where('account.closedAt', 'is', null)
    .orderBy('savedList.name')
    .execute()
