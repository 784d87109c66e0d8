import {inBatches, type Reader, type Recorded, type Writer} from '#core'

export const orderedRounds = (db: Reader) =>
  db
    .selectFrom('salaryRound')
    .selectAll()
    .where('orderedOn', 'is not', null)
    .orderBy('effectiveOn')
    .orderBy('id')
    .execute()

/** As the last recheck found them. Today reads this, since working everybody out anew takes seconds. */
export const flaggedLines = (db: Reader) =>
  db.selectFrom('salaryLine').where('toAmend', '=', 1).where('state', 'in', ['ordered', 'open'])

export const setFlags = (db: Writer, ids: string[], toAmend: 1 | null) =>
  inBatches(ids, (batch) => db.updateTable('salaryLine').set({toAmend}).where('id', 'in', batch).execute())

/** The tables that say whom an event is about, and their column for its subject. */
const owners = {
  OfficialLeave: ['officialLeave', 'id'],
  OfficialLeaveTotal: ['officialLeaveTotal', 'id'],
  OfficialEntry: ['officialEntry', 'entryId'],
  Appraisal: ['appraisal', 'id'],
} as const

/** Whom an event is about; null if that may be anybody. */
export async function officialOf(db: Reader, {subject, subjectId}: Recorded): Promise<string | null> {
  if (subject === 'Official') return subjectId
  const [table, column] = owners[subject as keyof typeof owners] ?? []
  if (!table) return null
  const row = db
    .selectFrom(table as 'officialEntry')
    .select('officialId')
    .where(column, '=', subjectId)
  return (await row.executeTakeFirst())?.officialId ?? null
}
