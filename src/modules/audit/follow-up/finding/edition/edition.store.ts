import {type Ability, type Reader, readInBatches, rowById, visible, withEvents} from '#core'
import {pluckIds} from '#lib'
import {agencyColumns, withAgencyName} from '../../../agency.store.ts'
import type {FindingEditionTable} from '../tables.ts'

export const findingEditions = withEvents('findingEdition', {
  subject: 'Finding',
  of: 'findingId',
  event: 'audit.finding',
  known: ['edition'],
  // Left out of the audit trail, because the event's type, changes, reason and actor already record them.
  unlogged: ['state', 'content', 'reason', 'droppedWords', 'proposedBy'],
})

export const findingEditionById = (db: Reader, id: string) => rowById(db, 'findingEdition', id)

/** Lists all amendments and withdrawals ever proposed for a finding, oldest first. */
export const listFindingEditions = (db: Reader, findingId: string): Promise<FindingEditionTable[]> =>
  db.selectFrom('findingEdition').selectAll().where('findingId', '=', findingId).orderBy('id').execute()

export async function loadEditionsByFinding(db: Reader, findings: readonly {id: string}[]) {
  const rows = await readInBatches(pluckIds(findings), (ids) =>
    db.selectFrom('findingEdition').selectAll().where('findingId', 'in', ids),
  )
  return Map.groupBy(rows, ({findingId}) => findingId)
}

export type IssuedEdition = Awaited<ReturnType<typeof listIssuedFindingEditions>>[number]

/** Lists the issued amendments and withdrawals of an engagement's findings, by finding number and then oldest first. */
export async function listIssuedFindingEditions(db: Reader, engagementId: string) {
  const rows = await db
    .selectFrom('findingEdition')
    .innerJoin('finding', 'finding.id', 'findingEdition.findingId')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('findingEdition')
    .select([
      'finding.number',
      'finding.title',
      'finding.commonId',
      'finding.seriousReportedOn',
      'finding.seriousLetter',
    ])
    .select(agencyColumns)
    .where('finding.engagementId', '=', engagementId)
    .where('findingEdition.state', '=', 'issued')
    .orderBy('finding.number')
    .orderBy('findingEdition.id')
    .execute()
  return rows.map(withAgencyName)
}

/** Builds a subquery for the ids of the amendments and withdrawals whose findings the user may inspect. */
export const selectInspectableEditionIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('findingEdition')
    .innerJoin('finding', 'finding.id', 'findingEdition.findingId')
    .select('findingEdition.id')
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
