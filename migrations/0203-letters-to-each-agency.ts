import {CamelCasePlugin} from 'kysely'
import {type AnyDatabase, addColumn, id} from './columns.ts'

/**
 * Lets an audit send each agency its own letters. A finding that counted as notified by the letter to another agency
 * becomes a draft again.
 */
export async function up(database: AnyDatabase) {
  await addColumn(database, 'finding', 'letter_id', id({nullable: true}))
  await addColumn(database, 'distribution', 'letter_id', id({nullable: true}))
  const db = database.withoutPlugins().withPlugin(new CamelCasePlugin())
  const rows = await db
    .selectFrom('finding')
    .innerJoin('engagement', 'engagement.id', 'finding.engagementId')
    .selectAll('finding')
    .select('engagement.agencyId as auditedId')
    .whereRef('finding.agencyId', '<>', 'engagement.agencyId')
    .where('finding.issuedOn', 'is not', null)
    .where('finding.letterId', 'is', null)
    .execute()
  for (const own of Map.groupBy(rows, (row) => `${row.engagementId} ${row.agencyId}`).values()) {
    const {agencyId, auditedId, issuedOn} = own[0] as {agencyId: string; auditedId: string; issuedOn: string}
    const ids = own.map((row) => row.id as string)
    if (own.some(({respondedOn}) => respondedOn !== null) || (await hasReplied(db, ids))) continue
    if (await belongsTo(db, await findSuccessor(db, agencyId, issuedOn), await findSuccessor(db, auditedId, issuedOn)))
      continue
    // An amendment or a withdrawal went to the agency in a letter of its own. A verified finding has been corrected.
    for (const row of own)
      if (row.state !== 'closed' && row.edition === null && row.verifiedOn === null)
        await db
          .updateTable('finding')
          .set({state: 'draft', issuedOn: null, version: row.version + 1})
          .where('id', '=', row.id)
          .execute()
  }
}

async function hasReplied(db: AnyDatabase, ids: string[]): Promise<boolean> {
  const rowsOf = (table: string) => db.selectFrom(table).select('id').where('findingId', 'in', ids)
  return Boolean(
    (await rowsOf('findingResponse').where('confirmedOn', 'is not', null).executeTakeFirst()) ??
      (await rowsOf('followUp').where('kind', 'in', ['progress', 'extension-asked']).executeTakeFirst()),
  )
}

/** Follows the mergers of a unit that had taken effect on `day`. */
async function findSuccessor(db: AnyDatabase, unitId: string, day: string, seen: string[] = []): Promise<string> {
  const merger = await db
    .selectFrom('unitState')
    .select('mergedIntoId')
    .where('unitId', '=', unitId)
    .where('mergedIntoId', 'is not', null)
    .where('supersededAt', 'is', null)
    .where('validFrom', '<=', day)
    .executeTakeFirst()
  return merger && !seen.includes(unitId) ? findSuccessor(db, merger.mergedIntoId, day, [...seen, unitId]) : unitId
}

/** Whether a unit is the office itself or one of its work groups. */
async function belongsTo(db: AnyDatabase, unitId: string, officeId: string): Promise<boolean> {
  if (unitId === officeId) return true
  const unit = await db.selectFrom('unit').select(['kind', 'parentId']).where('id', '=', unitId).executeTakeFirst()
  return (
    Boolean(unit?.parentId) && ['group', 'audit-unit'].includes(unit?.kind) && belongsTo(db, unit?.parentId, officeId)
  )
}
