// Queries that find which officials have a user account. They read the tables of officials and units, which the
// personnel module shares with other modules.
import {sql} from 'kysely'
import {type Caller, type Reader, runQueryWithCache, visible} from '#core'
import {pluckIds} from '#lib'
import {compareThaiText, fullName} from '#thai'
import {type InvitationOffice, type Invitee, needsInvitationLink, type OfficeInviteeCounts} from './invitation.ts'

const managerialPositionTypes = ['บริหาร', 'อำนวยการ']

const selectServingOfficials = (db: Reader) =>
  db
    .selectFrom('official')
    .leftJoin('account', 'account.officialId', 'official.id')
    .select(['official.id', 'official.title', 'official.firstName', 'official.surname', 'official.email'])
    .where('official.status', '<>', 'พ้นจากราชการ')

/** Finds the serving official with this national ID, provided that the official has no account, open or closed. */
export const findOfficialWithoutAccount = (db: Reader, nationalIdIndex: string) =>
  selectServingOfficials(db)
    .where('nationalIdIndex', '=', nationalIdIndex)
    .where('account.id', 'is', null)
    .executeTakeFirst()

export const findOfficialWithoutAccountById = (db: Reader, id: string) =>
  selectServingOfficials(db).where('official.id', '=', id).where('account.id', 'is', null).executeTakeFirst()

export async function loadTakenAccountNames(db: Reader): Promise<Set<string>> {
  const rows = await db.selectFrom('account').select('accountName').execute()
  return new Set(rows.map(({accountName}) => accountName))
}

/** Lists all offices in Thai alphabetical order, each with the ids of its own unit and its groups. */
export async function listInvitationOffices(db: Reader): Promise<InvitationOffice[]> {
  const units = await db.selectFrom('unit').select(['id', 'name', 'kind', 'parentId']).execute()
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  function officeOf(unit: (typeof units)[number]): typeof unit {
    const above = ['group', 'audit-unit'].includes(unit.kind) ? byId.get(unit.parentId ?? '') : undefined
    return above ? officeOf(above) : unit
  }
  return [...Map.groupBy(units, officeOf)]
    .map(([{id, name, kind}, own]) => ({id, name, kind, unitIds: pluckIds(own)}))
    .sort((a, b) => compareThaiText(a.name, b.name))
}

export type InviterContext = {db: Reader; caller: Caller; now: string}

/** Builds a query for the officials of these units whom the caller may invite, excluding the caller. */
const selectInvitable = (inviter: InviterContext, unitIds: string[]) =>
  selectOfficialsInScope(inviter, unitIds).where('id', '<>', inviter.caller.actor.officialId ?? '')

function selectOfficialsInScope({db, caller: {ability}, now}: InviterContext, unitIds: string[]) {
  const empowered = db.selectFrom('roleGrant').select('accountId').union(db.selectFrom('mandate').select('accountId'))
  const invited = db
    .selectFrom('accountLink')
    .select('accountId')
    .where('usedAt', 'is', null)
    .where('endedAt', 'is', null)
    .where('expiresAt', '>', now)
  const people = selectServingOfficials(db)
    .select([
      'unitId',
      'sortKey',
      'positionTitle',
      'positionType',
      'positionNumber',
      'account.id as accountId',
      'accountName',
    ])
    .select([
      sql<number>`case when position_type in (${sql.join(managerialPositionTypes)}) then 0 when account.id is null then 1
        when account.id in ${empowered} then 0 else 1 end`.as('isPlain'),
      sql<Invitee['state']>`case when account.id is null then 'none' when last_sign_in_at is not null then 'used'
        when account.id in ${invited} then 'invited' else 'lapsed' end`.as('state'),
    ])
    .where('unitId', 'in', unitIds.length > 0 ? unitIds : [''])
    .where('account.closedAt', 'is', null)
  return db.selectFrom(people.as('invitee')).where(visible(ability, 'make', 'Invitation', 'invitee'))
}

