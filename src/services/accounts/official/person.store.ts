// Looks up the officials and units that an account or role grant can be linked to. It reads only the details that
// identify them, such as names, from the personnel module's tables.

import {sql} from 'kysely'
import {cachedQuery, columnMatchesSearch, type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {compareThaiText, fullName} from '#thai'
import {selectRoleHolders} from '../role-grant/role-grant.store.ts'
import {provincialHrRoles} from '../role-grant/role-grant.ts'

export type LinkableOfficial = {
  id: string
  name: string
  post: string | null
  positionNumber: string | null
  unit: string
  accountName: string | null
}

const maxSearchResults = 20

const people = (db: Reader) =>
  db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .leftJoin('account', 'account.officialId', 'official.id')
    .select([
      'official.id',
      'official.title',
      'official.firstName',
      'official.surname',
      'official.positionTitle as post',
      'official.positionNumber',
      'unit.name as unit',
      'account.accountName',
    ])

const toPerson = ({
  title,
  firstName,
  surname,
  ...rest
}: {title: string; firstName: string; surname: string} & Omit<LinkableOfficial, 'name'>) => ({
  ...rest,
  name: fullName({title, firstName, surname}),
})

/** At most twenty officials whose first name or surname contains each of the words, in Thai order. */
export async function searchLinkableOfficials(db: Reader, words: string[]): Promise<LinkableOfficial[]> {
  let query = people(db).orderBy('official.sortKey').orderBy('official.id').limit(sql.lit(maxSearchResults))
  for (const word of words)
    query = query.where((where) =>
      where.or([
        columnMatchesSearch(sql.ref('official.firstName'), word),
        columnMatchesSearch(sql.ref('official.surname'), word),
      ]),
    )
  return (await query.execute()).map(toPerson)
}

export const peopleByIds = async (db: Reader, ids: string[]): Promise<LinkableOfficial[]> =>
  ids.length === 0
    ? []
    : (await people(db).where('official.id', 'in', ids).orderBy('official.id').execute()).map(toPerson)

const peopleById = cachedQuery((db: Reader, {id}: {id: string}) => people(db).where('official.id', '=', id))

export async function personById(db: Reader, id: string): Promise<LinkableOfficial | null> {
  const [row] = await peopleById(db, {id})
  return row ? toPerson(row) : null
}

/**
 * Lists the accounts whose name differs from the name in their personnel file. `officialIds` optionally limits the
 * search.
 */
export async function listAccountsWithOutdatedName(db: Reader, officialIds?: string[]) {
  const linkedAccounts = db
    .selectFrom('account')
    .innerJoin('official', 'official.id', 'account.officialId')
    .select([
      'account.id',
      'account.name',
      'account.version',
      'official.id as officialId',
      'title',
      'firstName',
      'surname',
    ])
  const rows = officialIds
    ? await readInBatches(officialIds, (ids) => linkedAccounts.where('account.officialId', 'in', ids))
    : await linkedAccounts.execute()
  return rows.map((row) => ({...row, nameInFile: fullName(row)})).filter(({name, nameInFile}) => name !== nameInFile)
}

/** Units that are open on a day, in Thai order. */
export async function listOpenUnitNames(db: Reader, day: string): Promise<{id: string; name: string}[]> {
  const rows = await db
    .selectFrom('unit')
    .select(['id', 'name'])
    .where((where) => where.or([where('closedOn', 'is', null), where('closedOn', '>', day)]))
    .execute()
  const names = await unitNames(db, pluckIds(rows))
  return rows.map(({id, name}) => ({id, name: names.get(id) ?? name})).sort((a, b) => compareThaiText(a.name, b.name))
}

/** Returns unit names by id. A name that several units share is followed by the name of the parent office. */
export async function unitNames(db: Reader, ids: readonly (string | null)[]): Promise<Map<string, string>> {
  const known = [...new Set(ids.filter((id) => id !== null))]
  if (known.length === 0) return new Map()
  const rows = await db
    .selectFrom('unit')
    .leftJoin('unit as above', 'above.id', 'unit.parentId')
    .select(['unit.id', 'unit.name', 'above.name as office'])
    .select(({exists, selectFrom}) =>
      exists(
        selectFrom('unit as other')
          .select('other.id')
          .whereRef('other.name', '=', 'unit.name')
          .whereRef('other.id', '<>', 'unit.id'),
      ).as('isShared'),
    )
    .where('unit.id', 'in', known)
    .execute()
  return new Map(rows.map(({id, name, office, isShared}) => [id, isShared && office ? `${name} ${office}` : name]))
}

/** Lists HR's accounts that have no personnel file, once the register has any. */
export const listUnlinkedHrAccounts = (db: Reader, today: string) =>
  db
    .selectFrom('account')
    .select(['id', 'name'])
    .where((where) => where.and({officialId: null, closedAt: null}))
    .where('id', 'in', selectRoleHolders(db, provincialHrRoles, today))
    .where(({exists}) => exists(db.selectFrom('official').select('official.id')))
    .execute()
