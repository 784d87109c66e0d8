// Derives the title of a unit's head, as used in letters and signature blocks.
import {rankManagerialPosition} from '../official/tenure/index.ts'

export type PositionTitleAndLevel = {title: string; positionType: string | null; positionLevel: string | null}

/**
 * Gives the title of a unit's head from how the unit's name begins. For example, a district (อำเภอ) is headed by the
 * district chief (นายอำเภอ).
 */
const byName: [unit: RegExp, title: string][] = [
  [/^ที่ทำการปกครองจังหวัด/, 'ปลัดจังหวัด'],
  [/^(ที่ทำการปกครอง|ที่ว่าการ)?อำเภอ/, 'นายอำเภอ'],
]

const area = /(จังหวัด|อำเภอ)$/

/**
 * Matches titles that cannot belong to a unit's head: deputies, assistants, heads of subdivisions and generic lines of
 * work.
 */
const nonHeadTitlePattern = /^(รอง|ผู้ช่วย|นักปกครอง|นักบริหาร|(หัวหน้า|ผู้อำนวยการ)(กลุ่ม|ฝ่าย|ส่วน|งาน))/

/**
 * Extracts the specific title from a position name that also contains a generic one. For example, `ผู้อำนวยการ
 * (คลังจังหวัด)`, 'director (provincial treasurer)', gives `คลังจังหวัด`.
 */
export function extractOfficeTitle(written: string): string {
  const parts = written.split(/[()]/).map((part) => part.trim())
  const title = parts.find((part) => /จังหวัด|อำเภอ/.test(part)) ?? parts[0] ?? ''
  return title.replace(/^ผู้อำนวยการ(เฉพาะด้าน.*|(ระดับ)?(ต้น|สูง))$/, 'ผู้อำนวยการ')
}

/**
 * Adds the place name from a unit's name to the job title of its head. For example, คลังจังหวัด (Provincial Treasurer)
 * becomes คลังจังหวัดมุกดาหาร (Provincial Treasurer of Mukdahan).
 */
function appendPlaceName(title: string, unit: string): string {
  if (title === 'ผู้อำนวยการ') return title + unit
  const word = area.exec(title)?.[0]
  if (word) return title + (unit.split(word)[1]?.trim().split(' ')[0] ?? '')
  const shortestShared = 4
  for (let length = unit.length; length >= shortestShared; length--)
    if (title.endsWith(unit.slice(0, length))) return title + unit.slice(length)
  return title
}

/** Scores how likely a position is to be that of the unit's head; 0 means that it cannot be. */
export function scoreUnitHeadLikelihood(unit: string, post: PositionTitleAndLevel): number {
  const title = extractOfficeTitle(post.title)
  const isNamedAfter = area.test(title) && unit.includes(title)
  return title === '' || nonHeadTitlePattern.test(title) ? 0 : rankManagerialPosition(post) + (isNamedAfter ? 0.5 : 0)
}

/**
 * Derives the title of a unit's head from the unit's highest managerial position, or from the position after which the
 * unit is named, such as `สถิติจังหวัด` (provincial statistician). Falls back on the unit's name, and returns null if
 * that gives no title either.
 */
export function deriveUnitHeadTitle(unit: string, posts: readonly PositionTitleAndLevel[]): string | null {
  const [head] = posts
    .map((post) => ({title: extractOfficeTitle(post.title), rank: scoreUnitHeadLikelihood(unit, post)}))
    .filter(({rank}) => rank > 0)
    .sort((a, b) => b.rank - a.rank)
  if (head) return appendPlaceName(head.title, unit)
  const [pattern, title] = byName.find(([each]) => each.test(unit)) ?? []
  return pattern && title ? unit.replace(pattern, title) : null
}
