// Merges two files of one person, and voids a file that was made by mistake. The trail of the file that ends stays as it is.
import {isReferenced, type Reader, type Tx} from '#core'
import {conflict, forbidden, type Message, notFound, Refusal} from '#lib'
import {renewAbilities, tieAlert} from '#services/accounts'
import {removeFile} from '#services/files'
import {fullName} from '#thai'
import {nameEntriesOf} from '../entry/entry.store.ts'
import {namesSought} from '../entry/name-borne.ts'
import {clashes, firstHalf, lastHalf} from '../leave/days.ts'
import {leaves, totals} from '../leave/leave.store.ts'
import {halfYearOf} from '../leave/leave.ts'
import {peopleOf} from '../leave/person.store.ts'
import type {LeaveTable} from '../leave/tables.ts'
import {happened, requireCorrect} from '../official/official.actions.ts'
import {datedKinds, fieldsChanged, loggedFields, loggedValue} from '../official/official-correction.ts'
import {
  datedRowsOf,
  insertDated,
  lockVisibleOfficial,
  supersedeDated,
  updateOfficial,
} from '../official/official-file.store.ts'
import {derivedOf, type OfficialRow} from '../official/official-row.ts'
import {alertOverseers} from '../official/overseer.actions.ts'
import {overseersIn} from '../official/overseer.store.ts'
import {orderLines} from '../order/order.store.ts'
import {accountIdOf, documentIdsOf, rowsOrdered} from './duplicate.store.ts'
import {formerFiles, mayClose} from './former-file.ts'
import {joinFiles} from './joined-file.ts'
import {
  deleteDropped,
  deleteWithFile,
  moveReferences,
  type Obstacles,
  obstaclesToMerger,
  obstaclesToVoiding,
} from './references.store.ts'

// The leave of two files that become one: no day counts twice, and no figure is lost.

const figures = [
  'leaveHalves',
  'leaveTimes',
  'lateTimes',
  'unexcusedHalves',
  'daysAway',
  'vacationHalves',
  'vacationLeftHalves',
] as const

const pairs = <Row>(kept: readonly Row[], others: readonly Row[], match: (one: Row, other: Row) => boolean) =>
  kept.flatMap((one) => others.filter((other) => match(one, other)).map((other) => [one, other] as const))

const isSame = (one: LeaveTable, other: LeaveTable) =>
  one.kind === other.kind && firstHalf(one) === firstHalf(other) && lastHalf(one) === lastHalf(other)

/** Only a person can say which of two files is right, so a difference prevents the merger. */
async function planLeave(db: Reader, keptId: string, otherId: string) {
  const people = await peopleOf(db, [keptId, otherId])
  const kept = people.get(keptId)!
  const ending = people.get(otherId)!
  const forms = pairs(kept.leaves, ending.leaves, clashes)
  const halves = pairs(kept.totals, ending.totals, (one, other) => one.halfYearFrom === other.halfYearFrom)
  const problems: Message[] = []
  for (const [one, other] of forms)
    if (!isSame(one, other)) problems.push({key: 'duplicate.refused.leave', values: {from: one.fromDay, to: one.toDay}})
  for (const [one, other] of halves)
    if (figures.some((name) => one[name] !== null && other[name] !== null && one[name] !== other[name]))
      problems.push({key: 'duplicate.refused.leaveTotal', values: halfYearOf(one.halfYearFrom)})
  return {forms, halves, problems, unitId: kept.unitId}
}

const progress = ({state, cancelFrom}: LeaveTable) => Number(state === 'approved') + Number(cancelFrom !== null)

/** Of a form that both have, the copy that got further counts. The other stays readable as cancelled. */
async function mergeLeave(tx: Tx, {forms, halves, unitId}: Awaited<ReturnType<typeof planLeave>>, reason: string) {
  const more = {unitId, reason}
  for (const [one, other] of forms) {
    const [kept, copy] = progress(other) > progress(one) ? [other, one] : [one, other]
    await leaves.change(
      tx,
      copy,
      {state: 'cancelled', cancelFrom: null, cancelFromNoon: 0},
      'duplicate-cancelled',
      more,
    )
    if (copy.hasCertificate > kept.hasCertificate) await leaves.change(tx, kept, {hasCertificate: 1}, 'corrected', more)
  }
  for (const [kept, other] of halves) {
    const joined = Object.fromEntries(figures.map((name) => [name, kept[name] ?? other[name]]))
    const {formsIncluded} = kept.leaveHalves === null && other.leaveHalves !== null ? other : kept
    await totals.change(tx, kept, {...joined, formsIncluded}, 'totals-recorded', more)
  }
}

type Confirmed = {reason: string; version: number}

/** @throws Refusal not-found, forbidden */
export function requireClosable(caller: Pick<Tx, 'actor' | 'ability'>, row: OfficialRow | undefined): OfficialRow {
  if (!row) throw notFound()
  requireCorrect(caller, row)
  if (!mayClose(caller.ability, row)) throw forbidden()
  return row
}

const lockClosable = async (tx: Tx, id: string) => requireClosable(tx, await lockVisibleOfficial(tx.db, tx.ability, id))

const messagesOf = ({refused}: Obstacles): Message[] =>
  refused.map(({group, why}) => ({key: `duplicate.refused.${why}`, values: {group}}))

