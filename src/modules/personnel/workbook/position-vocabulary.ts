// Vocabularies that recognise staff categories, position types, levels and statuses in workbook cells.
import {createObjectCache} from '#lib'
import {
  type ColumnAllowedValues,
  isBlankOrDash,
  joinThaiLineBreaks,
  normaliseForMatching,
  sortChoicesBySimilarity,
  type UnknownValueError,
} from '#lib/tables'
import {cleanText} from '#thai'
import {formatPositionLevel, personnelTypes, readPersonnelType} from '../official/official.ts'
import {officialStatuses} from '../official/official-status.ts'
import {levelsByPositionType, type PositionType, positionTypes, readPositionLevel} from '../position/position-level.ts'
import {buildWorkbookImportMessage, type CellParseResult} from './read-cell.ts'
import {readPersonnelTypeCell, readPositionTypeCell, readStatusCell} from './read-position.ts'

const choicesOf = (words: readonly string[]) => words.map((word) => ({value: word, label: word}))

function oneOf(
  name: string,
  words: readonly string[],
  read: (text: string) => CellParseResult<string | null>,
): ColumnAllowedValues {
  const all = choicesOf(words)
  return {
    name,
    all,
    read(text) {
      const word = read(text)
      return word.ok ? (word.value ?? '') : {...word, choices: () => sortChoicesBySimilarity(text, all)}
    },
    inLine: (line) => [line.replace(/^[\d๐-๙.) ]*(?:ตำแหน่ง)?| ?\(.*\)$/g, '')].filter((text) => text && read(text).ok),
  }
}

export const officialStatusAllowedValues = oneOf('status', officialStatuses, readStatusCell)
export const positionTypeAllowedValues = oneOf('positionType', positionTypes, readPositionTypeCell)

const kinds = oneOf('personnelType', personnelTypes, readPersonnelTypeCell)
const unsupportedCategoryPattern = /^\d*(?:พนักงานกระทรวงสาธารณสุข|พกส|ลูกจ้างชั่วคราว|(?:พนักงาน|ลูก)?จ้างเหมา)/

export const staffCategoryAllowedValues: ColumnAllowedValues = {
  ...kinds,
  // Do not infer the staff category from a sheet heading that mentions civil servants, because such lists often include
  // other staff.
  inTitle: (title) =>
    /ข้าราชการ|ชั่วคราว|จ้างเหมา/.test(title) ? [] : personnelTypes.filter((kind) => title.includes(kind)),
  read: (value, within): string | UnknownValueError =>
    unsupportedCategoryPattern.test(normaliseForMatching(value))
      ? {
          problem: buildWorkbookImportMessage('personnelType.notKept', {value}),
          hint: buildWorkbookImportMessage('personnelType.nothingToDo'),
          alone: true,
        }
      : kinds.read(value, within),
  inLine: (line) =>
    unsupportedCategoryPattern.test(normaliseForMatching(line)) ? [line] : (kinds.inLine?.(line) ?? []),
}

const levels = positionTypes.flatMap((type) =>
  levelsByPositionType[type].map((level) => ({
    type,
    value: type + level,
    label: formatPositionLevel(type, level) ?? level,
  })),
)

/**
 * The allowed values of an imported position level column. Any recognised level is passed through unchanged.
 * `readPositionLevel` later checks that it fits the row's position type.
 */
export const positionLevelVocabulary: ColumnAllowedValues = {
  name: 'level',
  all: levels.map(({value, label}) => ({value, label})),
  read(text, within) {
    const type = (within || null) as PositionType | null
    const read = readPositionLevel(text, type)
    if (read.ok || readPositionLevel(text, null).ok) return text
    const own = levels.filter((level) => type === null || level.type === type)
    return {...read, choices: () => sortChoicesBySimilarity(text, own), ...(type && {scope: type})}
  },
}

const levelNamesPattern = [...levelsByPositionType.วิชาการ, ...levelsByPositionType.ทั่วไป].join('|')
const levelAtEnd = new RegExp(
  `^(.{4,}?)(?<!ห้อง|ศูนย์|ฝ่าย|หน่วย|ผู้)(?:[ /,–-]*\\(?(?:ระดับ ?)?(${levelNamesPattern})|(?:[ /,–-]+\\(?|\\()((?:[ปช][กงพช]|อว)\\.?|[KO]\\d|(?:ประเภท)?(?:อำนวยการ|บริหาร) ?(?:ระดับ)?(?:ต้น|สูง)))\\)?( \\([^()]*\\))?$`,
)

const cachedTitles = createObjectCache<RegExp, {title: string; level: string} | null>(500)

/**
 * Splits a position title that ends in a level, such as `เจ้าพนักงานธุรการชำนาญงาน`, into title and level. Returns null
 * if it has no level.
 */
export const splitTitleAndLevel = (text: string) =>
  cachedTitles(levelAtEnd, text, () => {
    // no title is that long, and the pattern's time grows with the square of the length
    if (text.length > 1000) return null
    const [, title, word, short, aside = ''] = levelAtEnd.exec(cleanText(joinThaiLineBreaks(text))) ?? []
    return title ? {title: title + aside, level: word ?? short ?? ''} : null
  })

/**
 * Splits the level off a position title. Returns null if the title has no level, or if the separate level cell (`own`)
 * contradicts it.
 */
export function splitLevelFromPositionTitle(text: string, own = '') {
  const parts = splitTitleAndLevel(text)
  if (!parts || isBlankOrDash(own)) return parts
  const one = readPositionLevel(parts.level, null)
  const other = readPositionLevel(own, null)
  return one.ok && other.ok && one.level === other.level ? parts : null
}

/**
 * Whether staff of the category in a workbook cell can have a position level. Only civil servants have one. Also true
 * for an empty or unrecognised category, since it may turn out to mean civil servant.
 */
export const canStaffCategoryHaveLevel = (kind: string | undefined): boolean =>
  (readPersonnelType(kind ?? '') ?? 'ข้าราชการ') === 'ข้าราชการ'
