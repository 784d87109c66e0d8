import {inBatches, type Reader, type Recorded, type Writer} from '#core'
import {officialsOfLeaveEvents} from '#modules/personnel'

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

/** Whose records these events may have changed; null for anybody's. */
export async function officialsOf(db: Reader, events: readonly Recorded[]): Promise<string[] | null> {
  if (events.some(({subject}) => ['AppraisalRound', 'SalaryTable', 'Order'].includes(subject))) return null
  const about = (name: string) => ['', ...events.flatMap(({subject, subjectId}) => (subject === name ? subjectId : []))]
  const rows = await db
    .selectFrom('officialEntry')
    .select('officialId')
    .where('entryId', 'in', about('OfficialEntry'))
    .union(db.selectFrom('appraisal').select('officialId').where('id', 'in', about('Appraisal')))
    .execute()
  return (await officialsOfLeaveEvents(db, events))?.concat(rows.map(({officialId}) => officialId)) ?? null
}
