import {type Ability, type Reader, visible} from '#core'
import {readJson} from '#lib'

/** Builds a subquery for the IDs of the finished export jobs whose file the user may download. */
export const selectReadableExportIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('job')
    .select('id')
    .where('state', '=', 'done')
    .where(visible(ability, 'read', 'Export', 'job'))

export const listExportJobKinds = (db: Reader, ids: string[]) =>
  db.selectFrom('job').select(['id', 'kind']).where('id', 'in', ids).execute()

/**
 * Lists the ids of the role grants that the requester held when the export was written. Exports from earlier releases
 * have none.
 */
export async function listExportGrantIds(db: Reader, id: string): Promise<string[]> {
  const job = await db.selectFrom('job').select('result').where('id', '=', id).executeTakeFirst()
  return readJson<{grantIds?: string[]}>(job?.result ?? '{}').grantIds ?? []
}
