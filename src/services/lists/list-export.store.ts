import type {NewEvent, Reader} from '#core'

/**
 * Returns the builder of a list's export event. The event belongs to the province, because the trail shows only the
 * events of a record. It holds the number of rows and no filter, because a search word can be a name.
 */
export async function buildListExportEvent(db: Reader, type: string, more = {}): Promise<(rows: number) => NewEvent> {
  const province = await db
    .selectFrom('unit')
    .select('id')
    .where('parentId', 'is', null)
    .orderBy('id')
    .executeTakeFirst()
  const unitId = province?.id ?? null
  return (rows) => ({type, subject: 'Unit', subjectId: unitId ?? 'all', unitId, after: {...more, rows}})
}

/** Builds the event of an export without the number of rows, which would reveal secret records to the trail's readers. */
export async function buildUncountedListExportEvent(db: Reader, type: string): Promise<() => NewEvent> {
  const {after: _, ...event} = (await buildListExportEvent(db, type))(0)
  return () => event
}
