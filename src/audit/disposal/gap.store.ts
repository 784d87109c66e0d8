// Figures of a time long past say so where they lack what was destroyed.
import type {Reader} from '../../platform/db/database.ts'
import type {Translate} from '../../platform/messages/index.ts'
import type {Day} from '../../platform/thai/day.ts'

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
