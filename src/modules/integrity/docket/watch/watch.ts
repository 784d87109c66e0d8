// Keeps dockets' access restrictions up to date when offices, accounts and family records change.

import {type Reader, type Recorded, type Tx, transact, yieldToEventLoop} from '#core'
import {relativesOf} from '#modules/personnel'
import {holders, renewAbilities} from '#services/accounts'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'
import {concerns, officialsIn, type Watcher} from '../concern.ts'
import {accusedRows, bars, dossiersOf, duties} from '../docket.store.ts'
import {desks} from '../docket.ts'
import {ofHr} from '../duty-over.store.ts'
import {registeredOn, watchersOn} from '../guard.store.ts'
import {deskAmong, guard, stops} from '../guard.ts'
import {
  accusedWith,
  barsCausedBy,
  docketsAfter,
  dutiesOf,
  dutiesOver,
  grantsAmong,
  isOfOffice,
  officialsOfEntries,
  secondReaderGrants,
} from './watch.store.ts'

type Whose = Parameters<typeof docketsAfter>[2]

/**
 * Yields the IDs of the dockets that need `refreshDocketAccess`, without locking them. A closed docket keeps its case
 * manager's role even while that office is vacant.
 */
async function* unguarded(db: Reader, today: Day, watchers: Watcher[], whose: Whose): AsyncGenerator<string> {
  for (let rows = await docketsAfter(db, '', whose); rows.length > 0; ) {
    const dossiers = await dossiersOf(db, rows)
    const everybody = [...watchers, ...dossiers.flatMap(({accused, duties}) => [...accused, ...duties])]
    const files = Map.groupBy(await relativesOf(db, officialsIn(everybody), today), ({officialId}) => officialId)
    for (const dossier of dossiers) {
      const {docket, bars, accused} = dossier
      const people = [...watchers, ...dossier.duties]
      const relatives = officialsIn([...people, ...accused]).flatMap((id) => files.get(id) ?? [])
      const whys = concerns(dossier, people, relatives)
      const isOpen = people.some((one, at) => whys[at] && ('duty' in one || !bars.some((bar) => stops(bar, one))))
      const desk = deskAmong(watchers.filter((_, at) => !whys[at]))
      const mayStay = docket.closedOn !== null && docket.desk !== null
      if (isOpen || (desk !== docket.desk && !mayStay)) yield docket.id
    }
    await yieldToEventLoop()
    rows = await docketsAfter(db, rows.at(-1)?.id ?? '', whose)
  }
}

async function rest(tx: Tx, held: Awaited<ReturnType<typeof dutiesOf>>): Promise<void> {
  for (const {unitId, ...duty} of held) await duties.change(tx, duty, {restedOn: tx.today}, 'duty-rested', {unitId})
  if (held.length > 0) await renewAbilities(tx)
}

/**
 * Suspends these accounts' access to dockets. Whoever created the password link, linked the account or entered the
 * national ID could now be the person signing in.
 */
async function distrust(tx: Tx, accountIds: string[]): Promise<void> {
  if (accountIds.length === 0) return
  await rest(tx, await dutiesOf(tx.db, accountIds))
  for (const {unitId, ...row} of await accusedWith(tx.db, accountIds))
    await accusedRows.change(tx, row, {accountId: null}, 'duty-rested', {unitId})
}

/** Suspends the case officer assignments of users who have lost their last HR role. */
async function restFormerOfficers(tx: Tx, grants: Awaited<ReturnType<typeof grantsAmong>>): Promise<void> {
  const lost = grants.filter(({role, revokedAt}) => revokedAt !== null && ofHr.some((each) => each === role))
  if (lost.length === 0) return
  const still = new Set((await holders(tx.db, ofHr, tx.today).execute()).map(({accountId}) => accountId))
  const gone = lost.map(({accountId}) => accountId).filter((id) => !still.has(id))
  const duties = await dutiesOf(tx.db, ['', ...gone])
  await rest(
    tx,
    duties.filter(({duty}) => duty === 'officer'),
  )
}

/**
 * Raises an alert when someone new gets the fallback case manager's role. It is raised even if no docket exists, or it
 * would reveal one. The first holder is part of the initial setup and raises none.
 */
