import {sql} from 'kysely'
import {type Ability, type Reader, visible} from '#core'
import {agencyColumns, withAgencyName} from '../../../agency.store.ts'
import {correctiveActionIncompleteSql, openFindingStates} from '../follow-up/follow-up.ts'

type FindingSelection = {ids: string[]} | {most: number; overdueOn: string}

/** Issued findings that are not closed: those with these ids, or all that are overdue, the oldest due date first. */
export async function listFindingsForAgenda(db: Reader, ability: Ability, which: FindingSelection) {
  const query = db
    .selectFrom('finding')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select(['finding.id', 'finding.unitId', 'finding.title', 'finding.recommendation', 'finding.issuedOn'])
    .select(['finding.dueOn', 'finding.owner'])
    .select(agencyColumns)
    .where(visible(ability, 'follow-up', 'Finding', 'finding'))
    .where('finding.state', 'in', openFindingStates)
    .where('finding.issuedOn', 'is not', null)
    .orderBy('finding.dueOn')
    .orderBy('finding.id')
  const rows =
    'ids' in which
      ? await query.where('finding.id', 'in', ['', ...which.ids]).execute()
      : await query
          .where('finding.dueOn', '<', which.overdueOn)
          .where(sql.raw<boolean>(correctiveActionIncompleteSql))
          .limit(which.most)
          .execute()
  return rows.map(withAgencyName)
}

export const selectFindingOwner = (db: Reader, id: string) =>
  db.selectFrom('finding').select('owner').where('id', '=', id).executeTakeFirst()
