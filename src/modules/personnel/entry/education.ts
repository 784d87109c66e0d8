// An official's education (วุฒิการศึกษา) is the highest of the free-text education field and the degree entries in the
// file. It is derived on reading, so a corrected or removed degree leaves no stale value.

import {type Reader, translator} from '#core'
import {pluckIds, truncateWithEllipsis} from '#lib'
import {arabicDigits} from '#thai'
import {loadValidEntriesByOfficial} from './entry.store.ts'
import type {PersonnelEntry} from './entry.ts'

/** The levels of a degree, highest first, each with the words that name it in a typed text. */
const levels: readonly (readonly [string, RegExp])[] = [
  ['doctor', /(?:ปริญญา|ป\.) ?เอก|ดุษฎีบัณฑิต|[ก-๙]\.ด\./],
  ['master', /(?:ปริญญา|ป\.) ?โท|มหาบัณฑิต|[ก-๙]\.ม\.(?![ก-๙\d])/],
  ['bachelor', /(?<!ต่ำกว่า)(?:ปริญญา|ป\.) ?ตรี|บัณฑิต|[ก-๙]\.บ\./],
  ['diploma', /ปวส|ปวท|วิชาชีพ(?:ชั้นสูง|เทคนิค)|อนุปริญญา|ต่ำกว่าปริญญา/],
  ['vocational', /ปวช|ประกาศนียบัตรวิชาชีพ/],
  ['secondary', /มัธยม|^ม\.(?:ศ\.)? ?\d/],
  ['primary', /ประถม|^ป\. ?\d/],
]

export const educationLevels = levels.map(([level]) => level)

const maxLength = 255

type OfficialWithEducation = {id: string; education: string | null}
type Degree = Pick<PersonnelEntry, 'details'>

const getDegreeRank = ({details}: Degree): number => levels.findIndex(([level]) => level === details.educationLevel)

const getTextRank = (freeText: string): number => levels.findIndex(([, labels]) => labels.test(arabicDigits(freeText)))

/**
 * Returns the highest education level in the free-text field and the degree entries: `other` if the text names no known
 * level, and null if nothing is recorded.
 */
export function getHighestEducationLevel(freeText: string | null, degrees: readonly Degree[]): string | null {
  const ranks = [getTextRank(freeText ?? ''), ...degrees.map(getDegreeRank)].filter((rank) => rank >= 0)
  return educationLevels[Math.min(...ranks)] ?? (freeText === null ? null : 'other')
}

/**
 * Returns the education to display: the higher of the free-text field and the highest degree. Text of unknown level is
 * shown beside the degree, since it may be higher. `degrees` are the valid entries, earliest first.
 */
export function formatHighestEducation(freeText: string | null, degrees: readonly Degree[]): string | null {
  const highest = degrees.toSorted((a, b) => getDegreeRank(b) - getDegreeRank(a)).at(-1)
  if (!highest) return freeText
  const {educationLevel, degree} = highest.details
  const name = truncateWithEllipsis(
    `${translator('th')(`entry.value.educationLevel.${educationLevel}`)} ${degree}`,
    maxLength,
  )
  if (freeText === null) return name
  const typedRank = getTextRank(freeText)
  if (typedRank < 0) return truncateWithEllipsis(`${name} / ${freeText}`, maxLength)
  return typedRank <= getDegreeRank(highest) ? freeText : name
}

export const loadOfficialDegrees = (db: Reader, officialIds: string[]) =>
  loadValidEntriesByOfficial(db, officialIds, 'education')

/**
 * Returns the officials with `education` replaced by its derived display value. These rows must not be written back to
 * the database.
 */
export async function withDerivedEducationLabel<Row extends OfficialWithEducation>(
  db: Reader,
  rows: readonly Row[],
): Promise<Row[]> {
  const degrees = await loadOfficialDegrees(db, pluckIds(rows))
  return rows.map((row) => {
    const own = degrees.get(row.id)
    return own ? {...row, education: formatHighestEducation(row.education, own)} : row
  })
}

/**
 * Decides whether a submitted education text replaces the stored one. Pages show an official's highest education, which
 * may come from a recorded degree instead of this text. The stored text is kept if the input only repeats what was
 * shown. It is also kept if a recorded degree outranks the input; `problem` then names that degree.
 */
export function resolveEducationToStore(stored: string | null, submitted: string | null, degrees: readonly Degree[]) {
  if (submitted === stored || submitted === formatHighestEducation(stored, degrees))
    return {education: stored, problem: null}
  const degree = formatHighestEducation(null, degrees)
  if (
    submitted === null ||
    degree === null ||
    submitted === degree ||
    formatHighestEducation(submitted, degrees) !== degree
  )
    return {education: submitted, problem: null}
  return {education: stored, problem: {key: 'official.form.higherDegree', values: {degree}}}
}
