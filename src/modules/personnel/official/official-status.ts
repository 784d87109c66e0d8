// Whether an official is at work, absent, or has left.
import {cleanText} from '#thai'

export const officialStatuses = [
  'ปฏิบัติราชการ',
  'ช่วยราชการ',
  'ลาศึกษาต่อ',
  'พักราชการ',
  'พ้นจากราชการ',
  'รับราชการที่อื่น',
  'ยังไม่ได้บรรจุ',
] as const
export type OfficialStatus = (typeof officialStatuses)[number]

/** The status 'at work', which is the default. */
export const atWorkStatus: OfficialStatus = 'ปฏิบัติราชการ'

export const secondedStatus: OfficialStatus = 'ช่วยราชการ'

export const studyLeaveStatus: OfficialStatus = 'ลาศึกษาต่อ'

/**
 * The value of a list's status filter that selects officials who have neither left the service nor moved out of the
 * province.
 */
export const inServiceStatusFilterValue = 'in-service'
/** The value of a list's status filter that selects all officials, including those who have left. */
export const allStatusesFilterValue = 'all'

/** The status of a suspended official, who keeps the position but does not work. */
export const suspendedStatus: OfficialStatus = 'พักราชการ'

/**
 * The status of an official who has left the service. The file is kept, but the official is no longer counted and does
 * not prevent a unit from being closed.
 */
export const leftServiceStatus: OfficialStatus = 'พ้นจากราชการ'

/**
 * The status of an official who serves outside the province, before moving in or after moving out. It is stored as
 * `leftServiceStatus` plus `isElsewhere`, so that one comparison finds current staff. Use `resolveOfficialStatus` to show a
 * status or count service.
 */
export const servingElsewhereStatus: OfficialStatus = 'รับราชการที่อื่น'

/**
 * The status of a newcomer whose first appointment has not taken effect. Like `servingElsewhereStatus`, it is stored as
 * `leftServiceStatus`, so the person is in no list of current staff and holds no position.
 */
export const notAppointedStatus: OfficialStatus = 'ยังไม่ได้บรรจุ'

/** The statuses that are stored as `leftServiceStatus`, by their value of `isElsewhere`. Null means really left. */
export const statusesStoredAsLeft: readonly OfficialStatus[] = [notAppointedStatus, servingElsewhereStatus]

export type StoredStatus = {status: string; isElsewhere?: number | null | undefined}

export const resolveOfficialStatus = ({status, isElsewhere}: StoredStatus): OfficialStatus =>
  (status === leftServiceStatus && statusesStoredAsLeft[isElsewhere ?? -1]) || (status as OfficialStatus)

export const isNotAppointed = (row: StoredStatus): boolean => resolveOfficialStatus(row) === notAppointedStatus

export const toStoredOfficialStatus = (status: OfficialStatus): {status: OfficialStatus; isElsewhere: number | null} =>
  statusesStoredAsLeft.includes(status)
    ? {status: leftServiceStatus, isElsewhere: statusesStoredAsLeft.indexOf(status)}
    : {status, isElsewhere: null}

export const departureStatuses = [servingElsewhereStatus, leftServiceStatus] as const

/** Whether a status means that the official has left the service, serves elsewhere or is not appointed yet. */
export const isDepartedStatus = (status: string | null | undefined): boolean =>
  status === leftServiceStatus || statusesStoredAsLeft.some((each) => each === status)

export const offDutyStatuses: readonly string[] = [leftServiceStatus, ...statusesStoredAsLeft, suspendedStatus]

/**
 * Informal Thai terms for each status. A departure followed by a date is not matched, because that date may be in the
 * future.
 */
const informalStatusPatterns: readonly [RegExp, OfficialStatus][] = [
  [
    /^(?:(?:ปฏิบัติ(?:งาน|ราชการ|หน้าที่)|รับราชการ|ทำงาน)(?:ปกติ|อยู่)?|ปกติ|ลา(?:คลอด(?:บุตร)?|ป่วย|กิจ|พักผ่อน|อุปสมบท|บวช))$/,
    atWorkStatus,
  ],
  [/^(?:ไป|มา)?ช่วยราชการ/, 'ช่วยราชการ'],
  [/^(?:ลา(?:ไป)?ศึกษา(?:ต่อ)?|ศึกษาต่อ|ลาเรียน)$/, 'ลาศึกษาต่อ'],
  [/^(?:ลาออก|เกษียณ(?:อายุ(?:ราชการ)?)?|เสียชีวิต|ถึงแก่กรรม|(?:ไล่|ปลด|ให้)ออก|พ้นราชการ)(?:แล้ว)?$/, leftServiceStatus],
  // Plain ย้าย or ย้ายไป ('moved') is not matched, because the move may be within the province.
  [
    /^(?:(?:ให้)?โอน(?:\/?ย้าย)?(?:ออก|ไป[^\d๐-๙]*)?|ย้าย(?:ออก(?:นอกจังหวัด)?|(?:ไป)?(?:ต่างจังหวัด|จังหวัดอื่น)))(?:แล้ว)?$/,
    servingElsewhereStatus,
  ],
]

/** Reads a status by its name or an everyday word; null for an unknown one. An empty text means at work. */
export function readOfficialStatus(text: string): OfficialStatus | null {
  const word = cleanText(text).replace(/\s/g, '')
  if (word === '') return atWorkStatus
  return (
    officialStatuses.find((status) => status === word) ??
    informalStatusPatterns.find(([labels]) => labels.test(word))?.[1] ??
    null
  )
}