async function alertNewSecondReaders(tx: Tx, grantIds: string[]): Promise<void> {
  const grants = grantIds.length > 0 ? await secondReaderGrants(tx.db) : []
  for (const {id, accountId, name} of grants) {
    if (!grantIds.includes(id) || grants.every((other) => other.accountId === accountId)) continue
    const alert = {key: 'dockets.alert.secondReader', values: {name}, concerns: accountId}
    tx.record({type: 'integrity.second-reader.named', subject: 'RoleGrant', subjectId: id, alert})
  }
}

/**
 * Recalculates the bars caused by an account link, name or family entry that has now changed. Otherwise a wrong value
 * would bar a reader permanently.
 */
async function reconsiderBars(tx: Tx, changedIds: string[]): Promise<void> {
  const caused = changedIds.length > 0 ? await barsCausedBy(tx.db, changedIds) : []
  for (const {unitId, ...bar} of caused) await bars.remove(tx, bar, 'unbarred', {unitId})
  for (const id of new Set(caused.map(({docketId}) => docketId))) await guard(tx, id)
}

/** The maximum number of IDs passed to a query. Beyond it, all dockets are checked. */
const mostNamed = 500

/**
 * Updates docket access after changes to accounts, roles, mandates or personnel files. It runs in the same transaction,
 * so that no docket is ever exposed, and reveals nothing to the acting user.
 */
export async function followChanges(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const idsOf = (types: RegExp) => [
    ...new Set(events.flatMap(({type, subjectId}) => (types.test(type) ? subjectId : []))),
  ]
  const accountIds = idsOf(/^identity\.account\.(renamed|tied|closed|reopened)$/)
  const entryIds = idsOf(/^personnel\.entry\./)
  const grants = await grantsAmong(tx.db, idsOf(/^identity\.role-grant\./))
  await distrust(tx, idsOf(/^identity\.account\.(link-used|tied|sign-on-linked)$/))
  await restFormerOfficers(tx, grants)
  await reconsiderBars(tx, idsOf(/^identity\.account\.(renamed|tied)$|^personnel\.entry\.(corrected|removed)$/))
  await alertNewSecondReaders(tx, idsOf(/^identity\.role-grant\.(made|confirmed)$/))
  const ofOffice =
    // Merging personnel files can show that a docket concerns any of its readers, so all dockets are checked.
    idsOf(/^personnel\.former-file\.merged$/).length > 0 ||
    grants.some(({role}) => desks.some((desk) => desk === role)) ||
    (await isOfOffice(tx.db, idsOf(/^mandate\./), idsOf(/^identity\.account\.closed$/), tx.today))
  if (ofOffice || accountIds.length + entryIds.length > 0) {
    const registered = await registeredOn(tx.db, tx.today)
    const watchers = await watchersOn(tx.db, tx.today, registered)
    const officialIds = entryIds.length > mostNamed ? null : await officialsOfEntries(tx.db, entryIds)
    const isTouched = ({accountId, officialId}: Watcher) =>
      accountIds.includes(accountId ?? '') || officialIds?.includes(officialId ?? '')
    const whose = ofOffice || !officialIds || watchers.some(isTouched) ? null : {officialIds, accountIds}
    for await (const id of unguarded(tx.db, tx.today, watchers, whose)) await guard(tx, id, [], registered)
  }
  await tx.flush()
}

/**
 * The nightly job that updates docket access for offices and assignments that start or end by date, and for changes
 * that raised no event.
 */
export const guardAll: JobRunner = async (deps, {caller, signal}) => {
  const {db} = deps
  const today = deps.clock.today()
  await transact(deps, caller, async (tx) => {
    const over = await dutiesOver(tx.db, today)
    for (const {unitId, ...duty} of over) await duties.change(tx, duty, {endedOn: today}, 'duty-ended', {unitId})
    if (over.length > 0) await renewAbilities(tx)
  })
  const registered = await registeredOn(db, today)
  for await (const id of unguarded(db, today, await watchersOn(db, today, registered), null)) {
    if (signal.aborted) return null
    await transact(deps, caller, (tx) => guard(tx, id, [], registered))
  }
  return {}
}
