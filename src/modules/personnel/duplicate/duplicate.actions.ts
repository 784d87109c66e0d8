// Merges two personnel files of the same person, and voids a file created in error. The audit trail of the closed file
// is left unchanged.
import {isRowReferencedError, type Reader, type Tx} from '#core'
import {conflict, forbidden, type Message, newId, notFound, Refusal} from '#lib'
import {buildOfficialLinkAlert, invalidateAllAbilities} from '#services/accounts'
import {removeFile} from '#services/files'
import {type Day, fullName} from '#thai'
import {loadNameChangeEntries, supersedeEntry} from '../entry/entry.store.ts'
import {buildFormerNamesSearchText} from '../entry/name-history.ts'
import {firstHalfDayIndex, isConflictingLeave, lastHalfDayIndex} from '../leave/days.ts'
import {leaves, leaveTotals} from '../leave/leave.store.ts'
import {findFiscalHalfYear} from '../leave/leave.ts'
import {loadOfficialLeaveProfiles} from '../leave/person.store.ts'
import type {LeaveTable} from '../leave/tables.ts'
import {buildCurrentOfficialRow} from '../official/forthcoming/index.ts'
import {assertCanCorrectOfficial, buildOfficialEvent} from '../official/official.actions.ts'
import {
  diffOfficialFields,
  loggedOfficialFields,
  officialHistoryKinds,
  toLoggedOfficialValue,
} from '../official/official-correction.ts'
import {
  insertDatedRow,
  loadOfficialDatedRows,
  lockVisibleOfficial,
  type OfficialHistoryKind,
  type OfficialHistoryRows,
  supersedeDatedRows,
  updateOfficial,
} from '../official/official-file.store.ts'
import {deriveOfficialColumns, type OfficialRow} from '../official/official-row.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {recordOversightAlertForOfficial} from '../official/overseer.actions.ts'
import {loadOverseers} from '../official/overseer.store.ts'
import {orderLines} from '../order/order.store.ts'
import {
  deleteOfficialWithFile,
  deleteRowsOnFileMergeOrVoid,
  type FileMergeOrVoidObstacles,
  findMergerObstacles,
  findOfficialAccountId,
  findRowIdsWrittenByOrders,
  findVoidingObstacles,
  listOfficialDocumentIds,
  listRepeatedEntryRowIds,
  moveOfficialReferences,
} from './duplicate.store.ts'
import {canMergeOrVoidFile, mergedOrVoidedFiles} from './former-file.ts'

export type PersonnelFileToMerge = {row: OfficialRow; rows: OfficialHistoryRows}
type DatedRow = OfficialHistoryRows[OfficialHistoryKind][number]

type MergedFile = {
  next: OfficialRow
  /**
   * The official's posting, salary and status history after the two personnel files are merged. Holds only valid rows,
   * latest first.
   */
  rows: OfficialHistoryRows
  superseded: Record<OfficialHistoryKind, DatedRow[]>
  added: Record<OfficialHistoryKind, DatedRow[]>
  /** The date on which the official returned to service, if one file covers an earlier period of service. */
  backOn: Day | null
  /** The fields on which the files disagree, and which must be corrected before merging. */
  conflicts: ('status' | 'personnelType')[]
}

const isValid = ({supersededAt}: DatedRow): boolean => supersededAt === null

/**
 * Returns true if the file `later` was created for someone returning after they left the service recorded in `earlier`.
 */
function isReturn(earlier: PersonnelFileToMerge, later: PersonnelFileToMerge): boolean {
  const leftOn = earlier.rows.status.find(isValid)?.validFrom ?? ''
  const {enteredOn} = later.row
  return earlier.row.status === leftServiceStatus && earlier.row.enteredOn < enteredOn && leftOn <= enteredOn
}

/**
 * Calculates the result of merging two personnel files, without accessing the database. `ordered` holds the IDs of the
 * posting, salary and status rows that were created by personnel orders.
 */
