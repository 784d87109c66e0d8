import {type Ability, type Reader, visible} from '#core'

/** Lists the reader's own views and those shared with him. Nobody could change a view of a closed account, so it is left out. */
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
