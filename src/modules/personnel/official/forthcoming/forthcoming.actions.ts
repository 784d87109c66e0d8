// Handles changes to a personnel file that are dated in the future. Such a change is applied when its date arrives, and
// can be withdrawn until then.

import {type Tx, transact} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import type {JobRunner} from '#services/jobs'
import type {OfficialHistoryRow} from '../../tables.ts'
import {assertCanCorrectOfficial, buildOfficialEvent} from '../official.actions.ts'
import {lockOfficials} from '../official-batch.store.ts'
import {diffOfficialFields, fieldsByOfficialHistoryKind, officialHistoryKinds} from '../official-correction.ts'
import {
  activatePendingHistoryRows,
  listOfficialsWithDueChanges,
  loadOfficialDatedRows,
  lockVisibleOfficial,
  type OfficialHistoryKind,
  type OfficialHistoryRows,
  supersedeDatedRows,
  updateOfficial,
} from '../official-file.store.ts'
import {type OfficialRow, readOfficialField, recalculateOfficialColumns} from '../official-row.ts'
import {endRolesAfterDeparture, listOfficialIdsWithRole} from './duty.actions.ts'

/** Applies all changes of an official whose day has come. */
export async function applyDueOfficialChanges(tx: Tx, officialId: string): Promise<void> {
  const row = (await lockOfficials(tx.db, [officialId])).get(officialId)
  if (!row) return
  const rows = await loadOfficialDatedRows(tx.db, officialId)
  const isDue = ({pending, validFrom, supersededAt}: OfficialHistoryRow) =>
    pending === 1 && supersededAt === null && validFrom !== null && validFrom <= tx.today
  const due = officialHistoryKinds.map((kind) => ({kind, ids: rows[kind].filter(isDue).map(({id}) => id)}))
  if (due.every(({ids}) => ids.length === 0)) return
  for (const {kind, ids} of due) await activatePendingHistoryRows(tx.db, kind, ids)
  const next = buildCurrentOfficialRow(row, rows, tx)
  if (!(await updateOfficial(tx.db, row, next))) throw conflict('refusal.changed')
  tx.record({...buildOfficialEvent('took-effect', next), ...diffOfficialFields(row, next)})
}

/** Returns the official's row with the posting, salary and status that are in force today. */
export function buildCurrentOfficialRow(
  row: OfficialRow,
  rows: OfficialHistoryRows,
  {today, now}: Pick<Tx, 'today' | 'now'>,
): OfficialRow {
  const values = officialHistoryKinds.flatMap((kind) => {
    const holds = rows[kind].find(
      ({supersededAt, validFrom}) => supersededAt === null && (validFrom === null || validFrom <= today),
    )
    return holds ? columnsOfKind(kind).map((column) => [column, (holds as Record<string, unknown>)[column]]) : []
  })
  const next: OfficialRow = {...row, ...Object.fromEntries(values)}
  return {...next, ...recalculateOfficialColumns(row, next), changedAt: now}
}

/** The columns of the posting, salary and status history tables that have no field of their own in the form. */
const moreColumns = {posting: ['positionId'], salary: [], status: ['isElsewhere']}
const columnsOfKind = (kind: OfficialHistoryKind): string[] => [
  ...fieldsByOfficialHistoryKind[kind],
  ...moreColumns[kind],
]

/**
 * Withdraws a change recorded for a future day.
 * @throws Refusal not-found, forbidden; conflict when it has taken effect
 */
export async function withdrawFutureDatedChange(tx: Tx, officialId: string, rowId: string): Promise<void> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  assertCanCorrectOfficial(tx, row)
  const rows = await loadOfficialDatedRows(tx.db, officialId)
  for (const kind of officialHistoryKinds) {
    const found = rows[kind].find(({id}) => id === rowId)
    if (!found) continue
    if (found.pending === 0 || found.supersededAt !== null) throw conflict('official.dated.tooLate')
    await supersedeDatedRows(tx.db, kind, [rowId], tx.now)
    if (!(await updateOfficial(tx.db, row, {...row, changedAt: tx.now}))) throw conflict('refusal.changed')
    const before = fieldsByOfficialHistoryKind[kind].map((field) => [
      field,
      readOfficialField({...row, ...found} as OfficialRow, field),
    ])
    tx.record({
      ...buildOfficialEvent('withdrawn', row),
      before: {...Object.fromEntries(before), [`${kind}Since`]: found.validFrom},
    })
    return
  }
  throw notFound()
}

/**
 * The nightly job that applies due changes and ends the roles of departed officials. Each official has a separate
 * transaction, so that a failure does not roll back the others.
 */
export const applyDueChangesNightly: JobRunner = async (deps, {caller, signal}) => {
  const due = await listOfficialsWithDueChanges(deps.db, deps.clock.today())
  for (const [done, id] of due.entries()) {
    if (signal.aborted) return done < due.length ? null : {officials: due.length}
    await transact(deps, caller, (tx) => applyDueOfficialChanges(tx, id))
  }
  await transact(deps, caller, async (tx) => endRolesAfterDeparture(tx, await listOfficialIdsWithRole(tx.db)))
  return {officials: due.length}
}
