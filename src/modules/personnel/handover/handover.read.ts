// Loads an official's responsibilities from all modules, with the handover decision on each, and filters them by what a
// user may see.
import {crc32} from 'node:zlib'
import {type Caller, can, type Deps, listEnabledModules, type Reader, translator} from '#core'
import {addMs, hashToken, readJson, startOfBangkokDay} from '#lib'
import {findAccountActor, getCachedActorAndAbility} from '#services/accounts'
import type {
  Responsibility,
  ResponsibilityHolder,
  ResponsibilityKind,
  TransferNotInEffectReason,
} from '#services/handover'
import {addDays, type Day, fullName, type Lang} from '#thai'
import {loadServiceTimeline} from '../departure/departure.store.ts'
import {type Departure, listOfficialDepartures} from '../departure/departure.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {
  findHandoverNotice,
  findOfficialWithAccount,
  selectHandoverAccounts,
  selectResponsibilityTransfers,
  selectRoleGrantsOnDayBefore,
} from './handover.store.ts'
import {
  type HandoverNotice,
  handoverNoticeDays,
  pendingResponsibilityTransferStates,
  type ResponsibilityTransferRow,
} from './handover.ts'

export type HandoverUser = Pick<Caller, 'actor' | 'ability'>

export type HandoverRow = {
  key: string
  kindName: string
  kind: ResponsibilityKind
  item: Responsibility
  entry: ResponsibilityTransferRow | undefined
  /**
   * The handover status. `open`: nothing is decided yet. `new`: the official received the responsibility after moving.
   */
  state: ResponsibilityTransferRow['state'] | 'open' | 'new'
}

/**
 * A responsibility that was handed to a successor, although the official's departure was later cancelled or
 * rescheduled. `item` is set if this type of responsibility can be handed back.
 */
type OutdatedTransfer = {entry: ResponsibilityTransferRow; kind: ResponsibilityKind; item: Responsibility | undefined}

export type Handover = NonNullable<Awaited<ReturnType<typeof readHandover>>>
export type HandoverView = NonNullable<ReturnType<typeof buildHandoverView>>

export const clampToTodayOrLater = (today: Day, day: Day | undefined): Day => (day && day > today ? day : today)

export async function findResponsibilityHolder(
  db: Reader,
  officialId: string,
): Promise<(ResponsibilityHolder & {unitId: string}) | null> {
  const row = await findOfficialWithAccount(db, officialId)
  return row ? {officialId, accountId: row.accountId, name: fullName(row), unitId: row.unitId} : null
}

export async function listHandoverUsers(deps: Deps, officialId: string): Promise<HandoverUser[]> {
  const people: HandoverUser[] = []
  for (const account of await selectHandoverAccounts(deps.db, officialId))
    people.push(await getCachedActorAndAbility(deps, account, deps.clock.today()))
  return people
}

/**
 * Loads the responsibility types of the modules. Roles come first, because the checks of other types require the
 * successor to have a role.
 */
async function loadResponsibilityKinds(deps: Deps, caller: HandoverUser) {
  const byModule = await Promise.all(listEnabledModules(deps, caller).map((module) => module.responsibilities?.()))
  const all = byModule.flatMap((kinds) => (kinds ? Object.entries(kinds) : []))
  return new Map(all.sort(([a], [b]) => Number(b === 'role') - Number(a === 'role')))
}

/**
 * Chooses which of an official's departures their work is handed over for. An upcoming departure is chosen if it is
 * near, and otherwise the latest one. An old transfer is ignored once no work from before it is left. A temporary
 * absence counts as a transfer, because it also ends the official's roles.
 */
