// SQL equivalents of `isOutOfServiceOn` and `listOfficeTransferDates`, for filtering in queries. They use recorded data only, and
// a test checks that both implementations agree.
import {type Expression, type SqlBool, sql} from 'kysely'
import type {Day} from '#thai'
import {leftServiceStatus} from '../official/official-status.ts'

/** A value, or a column of the outer query. */
type Operand = string | Expression<string | null>

export const outOfServiceCondition = (officialId: Operand, day: Day) =>
  sql<SqlBool>`(coalesce((select latest.status from official_status as latest
    where latest.official_id = ${officialId} and latest.superseded_at is null and coalesce(latest.valid_from, '') <= ${day}
    order by latest.valid_from desc, latest.id desc limit 1), '') = ${leftServiceStatus})`

const isWithin = (alias: string, above: string) =>
  sql`${sql.ref(`${above}.id`)} in (${sql.ref(`${alias}.id`)}, coalesce(${sql.ref(`${alias}.parentId`)}, ''),
    coalesce((select above.parent_id from unit as above where above.id = ${sql.ref(`${alias}.parentId`)}), ''))`

const isInOrAdjacentToUnit = (alias: string, unitId: Operand) =>
  sql`exists (select 1 from unit as centre where centre.id = ${unitId}
    and (${sql.ref(`${alias}.id`)} in (centre.id, centre.parent_id, centre.reports_to_id)
      or ${sql.ref(`${alias}.parentId`)} = centre.id))`

/** Builds the SQL expression for the date of an official's first move to another office after `since`. */
export const firstOfficeTransferDateSql = (officialId: Operand, since: Operand, awayFrom?: Operand) =>
  sql<Day | null>`(select min(arrival.valid_from) from official_posting as arrival
    join unit as new_unit on new_unit.id = arrival.unit_id
    join unit as old_unit on old_unit.id = (select former.unit_id from official_posting as former
      where former.official_id = arrival.official_id and former.superseded_at is null
      and coalesce(former.valid_from, '') < arrival.valid_from order by former.valid_from desc, former.id desc limit 1)
    where arrival.official_id = ${officialId} and arrival.superseded_at is null and arrival.valid_from > ${since}
    and not exists (select 1 from official_posting as later where later.official_id = arrival.official_id
      and later.superseded_at is null and later.valid_from = arrival.valid_from and later.id > arrival.id)
    and not (${isWithin('newUnit', 'oldUnit')} or ${isWithin('oldUnit', 'newUnit')})
    and coalesce(old_unit.closed_on, '') <> arrival.valid_from
    ${awayFrom ? sql`and ${isInOrAdjacentToUnit('oldUnit', awayFrom)} and not ${isInOrAdjacentToUnit('newUnit', awayFrom)}` : sql``})`
