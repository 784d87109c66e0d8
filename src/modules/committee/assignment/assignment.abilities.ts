import {type DefineAbilities, hasRole, type TiesOf} from '#core'
import {itemsClosedTo} from '../ties.store.ts'
import {tasksOfOfficial} from './assignment.store.ts'
import {headRoles, letterSubject, taskSubject, unitRoles} from './assignment.ts'

declare module '#core' {
  interface Permissions {
    /** `answerSecret` is needed as well if the task comes from a secret item. */
    ResolutionTask: 'answer' | 'answerSecret'
    OversightLetter: 'answer'
  }
  interface TieLists {
    'committee.own-tasks': string[]
    'committee.closed-items': string[]
  }
}

const ownTasks = 'committee.own-tasks'
const closedItems = 'committee.closed-items'

/**
 * Loads the IDs of a user's own resolution tasks, and of the items closed to them, into their permissions. The Today
 * page then needs no query for the many officials without tasks.
 */
export const assignmentTies: TiesOf = async (db, actor, day) => {
  const own = actor.officialId === null ? [] : await tasksOfOfficial(db, {officialId: actor.officialId, day})
  if (own.length === 0 && !hasRole(actor, ...unitRoles)) return {}
  return {[ownTasks]: own.map(({id}) => id), [closedItems]: await itemsClosedTo(db, actor)}
}

/**
 * Defines who may answer a committee's tasks and letters. Secret tasks and notices of neglect or corruption go to a
 * unit's head, not to its contact person.
 */
export const assignmentAbilities: DefineAbilities = ({allow, forbid, provinces, tied, units}) => {
  const headed = {ownerUnitId: {$in: units(...headRoles)}}
  const served = {ownerUnitId: {$in: units('auditee-contact')}}
  allow(['answer', 'answerSecret'], taskSubject, {id: {$in: tied(ownTasks)}})
  allow(['answer', 'answerSecret'], taskSubject, headed)
  allow('answer', taskSubject, served)
  allow('read', 'Reading', {subject: taskSubject, unitId: {$in: units('committee-secretary')}})
  allow('answer', letterSubject, {...headed, addressee: 'agency'})
  allow('answer', letterSubject, {...served, addressee: 'agency', visitId: null})
  allow('answer', letterSubject, {ownerUnitId: {$in: provinces('governor')}, addressee: 'governor'})
  if (tied(closedItems).length > 0) forbid('answer', taskSubject, {itemId: {$in: tied(closedItems)}})
}