export function findDepartureForHandover(all: readonly Departure[], notice: HandoverNotice | undefined, today: Day) {
  const hasLeftWork = (day: Day) => day === notice?.departsOn && notice.itemKeys !== '[]'
  const known = all
    .filter(
      ({day, until, isUndated}) =>
        day <= addDays(today, handoverNoticeDays) && (!until || !isUndated || hasLeftWork(day)),
    )
    .map((each) => (each.until ? {...each, isFinal: false} : each))
  const isRemembered = ({day, isFinal}: Departure) =>
    isFinal || day >= addDays(today, -handoverNoticeDays) || hasLeftWork(day)
  return known.find(({day, isFinal}) => isFinal || day >= today) ?? known.findLast(isRemembered)
}

export const hashResponsibilityKey = (kind: string, id: string) => hashToken(`${kind} ${id}`).slice(0, 16)

async function withSetback(
  db: Reader,
  from: ResponsibilityHolder,
  entry: ResponsibilityTransferRow,
  kind?: ResponsibilityKind,
): Promise<ResponsibilityTransferRow & {setback?: TransferNotInEffectReason | undefined}> {
  if (!kind?.setbacks || entry.state !== 'passed' || !entry.successorId) return entry
  const to = await findResponsibilityHolder(db, entry.successorId)
  const all = to ? await kind.setbacks(db, from, to, entry.fromDay) : []
  return {...entry, setback: all.find(({id}) => hashResponsibilityKey(entry.kind, id) === entry.itemKey)?.setback}
}

/**
 * Loads an official's whole handover without checking permissions. Filter the result with `buildHandoverView` before
 * showing it.
 */
export async function readHandover(deps: Deps, caller: HandoverUser, officialId: string, lang: Lang = 'th') {
  const {db} = deps
  const today = deps.clock.today()
  const from = await findResponsibilityHolder(db, officialId)
  if (!from) return null
  const [kinds, entries, notice, units] = await Promise.all([
    loadResponsibilityKinds(deps, caller),
    selectResponsibilityTransfers(db, officialId),
    findHandoverNotice(db, officialId),
    unitDirectory(db),
  ])
  const departures = listOfficialDepartures(await loadServiceTimeline(db, officialId, 'expected'))
  const departure = findDepartureForHandover(departures, notice, today)
  const hasLostCause = ({departsOn}: ResponsibilityTransferRow) =>
    departsOn !== null && !departures.some(({day}) => day === departsOn)
  const hasMoved = departure && !departure.isFinal && departure.day <= today && departure.day === notice?.departsOn
  function stateOf(key: string, entry: ResponsibilityTransferRow | undefined): HandoverRow['state'] {
    if (!entry) return hasMoved && !notice?.itemKeys.includes(key) ? 'new' : 'open'
    if (entry.state !== 'stays') return hasLostCause(entry) ? 'failed' : entry.state
    return departure && (departure.isFinal || departure.day !== entry.departsOn) ? 'open' : 'stays'
  }
  const pending = entries.filter(({state}) => pendingResponsibilityTransferStates.includes(state))
  const rows: HandoverRow[] = []
  for (const [kindName, kind] of kinds) {
    const days = pending.filter((entry) => entry.kind === kindName && !entry.secret).map(({fromDay}) => fromDay)
    const day = clampToTodayOrLater(today, [departure?.day ?? today, ...days].sort()[0])
    for (const item of await kind.of(db, from, day, translator(lang), deps)) {
      const key = hashResponsibilityKey(kindName, item.id)
      const last = entries.findLast(({itemKey}) => itemKey === key)
      if (last?.state === 'passed' && last.fromDay > day) continue
      const entry = last?.state === 'passed' || last?.state === 'gone' ? undefined : last
      rows.push({key, kindName, kind, item, entry, state: stateOf(key, entry)})
    }
  }
  const undone: OutdatedTransfer[] = []
  for (const entry of new Map(entries.map((each) => [each.itemKey, each])).values()) {
    const kind = kinds.get(entry.kind)
    if (!kind || entry.state !== 'passed' || !hasLostCause(entry)) continue
    if (rows.some(({key}) => key === entry.itemKey)) continue
    const formerItems = await kind.back?.of(db, from, translator(lang))
    undone.push({
      entry,
      kind,
      item: formerItems?.find(({id}) => hashResponsibilityKey(entry.kind, id) === entry.itemKey),
    })
  }
  const over = entries.filter(
    ({kind, itemKey, secret, state}) =>
      kinds.has(kind) && !secret && state !== 'stays' && !rows.some(({key}) => key === itemKey),
  )
  // Show only the transfers of responsibility that belong to the official's latest departure. Transfers from an earlier
  // departure appear only in the audit trail.
  const since = addDays(departure?.day ?? over.at(-1)?.fromDay ?? today, -handoverNoticeDays)
  const isCurrent = ({fromDay, departsOn}: ResponsibilityTransferRow) =>
    fromDay >= since || departsOn === (departure?.day ?? over.at(-1)?.departsOn ?? '')
  return {
    from,
    today,
    units,
    kinds,
    departures,
    departure,
    hasLostCause,
    entries,
    pending,
    rows,
    undone,
    done: await Promise.all(over.filter(isCurrent).map((entry) => withSetback(db, from, entry, kinds.get(entry.kind)))),
  }
}

