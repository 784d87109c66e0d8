// Actions that hand over an official's responsibilities. They grant no extra permission: each responsibility is
// transferred by its own module's action, with the permissions of the user who agreed.
import {type Caller, type Deps, type ExtraEventFields, runAndRollBack, type Tx, transact, translator} from '#core'
import {conflict, invalid, type Message, newId, type Problem, Refusal} from '#lib'
import {isSingleRecordRole} from '#services/accounts'
import type {ResponsibilityHolder, ResponsibilityKind} from '#services/handover'
import {addDays, type Day} from '#thai'
import {rowField} from '#web'
import {loadServiceTimeline, selectPendingOrderLines} from '../departure/departure.store.ts'
import {isOutOfServiceOn} from '../departure/departure.ts'
import {applyDueOfficialChanges} from '../official/forthcoming/index.ts'
import {lockOfficials} from '../official/official-batch.store.ts'
import {applyOrder, OrderBlockedError} from '../order/effect/effect.actions.ts'
import {type HandBackInput, type HandoverChoice, type HandoverInput, resolveHandoverChoices} from './handover.fields.ts'
import {
  buildHandoverView,
  calculateHandoverVersion,
  clampToTodayOrLater,
  findCallerForScheduledHandover,
  findResponsibilityHolder,
  type Handover,
  type HandoverRow,
  type HandoverUser,
  type HandoverView,
  hashResponsibilityKey,
  listHandoverUsers,
  listUnsettledRoles,
  selectMissingRoles,
  waitsForRoles,
} from './handover.read.ts'
import {responsibilityTransfers, selectResponsibilityTransfers} from './handover.store.ts'
import {handoverNoticeDays, handoverPath, type ResponsibilityTransferRow} from './handover.ts'

const thai = translator('th')

/**
 * Builds the audit event details for the handover of one responsibility. A secret responsibility gets a random subject
 * ID, so that the event appears in no official's history.
 */
export const buildResponsibilityHandoverEvent = (
  {kinds, from}: Handover,
  {kind, secret}: Pick<ResponsibilityTransferRow, 'kind' | 'secret'>,
): ExtraEventFields =>
  secret ? {subjectId: newId()} : {unitId: from.unitId, after: {work: thai(kinds.get(kind)?.label ?? 'succession.one')}}

/**
 * Returns the message that explains why a transfer was refused.
 * @throws the error itself if it is not a Refusal, or is of kind `busy`
 */
export function explainTransferRefusal(error: unknown): Message {
  if (!(error instanceof Refusal) || error.kind === 'busy') throw error
  const message = error.problems[0]?.message ?? error.reason
  // A transfer is validated like the record's own form, which lists only eligible people. Its 'unknown choice' error
  // therefore means that the successor is not eligible, so say that instead.
  return message.key === 'form.choiceUnknown' ? {key: 'succession.problem.unfit'} : message
}

export async function transferResponsibility(
  tx: Tx,
  deps: Deps,
  from: ResponsibilityHolder,
  choice: Pick<HandoverChoice, 'to' | 'orderNumber'> & {row: HandoverRow},
  day: Day,
) {
  const {row, to, orderNumber} = choice
  const reason = `ส่งมอบงานของ ${from.name}${orderNumber ? ` ตามคำสั่งที่ ${orderNumber}` : ''}`
  await row.kind.pass?.(tx, {id: row.item.id, from, to, day, reason}, deps)
}

export const listCurrentResponsibilityIds = async (
  tx: Tx,
  deps: Deps,
  from: ResponsibilityHolder,
  {kind}: Pick<HandoverRow, 'kind'>,
  day: Day,
) => new Set((await kind.of(tx.db, from, day, thai, deps)).map(({id}) => id))

/**
 * Transfers the chosen responsibilities. Continues after a refusal in order to collect all refusals; the caller must
 * then roll back.
 */
