// Events of viewing or copying a record are shown only to their actor and to those responsible for the record.
import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, visible} from '#core'
import {once} from '#lib'
import {readingTypes} from './text.ts'

const readingList = once(() => sql.join(readingTypes().map((type) => sql.lit(type))))

/**
 * The events that this reader may see of a record that he may read. Modules name those responsible for their records
 * with `allow('read', 'Reading', …)`, a condition on the columns of the event. For an approval request they are those
 * who may recall it, and its author.
 */
export const unlessOthersReading = (ability: Ability): Expression<SqlBool> =>
  sql<SqlBool>`(case when event.type not in (${readingList()}) then 1
    when ${visible(ability, 'read', 'Reading', 'event')} then 1
    when event.subject = 'Decision' and exists (select 1 from decision
      where decision.id = event.subject_id and (${visible(ability, 'recall', 'Decision', 'decision')}
        or ${visible(ability, 'author', 'Decision', 'decision')})) then 1
    else 0 end) = 1`
