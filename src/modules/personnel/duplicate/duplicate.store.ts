// Finds files that may be of one person, and what a merger must know of a file.
import {type Ability, type Reader, visible} from '#core'
import {sortKey} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'

export type Person = Pick<OfficialRow, 'firstName' | 'surname' | 'birthDate'>

/** Equal for the same name and birthday, whatever the title. */
export const personKey = ({firstName, surname, birthDate}: Person): string =>
  `${sortKey(firstName, surname)} ${birthDate}`

/** The files of everybody with the name and birthday of one of these, by `personKey`, whoever may read them. */
export async function namesakesOf(db: Reader, people: readonly Person[]): Promise<Map<string, OfficialRow[]>> {
  if (people.length === 0) return new Map()
  const rows = await db
    .selectFrom('official')
    .selectAll()
    .where('sortKey', 'in', [...new Set(people.map(({firstName, surname}) => sortKey(firstName, surname)))])
    .where('birthDate', 'in', [...new Set(people.map(({birthDate}) => birthDate))])
    .execute()
  return Map.groupBy(rows as OfficialRow[], personKey)
}

const mostListed = 100

const closable = (db: Reader, ability: Ability) =>
  db.selectFrom('official').where(visible(ability, 'erase', 'Official', 'official'))

/** The other files with this name or this birthday. */
export const filesLike = async (db: Reader, ability: Ability, {id, sortKey, birthDate}: OfficialRow) =>
  (await closable(db, ability)
    .selectAll()
    .where('id', '<>', id)
    .where((where) => where.or({sortKey, birthDate}))
    .orderBy('id')
    .limit(mostListed)
    .execute()) as OfficialRow[]

/** The files that share both name and birthday, in groups, each with the oldest file first. */
export async function allNamesakes(db: Reader, ability: Ability): Promise<OfficialRow[][]> {
  const shared = closable(db, ability)
    .select('sortKey')
    .groupBy(['sortKey', 'birthDate'])
    .having(({fn}) => fn.countAll(), '>', 1)
  const keys = (await shared.orderBy('sortKey').limit(mostListed).execute()).map((row) => row.sortKey)
  const rows = await closable(db, ability)
    .selectAll()
    .where('sortKey', 'in', ['', ...keys])
    .orderBy('sortKey')
    .orderBy('id')
    .execute()
  return [...Map.groupBy(rows as OfficialRow[], personKey).values()].filter((group) => group.length > 1)
}

/** The ids of the dated rows that orders wrote for these officials. */
export async function rowsOrdered(db: Reader, officialIds: string[]): Promise<Set<string>> {
  const lines = db.selectFrom('personnelOrderLine').select(['id', 'backId']).where('officialId', 'in', officialIds)
  return new Set((await lines.execute()).flatMap(({id, backId}) => [id, backId]))
}

/** The documents of a file and of its entries. */
export async function documentIdsOf(db: Reader, officialId: string): Promise<string[]> {
  const entries = db.selectFrom('officialEntry').select('entryId').where('officialId', '=', officialId)
  const files = db
    .selectFrom('file')
    .select('id')
    .where((where) => where('subjectId', '=', officialId).or('subjectId', 'in', entries))
  return (await files.execute()).map(({id}) => id)
}

export const accountIdOf = async (db: Reader, officialId: string): Promise<string | undefined> =>
  (await db.selectFrom('account').select('id').where('officialId', '=', officialId).executeTakeFirst())?.id

/** The files that were merged into these, whoever may read them. */
export const mergedInto = (db: Reader, officialIds: string[]) =>
  db
    .selectFrom('formerFile')
    .selectAll()
    .where('officialId', 'in', ['', ...officialIds])
    .orderBy('id')
    .execute()

export const formerFileById = (db: Reader, id: string) =>
  db.selectFrom('formerFile').selectAll().where('id', '=', id).executeTakeFirst()
