import type {Reader} from '#core'

/** The steps of these dockets that the centre may hear of, withdrawn ones too. */
export const stepsForCentre = (db: Reader, docketIds: string[]) =>
  db
    .selectFrom('docketStep')
    .select(['docketId', 'kind', 'state', 'onDay', 'details'])
    .where('docketId', 'in', docketIds)
    .where('kind', 'in', ['told', 'sent-on'])
    .orderBy('onDay')
    .execute()

/** Whether the centre itself made this docket of one of its matters. */
export const wasHandedOver = async (db: Reader, docketId: string): Promise<boolean> =>
  (await db
    .selectFrom('handover')
    .select('id')
    .where('docketId', '=', docketId)
    .where('handedOn', 'is not', null)
    .executeTakeFirst()) !== undefined
