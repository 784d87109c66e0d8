import type {Reader} from '#core'

/** Selects all emails except secret ones, which must stay hidden from the administrator. */
const selectNonSecretMail = (db: Reader) => db.selectFrom('mail').where('secret', '=', 0)

export const hasSentMail = async (db: Reader): Promise<boolean> =>
  (await selectNonSecretMail(db).select('id').where('state', '=', 'sent').limit(1).executeTakeFirst()) !== undefined

export async function countMailDueBefore(db: Reader, instant: string): Promise<number> {
  const {count} = await selectNonSecretMail(db)
    .select(({fn}) => fn.countAll<number | string>().as('count'))
    .where('state', '=', 'waiting')
    .where('dueAt', '<', instant)
    .executeTakeFirstOrThrow()
  return Number(count)
}