async function transferAll(
  tx: Tx,
  deps: Deps,
  from: ResponsibilityHolder,
  choices: readonly HandoverChoice[],
  day: Day,
) {
  const refused = new Map<HandoverChoice, Message>()
  const passed = new Set<HandoverChoice>()
  for (const [kind, own] of Map.groupBy(choices, ({row}) => row.kind)) {
    // Reload the responsibilities that the person still holds. Handing over one type in an earlier iteration may also
    // have handed over items of this type.
    const ids = await listCurrentResponsibilityIds(tx, deps, from, {kind}, day)
    for (const choice of own.filter(({row}) => ids.has(row.item.id)))
      await transferResponsibility(tx, deps, from, choice, day).then(
        () => passed.add(choice),
        (error) => refused.set(choice, explainTransferRefusal(error)),
      )
  }
  return {refused, passed}
}

/**
 * Applies the successors' pending personnel changes and orders, so that they hold the positions they will have on
 * `tx.today`. Used in the dry run of a handover, which is rolled back afterwards.
 */
async function applySuccessorMoves(tx: Tx, choices: readonly HandoverChoice[]): Promise<void> {
  for (const id of new Set(choices.flatMap(({to}) => to?.officialId ?? []))) {
    await applyDueOfficialChanges(tx, id)
    for (const {orderId} of await selectPendingOrderLines(tx.db)
      .where('officialId', '=', id)
      .orderBy('effectiveOn')
      .execute())
      await applyOrder(tx, orderId).catch((error) => {
        if (!(error instanceof OrderBlockedError)) throw error
      })
  }
}

/**
 * Lists the other transfers of the same types that are already agreed for `day` or earlier. They may conflict with
 * `choices`, as when two officials would appraise each other.
 */
async function listAgreedTransfers(deps: Deps, handover: Handover, choices: readonly HandoverChoice[], day: Day) {
  const agreed: {sender: Caller; choice: HandoverChoice}[] = []
  for (const row of handover.rows) {
    const {entry, state, item} = row
    const alike = choices.filter((choice) => choice.row.kind === row.kind).map((choice) => choice.row.key)
    if (state !== 'agreed' || !entry || entry.fromDay > day || item.secret) continue
    if (alike.length === 0 || alike.includes(row.key)) continue
    const sender = await findCallerForScheduledHandover(deps, handover, row, entry)
    const to = await findResponsibilityHolder(deps.db, entry.successorId ?? '')
    if (sender)
      agreed.push({sender, choice: {row: {...row, mayPass: true}, way: 'pass', to, orderNumber: entry.orderNumber}})
  }
  return agreed
}

/**
 * Selects the transfers to a successor whose role, which passes in the same handover, will not be in force yet. They
 * are scheduled, and wait for the role. A transfer that would be refused even with the role is left out.
 */
async function selectAwaitingRole(deps: Deps, caller: Caller, handover: Handover, changes: HandoverChoice[], day: Day) {
  const {from, today} = handover
  const roles = [
    ...(await listUnsettledRoles(deps.db, handover)).filter(
      ({key, isLost}) => !isLost && !changes.some(({row}) => row.key === key),
    ),
    ...changes.flatMap(({row: {key, kind, item}, to}) =>
      kind.simulate && to ? {key, kind, id: item.id, successorId: to.officialId, isLost: false} : [],
    ),
  ]
  const choices = changes.filter(({row, way}) => row.mayPass && way === 'pass')
  const selectWorkFor = (awaited: typeof roles) =>
    choices.filter(
      ({row, to}) => waitsForRoles(row.kind) && awaited.some((role) => role.successorId === to?.officialId),
    )
  if (selectWorkFor(roles).length === 0) return []
  return runAndRollBack(deps, caller, async (tx) => {
    const then = {...tx, today: day}
    tx.record({type: 'personnel.succession.proposed', subject: 'Succession', subjectId: from.officialId})
    if (day > today) await applySuccessorMoves(then, choices)
    const ofRoles = choices.filter(({row}) => row.kind.simulate)
    await transferAll(then, deps, from, ofRoles, day)
    const missing = await selectMissingRoles(tx.db, roles, day)
    for (const {kind, id, successorId} of missing)
      await kind.simulate?.(then, {id, to: await findResponsibilityHolder(tx.db, successorId), day})
    const work = selectWorkFor(missing)
    const {refused} = await transferAll(then, deps, from, work, day)
    return work.filter((choice) => !refused.has(choice))
  })
}

