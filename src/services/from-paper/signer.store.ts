import {type SqlBool, sql} from 'kysely'
import {offices, type Reader} from '#core'
import {type Day, fullName, mentionsName, nameLetters, namesBorne} from '#thai'

/** The officials and the owners of accounts whose name stands in a text. `unitIds`: his unit and the one above it. */
export async function peopleNamedIn(db: Reader, text: string, day: Day) {
  const officials = await db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'title', 'firstName', 'surname', 'formerNames', 'unitId', 'unit.parentId'])
    .where(
      sql<SqlBool>`(former_names is not null or instr(${nameLetters(text)}, lower(replace(first_name, ' ', ''))) > 0)`,
    )
    .execute()
  // a role that was revoked at once was still held for a part of that day
  const formerHolders = db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', 'in', offices)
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
      .filter((row) => namesBorne(row).some((name) => mentionsName(text, name)))
      .map((row) => ({officialId: row.id, name: fullName(row), unitIds: [row.unitId, row.parentId]})),
    ...accounts.filter(({name}) => mentionsName(text, name)).map((row) => ({...row, unitIds: [] as string[]})),
  ]
}
