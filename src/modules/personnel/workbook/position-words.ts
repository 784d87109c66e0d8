// Vocabularies that recognise staff categories, position types, levels and statuses in workbook cells.
import {cacheFor} from '#lib'
import {isNothing, nearestFirst, type Unknown, unbroken, type Vocabulary, wordKey} from '#lib/tables'
import {cleanText} from '#thai'
import {levelName, personnelTypes, readPersonnelType} from '../official/official.ts'
import {officialStatuses} from '../official/official-status.ts'
import {levelsOf, type PositionType, positionTypes, readPositionLevel} from '../position/position-level.ts'
import {message, type ReadCell} from './read-cell.ts'
import {readPersonnelTypeCell, readStatusCell, readTypeCell} from './read-position.ts'

const choicesOf = (words: readonly string[]) => words.map((word) => ({value: word, label: word}))

function oneOf(name: string, words: readonly string[], read: (text: string) => ReadCell<string | null>): Vocabulary {
  const all = choicesOf(words)
  return {
    name,
    all,
    read(text) {
      const word = read(text)
      return word.ok ? (word.value ?? '') : {...word, choices: () => nearestFirst(text, all)}
    },
    inLine: (line) => [line.replace(/^[\d๐-๙.) ]*(?:ตำแหน่ง)?| ?\(.*\)$/g, '')].filter((text) => text && read(text).ok),
  }
}

export const statusLabels = oneOf('status', officialStatuses, readStatusCell)
export const typeLabels = oneOf('positionType', positionTypes, readTypeCell)

const kinds = oneOf('personnelType', personnelTypes, readPersonnelTypeCell)
const notKept = /^\d*(?:พนักงานกระทรวงสาธารณสุข|พกส|ลูกจ้างชั่วคราว|(?:พนักงาน|ลูก)?จ้างเหมา)/

export const kindLabels: Vocabulary = {
  ...kinds,
  // Do not infer the category from a title that mentions civil servants, because such lists often include other staff.
  inTitle: (title) =>
    /ข้าราชการ|ชั่วคราว|จ้างเหมา/.test(title) ? [] : personnelTypes.filter((kind) => title.includes(kind)),
  read: (value, within): string | Unknown =>
    notKept.test(wordKey(value))
      ? {problem: message('personnelType.notKept', {value}), hint: message('personnelType.nothingToDo'), alone: true}
      : kinds.read(value, within),
  inLine: (line) => (notKept.test(wordKey(line)) ? [line] : (kinds.inLine?.(line) ?? [])),
}

const levels = positionTypes.flatMap((type) =>
  levelsOf[type].map((level) => ({type, value: type + level, label: levelName(type, level) ?? level})),
)

/**
 * The vocabulary of position levels. It passes valid text on unchanged to `readPositionLevel`, which checks the level
 * against the row's position type.
 */
export const levelLabels: Vocabulary = {
  name: 'level',
  all: levels.map(({value, label}) => ({value, label})),
  read(text, within) {
    const type = (within || null) as PositionType | null
    const read = readPositionLevel(text, type)
    if (read.ok || readPositionLevel(text, null).ok) return text
    const own = levels.filter((level) => type === null || level.type === type)
    return {...read, choices: () => nearestFirst(text, own), ...(type && {scope: type})}
  },
}

const written = [...levelsOf.วิชาการ, ...levelsOf.ทั่วไป].join('|')
const levelAtEnd = new RegExp(
  `^(.{4,}?)(?<!ห้อง|ศูนย์|ฝ่าย|หน่วย|ผู้)(?:[ /,–-]*\\(?(?:ระดับ ?)?(${written})|(?:[ /,–-]+\\(?|\\()((?:[ปช][กงพช]|อว)\\.?|[KO]\\d|(?:ประเภท)?(?:อำนวยการ|บริหาร) ?(?:ระดับ)?(?:ต้น|สูง)))\\)?( \\([^()]*\\))?$`,
)

const cachedTitles = cacheFor<RegExp, {title: string; level: string} | null>(500)

/**
 * Splits a position title that ends in a level, such as `เจ้าพนักงานธุรการชำนาญงาน`, into title and level. Returns null
 * if it has no level.
 */
export const titleAndLevel = (text: string) =>
  cachedTitles(levelAtEnd, text, () => {
    // no title is that long, and the pattern's time grows with the square of the length
    if (text.length > 1000) return null
    const [, title, word, short, aside = ''] = levelAtEnd.exec(cleanText(unbroken(text))) ?? []
    return title ? {title: title + aside, level: word ?? short ?? ''} : null
  })

/**
 * Splits the level off a position title. Returns null if the title has no level, or if the separate level cell (`own`)
 * contradicts it.
 */
export function levelOffTitle(text: string, own = '') {
  const parts = titleAndLevel(text)
  if (!parts || isNothing(own)) return parts
  const one = readPositionLevel(parts.level, null)
  const other = readPositionLevel(own, null)
  return one.ok && other.ok && one.level === other.level ? parts : null
}

/**
 * Whether a staff category may have a level. Only civil servants do, but an unrecognised category may still turn out to
 * mean them.
 */
export const mayHaveLevel = (kind: string | undefined): boolean =>
  (readPersonnelType(kind ?? '') ?? 'ข้าราชการ') === 'ข้าราชการ'
