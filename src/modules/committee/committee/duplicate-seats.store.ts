// Moves what refers to a duplicate seat to the seat that is kept.
import type {Reader, Writer} from '#core'

/** Lists the seats of the officials into whose files these files were merged, earliest first. */
export const listSeatsOfMergedFiles = (db: Reader, formerFileIds: readonly string[]) =>
  db
    .selectFrom('committeeMember')
    .innerJoin('committee', 'committee.id', 'committeeMember.committeeId')
    .selectAll('committeeMember')
    .select('committee.unitId')
    .where('officialId', 'in', db.selectFrom('formerFile').select('officialId').where('id', 'in', formerFileIds))
    .orderBy('committeeMember.fromDay')
    .orderBy('committeeMember.id')
    .execute()

/** The tables in which a person counts once for each meeting or vote. */
const countedOncePer = [
  ['attendance', 'meetingId'],
  ['meetingReply', 'meetingId'],
  ['ballot', 'resolutionId'],
] as const

/** Where both seats have a row for one meeting or vote, the duplicate's row stays with the duplicate. */
export async function moveSeatRecords(db: Writer, duplicateId: string, memberId: string): Promise<void> {
  for (const [table, column] of countedOncePer) {
    const rows = await db
      .selectFrom(table)
      .select(['id', 'memberId', `${column} as occasion`])
      .where('memberId', 'in', [duplicateId, memberId])
      .execute()
    const taken = new Set(rows.filter((row) => row.memberId === memberId).map(({occasion}) => occasion))
    const ids = rows.filter(({occasion}) => !taken.has(occasion)).map(({id}) => id)
    if (ids.length > 0) await db.updateTable(table).set({memberId}).where('id', 'in', ids).execute()
  }
  for (const table of ['recusal', 'itemCopy', 'minutesComment'] as const)
    await db.updateTable(table).set({memberId}).where('memberId', '=', duplicateId).execute()
  await db
    .updateTable('committeeMember')
    .set({replacesId: memberId})
    .where('replacesId', '=', duplicateId)
    .where('id', '<>', memberId)
    .execute()
}
