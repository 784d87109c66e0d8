import {type ActorAccessListLoader, type DefineAbilities, hasRole} from '#core'
import {listItemsHiddenFromTaskOwner} from '../ties.store.ts'
import {listOfficialTaskIds} from './assignment.store.ts'
import {assignmentHeadRoles, assignmentUnitRoles, oversightLetterSubject, resolutionTaskSubject} from './assignment.ts'

declare module '#core' {
  interface Permissions {
    /**
     * Reporting on a task requires `answer`. If the task comes from a secret agenda item, it also requires
     * `answerSecret`.
     */
    ResolutionTask: 'answer' | 'answerSecret'
    OversightLetter: 'answer'
  }
  interface ActorLinkedRecordIds {
    'committee.own-tasks': string[]
    'committee.closed-items': string[]
  }
}

const ownTasksKey = 'committee.own-tasks'
const closedItemsKey = 'committee.closed-items'

/**
 * Loads two lists of IDs into a user's permissions: the resolution tasks assigned to the user, and the agenda items
 * from which the user is excluded. The Today page can then skip its task query for the many officials who have no
 * tasks.
 */
export const loadAssignmentAccessLists: ActorAccessListLoader = async (db, actor, day) => {
  const own = actor.officialId === null ? [] : await listOfficialTaskIds(db, {officialId: actor.officialId, day})
  if (own.length === 0 && !hasRole(actor, ...assignmentUnitRoles)) return {}
  return {[ownTasksKey]: own.map(({id}) => id), [closedItemsKey]: await listItemsHiddenFromTaskOwner(db, actor, day)}
}

/**
 * Defines who may answer a committee's tasks and letters. Secret tasks and notices of neglect or corruption go to a
 * unit's head, not to its contact person.
 */
export const assignmentAbilities: DefineAbilities = ({allow, forbid, provinces, tied, units}) => {
  const headed = {ownerUnitId: {$in: units(...assignmentHeadRoles)}}
  const served = {ownerUnitId: {$in: units('auditee-contact')}}
  allow(['answer', 'answerSecret'], resolutionTaskSubject, {id: {$in: tied(ownTasksKey)}})
  allow(['answer', 'answerSecret'], resolutionTaskSubject, headed)
  allow('answer', resolutionTaskSubject, served)
  allow('read', 'Reading', {subject: resolutionTaskSubject, unitId: {$in: units('committee-secretary')}})
  allow('answer', oversightLetterSubject, {...headed, addressee: 'agency'})
  allow('answer', oversightLetterSubject, {...served, addressee: 'agency', visitId: null})
  allow('answer', oversightLetterSubject, {ownerUnitId: {$in: provinces('governor')}, addressee: 'governor'})
  if (tied(closedItemsKey).length > 0) forbid('answer', resolutionTaskSubject, {itemId: {$in: tied(closedItemsKey)}})
}