/**
 * Makes the invitation queries cacheable. They use `now` only to tell which password setup links have expired, so `now`
 * is replaced by the time of the most recent expiry. The results are the same, and the cache key stays constant until
 * another link expires.
 */
async function rewindToLastLinkExpiry({db, caller, now}: InviterContext): Promise<InviterContext> {
  const expired = await db
    .selectFrom('accountLink')
    .select(({fn}) => fn.max('expiresAt').as('at'))
    .where('expiresAt', '<=', now)
    .executeTakeFirst()
  return {db, caller, now: expired?.at ?? ''}
}

/** Counts the officials whom the caller may invite in each office. Offices without any are omitted. */
export async function countInviteesByOffice(
  inviter: InviterContext,
  offices: InvitationOffice[],
): Promise<OfficeInviteeCounts[]> {
  const {db, caller} = inviter
  // Users cannot invite themselves, but the query still counts the current user so that its cached result can be shared
  // between users. The current user is subtracted afterwards.
  const counts = selectOfficialsInScope(
    await rewindToLastLinkExpiry(inviter),
    offices.flatMap(({unitIds}) => unitIds),
  )
    .select([
      'unitId',
      sql<number>`count(*)`.as('all'),
      sql<number>`sum(state <> 'used')`.as('unused'),
      sql<number>`sum(state in ('none', 'lapsed'))`.as('needingLink'),
    ])
    .groupBy('unitId')
  const everybody = await runQueryWithCache(db, counts)
  const callerCounts = await counts.where('id', '=', caller.actor.officialId ?? '').execute()
  return offices.flatMap((office) => {
    type Count = Exclude<keyof OfficeInviteeCounts, 'office'>
    const among = (rows: typeof callerCounts, count: Count) =>
      rows.reduce((total, row) => total + (office.unitIds.includes(row.unitId) ? Number(row[count]) : 0), 0)
    const sum = (count: Count) => among(everybody, count) - among(callerCounts, count)
    return sum('all') > 0 ? [{office, all: sum('all'), unused: sum('unused'), needingLink: sum('needingLink')}] : []
  })
}

/**
 * Lists the officials of an office whom the caller may invite, sorted by name, optionally limited to one page or to
 * given ids.
 */
export async function listInvitees(
  inviter: InviterContext,
  office: InvitationOffice,
  {page, ids}: {page?: {offset: number; limit: number}; ids?: string[]} = {},
): Promise<Invitee[]> {
  let query = selectInvitable(inviter, office.unitIds).selectAll().orderBy('sortKey').orderBy('id')
  if (page) query = query.limit(page.limit).offset(page.offset)
  if (ids) query = query.where('id', 'in', ids)
  return (await query.execute()).map((row) => {
    const {id, email, unitId, accountId, accountName, state} = row
    const person = {id, name: fullName(row), post: row.positionTitle, email, unitId, office}
    return {...person, isPlain: Number(row.isPlain) === 1, accountId, accountName, state}
  })
}

/**
 * Suggests a head for each office that has exactly one executive or managerial official who is not a deputy. Only
 * officials who still need a password setup link are suggested, because a new link would invalidate an invitation that
 * was already printed.
 */
export async function suggestOfficeHeads(inviter: InviterContext, offices: InvitationOffice[]) {
  const soleHeads = selectInvitable(await rewindToLastLinkExpiry(inviter), pluckIds(offices))
    .select(({fn}) => fn.min<string>('id').as('id'))
    .where('positionType', 'in', managerialPositionTypes)
    .where((where) =>
      where.and(
        ['รอง%', 'ผู้ช่วย%'].map((deputy) => where(sql<string>`coalesce(position_title, '')`, 'not like', deputy)),
      ),
    )
    .groupBy('unitId')
    .having(sql<number>`count(*)`, '=', 1)
  const heads = await runQueryWithCache(inviter.db, soleHeads)
  if (heads.length === 0) return []
  const rows = await selectInvitable(inviter, pluckIds(offices))
    .selectAll()
    .where('id', 'in', pluckIds(heads))
    .execute()
  return rows.filter(needsInvitationLink).map((row) => ({...row, name: fullName(row)}))
}
