// The nightly handover job: makes the agreed transfers that are due, and calculates which users see a handover task on
// their Today page.
import {type Caller, can, type Deps, type Tx, transact} from '#core'
import {conflict, type Message, newId} from '#lib'
import type {JobRunner} from '#services/jobs'
import {addDays, addMonths} from '#thai'
import {listDepartureCandidateIds, loadServiceTimeline, loadServiceTimelines} from '../departure/departure.store.ts'
import {isOutOfServiceOn, listOfficialDepartures} from '../departure/departure.ts'
import {lockOfficials} from '../official/official-batch.store.ts'
import {
  buildResponsibilityHandoverEvent,
  explainTransferRefusal,
  listCurrentResponsibilityIds,
  transferResponsibility,
} from './handover.actions.ts'
import {
  findCallerForScheduledHandover,
  findDepartureForHandover,
  findResponsibilityHolder,
  type Handover,
  type HandoverRow,
  type HandoverUser,
  listHandoverUsers,
  listOutdatedTransfersToReview,
  listUnsettledRoles,
  readHandover,
  selectMissingRoles,
  waitsForRoles,
} from './handover.read.ts'
import {
  replaceHandoverNotice,
  responsibilityTransfers,
  selectHandoverNotices,
  selectOfficialsInHandover,
  selectResponsibilityTransfers,
  selectTransfersWithTextToClear,
} from './handover.store.ts'
import {type HandoverStep, handoverNoticeDays, type ResponsibilityTransferRow} from './handover.ts'

/**
 * Runs `act` in a transaction with the official's row locked. `entry` is a planned transfer of one of that official's
 * responsibilities to a successor. If it has changed since it was read, `act` is skipped.
 */
const withUnchangedSuccession = (
  deps: Deps,
  caller: Caller,
  entry: ResponsibilityTransferRow,
  act: (tx: Tx) => Promise<void>,
) =>
  transact(deps, caller, async (tx) => {
    await lockOfficials(tx.db, [entry.officialId])
    const current = await selectResponsibilityTransfers(tx.db, entry.officialId)
    if (current.some(({id, version}) => id === entry.id && version === entry.version)) await act(tx)
  })

const setSuccessionState = (
  tx: Tx,
  handover: Handover,
  entry: ResponsibilityTransferRow,
  state: ResponsibilityTransferRow['state'],
  problem?: Message,
) =>
  responsibilityTransfers.change(
    tx,
    entry,
    {state, problem: problem ? JSON.stringify(problem) : null, ...(state === 'passed' && {fromDay: tx.today})},
    state,
    buildResponsibilityHandoverEvent(handover, entry),
  )

/**
 * Closes the pending transfers of responsibilities if the official's departure was cancelled, or if the official no
 * longer has the responsibility. If the departure was only rescheduled, the transfer waits to be confirmed again.
 */
async function dropOutdated(deps: Deps, system: Caller, handover: Handover): Promise<void> {
  for (const entry of handover.pending.filter(({kind}) => handover.kinds.has(kind))) {
    if (handover.hasLostCause(entry) && !handover.departure)
      await withUnchangedSuccession(deps, system, entry, (tx) =>
        responsibilityTransfers.remove(tx, entry, 'withdrawn', buildResponsibilityHandoverEvent(handover, entry)),
      )
    else if (entry.fromDay <= handover.today && !handover.rows.some((row) => row.entry === entry))
      await withUnchangedSuccession(deps, system, entry, (tx) => setSuccessionState(tx, handover, entry, 'gone'))
  }
}

type DueTransfer = {handover: Handover; row: HandoverRow; entry: ResponsibilityTransferRow; sender: Caller | null}

/** Lists the roles that the handover gives to the successor of this work, and that are not in force. */
async function listRolesAwaitedBy(deps: Deps, system: Caller, {handover, row, entry}: DueTransfer) {
  const isOfSuccessor = ({successorId}: {successorId: string | null}) => successorId === entry.successorId
  const getsRole = handover.entries.some((each) => isOfSuccessor(each) && handover.kinds.get(each.kind)?.simulate)
  // The handover is read again, because this run of the job may have passed the role.
  const current = getsRole && waitsForRoles(row.kind) ? await readHandover(deps, system, entry.officialId) : null
  const roles = current ? await listUnsettledRoles(deps.db, current) : []
  return selectMissingRoles(deps.db, roles.filter(isOfSuccessor), handover.today)
}

async function runDueTransfer(deps: Deps, system: Caller, due: DueTransfer): Promise<void> {
  const {handover, row, entry, sender} = due
  const {from, today} = handover
  const {successorId: id} = entry
  try {
    if (!sender) throw conflict('succession.problem.powerless')
    const missing = await listRolesAwaitedBy(deps, system, due)
    // The job runs again when the successor's role has been confirmed or rejected.
    if (missing.some(({isLost}) => !isLost)) return
    if (missing.length > 0) throw conflict('succession.problem.roleLost')
    await withUnchangedSuccession(deps, sender, entry, async (tx) => {
      if (!(await listCurrentResponsibilityIds(tx, deps, from, row, today)).has(row.item.id))
        return setSuccessionState(tx, handover, entry, 'gone')
      if (isOutOfServiceOn(await loadServiceTimeline(tx.db, id, 'expected'), today))
        throw conflict('succession.problem.out')
      await transferResponsibility(
        tx,
        deps,
        from,
        {row, orderNumber: entry.orderNumber, to: id ? await findResponsibilityHolder(tx.db, id) : null},
        today,
      )
      await setSuccessionState(tx, handover, entry, 'passed')
    })
  } catch (error) {
    const problem = explainTransferRefusal(error)
    await withUnchangedSuccession(deps, system, entry, (tx) =>
      setSuccessionState(tx, handover, entry, 'failed', problem),
    )
  }
}

