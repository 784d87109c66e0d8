// รายงานการประชุม: minutes are drawn from the meeting's records, sent to the members and confirmed at a later meeting.
import {z} from 'zod'
import {optionalText, requiredText} from '#web/fields'
import {meetingPath} from '../meeting/meeting.ts'
import type {MinutesTable} from '../tables.ts'

export const minutesSubject = 'Minutes'
export const minutesPath = (meetingId: string): string => `${meetingPath(meetingId)}/minutes`

export const minutesTones = {
  draft: 'neutral',
  sent: 'attention',
  confirmed: 'good',
} as const satisfies Record<MinutesTable['state'], string>

const version = z.coerce.number().int().catch(0)

export const minutesForm = z.object({
  opening: optionalText(20_000),
  closing: optionalText(20_000),
  takenBy: requiredText(240),
  checkedBy: optionalText(240),
  version,
})
export type MinutesInput = z.output<typeof minutesForm>

export const discussionForm = z.object({discussion: optionalText(60_000), version})
export type DiscussionInput = z.output<typeof discussionForm>

export const commentForm = z.object({itemId: optionalText(26), text: requiredText(8000)})
export type CommentInput = z.output<typeof commentForm>

/** The remark of a member who looked the minutes over and has no corrections. */
export const nothingToCorrect = 'ไม่มีข้อแก้ไข'

export const answerForm = z.object({answer: requiredText(8000), version})
export type AnswerInput = z.output<typeof answerForm>

export const confirmationForm = z.object({meetingId: requiredText(26), corrections: optionalText(20_000), version})
export type ConfirmationInput = z.output<typeof confirmationForm>

/** Terms that the Regulation on Correspondence does not use, each with the one it does (SB-02). */
const wordings: readonly [RegExp, string][] = [
  [/บันทึกการประชุม/g, 'รายงานการประชุม'],
  [/เปิดประชุมเวลา/g, 'เริ่มประชุมเวลา'],
  [/ปิดประชุมเวลา/g, 'เลิกประชุมเวลา'],
  [/ผู้เข้าประชุม/g, 'ผู้มาประชุม'],
  [/ผู้ขาดประชุม/g, 'ผู้ไม่มาประชุม'],
  [/(?<!ระเบียบ)วาระการประชุม/g, 'ระเบียบวาระการประชุม'],
]

/** Finds such terms in these texts, each once. */
export function wordingsToMend(texts: readonly (string | null)[]): {said: string; better: string}[] {
  const all = texts.join('\n')
  return wordings.flatMap(([wrong, better]) => {
    const [text] = all.match(wrong) ?? []
    return text ? [{said: text, better}] : []
  })
}
