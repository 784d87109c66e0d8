// Meeting minutes (รายงานการประชุม). They are generated from the meeting's records, sent to the members, and confirmed
// at a later meeting.
import {formatDay} from '#thai'
import {meetingPath} from '../meeting/meeting.ts'
import type {MeetingTable, MinutesTable} from '../tables.ts'

export const minutesSubject = 'Minutes'
export const minutesPath = (meetingId: string): string => `${meetingPath(meetingId)}/minutes`
export const minutesCompletionPath = (meetingId: string): string => `${minutesPath(meetingId)}/completion`

export const minutesTones = {
  draft: 'neutral',
  sent: 'attention',
  confirmed: 'good',
} as const satisfies Record<MinutesTable['state'], string>

/** The remark of a member who looked the minutes over and has no corrections. */
export const noCorrectionsRemark = 'ไม่มีข้อแก้ไข'

/**
 * Says which meeting asked for corrections. The resolution is not quoted, because not every reader of the minutes may
 * read it.
 */
export const describeAdoptedCorrections = ({number, year, heldOn}: Pick<MeetingTable, 'number' | 'year' | 'heldOn'>) =>
  `แก้ไขตามมติที่ประชุม ครั้งที่ ${number}/${year} เมื่อวันที่ ${formatDay(heldOn, 'th', 'long')}`

/** Completes a resolution that confirms minutes, if corrections were requested but its text does not say so. */
export const mentionCorrections = <Text extends string | null>(text: Text, corrected: boolean | null) =>
  corrected && text && !/แก้/.test(text) ? `${text} โดยมีการแก้ไข` : text

/** Pairs of a non-standard term and the term that the Regulation on Correspondence uses instead (SB-02). */
const termReplacements: readonly [RegExp, string][] = [
  [/บันทึกการประชุม/g, 'รายงานการประชุม'],
  [/เปิดประชุมเวลา/g, 'เริ่มประชุมเวลา'],
  [/ปิดประชุมเวลา/g, 'เลิกประชุมเวลา'],
  [/ผู้เข้าประชุม/g, 'ผู้มาประชุม'],
  [/ผู้ขาดประชุม/g, 'ผู้ไม่มาประชุม'],
  [/(?<!ระเบียบ)วาระการประชุม/g, 'ระเบียบวาระการประชุม'],
]

/** Finds terms that the Regulation on Correspondence does not use. Each is returned once, with its replacement. */
export function findNonStandardTerms(texts: readonly (string | null)[]): {said: string; better: string}[] {
  const all = texts.join('\n')
  return termReplacements.flatMap(([wrong, better]) => {
    const [text] = all.match(wrong) ?? []
    return text ? [{said: text, better}] : []
  })
}
