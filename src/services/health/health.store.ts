import type {Reader} from '#core'

/** Selects all emails except secret ones, which must stay hidden from the administrator. */
const openMail = (db: Reader) => db.selectFrom('mail').where('secret', '=', 0)

export const hasSentMail = async (db: Reader): Promise<boolean> =>
  (await openMail(db).select('id').where('state', '=', 'sent').limit(1).executeTakeFirst()) !== undefined

export async function mailDueBefore(db: Reader, instant: string): Promise<number> {
  const {count} = await openMail(db)
    .select(({fn}) => fn.countAll<number | string>().as('count'))
    .where('state', '=', 'waiting')
    .where('dueAt', '<', instant)
    .executeTakeFirstOrThrow()
  return Number(count)
}
