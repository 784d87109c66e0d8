import {assertUnchanged, type Work} from '#core'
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
export async function beginChange(work: Work, id: string, {reason, version}: {reason: string; version: number}) {
  const row = await agreements.held(work, id, 'draft', version)
  if (row.state !== 'signed') throw conflict('agreement.problem.notSigned')
  if (await openChange(work.db, id)) throw conflict('agreement.problem.changeThere')
  const after = (await indicatorsOf(work.db, id)).filter((each) => !isDropped(each))
  const newEdition = JSON.stringify(editionOf(row, after))
  const next = {agreementId: id, edition: row.edition + 1, reason, state: 'draft', newEdition} as const
  await changes.add(work, next, 'change-begun', {unitId: row.unitId, reason})
}

/** Withdraws a change that nobody has signed. */
export async function withdrawChange(work: Work, id: string, {version}: {version: number}): Promise<void> {
  const row = await agreements.held(work, id, 'draft', null)
  const change = await openChange(work.db, id)
  if (change?.state !== 'draft') throw conflict('agreement.problem.notADraft')
  assertUnchanged(change, version)
  await changes.change(work, change, {state: 'withdrawn'}, 'change-withdrawn', {unitId: row.unitId})
}
