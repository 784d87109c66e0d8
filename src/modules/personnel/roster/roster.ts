// A roster is a list of officials with the columns and filters that somebody has chosen. Statistics count the same rows.
import {type Ability, entity} from '#core'
import {resolveOfficialScope} from '../official/list/list.ts'

declare module '#core' {
  interface Permissions {
    SavedList: 'read' | 'edit'
  }
  interface Database {
    /** A user's saved choice of roster columns and filters. `query` holds them as a query string. */
    savedList: {id: string; accountId: string; name: string; query: string; recordedAt: string}
  }
}

/** The prefix of a roster's form and export. The rows themselves are shown by the staff list. */
export const rosterPath = '/personnel/lists'
export const rosterOptionsFormPath = `${rosterPath}/choice`
export const staffStatisticsPath = '/personnel/statistics'

export const rosterViewedEvent = 'personnel.roster.viewed'

/** Whether the reader may see the officials of any unit. Those who may read only their own file need no list. */
export const canListOfficials = (ability: Ability): boolean => resolveOfficialScope(ability, 'read').units?.length !== 0

export const savedRosterLists = entity('savedList', {
  subject: 'SavedList',
  event: 'personnel.savedList',
  name: 'name',
  own: ['recordedAt'],
  unlogged: ['accountId'],
  page: {
    label: 'savedList.one',
    messages: 'savedList',
    abilities({actor, allow}) {
      if (actor.accountId !== null) allow(['read', 'edit'], 'SavedList', {accountId: actor.accountId})
    },
  },
})
