// After a restore, an administrator reviews the accounts and tokens, because later changes to them are lost.
import {findLastRestoreId, loadRecordEvents, type Reader, type Tx} from '#core'
import {conflict} from '#lib'
import type {TaskLoader} from '#services/tasks'
import {backupSubject} from './backup.store.ts'

export const restoreReviewPath = '/health/restore'

const reviewedEventType = 'backup.restore.reviewed'

/** Finds the latest restore, unless it has been reviewed. A module's own review has its own `eventType`. */
export async function findUnreviewedRestore(
  db: Reader,
  eventType = reviewedEventType,
): Promise<{id: string; backedUpAt: string} | null> {
  const id = await findLastRestoreId(db)
  if (!id) return null
  const events = await loadRecordEvents(db, backupSubject, id)
  const restore = events.find((event) => event.id === id)
  if (!restore || events.some(({type}) => type === eventType)) return null
  return {id, backedUpAt: String(restore.payload?.after?.backedUpAt ?? restore.at)}
}

/** @throws Refusal conflict if no restore awaits its review */
async function requireUnreviewedRestore(db: Reader, eventType: string) {
  const restore = await findUnreviewedRestore(db, eventType)
  if (!restore) throw conflict('backup.problem.nothingToReview')
  return restore
}

/** Records a review of the latest restore. The caller checks the permission. */
export async function recordRestoreReview(tx: Tx, eventType: string): Promise<void> {
  const {id} = await requireUnreviewedRestore(tx.db, eventType)
  tx.record({type: eventType, subject: backupSubject, subjectId: id, unitId: null})
}

export function markRestoreReviewed(tx: Tx): Promise<void> {
  tx.require('make', backupSubject, {})
  return recordRestoreReview(tx, reviewedEventType)
}

export const restoreReviewTasks: TaskLoader = async ({db}) => {
  const restore = await findUnreviewedRestore(db)
  if (!restore) return []
  const about = {key: 'backup.restoredAsOf', values: {madeAt: restore.backedUpAt}}
  return [{label: {key: 'backup.form.review.title'}, about, href: restoreReviewPath, kind: 'request'}]
}
