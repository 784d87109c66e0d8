// Warns on pages of historical figures when the period includes destroyed engagements, whose data is missing from the
// figures. Every page or report that calculates figures from past engagements must carry this warning.
import type {Reader, Translate} from '#core'
import type {Day} from '#thai'

type UnitPeriod = {unitId: string; from?: Day}

export const hasDestroyedEngagements = async (db: Reader, {unitId, from}: UnitPeriod): Promise<boolean> =>
  (await db
    .selectFrom('engagement')
    .select('id')
    .where('unitId', '=', unitId)
    .where((where) => (from ? where('endedOn', '>=', from) : where('endedOn', 'is not', null)))
    .limit(1)
    .executeTakeFirst()) !== undefined

export const addDestroyedDataNotice = async <P extends {lead: string}>(
  page: P,
  db: Reader,
  since: UnitPeriod,
  t: Translate,
): Promise<P> =>
  (await hasDestroyedEngagements(db, since)) ? {...page, lead: `${page.lead} ${t('engagement.gap')}`} : page

/** Returns the warning as the notes of a list that covers all years of these audit units. */
export async function listDestroyedDataNotes(db: Reader, units: readonly {id: string}[], t: Translate) {
  for (const {id} of units) if (await hasDestroyedEngagements(db, {unitId: id})) return [t('engagement.gap')]
  return []
}