export function calculateMergedFile(
  kept: PersonnelFileToMerge,
  other: PersonnelFileToMerge,
  ordered: ReadonlySet<string>,
  times: Pick<Tx, 'today' | 'now'>,
): MergedFile {
  const returned = isReturn(kept, other) ? other : isReturn(other, kept) ? kept : null
  const [present, second] = returned === other ? ([other, kept] as const) : ([kept, other] as const)
  const backOn = returned?.row.enteredOn ?? null
  const byKind = <T>(of: (kind: OfficialHistoryKind) => T[]) =>
    Object.fromEntries(officialHistoryKinds.map((kind) => [kind, of(kind)])) as Record<OfficialHistoryKind, T[]>
  const validIn = ({rows}: PersonnelFileToMerge, kind: OfficialHistoryKind): DatedRow[] => rows[kind].filter(isValid)
  const all = byKind((kind) => [...validIn(present, kind), ...validIn(second, kind)])
  const rows = byKind((kind) => {
    // An official who left and returned on `backOn` has a personnel file for each period of service. Rows without a
    // start date in the later file get the date of return, so that they do not cover the earlier period.
    const first = validIn(present, kind).map((row) =>
      backOn && row.validFrom === null ? {...row, id: newId(), validFrom: backOn, recordedAt: times.now} : row,
    )
    // If both duplicate files have a history row for the same date, normally keep the one written by a personnel order.
    // Drop that preference if the official left and returned to service. The order that ended the earlier service may
    // have the same date as the return.
    return pickOneRowPerDate([...first, ...validIn(second, kind)], backOn ? new Set() : ordered)
  })
  const next = buildCurrentOfficialRow(
    mergeUndatedFields(kept.row, present.row, second.row, backOn),
    rows as OfficialHistoryRows,
    times,
  )
  const conflicts: MergedFile['conflicts'] = []
  if (!returned && (kept.row.status === leftServiceStatus) !== (other.row.status === leftServiceStatus))
    conflicts.push('status')
  if (!returned && kept.row.personnelType !== other.row.personnelType) conflicts.push('personnelType')
  return {
    next,
    rows: rows as OfficialHistoryRows,
    superseded: byKind((kind) => all[kind].filter((row) => !rows[kind].includes(row))),
    added: byKind((kind) => rows[kind].filter((row) => !all[kind].includes(row))),
    backOn,
    conflicts,
  }
}

/**
 * When two personnel files are merged, their histories may have rows with the same start date. This keeps one row per
 * date. It prefers a row created by a personnel order, and then the first row that has a value.
 */
function pickOneRowPerDate(rows: DatedRow[], ordered: ReadonlySet<string>): DatedRow[] {
  const days = [...Map.groupBy(rows, ({validFrom}) => validFrom ?? '')].sort(([a], [b]) => (a < b ? 1 : -1))
  const isFilled = (row: DatedRow) => !('salary' in row) || row.salary !== null
  return days.flatMap(([, same]) => same.find(({id}) => ordered.has(id)) ?? same.find(isFilled) ?? same.slice(0, 1))
}

const contact = ['sex', 'education', 'phone', 'email'] as const
const probation = ['onProbationSince', 'probationEvaluations', 'probationExtended', 'probationExtendedAgain'] as const
const absence = ['absentSince', 'absenceExcused', 'disciplinaryCaseOpenedOn', 'noDisciplinaryCase'] as const

/**
 * Merges the fields of two personnel files that have no history of dated values. Identity comes from `kept`, the
 * surviving file. Service details come from `present`, the file for the current period of service, and its empty values
 * are filled from `second`.
 */
