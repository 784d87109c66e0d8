// Notes that an assessor writes for himself while he assesses.
import {z} from 'zod'
import {optionalText, requiredText} from '#web/fields'
import {assessmentPath} from '../assessment/assessment.ts'

export const noteSubject = 'AssessorNote'
export const notesPath = (assessmentId: string): string => `${assessmentPath(assessmentId)}/notes`

export const noteInput = z.object({
  about: optionalText(255),
  words: requiredText(20_000),
  version: z.coerce.number().int().catch(0),
})
export type NoteInput = z.output<typeof noteInput>
