// Corrects what was typed of the signature of a party that does not use this program.

import type {Deps, Reader, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {archiveIssued} from '#services/documents'
import {paperEntriesOf} from '#services/from-paper'
import type {Day} from '#thai'
import {agreementSheet} from '../paper/agreement.paper.ts'
import {paperSigner} from '../paper/paper.store.ts'
import type {AgreementChangeTable, AgreementTable} from '../tables.ts'
import {agreements} from './agreement.store.ts'
import {agreementSubject, isOutside} from './agreement.ts'
import {changes, changesOf} from './change.store.ts'
import {noteReceiver} from './signer.actions.ts'

type Slip = {receiverName: string | null; signedOn: Day; reason: string; version: number}

/** @throws Refusal conflict */
export async function requireOutsideSignature(db: Reader, row: AgreementTable, change?: AgreementChangeTable) {
  if (!isOutside(row) || (change ?? row).state !== 'signed') throw conflict('agreement.outsideSlip.none')
  if (
    !change &&
    (await paperEntriesOf(db, {subject: agreementSubject, id: row.id})).some(({act}) => act === 'agreement-signed')
  )
    throw conflict('agreement.outsideSlip.onPaper')
}

/** The day on which both sides had signed. @throws Refusal invalid at `signedOn` */
export function signedByBothOn({today}: Tx, makerSignedOn: Day | null, signedOn: Day): Day {
  if (signedOn > today) throw invalidField('signedOn', 'agreement.problem.notYet')
  return makerSignedOn !== null && makerSignedOn > signedOn ? makerSignedOn : signedOn
}

export async function correctSignature(tx: Tx, deps: Deps, id: string, input: Slip & {receiverName: string}) {
  const {receiverName, signedOn: receiverSignedOn, reason} = input
  const row = await agreements.lockForUpdate(tx, id, 'propose', input.version)
  await requireOutsideSignature(tx.db, row)
  const signedOn = signedByBothOn(tx, row.makerSignedOn, receiverSignedOn)
  await agreements.change(tx, row, {receiverName, receiverSignedOn, signedOn}, 'signature-corrected', {reason})
  await noteReceiver(tx, deps, row, id, input)
  const latest = (await changesOf(tx.db, id)).find(({state}) => state === 'signed')
  await archiveIssued(tx, deps, agreementSheet, id, {on: latest?.signedOn ?? signedOn, reason})
}

/** A change has a day and a signer of its own, and those of the latest stand on the printed agreement. */
export async function correctChangeSignature(tx: Tx, deps: Deps, {id, agreementId}: AgreementChangeTable, input: Slip) {
  const row = await agreements.lockForUpdate(tx, agreementId, 'propose', null)
  const change = await changes.locked(tx, id, input.version)
  await requireOutsideSignature(tx.db, row, change)
  const signedOn = signedByBothOn(tx, change.makerSignedOn, input.signedOn)
  await changes.change(tx, change, {signedOn}, 'signature-corrected', {unitId: row.unitId, reason: input.reason})
  const receiverName = input.receiverName ?? (await paperSigner(tx.db, row.id, id))
  if (receiverName) await noteReceiver(tx, deps, row, id, {...input, receiverName})
  if (change.edition === row.edition)
    await archiveIssued(tx, deps, agreementSheet, row.id, {on: signedOn, reason: input.reason})
}