function mergeUndatedFields(
  kept: OfficialRow,
  present: OfficialRow,
  second: OfficialRow,
  backOn: Day | null,
): OfficialRow {
  const filling = [...contact.map((field) => [field] as const), ...(backOn ? [] : [probation, absence])]
  const filled = filling.flatMap((fields) => (present[fields[0]] === null ? fields : []))
  const {id, nationalIdSealed, nationalIdIndex, title, firstName, surname, birthDate, createdAt, version} = kept
  const row: OfficialRow = {
    ...present,
    ...Object.fromEntries(filled.map((field) => [field, second[field]])),
    ...{id, nationalIdSealed, nationalIdIndex, title, firstName, surname, birthDate, createdAt, version},
    // For someone who returned to service, take the date of first appointment from the earlier file. Do so only if both
    // files have the same staff category, because other service does not count.
    enteredOn: backOn && second.personnelType === present.personnelType ? second.enteredOn : present.enteredOn,
  }
  const derived = deriveOfficialColumns(row, row.formerNames)
  return {...row, ...derived, retiresOn: present.birthDate === birthDate ? present.retiresOn : derived.retiresOn}
}

/** The columns of a half-year leave total that a merger compares and combines. */
const leaveTotalColumns = [
  'leaveHalves',
  'leaveTimes',
  'lateTimes',
  'unexcusedHalves',
  'daysAway',
  'vacationHalves',
  'vacationLeftHalves',
] as const

const findMatchingPairs = <Row>(
  kept: readonly Row[],
  others: readonly Row[],
  match: (one: Row, other: Row) => boolean,
) => kept.flatMap((one) => others.filter((other) => match(one, other)).map((other) => [one, other] as const))

const isSameLeave = (one: LeaveTable, other: LeaveTable) =>
  one.kind === other.kind &&
  firstHalfDayIndex(one) === firstHalfDayIndex(other) &&
  lastHalfDayIndex(one) === lastHalfDayIndex(other)

/**
 * Plans the merger of two files' leave, so that no day counts twice and no figure is lost. A discrepancy blocks the
 * merger, because only a person can decide which file is right.
 */
async function planLeave(db: Reader, keptId: string, otherId: string) {
  const people = await loadOfficialLeaveProfiles(db, [keptId, otherId])
  const kept = people.get(keptId)!
  const ending = people.get(otherId)!
  const forms = findMatchingPairs(kept.leaves, ending.leaves, isConflictingLeave)
  const halves = findMatchingPairs(kept.totals, ending.totals, (one, other) => one.halfYearFrom === other.halfYearFrom)
  const problems: Message[] = []
  for (const [one, other] of forms)
    if (!isSameLeave(one, other))
      problems.push({key: 'duplicate.refused.leave', values: {from: one.fromDay, to: one.toDay}})
  for (const [one, other] of halves)
    if (leaveTotalColumns.some((name) => one[name] !== null && other[name] !== null && one[name] !== other[name]))
      problems.push({key: 'duplicate.refused.leaveTotal', values: findFiscalHalfYear(one.halfYearFrom)})
  return {forms, halves, problems, unitId: kept.unitId}
}

const rankLeaveProgress = ({state, cancelFrom}: LeaveTable) =>
  Number(state === 'approved') + Number(cancelFrom !== null)

/**
 * Merges two files' leave records and totals. Of a duplicated leave request, the copy that progressed further is kept,
 * and the other is marked as cancelled.
 */
async function mergeLeave(tx: Tx, {forms, halves, unitId}: Awaited<ReturnType<typeof planLeave>>, reason: string) {
  const more = {unitId, reason}
  for (const [one, other] of forms) {
    const [kept, copy] = rankLeaveProgress(other) > rankLeaveProgress(one) ? [other, one] : [one, other]
    await leaves.change(
      tx,
      copy,
      {state: 'cancelled', cancelFrom: null, cancelFromNoon: 0},
      'duplicate-cancelled',
      more,
    )
    // A certificate on either form outweighs a 'no', which outweighs no answer.
    const {hasCertificate} = copy
    if ((hasCertificate ?? -1) > (kept.hasCertificate ?? -1))
      await leaves.change(tx, kept, {hasCertificate}, 'corrected', more)
  }
  for (const [kept, other] of halves) {
    const joined = Object.fromEntries(leaveTotalColumns.map((name) => [name, kept[name] ?? other[name]]))
    const {formsIncluded} = kept.leaveHalves === null && other.leaveHalves !== null ? other : kept
    await leaveTotals.change(tx, kept, {...joined, formsIncluded}, 'totals-recorded', more)
  }
}

