// Keeps dockets' access restrictions up to date when offices, accounts and family records change.

import {type Reader, type RecordedEvent, type Tx, transact, yieldToEventLoop} from '#core'
import {listOfficialRelatives} from '#modules/personnel'
import {invalidateAllAbilities, selectRoleHolders} from '#services/accounts'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'
import {collectOfficialIds, type DocketOfficeHolder, determineDocketExclusionReasons} from '../concern.ts'
import {accusedWriter, docketAccessBarWriter, docketAssignmentWriter, loadDossiers} from '../docket.store.ts'
import {caseManagerRoles} from '../docket.ts'
import {hrStaffRoles} from '../duty-over.store.ts'
import {listDocketOfficeHolders, listRegisteredOfficeHolders} from '../guard.store.ts'
import {chooseCaseManagerRole, isBlockedByDocketAccessBar, refreshDocketAccess} from '../guard.ts'
import {
  couldAffectDocketHandlers,
  listAccessBarsCausedByChanges,
  listAccusedByAccounts,
  listActiveDocketAssignments,
  listExpiredDocketAssignments,
  listFallbackCaseManagerGrants,
  listPersonnelEntryOwnerIds,
  listRoleGrantsByIds,
  loadDocketBatch,
} from './watch.store.ts'

type PeopleFilter = Parameters<typeof loadDocketBatch>[2]

/**
 * Yields the IDs of the dockets whose access rights are out of date and need `refreshDocketAccess`. It takes no locks.
 * A closed docket stays assigned to the same case manager role, even while no one holds that role.
 */
async function* findDocketsNeedingRefresh(
  db: Reader,
  today: Day,
  watchers: DocketOfficeHolder[],
  whose: PeopleFilter,
): AsyncGenerator<string> {
  for (let rows = await loadDocketBatch(db, '', whose); rows.length > 0;) {
    const dossiers = await loadDossiers(db, rows)
    const everybody = [...watchers, ...dossiers.flatMap(({accused, duties}) => [...accused, ...duties])]
    const files = Map.groupBy(
      await listOfficialRelatives(db, collectOfficialIds(everybody), today),
      ({officialId}) => officialId,
    )
    for (const dossier of dossiers) {
      const {docket, bars, accused} = dossier
      const people = [...watchers, ...dossier.duties]
      const relatives = collectOfficialIds([...people, ...accused]).flatMap((id) => files.get(id) ?? [])
      const barReasons = determineDocketExclusionReasons(dossier, people, relatives)
      const isOpen = people.some(
        (one, at) => barReasons[at] && ('duty' in one || !bars.some((bar) => isBlockedByDocketAccessBar(bar, one))),
      )
      const desk = chooseCaseManagerRole(watchers.filter((_, at) => !barReasons[at]))
      const mayStay = docket.closedOn !== null && docket.desk !== null
      if (isOpen || (desk !== docket.desk && !mayStay)) yield docket.id
    }
    await yieldToEventLoop()
    rows = await loadDocketBatch(db, rows.at(-1)?.id ?? '', whose)
  }
}

async function suspendDuties(
  tx: Tx,
  assignments: Awaited<ReturnType<typeof listActiveDocketAssignments>>,
): Promise<void> {
  for (const {unitId, ...duty} of assignments)
    await docketAssignmentWriter.change(tx, duty, {restedOn: tx.today}, 'duty-rested', {unitId})
  if (assignments.length > 0) await invalidateAllAbilities(tx)
}

/**
 * Suspends these accounts' access to dockets, because someone else may now control them. For example, an administrator
 * who issued a password link, linked the account to an official or changed its national ID could sign in as its owner.
 */
async function suspendAccountAccess(tx: Tx, accountIds: string[]): Promise<void> {
  if (accountIds.length === 0) return
  await suspendDuties(tx, await listActiveDocketAssignments(tx.db, accountIds))
  for (const {unitId, ...row} of await listAccusedByAccounts(tx.db, accountIds))
    await accusedWriter.change(tx, row, {accountId: null}, 'duty-rested', {unitId})
}

/** Suspends the case officer assignments of users who have lost their last HR role. */
async function suspendFormerOfficers(tx: Tx, grants: Awaited<ReturnType<typeof listRoleGrantsByIds>>): Promise<void> {
  const lost = grants.filter(({role, revokedAt}) => revokedAt !== null && hrStaffRoles.some((each) => each === role))
  if (lost.length === 0) return
  const still = new Set(
    (await selectRoleHolders(tx.db, hrStaffRoles, tx.today).execute()).map(({accountId}) => accountId),
  )
  const gone = lost.map(({accountId}) => accountId).filter((id) => !still.has(id))
  const duties = await listActiveDocketAssignments(tx.db, ['', ...gone])
  await suspendDuties(
    tx,
    duties.filter(({duty}) => duty === 'officer'),
  )
}

