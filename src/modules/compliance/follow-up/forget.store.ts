// What becomes of follow-ups when their record is destroyed, merged or voided.
import {inBatches, type Recorded, type Tx} from '#core'
import {idsOf} from '#lib'
import {withdrawRequest} from '#services/approvals'
import {wipe} from '#services/disposal'
import {exceptionsOf, followUpOf, followUpsOfRecords} from './follow-up.store.ts'
import {exceptionSubject, exceptions, followUpSubject, followUps, isUnderWay} from './follow-up.ts'

/**
 * Deletes the follow-ups of destroyed records, with their documents, files, event payloads and links to findings. Pass
 * `subject` to delete only that subject's follow-ups, because different duties of one period share an ID.
 */
export async function forgetFollowUps(tx: Tx, recordIds: string[], subject?: string): Promise<void> {
  const {db} = tx
  const links = subject ? db.deleteFrom('resultFinding').where('subject', '=', subject) : db.deleteFrom('resultFinding')
  await inBatches(recordIds, (some) => links.where('subjectId', 'in', some).execute())
  const found = (await followUpsOfRecords(db, recordIds)).filter((each) => !subject || each.subject === subject)
  await inBatches(idsOf(found), async (ids) => {
    await wipe(tx, {[followUpSubject]: ids, [exceptionSubject]: idsOf(await exceptionsOf(db, ids))})
    await db.deleteFrom('resultException').where('followUpId', 'in', ids).execute()
    await db.deleteFrom('resultFollowUp').where('id', 'in', ids).execute()
  })
}

/**
 * Moves follow-ups from a merged personnel file to the surviving file, unless that file has its own for the rule. A
 * follow-up that cannot move has its pending exception requests withdrawn.
 */
export async function followFormerFiles(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const {db} = tx
  const ids = events.map(({subjectId}) => subjectId)
  for (const {id, officialId} of await db.selectFrom('formerFile').selectAll().where('id', 'in', ids).execute()) {
    if (officialId)
      await db.updateTable('resultFinding').set({subjectId: officialId}).where('subjectId', '=', id).execute()
    for (const followUp of await followUpsOfRecords(db, [id])) {
      if (officialId && !(await followUpOf(db, {...followUp, subjectId: officialId}))) {
        const past = db.selectFrom('ruleResultPast').select('id').orderBy('id', 'desc').limit(1)
        const assignedAfter = (await past.executeTakeFirst())?.id ?? null
        await followUps.change(tx, followUp, {subjectId: officialId, assignedAfter}, 'moved')
        continue
      }
      for (const exception of (await exceptionsOf(db, [followUp.id])).filter(isUnderWay)) {
        await withdrawRequest(tx, exceptionSubject, exception.id)
        await exceptions.change(tx, exception, {state: 'withdrawn'}, 'withdrawn')
      }
    }
  }
  await tx.flush()
}
