import {type Expression, sql} from 'kysely'
import {cachedQuery, type Reader, readInBatches, runQueryWithCache} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {listUrgencyRanksForOutcome, openUrgencyRanks} from '../result.ts'

/** Lists the open results that have a due date, and the late ones whose due date is still ahead. */
export const listOpenDatedResults = cachedQuery((db, {today}: {today: Day}) =>
  db
    .selectFrom('ruleResult')
    .select(['id', 'subject', 'subjectId', 'ruleId', 'occurrence', 'unitId', 'recordUnitId', 'label', 'dueOn'])
    .select(['outcome', 'late', 'versionFrom', 'fingerprint', 'nextOn', 'grounds', 'asOf'])
    .where('urgency', 'in', [...openUrgencyRanks, ...listUrgencyRanksForOutcome('breached')])
    .where('dueOn', 'is not', null)
    .where((where) => where('urgency', 'in', openUrgencyRanks).or(where('dueOn', '>=', today).and('late', '=', 1))),
)

/** A large import marks more records than this. Their deadlines then change when the check has run. */
const maxMarks = 1000

/** Lists the records that have changed since they were checked. A null `subjectId` stands for all records of a subject. */
export const listRecheckMarks = cachedQuery((db) =>
  db.selectFrom('checkPending').select(['subject', 'subjectId']).distinct().limit(sql.lit(maxMarks)),
)

/** Returns those of `ids` that the subquery `readable` selects. */
export async function filterIdsBySubquery(db: Reader, readable: Expression<{id: unknown}>, ids: string[]) {
  const rows = await readInBatches(ids, (batch) => ({
    execute: () =>
      runQueryWithCache(
        db,
        db.selectFrom(sql<{id: string}>`${readable}`.as('known')).select('known.id').where('known.id', 'in', batch),
      ),
  }))
  return new Set(pluckIds(rows))
}