/**
 * Raises an alert when a new person becomes chief auditor, the fallback case manager for dockets. The alert is raised
 * even if there are no dockets, so that it does not reveal whether any exist. Appointing the first chief auditor is
 * part of setup and raises no alert.
 */
async function alertNewFallbackManagers(tx: Tx, grantIds: string[]): Promise<void> {
  const grants = grantIds.length > 0 ? await listFallbackCaseManagerGrants(tx.db) : []
  for (const {id, accountId, name} of grants) {
    if (!grantIds.includes(id) || grants.every((other) => other.accountId === accountId)) continue
    const alert = {key: 'dockets.alert.secondReader', values: {name}, concerns: accountId}
    tx.record({type: 'integrity.second-reader.named', subject: 'RoleGrant', subjectId: id, alert})
  }
}

/**
 * Rechecks the access bars that were based on data which has now changed: an account's name, its link to an official,
 * or a family record. Otherwise a user who was barred because of a data-entry error would stay barred after the error
 * was corrected.
 */
async function reconsiderBars(tx: Tx, changedIds: string[]): Promise<void> {
  const caused = changedIds.length > 0 ? await listAccessBarsCausedByChanges(tx.db, changedIds) : []
  for (const {unitId, ...bar} of caused) await docketAccessBarWriter.remove(tx, bar, 'unbarred', {unitId})
  for (const id of new Set(caused.map(({docketId}) => docketId))) await refreshDocketAccess(tx, id)
}

/** The maximum number of IDs passed to a query. Beyond it, all dockets are checked. */
const maxIdsInQuery = 500

/**
 * Updates docket access after changes to accounts, roles, mandates or personnel files. It runs in the same transaction,
 * so that no docket is ever exposed, and reveals nothing to the acting user.
 */
export async function syncDocketAccess(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const idsOf = (types: RegExp) => [
    ...new Set(events.flatMap(({type, subjectId}) => (types.test(type) ? subjectId : []))),
  ]
  const accountIds = idsOf(/^identity\.account\.(renamed|tied|closed|reopened)$/)
  const entryIds = idsOf(/^personnel\.entry\./)
  const grants = await listRoleGrantsByIds(tx.db, idsOf(/^identity\.role-grant\./))
  await suspendAccountAccess(tx, idsOf(/^identity\.account\.(link-used|tied|sign-on-linked)$/))
  await suspendFormerOfficers(tx, grants)
  await reconsiderBars(tx, idsOf(/^identity\.account\.(renamed|tied)$|^personnel\.entry\.(corrected|removed)$/))
  await alertNewFallbackManagers(tx, idsOf(/^identity\.role-grant\.(made|confirmed)$/))
  const ofOffice =
    // Recheck access to all dockets after two personnel files are merged. The merge may reveal that someone who can
    // read a docket is personally involved in it.
    idsOf(/^personnel\.former-file\.merged$/).length > 0 ||
    grants.some(({role}) => caseManagerRoles.some((desk) => desk === role)) ||
    (await couldAffectDocketHandlers(tx.db, idsOf(/^mandate\./), idsOf(/^identity\.account\.closed$/), tx.today))
  if (ofOffice || accountIds.length + entryIds.length > 0) {
    const registered = await listRegisteredOfficeHolders(tx.db, tx.today)
    const watchers = await listDocketOfficeHolders(tx.db, tx.today, registered)
    const officialIds = entryIds.length > maxIdsInQuery ? null : await listPersonnelEntryOwnerIds(tx.db, entryIds)
    const isTouched = ({accountId, officialId}: DocketOfficeHolder) =>
      accountIds.includes(accountId ?? '') || officialIds?.includes(officialId ?? '')
    const whose = ofOffice || !officialIds || watchers.some(isTouched) ? null : {officialIds, accountIds}
    for await (const id of findDocketsNeedingRefresh(tx.db, tx.today, watchers, whose))
      await refreshDocketAccess(tx, id, [], registered)
  }
  await tx.flush()
}

/**
 * The nightly job that updates docket access for offices and assignments that start or end by date, and for changes
 * that raised no event.
 */
export const refreshAllDocketAccess: JobRunner = async (deps, {caller, signal}) => {
  const {db} = deps
  const today = deps.clock.today()
  await transact(deps, caller, async (tx) => {
    const over = await listExpiredDocketAssignments(tx.db, today)
    for (const {unitId, ...duty} of over)
      await docketAssignmentWriter.change(tx, duty, {endedOn: today}, 'duty-ended', {unitId})
    if (over.length > 0) await invalidateAllAbilities(tx)
  })
  const registered = await listRegisteredOfficeHolders(db, today)
  for await (const id of findDocketsNeedingRefresh(
    db,
    today,
    await listDocketOfficeHolders(db, today, registered),
    null,
  )) {
    if (signal.aborted) return null
    await transact(deps, caller, (tx) => refreshDocketAccess(tx, id, [], registered))
  }
  return {}
}
