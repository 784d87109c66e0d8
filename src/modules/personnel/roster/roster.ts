// A roster is the staff list with the values of the personnel files, such as age and salary.
import type {Ability} from '#core'
import {resolveOfficialScope} from '../official/list/list.ts'

export const rosterViewedEvent = 'personnel.roster.viewed'

/** Whether the reader may see the officials of any unit. Those who may read only their own file need no list. */
export const canListOfficials = (ability: Ability): boolean => resolveOfficialScope(ability, 'read').units?.length !== 0
