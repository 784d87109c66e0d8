// A roster is a list of officials with the columns and filters that somebody has chosen. Statistics count the same rows.
import type {Ability} from '#core'
import {resolveOfficialScope} from '../official/list/list.ts'

/** The prefix of a roster's form and export. The rows themselves are shown by the staff list. */
export const rosterPath = '/personnel/lists'
export const rosterOptionsFormPath = `${rosterPath}/choice`
export const staffStatisticsPath = '/personnel/statistics'

export const rosterViewedEvent = 'personnel.roster.viewed'

/** Whether the reader may see the officials of any unit. Those who may read only their own file need no list. */
export const canListOfficials = (ability: Ability): boolean => resolveOfficialScope(ability, 'read').units?.length !== 0
