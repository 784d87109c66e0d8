import {type Actor, cachedQuery, createRowPrecheck, type Reader} from '#core'
import {documentDeliveryStepNames} from './own.ts'

type AccountIdentity = Pick<Actor, 'accountId' | 'officialId'>

/**
 * Builds the query for the cases in which this official is accused and has been served a document, limited to cases for
 * which this account has been confirmed.
 */
export const selectCasesServedOnAccused = (db: Reader, {accountId, officialId}: AccountIdentity) =>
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
          .where('docketStep.kind', 'in', documentDeliveryStepNames),
      ),
    )

const mayBeAccused = createRowPrecheck((db) =>
  db.selectFrom('accused').select('accountId').where('accountId', 'is not', null),
)
const firstServed = cachedQuery((db: Reader, whose: AccountIdentity) =>
  selectCasesServedOnAccused(db, whose).select('accused.id').limit(1),
)

export const wasServedAsAccused = async (db: Reader, {accountId, officialId}: AccountIdentity): Promise<boolean> =>
  (await mayBeAccused(db, {accountId})) && (await firstServed(db, {accountId, officialId})).length > 0

export async function findStepIdsWithDocuments(db: Reader, ids: string[]): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const rows = await db
    .selectFrom('docketStep')
    .select('id')
    .where('id', 'in', ids)
    .where('paper', 'is not', null)
    .execute()
  return new Set(rows.map(({id}) => id))
}
