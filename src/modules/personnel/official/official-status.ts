// Whether an official is at work, absent, or has left.
import {cleanText} from '#thai'

export const officialStatuses = [
  'ปฏิบัติราชการ',
  'ช่วยราชการ',
  'ลาศึกษาต่อ',
  'พักราชการ',
  'พ้นจากราชการ',
  'รับราชการที่อื่น',
] as const
export type OfficialStatus = (typeof officialStatuses)[number]

/** The status of everybody for whom none is given. */
export const atWork: OfficialStatus = 'ปฏิบัติราชการ'

export const onStudyLeave: OfficialStatus = 'ลาศึกษาต่อ'

/** As a filter of lists: everybody who has neither left the service nor moved away. */
export const inService = 'in-service'
/** As a filter of lists: everybody, also those who have left. */
export const anyStatus = 'all'

/** He keeps his post, but does not work. */
export const suspended: OfficialStatus = 'พักราชการ'

/** No longer here. The file is kept, but the official is no longer counted and does not prevent a unit from being closed. */
export const leftService: OfficialStatus = 'พ้นจากราชการ'

/**
 * Before a move in or after a move out. Rows store it as `leftService` with `isElsewhere`, so that one comparison tells
 * who is here. Whatever shows a status or counts service reads the row with `statusOf`.
 */
export const servesElsewhere: OfficialStatus = 'รับราชการที่อื่น'

export type StoredStatus = {status: string; isElsewhere?: number | null | undefined}

export const statusOf = ({status, isElsewhere}: StoredStatus): OfficialStatus =>
  status === leftService && isElsewhere === 1 ? servesElsewhere : (status as OfficialStatus)

export const storedStatus = (status: OfficialStatus): {status: OfficialStatus; isElsewhere: number | null} =>
  status === servesElsewhere ? {status: leftService, isElsewhere: 1} : {status, isElsewhere: null}

export const exits = [servesElsewhere, leftService] as const

/** For a status as lists, forms and workbooks name it. */
export const isGone = (status: string | null | undefined): boolean =>
  status === leftService || status === servesElsewhere

export const withoutDuty: readonly string[] = [leftService, servesElsewhere, suspended]

/** Words with a day after them are not among these: that day may be still to come. */
const everyday: readonly [RegExp, OfficialStatus][] = [
  [
    /^(?:(?:ปฏิบัติ(?:งาน|ราชการ|หน้าที่)|รับราชการ|ทำงาน)(?:ปกติ|อยู่)?|ปกติ|ลา(?:คลอด(?:บุตร)?|ป่วย|กิจ|พักผ่อน|อุปสมบท|บวช))$/,
    atWork,
  ],
  [/^(?:ไป|มา)?ช่วยราชการ/, 'ช่วยราชการ'],
  [/^(?:ลา(?:ไป)?ศึกษา(?:ต่อ)?|ศึกษาต่อ|ลาเรียน)$/, 'ลาศึกษาต่อ'],
  [/^(?:ลาออก|เกษียณ(?:อายุ(?:ราชการ)?)?|เสียชีวิต|ถึงแก่กรรม|(?:ไล่|ปลด|ให้)ออก|พ้นราชการ)(?:แล้ว)?$/, leftService],
  // a bare ย้าย or ย้ายไป may be within the province
  [
    /^(?:(?:ให้)?โอน(?:\/?ย้าย)?(?:ออก|ไป[^\d๐-๙]*)?|ย้าย(?:ออก(?:นอกจังหวัด)?|(?:ไป)?(?:ต่างจังหวัด|จังหวัดอื่น)))(?:แล้ว)?$/,
    servesElsewhere,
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
