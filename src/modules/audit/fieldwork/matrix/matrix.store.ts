import {sql} from 'kysely'
import {cachedQuery, type Reader, type Tx, withEvents} from '#core'
import {type EarlierEngagement, earlierEngagementQuery, findEarlierAuditOfSubject} from '../engagement/earlier.store.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import type {MatrixRow} from './matrix.ts'
import type {MatrixLinkTable} from './tables.ts'

const history = {subject: 'Engagement', of: 'engagementId', event: 'audit.matrix'} as const

export const matrixRows = withEvents('matrixRow', {
  ...history,
  own: ['version'],
  as: {subject: 'auditSubject', risk: 'matrixRisk', result: 'testResult'},
  known: ['risk'],
  // Left out of the audit trail: `position` only sorts the rows, and the event itself records who acted and when.
  unlogged: ['position', 'hands', 'resultOn', 'resultByName', 'afterDraftOn'],
})

/**
 * The links from matrix rows to procedures and findings. Events store a finding's id, so that the history shows its
 * title only to users who may read it.
 */
export const matrixProcedureAndFindingLinks = withEvents('matrixLink', {
  ...history,
  own: [],
  unlogged: ['rowId', 'procedureId'],
})

export const listProcedureAndFindingLinks = (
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

/**
 * Loads the matrices of the given engagements, keyed by engagement id. Rows are grouped by subject and then by risk.
 */
export async function loadMatrices(db: Reader, ids: readonly string[]): Promise<Map<string, MatrixRow[]>> {
  if (ids.length === 0) return new Map()
  const [found, allLinks] = await Promise.all([rowsIn(db, {ids}), linksIn(db, {ids})])
  const byRow = Map.groupBy(allLinks, ({rowId}) => rowId)
  const linkedIds = (id: string, what: 'procedureId' | 'findingId') =>
    (byRow.get(id) ?? []).flatMap((it) => it[what] ?? [])
  const numbered = (own: typeof found): MatrixRow[] =>
    groupByKey(own, 'subject')
      .flatMap((some) => groupByKey(some, 'risk').flat())
      .map((row, at) => ({
        ...row,
        number: at + 1,
        procedureIds: linkedIds(row.id, 'procedureId'),
        findingIds: linkedIds(row.id, 'findingId'),
      }))
  return new Map([...Map.groupBy(found, ({engagementId}) => engagementId)].map(([id, own]) => [id, numbered(own)]))
}

const groupByKey = <T>(some: readonly T[], by: keyof T): T[][] => [...Map.groupBy(some, (each) => each[by]).values()]

export const loadEngagementMatrix = async (db: Reader, engagementId: string): Promise<MatrixRow[]> =>
  (await loadMatrices(db, [engagementId])).get(engagementId) ?? []

/** Unlinks a procedure that is about to be removed from all its matrix rows. */
export async function unlinkProcedure(
  tx: Tx,
  {unitId}: Pick<EngagementTable, 'unitId'>,
  {id, subject}: {id: string; subject: string},
): Promise<void> {
  for (const link of await listProcedureAndFindingLinks(tx.db, {procedureId: id})) {
    const {risk} = await matrixRows.locked(tx, link.rowId, null)
    await matrixProcedureAndFindingLinks.remove(tx, link, 'procedure-unlinked', {
      unitId,
      before: {matrixRisk: risk, auditSubject: subject},
    })
  }
}

/**
 * An earlier engagement whose risk and control matrix is offered to the user. `same` names what it shares with the
 * current engagement: the auditable area ('thing'), the title or the agency. It is 'chosen' if the user picked the
 * engagement. The labels are the messages `matrix.earlier.<same>`.
 */
export type EarlierMatrix = EarlierEngagement & {same: 'thing' | 'title' | 'agency' | 'chosen'; matrix: MatrixRow[]}

/**
 * Loads up to three earlier matrices: the latest for the same auditable area, the latest with the same title, and the
 * latest at the same agency.
 */
export async function loadRelatedEarlierMatrices(db: Reader, engagement: EngagementTable): Promise<EarlierMatrix[]> {
  const latest = earlierEngagementQuery(db, engagement, 'matrixRow')
  const all = [
    {same: 'thing', found: await findEarlierAuditOfSubject(db, engagement, 'matrixRow')},
    {same: 'title', found: await latest.where('engagement.title', '=', engagement.title).executeTakeFirst()},
    {same: 'agency', found: await latest.where('engagement.agencyId', '=', engagement.agencyId).executeTakeFirst()},
  ] as const
  const known = all.flatMap(({same, found}) => (found ? [{...found, same}] : []))
  const ids = known.map(({id}) => id)
  const matrices = await loadMatrices(db, ids)
  return known.filter(({id}, at) => ids.indexOf(id) === at).map((it) => ({...it, matrix: matrices.get(it.id) ?? []}))
}

/**
 * Lists recent earlier engagements whose risk and control matrix can be copied. The auditor must pick one by hand,
 * because audits of the same subject can have different titles.
 */
export const listEngagementsWithMatrix = (db: Reader, engagement: EngagementTable): Promise<EarlierEngagement[]> =>
  earlierEngagementQuery(db, engagement, 'matrixRow').limit(sql.lit(60)).execute()

/**
 * Loads the matrices offered for copying: that of the earlier engagement `from` if given, or else those of the most
 * closely related engagements.
 */
export async function loadMatricesToCopy(db: Reader, engagement: EngagementTable, from: string | undefined) {
  const chosen = from && (await listEngagementsWithMatrix(db, engagement)).find(({id}) => id === from)
  if (!chosen) return loadRelatedEarlierMatrices(db, engagement)
  return [{...chosen, same: 'chosen', matrix: await loadEngagementMatrix(db, chosen.id)} satisfies EarlierMatrix]
}
