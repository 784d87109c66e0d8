// The part of an agreement that is being drafted: the indicators of a new agreement, or a change of a signed one. The
// signed indicators stay as they are until both sides have signed the change.

import type {Reader, Tx} from '#core'
import {conflict} from '#lib'
import {isBeingCorrected} from '#services/approvals'
import {agreements} from '../agreement/agreement.store.ts'
import {changes, openChange} from '../agreement/change.store.ts'
import {editionAfter, editionOf} from '../agreement/change.ts'
import type {AgreementChangeTable, AgreementTable, IndicatorTable} from '../tables.ts'
import {deleteIndicator, indicatorsOf, insertIndicators, isCarried, overwriteIndicator} from './indicator.store.ts'

/** `agreement` has the scale and periods of the draft. */
export type Draft = {agreement: AgreementTable; change: AgreementChangeTable | null; indicators: IndicatorTable[]}

/** The agreement itself: before it is signed, or to correct a copying error. */
export async function asDraft(db: Reader, agreement: AgreementTable): Promise<Draft> {
  return {agreement, change: null, indicators: await indicatorsOf(db, agreement.id)}
}

/** Null if nothing is being drafted. */
export async function draftOf(db: Reader, agreement: AgreementTable): Promise<Draft | null> {
  if (agreement.state === 'draft') return asDraft(db, agreement)
  const change = await openChange(db, agreement.id)
  if (change?.state !== 'draft') return null
  const {scale, periods, indicators} = editionAfter(change)
  return {agreement: {...agreement, scale, periods: JSON.stringify(periods)}, change, indicators}
}

/** The same, locked, for somebody who may change the draft. @throws Refusal not-found, forbidden, conflict */
export async function draftFor(tx: Tx, id: string): Promise<Draft> {
  const agreement = await agreements.lockForUpdate(tx, id, 'draft', null)
  if (isBeingCorrected(tx, id)) return asDraft(tx.db, agreement)
  const draft = await draftOf(tx.db, agreement)
  if (!draft) throw conflict('agreement.problem.notADraft')
  return draft
}

/**
 * Replaces the indicators of the draft and numbers them in this order.
 * @throws Refusal conflict: an indicator that would be removed is carried by a lower agreement
 */
export async function saveDraft(
  tx: Tx,
  {agreement, change, indicators}: Draft,
  wanted: IndicatorTable[],
): Promise<void> {
  const rows = wanted.map((row, at) => (row.number === at + 1 ? row : {...row, number: at + 1}))
  if (change) {
    await changes.update(tx, change, {newEdition: JSON.stringify(editionOf(agreement, rows))})
    return
  }
  const before = new Map(indicators.map((row) => [row.id, row]))
  for (const row of rows) if (before.has(row.id) && before.get(row.id) !== row) await overwriteIndicator(tx.db, row)
  await insertIndicators(
    tx.db,
    rows.filter(({id}) => !before.has(id)),
  )
  for (const {id} of indicators) {
    if (rows.some((row) => row.id === id)) continue
    if (await isCarried(tx.db, id)) throw conflict('agreement.problem.carried')
    await deleteIndicator(tx.db, id)
  }
}