/**
 * A scheduled handover of a responsibility runs with the permissions of the user who agreed to it. Returns that user as
 * a `Caller`, or null if they are no longer allowed to do it. If that user leaves on the handover date, their roles
 * from the day before still count.
 */
export async function findCallerForScheduledHandover(
  deps: Deps,
  {from, today}: Handover,
  {item}: HandoverRow,
  {recordedBy, fromDay}: ResponsibilityTransferRow,
) {
  const actor = await findAccountActor(deps.db, recordedBy, today)
  if (!actor) return null
  const id = actor.officialId ?? ''
  const departures = listOfficialDepartures(await loadServiceTimeline(deps.db, id, 'expected'))
  const goes = id === from.officialId || departures.some(({day}) => day === fromDay)
  // Compute the timestamp at which `fromDay` began as an offset from the start of the current day. Converting `fromDay`
  // directly would be wrong under the `TODAY` override, which changes the app's date but not its timestamps.
  const began = addMs(startOfBangkokDay(deps.clock.now()), Date.parse(fromDay) - Date.parse(today))
  for (const each of goes
    ? [actor, {...actor, grants: await selectRoleGrantsOnDayBefore(deps.db, recordedBy, fromDay, began)}]
    : [actor]) {
    const ability = await deps.abilityOf(each)
    if (item.mayPass(ability)) return {actor: each, ability, address: null, requestId: null}
  }
  return null
}

/** A role that the handover gives to a successor. `isLost` says that it was rejected, revoked or could not pass. */
type HandedRole = {key: string; kind: ResponsibilityKind; id: string; successorId: string; isLost: boolean}

/** Lists the roles that are to pass to a successor, or whose transfer has not come into force. */
export async function listUnsettledRoles(db: Reader, {from, kinds, rows, done}: Handover): Promise<HandedRole[]> {
  const roles = rows.flatMap(({key, kind, item, entry, state}) =>
    kind.simulate && entry?.successorId && ['proposed', 'agreed', 'failed'].includes(state)
      ? {key, kind, id: item.id, successorId: entry.successorId, isLost: state === 'failed'}
      : [],
  )
  for (const {kind: name, itemKey: key, successorId, setback} of done) {
    const kind = kinds.get(name)
    if (!kind?.simulate || !successorId || !setback) continue
    for (const {id} of (await kind.back?.of(db, from, translator('th'))) ?? [])
      if (hashResponsibilityKey(name, id) === key)
        roles.push({key, kind, id, successorId, isLost: setback !== 'waiting'})
  }
  return roles
}

/** Selects the roles that their successors do not have in force on a day. */
export async function selectMissingRoles(db: Reader, roles: readonly HandedRole[], day: Day): Promise<HandedRole[]> {
  const missing: HandedRole[] = []
  for (const role of roles) {
    const to = await findResponsibilityHolder(db, role.successorId)
    if (!(await role.kind.isHeldBySuccessor?.(db, {id: role.id, to, day}))) missing.push(role)
  }
  return missing
}

