// Review notes: a reviewer's remark and the preparer's answer.
import {z} from 'zod'
import {requiredText} from '#web/fields'
import type {ReviewNoteTable} from '../engagement/tables.ts'

const version = z.coerce.number().int().catch(0)

export const newNote = z.object({note: requiredText(4000)})
export const noteAnswer = z.object({answer: requiredText(4000), version})
export const noteCleared = z.object({version})

/** A note is cleared by whoever wrote it or by another reviewer. */
export const mayClear = ({notedBy}: ReviewNoteTable, reviewer: boolean, accountId: string | null): boolean =>
  reviewer || (notedBy !== null && notedBy === accountId)
