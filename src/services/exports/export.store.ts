import {type Ability, type Reader, visible} from '#core'

/** The jobs whose file is complete and may be read. */
export const readableExports = (db: Reader, ability: Ability) =>
  db
    .selectFrom('job')
    .select('id')
    .where('state', '=', 'done')
    .where(visible(ability, 'read', 'Export', 'job'))

export const exportKinds = (db: Reader, ids: string[]) =>
  db.selectFrom('job').select(['id', 'kind']).where('id', 'in', ids).execute()
