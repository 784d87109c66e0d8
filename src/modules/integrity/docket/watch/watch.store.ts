import {sql} from 'kysely'
import type {Reader} from '#core'
import {selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'
import {caseManagerRoles, fallbackCaseManagerRole} from '../docket.ts'
import {expiredAssignmentCondition} from '../duty-over.store.ts'

const batchSize = 250

/**
 * Loads the next batch of dockets by ID. If `of` is given, only dockets in which one of those people is accused or
 * assigned are included.
 */
export const loadDocketBatch = (db: Reader, after: string, of: {officialIds: string[]; accountIds: string[]} | null) =>
  db
    .selectFrom('docket')
    .selectAll()
    .where('id', '>', after)
    .where('destroyedOn', 'is', null)
    .$if(of !== null, (query) => {
      const officialIds = ['', ...(of?.officialIds ?? [])]
      const accountIds = ['', ...(of?.accountIds ?? [])]
      const openDuties = db.selectFrom('docketDuty').select('docketId').where('endedOn', 'is', null)
      const theirs = db
        .selectFrom('accused')
        .select('docketId')
        .where('officialId', 'in', officialIds)
        .union(openDuties.where('officialId', 'in', officialIds))
        .union(openDuties.where('accountId', 'in', accountIds))
      return query.where('id', 'in', db.selectFrom(theirs.as('theirs')).select('docketId'))
    })
    .orderBy('id')
    .limit(sql.lit(batchSize))
    .execute()

export const listRoleGrantsByIds = (db: Reader, ids: string[]) =>
  db
    .selectFrom('roleGrant')
    .select(['accountId', 'role', 'revokedAt'])
    .where('id', 'in', ['', ...ids])
    .execute()

/**
 * Lists all assignments of the fallback case manager's role, including past and future ones, but not those awaiting
 * confirmation.
 */
export const listFallbackCaseManagerGrants = (db: Reader) =>
  db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .select(['roleGrant.id', 'accountId', 'name'])
    .where('role', '=', fallbackCaseManagerRole)
    .where((where) => where('awaitsSecond', '=', 0).or('confirmedAt', 'is not', null))
    .execute()

/**
 * Whether a change to these accounts or mandates could affect who handles dockets. That is so if an account has a case
 * manager's role, or if a mandate is for any position other than a unit head.
 */
export async function couldAffectDocketHandlers(
  db: Reader,
  mandateIds: string[],
  accountIds: string[],
  day: Day,
): Promise<boolean> {
  if (mandateIds.length + accountIds.length === 0) return false
  const found = await selectRoleHolders(db, caseManagerRoles, day)
    .where('roleGrant.accountId', 'in', ['', ...accountIds])
    .union(
      db
        .selectFrom('mandate')
        .select('accountId')
        .where('id', 'in', ['', ...mandateIds])
        .where('office', '<>', 'unit-head'),
    )
    .execute()
  return found.length > 0
}

export async function listPersonnelEntryOwnerIds(db: Reader, entryIds: string[]): Promise<string[]> {
  if (entryIds.length === 0) return []
  const rows = await db
    .selectFrom('officialEntry')
    .select('officialId')
    .distinct()
    .where('entryId', 'in', entryIds)
    .execute()
  return rows.map(({officialId}) => officialId)
}

const openDuties = (db: Reader) =>
  db
    .selectFrom('docketDuty')
    .innerJoin('docket', 'docket.id', 'docketDuty.docketId')
    .selectAll('docketDuty')
    .select('docket.unitId')
    .where('docketDuty.endedOn', 'is', null)

/** Lists the active docket assignments that give access to these accounts. */
export const listActiveDocketAssignments = (db: Reader, accountIds: string[]) =>
  openDuties(db).where('docketDuty.accountId', 'in', accountIds).where('restedOn', 'is', null).execute()

export const listExpiredDocketAssignments = (db: Reader, day: Day) =>
  openDuties(db).where(expiredAssignmentCondition(db, day)).execute()

export const listAccusedByAccounts = (db: Reader, accountIds: string[]) =>
  db
    .selectFrom('accused')
    .innerJoin('docket', 'docket.id', 'accused.docketId')
    .selectAll('accused')
    .select('docket.unitId')
    .where('accused.accountId', 'in', accountIds)
    .execute()

/**
 * Lists the docket access bars that earlier changes to these accounts or family records caused. A bar is attributed to
 * a change if both have the same timestamp and user.
 */
export const listAccessBarsCausedByChanges = (db: Reader, subjectIds: string[]) =>
  db
    .selectFrom('event')
    .innerJoin('docketBar as bar', (on) =>
      on.onRef('bar.recordedAt', '=', 'event.at').onRef('bar.recordedByName', '=', 'event.actor'),
    )
    .innerJoin('docket', 'docket.id', 'bar.docketId')
    .selectAll('bar')
    .select('docket.unitId')
    .distinct()
    .where('event.subject', 'in', ['Account', 'OfficialFamily'])
    .where('event.subjectId', 'in', subjectIds)
    .where((where) => where('bar.accountId', '=', where.ref('event.subjectId')).or('bar.why', '=', 'kin'))
    .where('bar.why', '<>', 'recused')
    .where('bar.liftedReason', 'is', null)
    .where('docket.destroyedOn', 'is', null)
    .execute()
