// Updates follow-up agenda items and task owners' permissions when a task or letter changes. As an event listener, it
// runs in the same transaction for every kind of change.
import type {Deps, Recorded, Tx} from '#core'
import {invalidField} from '#lib'
import {renewAbilities} from '#services/accounts'
import {sealFiles} from '#services/files'
import {itemSubject} from '../agenda/agenda-item.ts'
import {taskSubject} from '../assignment/assignment.ts'
import type {AgendaItemTable} from '../tables.ts'
import {encloseAnswers} from './answer-files.ts'
import {followUp} from './follow-up.actions.ts'
import {committeesOf, itemsWithIds, tasksOfItems} from './follow-up.store.ts'
import {isFollowUp, isLessSecret} from './follow-up.ts'

const ofMeeting = /^committee\.meeting\.(planned|changed|postponed|cancelled|ended|failed|reopened|record-corrected)$/
const ofResolution = /^committee\.resolution\.(task-\w+|progress-reported|carried-out|corrected|copy-corrected)$/
const ofProject = /^committee\.oversight\.(advised|notified|letter-\w+|answered|answer-withdrawn|project-changed)$/
const ofOriginal = /^documents\.original\.(recorded|corrected)$/
const ofItem = /^committee\.agenda-item\.(changed|recused|recusal-found|carried-over)$/
const ofFile = /^files\.file\.(attached|removed)$/
const ofOwner = /^committee\.resolution\.task-/

export const followUpChanges =
  ({keys}: Pick<Deps, 'keys'>) =>
  async (tx: Tx, events: readonly Recorded[]): Promise<void> => {
    const {db} = tx
    const idsOf = (types: RegExp) => [...new Set(events.filter(({type}) => types.test(type)).map((it) => it.subjectId))]
    const changed = idsOf(ofItem).length > 0 ? await itemsWithIds(db, idsOf(ofItem)) : []
    const decided = changed.filter(({state}) => state === 'decided')
    const carried = changed.filter((item) => isFollowUp(item) && idsOf(/\.carried-over$/).includes(item.id))
    const committeeIds = new Set([
      ...[...decided, ...carried].map(({committeeId}) => committeeId),
      ...(await committeesOf(db, 'meeting', idsOf(ofMeeting))),
      ...(await committeesOf(db, 'resolution', idsOf(ofResolution))),
      ...(await committeesOf(db, 'oversightProject', [...idsOf(ofProject), ...idsOf(ofOriginal)])),
    ])
    for (const id of committeeIds) await followUp(tx, id)
    const withAnswers = new Set([
      ...committeeIds,
      ...changed.filter(isFollowUp).map(({committeeId}) => committeeId),
      // A file event on a resolution means that the scan of an answer on paper was corrected.
      ...(await committeesOf(db, 'resolution', idsOf(ofFile))),
    ])
    for (const id of withAnswers) await encloseAnswers(tx, keys, id)
    const edited = changed.filter(({state}) => state === 'waiting')
    if (committeeIds.size === 0) for (const item of edited) await assertAsSecret(tx, item)
    const tasks =
      decided.length > 0
        ? await tasksOfItems(
            db,
            decided.map(({id}) => id),
          )
        : []
    for (const {id, itemId, unitId} of tasks)
      if (decided.some((item) => item.id === itemId && item.secrecy !== 'open'))
        await sealFiles(tx, keys, {subject: taskSubject, subjectId: id, unitId})
    // Cached permissions depend on who owns a task and on whom its item concerns.
    if (tasks.length + carried.length + idsOf(ofOwner).length > 0) await renewAbilities(tx)
    await tx.flush()
  }

/**
 * Asserts that a follow-up item is at least as secret as the item that it follows up.
 * @throws Refusal invalid at `secrecy`
 */
async function assertAsSecret({db}: Tx, {sourceSubject, sourceId, secrecy}: AgendaItemTable): Promise<void> {
  const [origin] = sourceSubject === itemSubject && sourceId ? await itemsWithIds(db, [sourceId]) : []
  if (origin && isLessSecret(secrecy, origin.secrecy)) throw invalidField('secrecy', 'matterArising.staysSecret')
}
