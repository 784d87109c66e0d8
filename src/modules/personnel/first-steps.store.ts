import {sql} from 'kysely'
import {cachedQuery, type Reader} from '#core'

const anyRow = {
  // The province's own unit does not count, because initial setup creates it.
  unit: cachedQuery((db: Reader) =>
    db.selectFrom('unit').select(sql.lit(1).as('found')).where('parentId', 'is not', null).limit(sql.lit(1)),
  ),
  official: cachedQuery((db: Reader) => db.selectFrom('official').select(sql.lit(1).as('found')).limit(sql.lit(1))),
}

/** Returns true if the register of units or of officials is empty, regardless of the user's permissions. */
export const isRegisterEmpty = async (db: Reader, register: 'unit' | 'official'): Promise<boolean> =>
  (await anyRow[register](db, {})).length === 0

export const hasUnits = async (db: Reader): Promise<boolean> => !(await isRegisterEmpty(db, 'unit'))
