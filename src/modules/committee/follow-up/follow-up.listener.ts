// Updates follow-up agenda items and task owners' permissions when a task or letter changes. As an event listener, it
// runs in the same transaction for every kind of change.
import type {Deps, RecordedEvent, Tx} from '#core'
import {invalidField} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {encryptRecordFiles} from '#services/files'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {resolutionTaskSubject} from '../assignment/assignment.ts'
import type {AgendaItemTable} from '../tables.ts'
import {syncAnswerEnclosures} from './answer-files.ts'
import {syncFollowUpItems} from './follow-up.actions.ts'
import {listAgendaItemsByIds, listOwningCommitteeIds, listTasksOfAgendaItems} from './follow-up.store.ts'
import {hasLowerSecrecyLevel, isFollowUpAgendaItem} from './follow-up.ts'

const meetingEventTypes =
  /^committee\.meeting\.(planned|changed|postponed|cancelled|ended|failed|reopened|record-corrected)$/
const resolutionEventTypes =
  /^committee\.resolution\.(task-\w+|progress-reported|carried-out|corrected|copy-corrected)$/
const projectEventTypes =
  /^committee\.oversight\.(advised|notified|letter-\w+|answered|answer-withdrawn|project-changed)$/
const originalEventTypes = /^documents\.original\.(recorded|corrected)$/
const itemEventTypes = /^committee\.agenda-item\.(changed|recused|recusal-found|carried-over)$/
const fileEventTypes = /^files\.file\.(attached|removed)$/
const taskEventTypes = /^committee\.resolution\.task-/

export const createFollowUpListener =
  ({keys}: Pick<Deps, 'keys'>) =>
  async (tx: Tx, events: readonly RecordedEvent[]): Promise<void> => {
    const {db} = tx
    const idsOf = (types: RegExp) => [...new Set(events.filter(({type}) => types.test(type)).map((it) => it.subjectId))]
    const changed = idsOf(itemEventTypes).length > 0 ? await listAgendaItemsByIds(db, idsOf(itemEventTypes)) : []
    const decided = changed.filter(({state}) => state === 'decided')
    const carried = changed.filter((item) => isFollowUpAgendaItem(item) && idsOf(/\.carried-over$/).includes(item.id))
    const committeeIds = new Set([
      ...[...decided, ...carried].map(({committeeId}) => committeeId),
      ...(await listOwningCommitteeIds(db, 'meeting', idsOf(meetingEventTypes))),
      ...(await listOwningCommitteeIds(db, 'resolution', idsOf(resolutionEventTypes))),
      ...(await listOwningCommitteeIds(db, 'oversightProject', [
        ...idsOf(projectEventTypes),
        ...idsOf(originalEventTypes),
      ])),
    ])
    for (const id of committeeIds) await syncFollowUpItems(tx, id)
    const withAnswers = new Set([
      ...committeeIds,
      ...changed.filter(isFollowUpAgendaItem).map(({committeeId}) => committeeId),
      // Include the committees whose resolutions had an attachment changed. Such a change means that someone corrected
      // the scan of a follow-up answer received on paper.
      ...(await listOwningCommitteeIds(db, 'resolution', idsOf(fileEventTypes))),
    ])
    for (const id of withAnswers) await syncAnswerEnclosures(tx, keys, id)
    const edited = changed.filter(({state}) => state === 'waiting')
    if (committeeIds.size === 0) for (const item of edited) await assertAsSecret(tx, item)
    const tasks =
      decided.length > 0
        ? await listTasksOfAgendaItems(
            db,
            decided.map(({id}) => id),
          )
        : []
    for (const {id, itemId, unitId} of tasks)
      if (decided.some((item) => item.id === itemId && item.secrecy !== 'open'))
        await encryptRecordFiles(tx, keys, {subject: resolutionTaskSubject, subjectId: id, unitId})
    // Clears the cached permissions, because they depend on who is responsible for each task and on which people the
    // task's agenda item concerns.
    if (tasks.length + carried.length + idsOf(taskEventTypes).length > 0) await invalidateAllAbilities(tx)
    await tx.flush()
  }

/**
 * Asserts that a follow-up item is at least as secret as the item that it follows up.
 * @throws Refusal invalid at `secrecy`
 */
async function assertAsSecret({db}: Tx, {sourceSubject, sourceId, secrecy}: AgendaItemTable): Promise<void> {
  const [origin] = sourceSubject === agendaItemSubject && sourceId ? await listAgendaItemsByIds(db, [sourceId]) : []
  if (origin && hasLowerSecrecyLevel(secrecy, origin.secrecy))
    throw invalidField('secrecy', 'matterArising.staysSecret')
}
