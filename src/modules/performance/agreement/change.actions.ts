import {assertUnchanged, type Tx} from '#core'
import {conflict} from '#lib'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {isDropped} from '../indicator/indicator.ts'
import {agreements} from './agreement.store.ts'
import {changes, openChange} from './change.store.ts'
import {editionOf} from './change.ts'

/**
 * Begins the next edition of a signed agreement as a copy of it. The signed one holds until both sides have signed the
 * change.
 */
export async function beginChange(tx: Tx, id: string, {reason, version}: {reason: string; version: number}) {
  const row = await agreements.lockForUpdate(tx, id, 'draft', version)
  if (row.state !== 'signed') throw conflict('agreement.problem.notSigned')
  if (await openChange(tx.db, id)) throw conflict('agreement.problem.changeThere')
  const after = (await indicatorsOf(tx.db, id)).filter((each) => !isDropped(each))
  const newEdition = JSON.stringify(editionOf(row, after))
  const next = {agreementId: id, edition: row.edition + 1, reason, state: 'draft', newEdition} as const
  await changes.add(tx, next, 'change-begun', {unitId: row.unitId, reason})
}

/** Withdraws a change that nobody has signed. */
export async function withdrawChange(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const row = await agreements.lockForUpdate(tx, id, 'draft', null)
  const change = await openChange(tx.db, id)
  if (change?.state !== 'draft') throw conflict('agreement.problem.notADraft')
  assertUnchanged(change, version)
  await changes.change(tx, change, {state: 'withdrawn'}, 'change-withdrawn', {unitId: row.unitId})
}
