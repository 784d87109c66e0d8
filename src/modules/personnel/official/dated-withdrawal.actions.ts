// Withdraws a posting, salary or status that was entered by mistake. The previous row then applies until the next
// change.

import type {Tx} from '#core'
import {conflict, orNotFound, Refusal} from '#lib'
import {isWrittenByOrder} from '../order/line/line.store.ts'
import {postProblems} from '../position/post-to-fill.ts'
import {rowOn} from './forthcoming/index.ts'
import {happened, requireCorrect, unitProblems} from './official.actions.ts'
import {datedKinds, fieldsChanged, pastChanges} from './official-correction.ts'
import {datedRowsOf, lockVisibleOfficial, supersedeDated, updateOfficial} from './official-file.store.ts'
import {leftService} from './official-status.ts'

/**
 * Withdraws a mistaken posting, salary or status row from an official's file.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if the row is the first of its kind or was written by an
 * order, or if the previous position is no longer available
 */
export async function withdrawDated(tx: Tx, officialId: string, rowId: string, reason: string): Promise<void> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  requireCorrect(tx, row)
  const rows = await datedRowsOf(tx.db, officialId)
  const kind = orNotFound(datedKinds.find((each) => rows[each].some(({id}) => id === rowId)))
  const mistaken = pastChanges(rows[kind]).find(({id}) => id === rowId)
  if (!mistaken) throw conflict('official.form.changedMeanwhile')
  if (await isWrittenByOrder(tx.db, mistaken)) throw conflict('official.dated.byOrder')
  await supersedeDated(tx.db, kind, [rowId], tx.now)
  const next = rowOn(row, await datedRowsOf(tx.db, officialId), tx)
  const problems = await unitProblems(tx, next.unitId, row.unitId)
  if (next.status !== leftService && (next.positionId !== row.positionId || row.status === leftService))
    problems.push(...(await postProblems(tx, {named: next, officialId, since: mistaken.validFrom})))
  if (problems[0]) throw new Refusal('conflict', problems[0].message)
  if (!(await updateOfficial(tx.db, row, next))) throw conflict('refusal.changed')
  const {before, after} = fieldsChanged(row, next)
  tx.record({...happened('corrected', next), before: {...before, [`${kind}Since`]: mistaken.validFrom}, after, reason})
}
