// Who of the register has an account, read from the published tables of officials and units.
import {type Ability, can, type Reader} from '#core'
import {fullName, inThaiOrder} from '#thai'
import type {Invitee, Office} from './invitation.ts'

const directing = ['บริหาร', 'อำนวยการ']

const inService = (db: Reader) =>
  db
    .selectFrom('official')
    .leftJoin('account', 'account.officialId', 'official.id')
    .select(['official.id', 'official.title', 'official.firstName', 'official.surname', 'official.email'])
    .where('official.status', '<>', 'พ้นจากราชการ')

/** The official in service with this national id, if he has no account, not even a closed one. */
export const officialWithoutAccount = (db: Reader, nationalIdIndex: string) =>
  inService(db).where('nationalIdIndex', '=', nationalIdIndex).where('account.id', 'is', null).executeTakeFirst()

export async function takenAccountNames(db: Reader): Promise<Set<string>> {
  const rows = await db.selectFrom('account').select('accountName').execute()
  return new Set(rows.map(({accountName}) => accountName))
}

/** For each unit, the office that it is or is a group of. */
async function officesByUnit(db: Reader): Promise<Map<string, Office>> {
  const units = await db.selectFrom('unit').select(['id', 'name', 'kind', 'parentId']).execute()
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  function officeOf(unit: (typeof units)[number]): Office {
    const above = ['group', 'audit-unit'].includes(unit.kind) ? byId.get(unit.parentId ?? '') : undefined
    return above ? officeOf(above) : unit
  }
  return new Map(units.map((unit) => [unit.id, officeOf(unit)]))
}

const accountIdsIn = async (query: {execute(): Promise<{accountId: string}[]>}) =>
  new Set((await query.execute()).map(({accountId}) => accountId))

/** All whom this ability may invite, by office and name; never the reader himself. */
export async function invitees(db: Reader, ability: Ability, ownId: string | null, now: string): Promise<Invitee[]> {
  const rows = await inService(db)
    .select(['unitId', 'positionTitle', 'positionType', 'account.id as accountId', 'accountName', 'lastSignInAt'])
    .where('account.closedAt', 'is', null)
    .orderBy('official.sortKey')
    .orderBy('official.id')
    .execute()
  const offices = await officesByUnit(db)
  const empowered = await accountIdsIn(
    db.selectFrom('roleGrant').select('accountId').union(db.selectFrom('mandate').select('accountId')),
  )
  const invited = await accountIdsIn(
    db
      .selectFrom('accountLink')
      .select('accountId')
      .where('usedAt', 'is', null)
      .where('endedAt', 'is', null)
      .where('expiresAt', '>', now),
  )
  function stateOf({accountId, lastSignInAt}: (typeof rows)[number]): Invitee['state'] {
    if (accountId === null) return 'none'
    if (lastSignInAt !== null) return 'used'
    return invited.has(accountId) ? 'invited' : 'lapsed'
  }
  return rows
    .flatMap((row): Invitee[] => {
      const {id, email, unitId, accountId, accountName} = row
      const office = offices.get(unitId)
      const directs = directing.includes(row.positionType ?? '')
      const isPlain = !directs && !empowered.has(accountId ?? '')
      if (!office || id === ownId || !can(ability, 'make', 'Invitation', {unitId, isPlain})) return []
      const person = {id, name: fullName(row), post: row.positionTitle, email, unitId, office}
      return [{...person, directs, isPlain, accountId, accountName, state: stateOf(row)}]
    })
    .sort((a, b) => (a.office === b.office ? 0 : inThaiOrder(a.office.name, b.office.name)))
}
