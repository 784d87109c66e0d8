// What becomes of follow-ups when their record is destroyed, merged or voided.
import {inBatches, type RecordedEvent, type Tx} from '#core'
import {pluckIds} from '#lib'
import {withdrawRequest} from '#services/approvals'
import {wipeDataAttachedToRecords} from '#services/disposal'
import {
  findNewestPastResultId,
  findResultFollowUp,
  followUpsOfRecords,
  listFollowUpExceptions,
} from './follow-up.store.ts'
import {exceptionSubject, followUpSubject, isExceptionPending, resultExceptions, resultFollowUps} from './follow-up.ts'

/**
 * Deletes the compliance follow-ups of destroyed records, with their documents, files, audit trail details and
 * references to audit findings. Different recurring duties use the same record ID for the same period, so pass
 * `subject` to delete the follow-ups of one duty only.
 */
export async function deleteResultFollowUps(tx: Tx, recordIds: string[], subject?: string): Promise<void> {
  const {db} = tx
  const links = subject ? db.deleteFrom('resultFinding').where('subject', '=', subject) : db.deleteFrom('resultFinding')
  await inBatches(recordIds, (some) => links.where('subjectId', 'in', some).execute())
  const found = (await followUpsOfRecords(db, recordIds)).filter((each) => !subject || each.subject === subject)
  await inBatches(pluckIds(found), async (ids) => {
    await wipeDataAttachedToRecords(tx, {
      [followUpSubject]: ids,
      [exceptionSubject]: pluckIds(await listFollowUpExceptions(db, ids)),
    })
    await db.deleteFrom('resultException').where('followUpId', 'in', ids).execute()
    await db.deleteFrom('resultFollowUp').where('id', 'in', ids).execute()
  })
}

/**
 * After two personnel files are merged, moves the removed file's compliance follow-ups to the file that is kept. If
 * that file already has a follow-up for the same rule, the other one is not moved. Its pending exception requests are
 * withdrawn instead.
 */
export async function moveFollowUpsAfterMerge(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const {db} = tx
  const ids = events.map(({subjectId}) => subjectId)
  for (const {id, officialId} of await db.selectFrom('formerFile').selectAll().where('id', 'in', ids).execute()) {
    if (officialId)
      await db.updateTable('resultFinding').set({subjectId: officialId}).where('subjectId', '=', id).execute()
    for (const followUp of await followUpsOfRecords(db, [id])) {
      if (officialId && !(await findResultFollowUp(db, {...followUp, subjectId: officialId}))) {
        const assignedAfter = await findNewestPastResultId(db)
        await resultFollowUps.change(tx, followUp, {subjectId: officialId, assignedAfter}, 'moved')
        continue
      }
      for (const exception of (await listFollowUpExceptions(db, [followUp.id])).filter(isExceptionPending)) {
        await withdrawRequest(tx, exceptionSubject, exception.id)
        await resultExceptions.change(tx, exception, {state: 'withdrawn'}, 'withdrawn')
      }
    }
  }
  await tx.flush()
}
