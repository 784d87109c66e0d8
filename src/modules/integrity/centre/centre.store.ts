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