/** What a merger would do, and everything that prevents it. Nothing in it depends on what is secret. */
export async function planMerger(db: Reader, kept: OfficialRow, other: OfficialRow, times: Pick<Tx, 'today' | 'now'>) {
  const fileOf = async (row: OfficialRow) => ({row, rows: await datedRowsOf(db, row.id)})
  const joined = joinFiles(await fileOf(kept), await fileOf(other), await rowsOrdered(db, [kept.id, other.id]), times)
  const obstacles = await obstaclesToMerger(db, kept.id, other.id)
  // a merger cannot be undone, so a slip of the hand must not join two strangers
  const isAlike = kept.sortKey === other.sortKey || kept.birthDate === other.birthDate
  const own = isAlike ? joined.conflicts : ['strangers']
  const problems = [...own.map((why) => ({key: `duplicate.refused.${why}`})), ...messagesOf(obstacles)]
  const {now, atStake} = await overseersIn(db, times.today)
  if ([kept, other].some((row) => now(row).length > 0 && atStake(row, joined.next)))
    problems.push({key: 'official.overseer.notByMerger'})
  const leave = await planLeave(db, kept.id, other.id)
  return {...joined, leave, dropped: obstacles.dropped, problems: [...problems, ...leave.problems]}
}

export async function planVoiding(db: Reader, {id}: OfficialRow) {
  const obstacles = await obstaclesToVoiding(db, id)
  return {dropped: obstacles.dropped, problems: messagesOf(obstacles)}
}

/** Either file's change makes a preview stale. */
export const versionOfBoth = (kept: OfficialRow, other: OfficialRow): number => kept.version + other.version

/** @throws Refusal not-found, forbidden; conflict: a file was changed, or the plan has problems */
export async function mergeFiles(tx: Tx, keptId: string, otherId: string, {reason, version}: Confirmed): Promise<void> {
  if (keptId === otherId) throw notFound()
  const kept = await lockClosable(tx, keptId)
  const other = await lockClosable(tx, otherId)
  if (version !== versionOfBoth(kept, other)) throw conflict('duplicate.refused.changed')
  const plan = await planMerger(tx.db, kept, other, tx)
  await clearWay(tx, plan, reason)
  await mergeLeave(tx, plan.leave, reason)
  const accountId = await accountIdOf(tx.db, otherId)
  await moveReferences(tx.db, otherId, keptId)
  for (const kind of datedKinds) {
    const ids = plan.superseded[kind].map(({id}) => id)
    await supersedeDated(tx.db, kind, ids, tx.now)
    for (const row of plan.added[kind]) await insertDated(tx.db, kind, {...row, officialId: keptId}, [])
  }
  const formerNames = namesSought((await nameEntriesOf(tx.db, [keptId])).get(keptId) ?? [], tx.today, kept)
  const next = {...plan.next, ...derivedOf(plan.next, formerNames), formerNames, retiresOn: plan.next.retiresOn}
  await updateOfficial(tx.db, kept, next)
  const {before, after} = fieldsChanged(kept, next)
  tx.record({...happened('merged', next), before, after: {formerFileId: otherId, ...after}, reason})
  if (accountId) {
    const tie = {before: {officialId: otherId}, after: {officialId: keptId}}
    const alert = await tieAlert(tx, accountId, keptId)
    tx.record({type: 'identity.account.tied', subject: 'Account', subjectId: accountId, ...tie, reason, alert})
  }
  await close(tx, other, keptId, plan.dropped, reason)
}

/** @throws Refusal not-found, forbidden; conflict: the file was changed, or other work rests on it */
export async function voidFile(tx: Tx, id: string, {reason, version}: Confirmed): Promise<void> {
  const row = await lockClosable(tx, id)
  if (version !== row.version) throw conflict('duplicate.refused.changed')
  const plan = await planVoiding(tx.db, row)
  await clearWay(tx, plan, reason)
  const roles = (await overseersIn(tx.db, tx.today)).ever(id)
  if (roles.length > 0) await alertOverseers(tx, id, 'official.alert.voided', roles)
  for (const fileId of await documentIdsOf(tx.db, id)) await removeFile(tx, fileId, reason)
  await deleteWithFile(tx.db, id)
  await close(tx, row, null, plan.dropped, reason)
}

async function clearWay(tx: Tx, {problems, dropped}: Awaited<ReturnType<typeof planVoiding>>, reason: string) {
  if (problems[0]) throw new Refusal('conflict', problems[0])
  await deleteDropped(tx.db, dropped).catch((error) => {
    throw isReferenced(error) ? conflict('duplicate.refused.inUse') : error
  })
  for (const {reference, row} of dropped)
    if (reference.table === 'personnelOrderLine')
      orderLines.tell(tx, row, 'line-removed', {before: orderLines.fieldsOf(row), reason})
}

async function close(tx: Tx, row: OfficialRow, intoId: string | null, dropped: Obstacles['dropped'], reason: string) {
  const values = Object.fromEntries(loggedFields.map((field) => [field, loggedValue(field, row)]))
  tx.record({...happened('closed', row), before: {...values, nationalId: row.nationalIdSealed}, reason})
  const former = {officialId: intoId, unitId: row.unitId, name: fullName(row), reason}
  // no page shows them, but the trail keeps what was deleted
  const rows = dropped.map(({reference: {table}, row}) => ({table, ...row}))
  const more = {reason, ...(rows.length > 0 && {before: {droppedRows: JSON.stringify(rows)}})}
  const {payload} = await formerFiles.insert(tx, former, row.id)
  formerFiles.tell(tx, row, intoId ? 'merged' : 'voided', {...payload, ...more})
  // seats, bars and duties may now be those of another account
  await renewAbilities(tx)
}
