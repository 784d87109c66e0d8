// The mistyped day of the pen signature under a letter. The letter keeps its number, and the agency keeps the letter.
import {assertUnchanged, type Deps, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {correctSignedDay, decisionsOf, penApproval} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import type {Day} from '#thai'
import {acts, isAct} from './entry.ts'
import {letterForm} from './letter.paper.ts'
import {entriesOf, links} from './link.store.ts'
import {linkSubject} from './link.ts'
import {lockLink} from './lock.ts'
import {recomputeLink} from './slip.actions.ts'

type Correction = {signedOn: Day; reason: string; version: number}

/** @throws Refusal forbidden; conflict; invalid at `signedOn` */
export async function redateLetter(tx: Tx, deps: Deps, id: string, {signedOn, reason, version}: Correction) {
  const {link} = await lockLink(tx, id)
  tx.require('edit', linkSubject, link)
  assertUnchanged({version: link.version}, version)
  const [paper] = await decisionsOf(tx.db, linkSubject, id)
  if (!paper || !(await penApproval(tx.db, tx.ability, paper))) throw conflict('link.problem.notByPen')
  await correctSignedDay(tx, deps, paper.id, signedOn, reason)
  const earlier = (await entriesOf(tx.db, [id])).findLast(
    ({kind, onDay}) => isAct(kind) && acts[kind].by === 'answer' && onDay < signedOn,
  )
  if (earlier) throw invalidField('signedOn', 'link.problem.afterNews', {day: earlier.onDay})
  await links.change(tx, link, {sentOn: signedOn}, 'corrected', {reason})
  await recomputeLink(tx, deps, id, reason)
  await archiveIssued(tx, deps, letterForm, id, {on: signedOn, reason})
}
