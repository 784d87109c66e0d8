// The reply tables that a round's letters were printed or signed with. Agencies go on reporting while the letters wait
// for the signer.
import type {Reader} from '#core'
import {findPrintedContent, listDocumentEditions, loadLastEditionModel} from '#services/documents'
import type {Day} from '#thai'
import {followUpLetterKind} from './round.ts'

export type ReplyTable = {
  findingIds: string[]
  /** Disposal finds the copies that quote an engagement by this list. */
  engagementIds: string[]
  owed: number
  rows: object[]
}

/**
 * Finds the table of a letter's latest copy for signing, or else that of its withdrawn record. With `sentOn`, the copy
 * must have been printed by that date, and the record must have that date.
 */
export async function findPrintedReplyTable(db: Reader, id: string, sentOn?: Day): Promise<ReplyTable | undefined> {
  const printed = await findPrintedContent<ReplyTable>(
    db,
    {kind: followUpLetterKind, subjectId: id},
    sentOn ?? '9999-12-31',
  )
  if (printed) return printed
  const last = (await listDocumentEditions(db, followUpLetterKind, id)).at(-1)
  if (!last || (sentOn && last.issuedOn !== sentOn)) return undefined
  return (await loadLastEditionModel<{table: ReplyTable}>(db, followUpLetterKind, id))?.table
}