/** Whether a type of work waits for the roles that its successor gets in the same handover. */
export const waitsForRoles = ({simulate, needsNoRole}: ResponsibilityKind): boolean => !simulate && !needsNoRole

export const canArrangeHandover = ({from}: Handover, {ability}: HandoverUser): boolean =>
  can(ability, 'handOver', 'Official', {id: from.officialId, unitId: from.unitId})

export function canReadHandoverItemLabel(
  {readers, officialId}: ResponsibilityTransferRow,
  {actor}: HandoverUser,
): boolean {
  const grants = readJson<Record<string, string[]>>(readers)[actor.accountId ?? '']
  return (
    !!grants && (actor.officialId === officialId || grants.every((id) => actor.grants.some((grant) => grant.id === id)))
  )
}

/**
 * Lists the responsibilities that were handed to a successor for a departure that was later cancelled or rescheduled.
 * Includes only transfers that this user may reverse or confirm. A transfer without `item` cannot be reversed on the
 * handover page, so the user only records what happened.
 */
export const listOutdatedTransfersToReview = (handover: Handover, person: HandoverUser): OutdatedTransfer[] =>
  handover.undone.filter(({entry, item}) => {
    if (item) return item.mayPass(person.ability)
    const {officialId: id, unitId} = handover.from
    const hasPassedIt = entry.recordedBy === person.actor.accountId && canReadHandoverItemLabel(entry, person)
    return !entry.secret && (hasPassedIt || can(person.ability, 'correct', 'Official', {id, unitId}))
  })

/**
 * Calculates the handover form's version number, for detecting concurrent edits. It changes only when a transfer of one
 * of the responsibilities in `rows` is added, changed or removed.
 */
export function calculateHandoverVersion(
  rows: readonly HandoverRow[],
  entries: readonly ResponsibilityTransferRow[],
): number {
  const own = entries.filter(({itemKey}) => rows.some(({key}) => key === itemKey))
  return 1 + crc32(own.map(({id, version}) => id + version).join())
}

/** Filters a handover down to what a user may see. Returns null if the user may not open the handover. */
export function buildHandoverView(handover: Handover, person: HandoverUser, hasTask = false) {
  const {ability, actor} = person
  const {from, today, departure, departures} = handover
  const all = handover.rows.map((row) => ({...row, mayPass: row.item.mayPass(ability)}))
  // `seesWhole` says whether the user sees the departing official's non-secret responsibilities. Being allowed to
  // transfer a secret one is not enough. Otherwise that user could propose a successor for an ordinary one, and
  // colleagues who saw the user's name could infer that a secret case exists.
  const seesWhole =
    canArrangeHandover(handover, person) ||
    all.some(({item, mayPass}) => mayPass && !item.secret) ||
    handover.done.some((entry) => entry.recordedBy === actor.accountId && canReadHandoverItemLabel(entry, person))
  const rows = all.filter(({item, mayPass}) => (item.secret ? mayPass : seesWhole))
  const undone = listOutdatedTransfersToReview(handover, person)
  if (!seesWhole && !hasTask && rows.length + undone.length === 0) return null
  const planned = rows.filter(({state}) => state === 'proposed' || state === 'agreed')
  const first = planned.find(({mayPass, state}) => mayPass && state === 'proposed') ?? planned[0]
  const readsService = can(ability, 'read', 'Official', {id: from.officialId, unitId: from.unitId}, 'retiresOn')
  const distant = departures.find(({day}) => readsService && day > today && day <= addDays(today, 330))
  const day = clampToTodayOrLater(today, first?.entry?.fromDay ?? (departure ?? distant)?.day)
  return {handover, person, seesWhole, rows, undone, done: seesWhole ? handover.done : [], day}
}
