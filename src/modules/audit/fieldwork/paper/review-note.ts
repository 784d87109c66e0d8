// Review notes: a reviewer's remark and the preparer's answer.
import type {ReviewNoteTable} from '../engagement/tables.ts'

/** A note is cleared by whoever wrote it or by another reviewer. */
export const mayClear = ({notedBy}: ReviewNoteTable, reviewer: boolean, accountId: string | null): boolean =>
  reviewer || (notedBy !== null && notedBy === accountId)
