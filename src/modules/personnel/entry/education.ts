// An official's education (วุฒิการศึกษา) is the highest of the free-text education field and the degree entries in the
// file. It is derived on reading, so a corrected or removed degree leaves no stale value.

import {type Reader, translator} from '#core'
import {idsOf} from '#lib'
import {arabicDigits} from '#thai'
import {entriesOfKind} from './entry.store.ts'
import type {Entry} from './entry.ts'

/** The levels of a degree, highest first, each with the words that name it in a typed text. */
const levels: readonly (readonly [string, RegExp])[] = [
  ['doctor', /(?:ปริญญา|ป\.) ?เอก|ดุษฎีบัณฑิต|[ก-๙]\.ด\./],
  ['master', /(?:ปริญญา|ป\.) ?โท|มหาบัณฑิต|[ก-๙]\.ม\.(?![ก-๙\d])/],
  ['bachelor', /(?<!ต่ำกว่า)(?:ปริญญา|ป\.) ?ตรี|บัณฑิต|[ก-๙]\.บ\./],
  ['diploma', /ปวส|ปวท|อนุปริญญา|ต่ำกว่าปริญญา/],
  ['vocational', /ปวช/],
  ['secondary', /มัธยม|^ม\.(?:ศ\.)? ?\d/],
  ['primary', /ประถม|^ป\. ?\d/],
]

export const educationLevels = levels.map(([level]) => level)

const longest = 255

type Educated = {id: string; education: string | null}
type Degree = Pick<Entry, 'details'>

const rankOf = ({details}: Degree): number => levels.findIndex(([level]) => level === details.educationLevel)

const rankOfTyped = (typed: string): number => levels.findIndex(([, labels]) => labels.test(arabicDigits(typed)))

/**
 * Returns the highest education level in the free-text field and the degree entries: `other` if the text names no known
 * level, and null if nothing is recorded.
 */
export function educationLevelOf(typed: string | null, degrees: readonly Degree[]): string | null {
  const ranks = [rankOfTyped(typed ?? ''), ...degrees.map(rankOf)].filter((rank) => rank >= 0)
  return educationLevels[Math.min(...ranks)] ?? (typed === null ? null : 'other')
}

/**
 * Returns the education to display: the higher of the free-text field and the highest degree. Text of unknown level is
 * shown beside the degree, since it may be higher. `degrees` are the valid entries, earliest first.
 */
export function educationOf(typed: string | null, degrees: readonly Degree[]): string | null {
  const highest = degrees.toSorted((a, b) => rankOf(b) - rankOf(a)).at(-1)
  if (!highest) return typed
  const {educationLevel, degree} = highest.details
  const name = `${translator('th')(`entry.value.educationLevel.${educationLevel}`)} ${degree}`.slice(0, longest)
  if (typed === null) return name
  const typedRank = rankOfTyped(typed)
  if (typedRank < 0) return `${name} / ${typed}`.slice(0, longest)
  return typedRank <= rankOf(highest) ? typed : name
}

export const degreesOf = (db: Reader, officialIds: string[]) => entriesOfKind(db, officialIds, 'education')

/**
 * Returns the officials with `education` replaced by its derived display value. These rows must not be written back to
 * the database.
 */
export async function withEducation<Row extends Educated>(db: Reader, rows: readonly Row[]): Promise<Row[]> {
  const degrees = await degreesOf(db, idsOf(rows))
  return rows.map((row) => {
    const own = degrees.get(row.id)
    return own ? {...row, education: educationOf(row.education, own)} : row
  })
}

/**
 * Decides which education text to store when a form or workbook submits one. The stored text is kept if the input
 * equals the displayed value, or if a higher degree would hide it; in that case `problem` names the degree.
 */
export function educationToStore(stored: string | null, sent: string | null, degrees: readonly Degree[]) {
  if (sent === stored || sent === educationOf(stored, degrees)) return {education: stored, problem: null}
  const degree = educationOf(null, degrees)
  if (sent === null || degree === null || sent === degree || educationOf(sent, degrees) !== degree)
    return {education: sent, problem: null}
  return {education: stored, problem: {key: 'official.form.higherDegree', values: {degree}}}
}

/**
 * Loads an official's degrees and decides which submitted education text to store. An unparsed field is undefined, and
 * counts as unchanged.
 */
export async function educationOfForm(db: Reader, {id, education}: Educated, sent: string | null = education) {
  return educationToStore(education, sent, (await degreesOf(db, [id])).get(id) ?? [])
}
