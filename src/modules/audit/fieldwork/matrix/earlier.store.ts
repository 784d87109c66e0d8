import {sql} from 'kysely'
import type {Reader} from '#core'
import {type Earlier, earlierWith, ofSameThing} from '../engagement/earlier.store.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {matricesOf, matrixOf} from './matrix.store.ts'
import type {MatrixRow} from './matrix.ts'

/** `same`: what it has in common with the present engagement. Words `matrix.earlier.<same>`. */
export type EarlierMatrix = Earlier & {same: 'thing' | 'title' | 'agency' | 'chosen'; matrix: MatrixRow[]}

/** Last time: the latest matrix for the same item of the universe, under the same title, and at the same agency. */
export async function earlierMatrices(db: Reader, engagement: EngagementTable): Promise<EarlierMatrix[]> {
  const latest = earlierWith(db, engagement, 'matrixRow')
  const all = [
    {same: 'thing', found: await ofSameThing(db, engagement, 'matrixRow')},
    {same: 'title', found: await latest.where('engagement.title', '=', engagement.title).executeTakeFirst()},
    {same: 'agency', found: await latest.where('engagement.agencyId', '=', engagement.agencyId).executeTakeFirst()},
  ] as const
  const known = all.flatMap(({same, found}) => (found ? [{...found, same}] : []))
  const ids = known.map(({id}) => id)
  const matrices = await matricesOf(db, ids)
  return known.filter(({id}, at) => ids.indexOf(id) === at).map((it) => ({...it, matrix: matrices.get(it.id) ?? []}))
}

/** The latest engagements with a matrix. One subject goes by many titles, which only an auditor can tell. */
export const latestWithMatrix = (db: Reader, engagement: EngagementTable): Promise<Earlier[]> =>
  earlierWith(db, engagement, 'matrixRow').limit(sql.lit(60)).execute()

/** What is offered for copying: the matrix of the earlier engagement that was chosen, or else last time. */
export async function matricesToCopy(db: Reader, engagement: EngagementTable, from: string | undefined) {
  const chosen = from && (await latestWithMatrix(db, engagement)).find(({id}) => id === from)
  if (!chosen) return earlierMatrices(db, engagement)
  return [{...chosen, same: 'chosen', matrix: await matrixOf(db, chosen.id)} satisfies EarlierMatrix]
}
