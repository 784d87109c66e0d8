import {sql} from 'kysely'
import {cachedQuery, type Reader} from '#core'

const anyOf = (register: 'unit' | 'official') =>
  cachedQuery((db: Reader) => db.selectFrom(register).select('id').limit(sql.lit(1)))

const anyRow = {unit: anyOf('unit'), official: anyOf('official')}

/** Whether this register is empty, whoever asks. */
export const isEmpty = async (db: Reader, register: 'unit' | 'official'): Promise<boolean> =>
  (await anyRow[register](db, {})).length === 0