type ConfirmationInput = {reason: string; version: number}

/**
 * Returns the personnel file if the user may merge or void it.
 * @throws Refusal not-found or forbidden.
 */
export function requireMergeableFile(caller: Pick<Tx, 'actor' | 'ability'>, row: OfficialRow | undefined): OfficialRow {
  if (!row) throw notFound()
  assertCanCorrectOfficial(caller, row)
  if (!canMergeOrVoidFile(caller.ability, row)) throw forbidden()
  return row
}

const lockMergeableFile = async (tx: Tx, id: string) =>
  requireMergeableFile(tx, await lockVisibleOfficial(tx.db, tx.ability, id))

const describeObstacles = ({refused}: FileMergeOrVoidObstacles): Message[] =>
  refused.map(({group, why}) => ({key: `duplicate.refused.${why}`, values: {group}}))

/**
 * Calculates the result of merging two personnel files, and lists everything that prevents it. The plan does not depend
 * on any secret records.
 */
export async function planFileMerger(
  db: Reader,
  kept: OfficialRow,
  other: OfficialRow,
  times: Pick<Tx, 'today' | 'now'>,
) {
  const fileOf = async (row: OfficialRow) => ({row, rows: await loadOfficialDatedRows(db, row.id)})
  const joined = calculateMergedFile(
    await fileOf(kept),
    await fileOf(other),
    await findRowIdsWrittenByOrders(db, [kept.id, other.id]),
    times,
  )
  const obstacles = await findMergerObstacles(db, kept.id, other.id)
  // Require the same name or birth date, because a merger cannot be undone and must not combine two different people by
  // accident.
  const isAlike = kept.sortKey === other.sortKey || kept.birthDate === other.birthDate
  const own = isAlike ? joined.conflicts : ['strangers']
  const problems = [...own.map((why) => ({key: `duplicate.refused.${why}`})), ...describeObstacles(obstacles)]
  const {now, atStake} = await loadOverseers(db, times.today)
  if ([kept, other].some((row) => now(row).length > 0 && atStake(row, joined.next)))
    problems.push({key: 'official.overseer.notByMerger'})
  const leave = await planLeave(db, kept.id, other.id)
  return {...joined, leave, dropped: obstacles.dropped, problems: [...problems, ...leave.problems]}
}

export async function planFileVoiding(db: Reader, {id}: OfficialRow) {
  const obstacles = await findVoidingObstacles(db, id)
  return {dropped: obstacles.dropped, problems: describeObstacles(obstacles)}
}

/** Returns a combined version of two files, so that a change to either makes a merger's preview stale. */
export const getFileMergeLockVersion = (kept: OfficialRow, other: OfficialRow): number => kept.version + other.version

/**
 * Merges the personnel file `otherId` into `keptId`.
 * @throws Refusal not-found or forbidden; conflict if a file has changed or something prevents the merger.
 */
export async function mergePersonnelFiles(
  tx: Tx,
  keptId: string,
  otherId: string,
  {reason, version}: ConfirmationInput,
): Promise<void> {
  if (keptId === otherId) throw notFound()
  const kept = await lockMergeableFile(tx, keptId)
  const other = await lockMergeableFile(tx, otherId)
  if (version !== getFileMergeLockVersion(kept, other)) throw conflict('duplicate.refused.changed')
  const plan = await planFileMerger(tx.db, kept, other, tx)
  await checkPlanAndDropRows(tx, plan, reason)
  await mergeLeave(tx, plan.leave, reason)
  for (const id of await listRepeatedEntryRowIds(tx.db, keptId, otherId))
    await supersedeEntry(tx.db, id, {at: tx.now, name: tx.actor.name, removed: {reason}})
  const accountId = await findOfficialAccountId(tx.db, otherId)
  await moveOfficialReferences(tx.db, otherId, keptId)
  for (const kind of officialHistoryKinds) {
    const ids = plan.superseded[kind].map(({id}) => id)
    await supersedeDatedRows(tx.db, kind, ids, tx.now)
    for (const row of plan.added[kind]) await insertDatedRow(tx.db, kind, {...row, officialId: keptId}, [])
  }
  const formerNames = buildFormerNamesSearchText(
    (await loadNameChangeEntries(tx.db, [keptId])).get(keptId) ?? [],
    tx.today,
    kept,
  )
  const next = {
    ...plan.next,
    ...deriveOfficialColumns(plan.next, formerNames),
    formerNames,
    retiresOn: plan.next.retiresOn,
  }
  await updateOfficial(tx.db, kept, next)
  const {before, after} = diffOfficialFields(kept, next)
  tx.record({...buildOfficialEvent('merged', next), before, after: {formerFileId: otherId, ...after}, reason})
  if (accountId) {
    const tie = {before: {officialId: otherId}, after: {officialId: keptId}}
    const alert = await buildOfficialLinkAlert(tx, accountId, keptId)
    tx.record({type: 'identity.account.tied', subject: 'Account', subjectId: accountId, ...tie, reason, alert})
  }
  await recordFileClosure(tx, other, keptId, plan.dropped, reason)
}

