// Whether an official is at work, absent, or has left.
import {cleanText} from '#thai'

export const officialStatuses = ['ปฏิบัติราชการ', 'ช่วยราชการ', 'ลาศึกษาต่อ', 'พักราชการ', 'พ้นจากราชการ'] as const
export type OfficialStatus = (typeof officialStatuses)[number]

/** The status of everybody for whom none is given. */
export const atWork: OfficialStatus = 'ปฏิบัติราชการ'

/** He keeps his post, but does not work. */
export const suspended: OfficialStatus = 'พักราชการ'

/** Out of service. The file is kept, but the official is no longer counted and does not prevent a unit from being closed. */
export const leftService: OfficialStatus = 'พ้นจากราชการ'

export const withoutDuty: readonly string[] = [leftService, suspended]

/** Words with a day after them are not among these: that day may be still to come. */
const everyday: readonly [RegExp, OfficialStatus][] = [
  [
    /^(?:(?:ปฏิบัติ(?:งาน|ราชการ|หน้าที่)|รับราชการ|ทำงาน)(?:ปกติ|อยู่)?|ปกติ|ลา(?:คลอด(?:บุตร)?|ป่วย|กิจ|พักผ่อน|อุปสมบท|บวช))$/,
    atWork,
  ],
  [/^(?:ไป|มา)?ช่วยราชการ/, 'ช่วยราชการ'],
  [/^(?:ลา(?:ไป)?ศึกษา(?:ต่อ)?|ศึกษาต่อ|ลาเรียน)$/, 'ลาศึกษาต่อ'],
  [
    /^(?:ลาออก|เกษียณ(?:อายุ(?:ราชการ)?)?|โอน(?:ออก|ไป)?|เสียชีวิต|ถึงแก่กรรม|(?:ไล่|ปลด|ให้)ออก|พ้นราชการ)(?:แล้ว)?$/,
    leftService,
  ],
]

/** Reads a status by its name or an everyday word; null for an unknown one. An empty text means at work. */
export function readOfficialStatus(text: string): OfficialStatus | null {
  const word = cleanText(text).replace(/\s/g, '')
  if (word === '') return atWork
  return (
    officialStatuses.find((status) => status === word) ?? everyday.find(([labels]) => labels.test(word))?.[1] ?? null
  )
}
