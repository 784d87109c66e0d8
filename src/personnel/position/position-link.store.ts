// Finds the numbered posts that the position numbers of many officials mean.
import {inBatches} from '../../platform/db/batches.ts'
import type {Reader} from '../../platform/db/database.ts'
import {plainNumber} from '../../platform/thai/digits.ts'
import {writingsOf} from '../../platform/thai/search-key.ts'

/**
 * The parts of a posting that identify the post: the kind of staff, the number, and the unit where the official
 * works.
 */
export type Named = {personnelType: string; positionNumber: string | null; unitId: string}

/**
 * Finds the post for each of these, by kind and number. If several departments use the number, it must be the only
 * one in the ministry of the unit. Null if no post or several posts could be meant: it never guesses.
 */
export async function positionsNamed(db: Reader, named: readonly Named[]): Promise<(one: Named) => string | null> {
  const numbers = [...new Set(named.flatMap(({positionNumber}) => positionNumber ?? []).flatMap(writingsOf))]
  const posts: {id: string; kind: string; number: string; ministry: string}[] = []
  await inBatches(numbers, async (batch) => {
    const found = await db
      .selectFrom('position')
      .select(['id', 'kind', 'number', 'ministry'])
      .where('number', 'in', batch)
      .where('abolishedOn', 'is', null)
      .execute()
    posts.push(...found)
  })
  const byNumber = Map.groupBy(posts, ({kind, number}) => `${kind} ${plainNumber(number)}`)
  const isDoubtful = [...byNumber.values()].some((same) => same.length > 1)
  const ministries = isDoubtful ? await ministriesOf(db, [...new Set(named.map(({unitId}) => unitId))]) : new Map()
  return ({personnelType, positionNumber, unitId}) => {
    const same = byNumber.get(`${personnelType} ${plainNumber(positionNumber ?? '')}`) ?? []
    const meant = same.length > 1 ? same.filter(({ministry}) => ministry === ministries.get(unitId)) : same
    return meant.length === 1 ? (meant[0]?.id ?? null) : null
  }
}

async function ministriesOf(db: Reader, unitIds: string[]): Promise<Map<string, string>> {
  const found = new Map<string, string>()
  await inBatches(unitIds, async (batch) => {
    const rows = await db.selectFrom('unit').select(['id', 'ministry']).where('id', 'in', batch).execute()
    for (const {id, ministry} of rows) found.set(id, ministry)
  })
  return found
}
