// Decides whether two postings refer to the same numbered position.
import {
  buildNormalisedSearchText,
  formatWithCommas,
  normaliseIdentifierNumber,
  thaiDigits,
  toIdentifierComparisonKey,
} from '#thai'
import {positionLevels} from './position-level.ts'

/**
 * The values from a personnel file by which a position is looked up in the register. `unitId` is the unit where the
 * official works. A null `positionTitle` matches any title.
 */
export type PositionReference = {
  personnelType: string
  positionNumber: string | null
  positionTitle: string | null
  unitId: string
  status?: string
  /**
   * The id of the official's current position. When a position number is looked up, this position is treated as
   * belonging to the official's department, whichever unit they work in.
   */
  positionId?: string | null
}

type Numbered = Pick<PositionReference, 'personnelType' | 'positionNumber'>

/** Builds a key from the staff category and position number, because each category has its own numbering. */
export const categoryAndPositionNumberKey = ({personnelType, positionNumber}: Numbered): string =>
  `${personnelType} ${toIdentifierComparisonKey(positionNumber ?? '')}`

const levelAtEnd = new RegExp(`(ระดับ)?(${positionLevels.join('|')})$`)
const bareTitle = (title: string) => buildNormalisedSearchText(title).replace(levelAtEnd, '')

/** Whether two position titles match, ignoring an appended level. A null title matches anything. */
export const positionTitlesMatch = (one: string | null, other: string | null): boolean =>
  one === other || one === null || other === null || bareTitle(one) === bareTitle(other)

/**
 * Whether an official keeps their position after a change. They do so in any unit, as long as the number, staff
 * category and title stay the same.
 */
export const keepsSamePosition = (current: PositionReference, next: PositionReference): boolean =>
  Boolean(current.positionId) &&
  categoryAndPositionNumberKey(current) === categoryAndPositionNumberKey(next) &&
  positionTitlesMatch(current.positionTitle ?? '', next.positionTitle)

/**
 * Whether an edit to an official, such as a new position number or unit, means that their position must be looked up
 * again in the position register.
 */
export function needsPositionLookup(current: PositionReference, next: PositionReference): boolean {
  const fields = ['positionNumber', 'personnelType', 'positionTitle', 'unitId', 'status'] as const
  return fields.some((field) => current[field] !== next[field]) && !keepsSamePosition(current, next)
}

const maxDigits = 8

/** Lists the spellings of a position number to search for, because postings store the number exactly as typed. */
export function listPositionNumberSpellings(number: string): string[] {
  const key = toIdentifierComparisonKey(number)
  const filled = Array.from({length: maxDigits}, (_, at) => key.padStart(at + 1, '0'))
  const others = /^\d+$/.test(key)
    ? [...filled, formatWithCommas(Number(key)), `${key}.0`, `${key}.00`]
    : [key, key.replace(/(?=\d)/, ' ')]
  const arabic = [normaliseIdentifierNumber(number), ...others]
  return [...new Set([number, ...arabic, ...arabic.map(thaiDigits)])]
}
