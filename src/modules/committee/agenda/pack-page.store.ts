import type {Reader} from '#core'

/** Whether the page number `page` appears in any edition of a meeting's document pack. */
export async function isPageInAnyPackEdition(db: Reader, meetingId: string, page: string): Promise<boolean> {
  const rows = await db
    .selectFrom('packSection')
    .select('labels')
    .where('meetingId', '=', meetingId)
    .where('edition', '>', 0)
    .execute()
  return rows.some(({labels}) => labels.split(' ').includes(page))
}