function findNextStep(handover: Handover, person: HandoverUser): HandoverStep | null {
  const {from, rows, undone, departure, today} = handover
  const {actor, ability} = person
  const follows =
    actor.officialId === from.officialId
      ? !(departure?.isFinal && departure.day <= today)
      : can(ability, 'correct', 'Official', {id: from.officialId, unitId: from.unitId})
  const own = rows.filter(({item}) => item.mayPass(ability)).map(({state}) => state)
  const all = [...own, ...rows.filter(({item}) => follows && !item.secret).map(({state}) => state)]
  if (all.includes('failed')) return 'failed'
  if (own.includes('proposed')) return 'confirm'
  if (departure && all.includes('open')) return 'arrange'
  if (
    listOutdatedTransfersToReview(handover, person).length > 0 ||
    (follows && undone.some(({entry}) => !entry.secret))
  )
    return 'undone'
  const awaitsRole = ({item, entry, state}: HandoverRow) =>
    state === 'agreed' && entry && entry.fromDay <= today && (item.mayPass(ability) || (follows && !item.secret))
  return all.includes('proposed') || rows.some(awaitsRole) ? 'waiting' : null
}

async function buildNotice(deps: Deps, handover: Handover) {
  const {from, rows, undone, departure} = handover
  const people = rows.length + undone.length > 0 ? await listHandoverUsers(deps, from.officialId) : []
  const steps = people
    .map((person) => [person.actor.accountId, findNextStep(handover, person)])
    .filter(([, step]) => step)
  if (!departure && steps.length === 0) return null
  return {
    officialId: from.officialId,
    departsOn: departure?.day ?? null,
    itemKeys: JSON.stringify(rows.flatMap(({key, state}) => (state === 'new' ? [] : key))),
    steps: JSON.stringify(Object.fromEntries(steps)),
    isOpen: Number(steps.length > 0),
  }
}

/**
 * Recalculates the notice from which the Today page shows the tasks for one official's handover.
 * @returns the official's current handover
 */
export async function refreshHandoverNotice(deps: Deps, caller: Caller, officialId: string): Promise<Handover | null> {
  const handover = await readHandover(deps, caller, officialId)
  const notice = handover && (await buildNotice(deps, handover))
  await transact(deps, caller, (tx) => replaceHandoverNotice(tx.db, officialId, notice))
  return handover
}

/**
 * Lists the officials whose handover notice must be recalculated. Skips officials who left long ago and were found to
 * have no responsibilities.
 */
async function listOfficialsToRefresh({db, clock}: Deps): Promise<string[]> {
  const today = clock.today()
  const notices = new Map((await selectHandoverNotices(db)).map((notice) => [notice.officialId, notice]))
  const ids = [...new Set([...notices.keys(), ...(await listDepartureCandidateIds(db, today, handoverNoticeDays))])]
  const timelineOf = await loadServiceTimelines(db, ids, 'expected')
  return ids.filter((id) => {
    const notice = notices.get(id)
    const {day, isUndated} = findDepartureForHandover(listOfficialDepartures(timelineOf(id)), notice, today) ?? {}
    if (!notice || !day) return Boolean(notice ?? day)
    const isRecent = !isUndated && day >= addDays(today, -handoverNoticeDays)
    return day !== notice.departsOn || isRecent || notice.itemKeys !== '[]' || notice.isOpen === 1
  })
}

export const runNightlyHandoverJob: JobRunner = async (deps, {caller, signal}) => {
  // Clear labels and failure messages after a year: they quote another record, and disposing of that record does not
  // delete them.
  for (const entry of await selectTransfersWithTextToClear(deps.db, addMonths(deps.clock.today(), -12)))
    await withUnchangedSuccession(deps, caller, entry, (tx) =>
      responsibilityTransfers.change(
        tx,
        entry,
        {label: null, problem: null},
        'label-cleared',
        entry.secret ? {subjectId: newId()} : {},
      ),
    )
  const begun = (await selectOfficialsInHandover(deps.db, deps.clock.today())).map(({officialId}) => officialId)
  const due: DueTransfer[] = []
  for (const id of begun) {
    const handover = await readHandover(deps, caller, id)
    if (!handover) continue
    await dropOutdated(deps, caller, handover)
    for (const row of handover.rows)
      if (row.state === 'agreed' && row.entry && row.entry.fromDay <= handover.today)
        due.push({
          handover,
          row,
          entry: row.entry,
          sender: await findCallerForScheduledHandover(deps, handover, row, row.entry),
        })
  }
  // Transfer roles first, because successors need a role before they can receive work. Each transfer runs with the
  // permissions of the user who agreed to it, which were loaded above before any role changed.
  due.sort((a, b) => Number(b.entry.kind === 'role') - Number(a.entry.kind === 'role'))
  for (const each of due) await runDueTransfer(deps, caller, each)
  for (const id of new Set([...begun, ...(await listOfficialsToRefresh(deps))])) {
    if (signal.aborted) return null
    await refreshHandoverNotice(deps, caller, id)
  }
  // The job result has no counts, because they would include secret responsibilities.
  return {}
}
