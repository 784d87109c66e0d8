import {sql} from 'kysely'
import {cachedQuery, type Reader, type Tx, withEvents} from '#core'
import {type Earlier, earlierWith, ofSameThing} from '../engagement/earlier.store.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import type {MatrixRow} from './matrix.ts'
import type {MatrixLinkTable} from './tables.ts'

const history = {subject: 'Engagement', of: 'engagementId', event: 'audit.matrix'} as const

export const rows = withEvents('matrixRow', {
  ...history,
  own: ['version'],
  as: {subject: 'auditSubject', risk: 'matrixRisk', result: 'testResult'},
  known: ['risk'],
  // puts rows in order; the event says who and when
  unlogged: ['position', 'hands', 'resultOn', 'resultByName', 'afterDraftOn'],
})

/** A finding is told by its id, so that the history names it only to those who may read it. */
export const links = withEvents('matrixLink', {...history, own: [], unlogged: ['rowId', 'procedureId']})

export const linksWhere = (
  db: Reader,
  where: Partial<Pick<MatrixLinkTable, 'rowId' | 'procedureId' | 'findingId'>>,
): Promise<MatrixLinkTable[]> =>
  db
    .selectFrom('matrixLink')
    .selectAll()
    .where((row) => row.and(where))
    .orderBy('id')
    .execute()

const rowsIn = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db.selectFrom('matrixRow').selectAll().where('engagementId', 'in', ids).orderBy('position').orderBy('id'),
)

const linksIn = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db.selectFrom('matrixLink').selectAll().where('engagementId', 'in', ids).orderBy('id'),
)

/** The matrices of these engagements. Rows of one subject stand together, and so do those of one risk. */
export async function matricesOf(db: Reader, ids: readonly string[]): Promise<Map<string, MatrixRow[]>> {
  if (ids.length === 0) return new Map()
  const [found, hung] = await Promise.all([rowsIn(db, {ids}), linksIn(db, {ids})])
  const byRow = Map.groupBy(hung, ({rowId}) => rowId)
  const hungOn = (id: string, what: 'procedureId' | 'findingId') =>
    (byRow.get(id) ?? []).flatMap((it) => it[what] ?? [])
  const numbered = (own: typeof found): MatrixRow[] =>
    together(own, 'subject')
      .flatMap((some) => together(some, 'risk').flat())
      .map((row, at) => ({
        ...row,
        number: at + 1,
        procedureIds: hungOn(row.id, 'procedureId'),
        findingIds: hungOn(row.id, 'findingId'),
      }))
  return new Map([...Map.groupBy(found, ({engagementId}) => engagementId)].map(([id, own]) => [id, numbered(own)]))
}

const together = <T>(some: readonly T[], by: keyof T): T[][] => [...Map.groupBy(some, (each) => each[by]).values()]

export const matrixOf = async (db: Reader, engagementId: string): Promise<MatrixRow[]> =>
  (await matricesOf(db, [engagementId])).get(engagementId) ?? []

/** Takes a procedure that is about to be removed off the rows it hangs on. */
export async function unlinkProcedure(
  tx: Tx,
  {unitId}: Pick<EngagementTable, 'unitId'>,
  {id, subject}: {id: string; subject: string},
): Promise<void> {
  for (const link of await linksWhere(tx.db, {procedureId: id})) {
    const {risk} = await rows.locked(tx, link.rowId, null)
    await links.remove(tx, link, 'procedure-unlinked', {unitId, before: {matrixRisk: risk, auditSubject: subject}})
  }
}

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
