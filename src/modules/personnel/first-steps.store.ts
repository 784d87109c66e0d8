import type {Reader} from '#core'

/** Whether this register is empty, whoever asks. */
export async function isEmpty(db: Reader, register: 'unit' | 'official'): Promise<boolean> {
  return (await db.selectFrom(register).select('id').limit(1).executeTakeFirst()) === undefined
}
