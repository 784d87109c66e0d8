import {type Ability, type Reader, visible} from '#core'

/** Lists, by unit, the officials whose result is released and whose salary the user may see. `salary` is in satang. */
export const listReleasedResultsWithSalary = (db: Reader, ability: Ability, roundId: string) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select(['official.title', 'official.firstName', 'official.surname', 'official.salary', 'official.unitId'])
    .select(['official.positionTitle', 'official.positionLevel', 'appraisal.score', 'appraisal.grade'])
    .where('appraisal.roundId', '=', roundId)
    .where('appraisal.state', 'in', ['told', 'acknowledged'])
    .where(visible(ability, 'read', 'Official', 'official', 'salary'))
    .orderBy('official.unitId')
    .orderBy('official.sortKey')
    .execute()
