// Warns on pages of historical figures when the period includes destroyed engagements, whose data is missing from the
// figures.
import type {Reader, Translate} from '#core'
import type {Day} from '#thai'

type Since = {unitId: string; from?: Day}

export const hasGap = async (db: Reader, {unitId, from}: Since): Promise<boolean> =>
  (await db
    .selectFrom('engagement')
    .select('id')
    .where('unitId', '=', unitId)
    .where((where) => (from ? where('endedOn', '>=', from) : where('endedOn', 'is not', null)))
    .limit(1)
    .executeTakeFirst()) !== undefined

export const sayingGap = async <P extends {lead: string}>(
  page: P,
  db: Reader,
  since: Since,
  t: Translate,
): Promise<P> => ((await hasGap(db, since)) ? {...page, lead: `${page.lead} ${t('engagement.gap')}`} : page)