/**
 * Voids a personnel file that was created in error.
 * @throws Refusal not-found or forbidden; conflict if the file has changed or other records depend on it.
 */
export async function voidPersonnelFile(tx: Tx, id: string, {reason, version}: ConfirmationInput): Promise<void> {
  const row = await lockMergeableFile(tx, id)
  if (version !== row.version) throw conflict('duplicate.refused.changed')
  await deletePersonnelFile(tx, row, reason)
}

/** Voids a locked personnel file, without checking any permission. @throws Refusal conflict if records depend on it */
export async function deletePersonnelFile(tx: Tx, row: OfficialRow, reason: string): Promise<void> {
  const {id} = row
  const plan = await planFileVoiding(tx.db, row)
  await checkPlanAndDropRows(tx, plan, reason)
  const roles = (await loadOverseers(tx.db, tx.today)).ever(id)
  if (roles.length > 0) await recordOversightAlertForOfficial(tx, id, 'official.alert.voided', roles)
  for (const fileId of await listOfficialDocumentIds(tx.db, id)) await removeFile(tx, fileId, reason)
  await deleteOfficialWithFile(tx.db, row)
  await recordFileClosure(tx, row, null, plan.dropped, reason)
}

async function checkPlanAndDropRows(
  tx: Tx,
  {problems, dropped}: Awaited<ReturnType<typeof planFileVoiding>>,
  reason: string,
) {
  if (problems[0]) throw new Refusal('conflict', problems[0])
  await deleteRowsOnFileMergeOrVoid(tx.db, dropped).catch((error) => {
    throw isRowReferencedError(error) ? conflict('duplicate.refused.inUse') : error
  })
  for (const {reference, row} of dropped)
    if (reference.table === 'personnelOrderLine')
      orderLines.tell(tx, row, 'line-removed', {before: orderLines.fieldsOf(row), reason})
}

async function recordFileClosure(
  tx: Tx,
  row: OfficialRow,
  intoId: string | null,
  dropped: FileMergeOrVoidObstacles['dropped'],
  reason: string,
) {
  const values = Object.fromEntries(loggedOfficialFields.map((field) => [field, toLoggedOfficialValue(field, row)]))
  tx.record({...buildOfficialEvent('closed', row), before: {...values, nationalId: row.nationalIdSealed}, reason})
  const former = {officialId: intoId, unitId: row.unitId, name: fullName(row), reason}
  // The audit trail keeps a copy of the deleted rows, although no page shows them.
  const rows = dropped.map(({reference: {table}, row}) => ({table, ...row}))
  const more = {reason, ...(rows.length > 0 && {before: {droppedRows: JSON.stringify(rows)}})}
  const {payload} = await mergedOrVoidedFiles.insert(tx, former, row.id)
  mergedOrVoidedFiles.tell(tx, row, intoId ? 'merged' : 'voided', {...payload, ...more})
  // Refresh permissions, because committee seats, exclusions and assignments may now belong to another account.
  await invalidateAllAbilities(tx)
}
