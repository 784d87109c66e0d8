// Finds the accounts that recent changes may concern. An approximate result is safe, because each account is then
// checked with its own permissions: extra accounts only cost time, and anyone missed is notified in the morning.

import {
  asUntypedDatabase,
  columnsOfTable,
  type Deps,
  inBatches,
  loadRecordEvents,
  type Reader,
  type Role,
  recordKinds,
} from '#core'
import {pluckIds} from '#lib'
import {allGrantsInForce} from '#services/accounts'

type Change = {id: string; subject: string; subjectId: string}

export const listChangesAwaitingNotification = (db: Reader): Promise<Change[]> =>
  db.selectFrom('noticeChange').selectAll().execute()

export const deleteChangesAwaitingNotification = (db: Deps['db'], changes: readonly Change[]) =>
  inBatches(pluckIds(changes), (ids) => db.deleteFrom('noticeChange').where('id', 'in', ids).execute())

/**
 * Roles that many people hold, because every agency or committee has them. These people are checked for new tasks only
 * if a change involves their agency or committee. People with any other role are few, so they are checked after every
 * change.
 */
const widelyHeldRoles: readonly Role[] = [
  'unit-head',
  'agency-hr-clerk',
  'auditee-contact',
  'centre-contact',
  'control-contact',
  'committee-member',
]

/**
 * The maximum number of changed records to inspect for affected users. With more records, it is cheaper to check every
 * user who has a role for new tasks.
 */
const maxRecords = 500

/**
 * Finds the accounts that may have new tasks after these changes. It collects the people, units and committees that the
 * changed records or their latest events refer to. The result is those people, plus the users whose role covers one of
 * those units or committees.
 */
export async function findAffectedAccounts(deps: Deps, changes: readonly Change[]): Promise<string[]> {
  const {db} = deps
  const today = deps.clock.today()
  const records = [...new Map(changes.map((it) => [`${it.subject} ${it.subjectId}`, it])).values()]
  const named = new Set<string>()
  for (const record of records.slice(0, maxRecords))
    for (const id of await loadReferencedIds(deps, record)) named.add(id)
  const grants = await allGrantsInForce(db, today)
  const reach = new Map<string, string[]>()
  for (const [kind, resolve] of deps.modules.flatMap(({scopes = {}}) => Object.entries(scopes))) {
    const some = grants.filter(({role, scopeKind}) => scopeKind === kind && widelyHeldRoles.includes(role))
    if (some.length > 0) for (const [id, ids] of await resolve(db, some, today)) reach.set(id, ids)
  }
  const holders = grants.filter(
    ({id}) => records.length > maxRecords || (reach.get(id)?.some((it) => named.has(it)) ?? true),
  )
  const found = new Set(holders.map(({accountId}) => accountId))
  const standIns = db
    .selectFrom('mandate')
    .select('accountId')
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', today)]))
    .where((where) => where.or([where('endedOn', 'is', null), where('endedOn', '>=', today)]))
  for (const {accountId} of await standIns.execute()) found.add(accountId)
  await inBatches([...named], async (ids) => {
    const people = db
      .selectFrom('account')
      .select('id')
      .where((where) => where.or([where('id', 'in', ids), where('officialId', 'in', ids)]))
    for (const {id} of await people.execute()) found.add(id)
  })
  return [...found]
}

async function loadReferencedIds(deps: Deps, {subject, subjectId}: Change): Promise<string[]> {
  const table = recordKinds(deps).get(subject)?.table ?? subject.replace(/(?<=.)[A-Z]/g, '_$&').toLowerCase()
  const columns = columnsOfTable(table) ?? []
  const own = asUntypedDatabase(deps.db)
    .selectFrom(table as 'any')
    .select(columns.filter((name) => /(^id|_id|_by)$/.test(name)))
  const row = columns.includes('id') ? await own.where('id', '=', subjectId).execute() : []
  const events = await loadRecordEvents(deps.db, subject, subjectId, 5)
  return JSON.stringify([row, events]).match(/\b[0-9A-HJKMNP-TV-Z]{26}\b/g) ?? []
}
