import {type SqlBool, sql} from 'kysely'
import {approverOffices, type Reader} from '#core'
import {type Day, fullName, listCurrentAndFormerNames, mentionsName, normalisePersonName} from '#thai'

/**
 * Finds the officials and account owners whose name appears in a text. `unitIds` holds an official's unit and its
 * parent unit.
 */
export async function findPeopleNamedInText(db: Reader, text: string, day: Day) {
  const officials = await db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'title', 'firstName', 'surname', 'formerNames', 'unitId', 'unit.parentId'])
    .where(
      sql<SqlBool>`(former_names is not null or instr(${normalisePersonName(text)}, lower(replace(first_name, ' ', ''))) > 0)`,
    )
    .execute()
  // Leave out accounts whose role as an approver ended on `day`. Even if it was revoked with immediate effect, they
  // held it for part of that day.
  const formerHolders = db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', 'in', approverOffices)
    .where('endedOn', '=', day)
  const accounts = await db
    .selectFrom('account')
    .select(['id as accountId', 'name'])
    .where('officialId', 'is', null)
    .where('closedAt', 'is', null)
    .where('id', 'not in', formerHolders)
    .execute()
  return [
    ...officials
      .filter((row) => listCurrentAndFormerNames(row).some((name) => mentionsName(text, name)))
      .map((row) => ({officialId: row.id, name: fullName(row), unitIds: [row.unitId, row.parentId]})),
    ...accounts.filter(({name}) => mentionsName(text, name)).map((row) => ({...row, unitIds: [] as string[]})),
  ]
}

export async function findOpenAccountIdByOfficial(db: Reader, officialId: string): Promise<string | null> {
  const open = db.selectFrom('account').select('id').where('officialId', '=', officialId).where('closedAt', 'is', null)
  return (await open.executeTakeFirst())?.id ?? null
}
