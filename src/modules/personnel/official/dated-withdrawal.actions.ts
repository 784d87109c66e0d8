// Withdraws a posting, salary or status that was entered by mistake. The previous row then applies until the next
// change.

import type {Tx} from '#core'
import {conflict, orNotFound, Refusal} from '#lib'
import {isWrittenByOrder} from '../order/line/line.store.ts'
import {validatePositionAvailable} from '../position/post-to-fill.ts'
import {buildCurrentOfficialRow} from './forthcoming/index.ts'
import {assertCanCorrectOfficial, buildOfficialEvent} from './official.actions.ts'
import {validateOfficialUnit} from './official-checks.ts'
import {diffOfficialFields, listWithdrawableDatedRows, officialHistoryKinds} from './official-correction.ts'
import {
  clearFormerCategory,
  loadOfficialDatedRows,
  lockVisibleOfficial,
  supersedeDatedRows,
  updateOfficial,
} from './official-file.store.ts'
import {leftServiceStatus} from './official-status.ts'

/**
 * Withdraws a mistaken posting, salary or status row from an official's file.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if it is the official's first such row, if a personnel order
 * wrote it, or if the position that the official would return to is no longer available
 */
export async function withdrawDatedRow(tx: Tx, officialId: string, rowId: string, reason: string): Promise<void> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  assertCanCorrectOfficial(tx, row)
  const rows = await loadOfficialDatedRows(tx.db, officialId)
  const kind = orNotFound(officialHistoryKinds.find((each) => rows[each].some(({id}) => id === rowId)))
  const mistaken = listWithdrawableDatedRows(rows[kind]).find(({id}) => id === rowId)
  if (!mistaken) throw conflict('official.form.changedMeanwhile')
  if (await isWrittenByOrder(tx.db, mistaken)) throw conflict('official.dated.byOrder')
  await supersedeDatedRows(tx.db, kind, [rowId], tx.now)
  const remaining = await loadOfficialDatedRows(tx.db, officialId)
  const posting = remaining.posting.find(({supersededAt, pending}) => supersededAt === null && pending === 0)
  const personnelType = (posting?.formerPersonnelType ?? row.personnelType) as typeof row.personnelType
  const next = buildCurrentOfficialRow({...row, personnelType}, remaining, tx)
  if (personnelType !== row.personnelType) await clearFormerCategory(tx.db, next)
  const problems = await validateOfficialUnit({...tx, tx}, next.unitId, row.unitId)
  if (next.status !== leftServiceStatus && (next.positionId !== row.positionId || row.status === leftServiceStatus))
    problems.push(...(await validatePositionAvailable(tx, {named: next, officialId, since: mistaken.validFrom})))
  if (problems[0]) throw new Refusal('conflict', problems[0].message)
  if (!(await updateOfficial(tx.db, row, next))) throw conflict('refusal.changed')
  const {before, after} = diffOfficialFields(row, next)
  tx.record({
    ...buildOfficialEvent('corrected', next),
    before: {...before, [`${kind}Since`]: mistaken.validFrom},
    after,
    reason,
  })
}
