// Resolves the position numbers of many officials to positions in the position register.
import {sql} from 'kysely'
import {type Reader, readInBatches} from '#core'
import {toIdentifierComparisonKey} from '#thai'
import {allUnits} from '../unit/unit.store.ts'
import {mapUnitsToDepartments} from './department.ts'
import {positionNumberSortKey} from './position.ts'
import {categoryAndPositionNumberKey, type PositionReference, positionTitlesMatch} from './position-link.ts'
import type {PositionTable} from './tables.ts'

const columns = ['id', 'kind', 'number', 'title', 'unitId', 'ministry', 'department', 'abolishedOn'] as const
const seconded = 'ช่วยราชการ'

type NumberedPost = Pick<PositionTable, (typeof columns)[number]>

/**
 * The positions that share a staff category and number, including abolished positions. `own` holds those in the
 * official's department, and `others` the rest.
 */
export type PositionCandidates = {own: NumberedPost[]; others: NumberedPost[]}

/** Loads the positions with these numbers, however the numbers are formatted. Does not check permissions. */
export async function listPositionsByNumber(db: Reader, numbers: readonly string[]): Promise<NumberedPost[]> {
  if (numbers.length === 0 || !(await db.selectFrom('position').select('id').limit(sql.lit(1)).executeTakeFirst()))
    return []
  const keys = new Set(numbers.map(toIdentifierComparisonKey))
  // Also search for each position number with '.0' appended, such as '12.0' for '12'. The indexed key already treats
  // '๑๒' and '012' as '12', but not '12.0'.
  const written = new Set([...numbers, ...keys, ...[...keys].map((key) => `${key}.0`)])
  const posts: NumberedPost[] = await readInBatches(new Set([...written].map(positionNumberSortKey)), (batch) =>
    db.selectFrom('position').select(columns).where('numberKey', 'in', batch),
  )
  return posts.filter(({number}) => keys.has(toIdentifierComparisonKey(number)))
}

/**
 * Returns a lookup for the positions that a posting's position number could mean. `own` holds the matches in the
 * official's department. If there are none, a match in the same ministry counts in two cases: its department has
 * positions in the official's office, or the official is seconded and has the same job title.
 */
export async function loadPositionCandidates(
  db: Reader,
  named: readonly PositionReference[],
): Promise<(one: PositionReference) => PositionCandidates> {
  const posts = await listPositionsByNumber(
    db,
    named.flatMap(({positionNumber}) => positionNumber ?? []),
  )
  if (posts.length === 0) return () => ({own: [], others: []})
  const byNumber = Map.groupBy(posts, ({kind, number}) =>
    categoryAndPositionNumberKey({personnelType: kind, positionNumber: number}),
  )
  const units = await allUnits(db)
  const departments = mapUnitsToDepartments(units)
  const ministries = new Map(units.map(({id, ministry}) => [id, ministry]))
  const same = (one: PositionReference) => byNumber.get(categoryAndPositionNumberKey(one)) ?? []
  const near = (one: PositionReference) =>
    same(one).filter(({id, unitId}) => id === one.positionId || departments.get(unitId) === departments.get(one.unitId))
  const farther = (one: PositionReference) =>
    near(one).length > 0 ? [] : same(one).filter(({ministry}) => ministry === ministries.get(one.unitId))
  const seats = await loadDepartmentLocations(db, named.flatMap(farther), departments)
  return (one) => {
    const isOwnDepartment = ({department, title}: NumberedPost) =>
      seats.has(`${department}\n${departments.get(one.unitId)}`) ||
      (one.status === seconded && positionTitlesMatch(title, one.positionTitle))
    const own = [...near(one), ...farther(one).filter(isOwnDepartment)]
    return {own, others: same(one).filter((post) => !own.includes(post))}
  }
}

/**
 * Finds where each department named in `posts` has positions. `departments` maps a unit's ID to the key of its group of
 * units. Each returned string is a department name and such a key, joined by a newline.
 */
async function loadDepartmentLocations(
  db: Reader,
  posts: readonly NumberedPost[],
  departments: ReadonlyMap<string, string>,
) {
  const rows = await readInBatches(new Set(posts.map(({department}) => department)), (batch) =>
    db
      .selectFrom('position')
      .select(['department', 'unitId'])
      .distinct()
      .where('department', 'in', batch)
      .where('abolishedOn', 'is', null),
  )
  return new Set(rows.map(({department, unitId}) => `${department}\n${departments.get(unitId)}`))
}

/**
 * Picks the only position in the official's department that matches the title. Returns null if none or several match.
 */
export function pickMatchingPosition({own}: PositionCandidates, title: string | null): NumberedPost | null {
  const [post = null, other] = own.filter((each) => each.abolishedOn === null && positionTitlesMatch(each.title, title))
  return other ? null : post
}

/** Loads the positions for several postings, and returns a function that gives each posting's position id or null. */
export async function createPositionResolver(
  db: Reader,
  named: readonly PositionReference[],
): Promise<(one: PositionReference) => string | null> {
  const candidates = await loadPositionCandidates(db, named)
  return (one) => pickMatchingPosition(candidates(one), one.positionTitle)?.id ?? null
}

export async function filterFrozenPositionIds(db: Reader, ids: readonly string[]): Promise<Set<string>> {
  const rows = await readInBatches(ids, (batch) =>
    db.selectFrom('position').select('id').where('id', 'in', batch).where('frozen', '=', 1),
  )
  return new Set(rows.map(({id}) => id))
}
