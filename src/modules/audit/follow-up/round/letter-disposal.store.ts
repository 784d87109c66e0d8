// A follow-up letter can quote the findings of several engagements. Its archived copy is destroyed with the last of them.

import type {Reader, Tx} from '#core'
import {readJson} from '#lib'
import {wipeDataAttachedToRecords} from '#services/disposal'
import {listDocumentEditions} from '#services/documents'
import {type FollowUpLetterTable, followUpLetterKind} from './round.ts'

/**
 * Destroys the archived copies and scans of the letters that quote this engagement, unless they also quote an engagement
 * that is not destroyed.
 */
export async function wipeFollowUpLetters(tx: Tx, engagementId: string): Promise<void> {
  const {db} = tx
  await db
    .updateTable('documentDraft')
    .set({printedContent: null})
    .where('kind', '=', followUpLetterKind)
    .where('printedContent', 'like', `%"${engagementId}"%`)
    .execute()
  const editions = db.selectFrom('issuedPaper').where('kind', '=', followUpLetterKind)
  const quoting = editions.select('subjectId').where('model', 'like', `%"${engagementId}"%`)
  const rows = await editions.select(['subjectId', 'model']).where('subjectId', 'in', quoting).execute()
  const ids: string[] = []
  for (const [id, own] of Map.groupBy(rows, ({subjectId}) => subjectId)) {
    const quoted = own.flatMap(({model}) => readJson<{table: {engagementIds: string[]}}>(model).table.engagementIds)
    const remainingEngagements = await db
      .selectFrom('engagement')
      .select('id')
      .where('id', 'in', quoted)
      .where('id', '<>', engagementId)
      .where('destroyedOn', 'is', null)
      .execute()
    if (remainingEngagements.length === 0) ids.push(id)
  }
  await wipeDataAttachedToRecords(tx, {FollowUpLetter: ids})
}

export const isLetterDestroyed = async (db: Reader, {id, sentOn}: FollowUpLetterTable): Promise<boolean> =>
  sentOn !== null && (await listDocumentEditions(db, followUpLetterKind, id)).length === 0