/**
 * Does a dry run of a handover that is planned for `day`. `atOnce` lists the transfers that can be saved today, and
 * `refused` those that would fail on `day`. A transfer can be saved ahead of time if its responsibility type accepts a
 * future start date (`dated`) and it already succeeds today.
 */
async function simulateHandover(deps: Deps, caller: Caller, handover: Handover, changes: HandoverChoice[], day: Day) {
  const {from, today} = handover
  const awaitingRole = await selectAwaitingRole(deps, caller, handover, changes, day)
  const choices = changes
    .filter(({row, way}) => row.mayPass && (way === 'pass' || way === 'end'))
    .filter((choice) => !awaitingRole.includes(choice))
  if (day === today || choices.length === 0) return {atOnce: choices, refused: new Map<HandoverChoice, Message>()}
  const dated = choices.filter(({row}) => row.kind.dated)
  const tooEarly = (await runAndRollBack(deps, caller, (tx) => transferAll(tx, deps, from, dated, day))).refused
  const atOnce = dated.filter((choice) => !tooEarly.has(choice))
  const later = choices.filter((choice) => !atOnce.includes(choice))
  const agreed = await listAgreedTransfers(deps, handover, changes, day)
  const {refused} = await runAndRollBack(deps, caller, async (tx) => {
    await transferAll(tx, deps, from, atOnce, day)
    const then = {...tx, today: day}
    await applySuccessorMoves(then, [...later, ...agreed.map(({choice}) => choice)])
    // Skip permission checks, because each of these transfers was authorised when a user agreed to it.
    for (const {sender, choice} of agreed)
      await transferAll({...then, ...sender, caller: sender, require() {}}, deps, from, [choice], day)
    return transferAll(then, deps, from, later, day)
  })
  return {atOnce, refused}
}

function changesNothing(
  {row: {entry, state, mayPass}, way, to, orderNumber}: HandoverChoice,
  hasNewDay: boolean,
): boolean {
  if (way === 'leave') return !entry
  if (way === 'stay') return state === 'stays'
  if (hasNewDay || entry?.orderNumber !== orderNumber) return false
  return state === (mayPass ? 'agreed' : 'proposed') && entry?.successorId === (to?.officialId ?? null)
}

function snapshotLabel({item}: HandoverRow, people: readonly HandoverUser[]) {
  if (item.secret) return {secret: 1, label: null, readers: '{}'}
  const readers = people
    .filter(({ability}) => item.mayRead(ability) || item.mayPass(ability))
    .map(({actor}) => [actor.accountId, actor.grants.flatMap(({id, role}) => (isSingleRecordRole(role) ? [] : id))])
  return {secret: 0, label: item.label.trim(), readers: JSON.stringify(Object.fromEntries(readers))}
}

/**
 * Saves the handover form. Responsibilities that the caller may transfer are transferred or scheduled, and the rest are
 * recorded as proposals. `view` must have been loaded in Thai.
 * @throws Refusal `invalid` with the problems of all rows, or `conflict` if another user has changed the handover
 */
