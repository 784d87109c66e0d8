import {type Actor, cachedQuery, type Reader} from '#core'
import {services} from './own.ts'

type Whose = Pick<Actor, 'accountId' | 'officialId'>

/** Where he is accused and was served, as far as this account of his was admitted. */
export const servedOn = (db: Reader, {accountId, officialId}: Whose) =>
  db
    .selectFrom('accused')
    .innerJoin('docket', 'docket.id', 'accused.docketId')
    .where('accused.accountId', '=', accountId)
    .where('accused.officialId', '=', officialId)
    .where('accused.removedReason', 'is', null)
    .where(({exists, selectFrom}) =>
      exists(
        selectFrom('docketStep')
          .select('docketStep.id')
          .whereRef('docketStep.docketId', '=', 'accused.docketId')
          .whereRef('docketStep.accusedId', '=', 'accused.id')
          .where('docketStep.state', '=', 'done')
          .where('docketStep.kind', 'in', services),
      ),
    )

export const firstServed = cachedQuery((db: Reader, whose: Whose) => servedOn(db, whose).select('accused.id').limit(1))

export async function withDocuments(db: Reader, ids: string[]): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const rows = await db
    .selectFrom('docketStep')
    .select('id')
    .where('id', 'in', ids)
    .where('paper', 'is not', null)
    .execute()
  return new Set(rows.map(({id}) => id))
}
