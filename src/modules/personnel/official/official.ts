// An official is anybody who serves in the provincial administration, of any kind of staff.
import {cleanText} from '#thai'

export const officialsPath = '/personnel/officials'
/** The path that redirects users to their own personnel file. */
export const ownPersonnelFilePath = `${officialsPath}/own`
/** The prefix of the downloads of the personnel workbook, which can be imported again. */
export const personnelWorkbookPath = `${officialsPath}/workbook`
/** The address of an official's file. */
export const officialPath = (id: string): string => `${officialsPath}/${id}`

/**
 * Formats a position level. The levels ต้น (primary) and สูง (higher) exist in two position types, so they are prefixed
 * with the type.
 */
export function formatPositionLevel(type: string | null, level: string | null): string | null {
  if (level === null) return type
  return level === 'ต้น' || level === 'สูง' ? `${type ?? ''}ระดับ${level}` : level
}

type Post = {positionTitle?: string | null; positionType?: string | null; positionLevel?: string | null}

/** Matches titles of heads and directors, which name an office rather than a line of work. */
const headTitlePattern = /^(หัวหน้า|ผู้อำนวยการ)/

/**
 * Formats a position's title and level as Thai offices write them, usually with no space between. For example,
 * เจ้าพนักงานธุรการ (clerical officer) at level ชำนาญงาน becomes `เจ้าพนักงานธุรการชำนาญงาน`.
 */
export function formatPositionName({positionTitle: title, positionType = null, positionLevel = null}: Post): string {
  const level = formatPositionLevel(positionType, positionLevel)
  if (!title || !level || (positionLevel !== null && title.endsWith(level))) return title || level || ''
  return level === positionLevel && !headTitlePattern.test(title) ? title + level : `${title} ${level}`
}

export const personnelTypes = ['ข้าราชการ', 'ลูกจ้างประจำ', 'พนักงานราชการ'] as const
export type PersonnelType = (typeof personnelTypes)[number]

/** The staff category 'civil servant', which is the default. The civil service rules apply only to this category. */
export const civilServant: PersonnelType = 'ข้าราชการ'

const aliases = new Map(
  Object.entries<PersonnelType>({
    ขรก: 'ข้าราชการ',
    พรก: 'พนักงานราชการ',
    พนงราชการ: 'พนักงานราชการ',
    ลจประจำ: 'ลูกจ้างประจำ',
    ลจป: 'ลูกจ้างประจำ',
    ข้าราชการพลเรือน: 'ข้าราชการ',
    ข้าราชการพลเรือนสามัญ: 'ข้าราชการ',
    พนักงานราชการทั่วไป: 'พนักงานราชการ',
  }),
)

/**
 * Parses a staff category, such as civil servant or government employee, from its Thai name or a common abbreviation.
 * Empty text means civil servant. Returns null for unknown text.
 */
export function readPersonnelType(text: string): PersonnelType | null {
  const word = cleanText(text).replace(/\s/g, '')
  if (word === '') return civilServant
  return personnelTypes.find((type) => type === word) ?? aliases.get(word.replaceAll('.', '')) ?? null
}

/** The subject for events of somebody looking at an official's file, kept apart from those that change it. */
export const officialFileViewSubject = 'OfficialFile'
