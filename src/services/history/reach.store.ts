// What a reader may see of the trail: the events of every record he may read.

import {type Expression, sql} from 'kysely'
import type {Ability, Deps, Reader, RecordKind} from '#core'
import {recordKinds} from '#core'

/** A kind of record of which this reader may read some: their ids as a subquery, and as a list when they are few. */
export type Reached = {subject: string; kind: RecordKind; readable: Expression<string>; few: string[] | null}

const fewAre = 300

/** The ids of one kind that an ability may read, or null when it may read none. */
export function readableOf(db: Reader, ability: Ability, kind: RecordKind | undefined): Expression<string> | null {
  return (kind?.readable(db, ability) as Expression<string> | null | undefined) ?? null
}

/**
 * One small query for each kind. Readers of few records are answered from these records' events, readers of many from
 * the newest events.
 */
export async function reachOf(
  deps: Pick<Deps, 'modules' | 'db'>,
  ability: Ability,
  only: string | null = null,
): Promise<Reached[]> {
  const kinds = [...recordKinds(deps)].filter(([subject]) => only === null || subject === only)
  const all = await Promise.all(
    kinds.map(async ([subject, kind]): Promise<Reached | null> => {
      const readable = readableOf(deps.db, ability, kind)
      return readable && {subject, kind, readable, few: await spelt(deps.db, readable)}
    }),
  )
  return all.filter((each) => each !== null)
}

async function spelt(db: Reader, readable: Expression<string>): Promise<string[] | null> {
  const rows = await db
    .selectFrom(sql<{id: string}>`${readable}`.as('readable'))
    .selectAll()
    .limit(sql.lit(fewAre + 1))
    .execute()
  return rows.length > fewAre ? null : rows.map(({id}) => id)
}