export async function handOverResponsibilities(
  deps: Deps,
  caller: Caller,
  view: HandoverView,
  input: HandoverInput,
  version: number,
) {
  const {handover} = view
  const {from, today, departure, departures} = handover
  // A handover is never backdated, because the successor is not responsible for what has already happened.
  const day = clampToTodayOrLater(today, input.fromDay)
  const {choices: all, problems} = await resolveHandoverChoices(deps.db, view, input, day)
  const choices = all.filter((choice) => !changesNothing(choice, day !== view.day))
  const trial = await simulateHandover(deps, caller, handover, choices, day)
  const people = [
    caller,
    ...(await listHandoverUsers(deps, from.officialId)).filter((each) => buildHandoverView(handover, each)),
  ]
  const cause = departure ?? departures.find((each) => each.day > today && each.day <= addDays(day, handoverNoticeDays))
  await transact(deps, caller, async (tx) => {
    await lockOfficials(tx.db, [from.officialId])
    if (version !== calculateHandoverVersion(view.rows, await selectResponsibilityTransfers(tx.db, from.officialId)))
      throw conflict('refusal.changed')
    const {refused, passed} = await transferAll(tx, deps, from, trial.atOnce, day)
    const atRows = [...refused, ...trial.refused].map(([{row}, message]) => ({field: rowField('to', row.key), message}))
    if (problems.length + atRows.length > 0) throw invalid([...problems, ...atRows])
    function stateOf(choice: HandoverChoice): ResponsibilityTransferRow['state'] {
      if (choice.way === 'stay') return 'stays'
      if (trial.atOnce.includes(choice)) return passed.has(choice) ? 'passed' : 'gone'
      return choice.row.mayPass ? 'agreed' : 'proposed'
    }
    for (const choice of choices) {
      const {row, way, to} = choice
      const next = {
        officialId: from.officialId,
        kind: row.kindName,
        itemKey: row.key,
        ...snapshotLabel(row, people),
        successorId: to?.officialId ?? null,
        successorName: to?.name ?? null,
        fromDay: day,
        orderNumber: choice.orderNumber,
        departsOn: cause?.day ?? null,
        state: stateOf(choice),
        problem: null,
        recordedBy: String(tx.actor.accountId),
      }
      if (way === 'leave' && row.entry)
        await responsibilityTransfers.remove(
          tx,
          row.entry,
          'withdrawn',
          buildResponsibilityHandoverEvent(handover, next),
        )
      else
        await responsibilityTransfers.put(
          tx,
          row.entry,
          next,
          next.state,
          buildResponsibilityHandoverEvent(handover, next),
        )
    }
    return handoverPath(from.officialId)
  })
}

/**
 * Whether the original holder has the responsibility again. Some items get a new id at every transfer, so labels are
 * compared too.
 */
const isBackWithHolder = async (
  tx: Tx,
  deps: Deps,
  from: ResponsibilityHolder,
  kind: ResponsibilityKind,
  entry: ResponsibilityTransferRow,
) =>
  (await kind.of(tx.db, from, entry.fromDay, thai, deps)).some(({id, label, continues}) =>
    continues
      ? continues(entry.label ?? '')
      : hashResponsibilityKey(entry.kind, id) === entry.itemKey || label === entry.label,
  )

/**
 * Returns responsibilities to their original holder, or upholds their transfer, after the departure was cancelled or
 * rescheduled.
 * @throws Refusal `invalid` with the problems of all rows, or `conflict`
 */
export async function handBackResponsibilities(
  tx: Tx,
  deps: Deps,
  {handover, undone}: HandoverView,
  {rows, orderNumber}: HandBackInput,
) {
  const {from, departure} = handover
  const reason = `คืนงานให้ ${from.name}${orderNumber ? ` ตามคำสั่งที่ ${orderNumber}` : ''}`
  await lockOfficials(tx.db, [from.officialId])
  const timeline = await loadServiceTimeline(tx.db, from.officialId, 'expected')
  const problems: Problem[] = []
  for (const {entry, kind, item} of undone) {
    const outcome = rows.find(({key}) => key === entry.itemKey)?.outcome
    if (!outcome) continue
    const locked = await responsibilityTransfers.locked(tx, entry.id, entry.version)
    const refuse = (message: Message) => problems.push({field: rowField('outcome', entry.itemKey), message})
    const event = buildResponsibilityHandoverEvent(handover, entry)
    if (outcome === 'keep')
      await responsibilityTransfers.change(
        tx,
        locked,
        {departsOn: departure?.day ?? null, orderNumber},
        'upheld',
        event,
      )
    else if (isOutOfServiceOn(timeline, clampToTodayOrLater(tx.today, entry.fromDay)))
      refuse({key: 'succession.problem.gone'})
    else {
      const passing = {
        from,
        to: await findResponsibilityHolder(tx.db, entry.successorId ?? ''),
        day: entry.fromDay,
        reason,
      }
      if (item)
        await kind.back
          ?.pass(tx, {...passing, id: item.id}, deps)
          .catch((error) => refuse(explainTransferRefusal(error)))
      else if (!(await isBackWithHolder(tx, deps, from, kind, entry)))
        refuse({key: 'succession.problem.notReturned', values: {name: from.name}})
      await responsibilityTransfers.remove(tx, locked, 'returned', event)
    }
  }
  if (problems.length > 0) throw invalid(problems)
  return handoverPath(from.officialId)
}
