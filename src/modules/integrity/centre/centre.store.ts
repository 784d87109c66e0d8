import type {Reader} from '#core'

/**
 * Lists the steps that the Damrongtham centre may learn about: notifications to the complainant and referrals,
 * including withdrawn steps.
 */
export const listStepsVisibleToDamrongtham = (db: Reader, docketIds: string[]) =>
  db
    .selectFrom('docketStep')
    .select(['docketId', 'kind', 'state', 'onDay', 'details'])
    .where('docketId', 'in', docketIds)
    .where('kind', 'in', ['told', 'sent-on'])
    .orderBy('onDay')
    .execute()

/** Whether the docket was created by a handover from the Damrongtham centre in Mukda. */
export const wasHandedOverByCentre = async (db: Reader, docketId: string): Promise<boolean> =>
  (await db
    .selectFrom('handover')
    .select('id')
    .where('docketId', '=', docketId)
    .where('handedOn', 'is not', null)
    .executeTakeFirst()) !== undefined
