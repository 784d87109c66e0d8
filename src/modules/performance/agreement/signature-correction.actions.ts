// Corrects what was typed of the signature of a party that does not use this program.

import type {Reader, Tx} from '#core'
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

type Signature = {receiverName: string | null; signedOn: Day; reason: string}

/** @throws Refusal conflict */
export async function requireOutsideSignature(db: Reader, row: AgreementTable, change?: AgreementChangeTable) {
  if (!isOutside(row) || (change ?? row).state !== 'signed') throw conflict('agreement.outsideCorrection.none')
  if (
    !change &&
    (await paperEntriesOf(db, {subject: agreementSubject, id: row.id})).some(({act}) => act === 'agreement-signed')
  )
    throw conflict('agreement.outsideCorrection.onPaper')
}

/** The day on which both sides had signed. @throws Refusal invalid at `signedOn` */
export function signedByBothOn({today}: Tx, makerSignedOn: Day | null, signedOn: Day): Day {
  if (signedOn > today) throw invalidField('signedOn', 'agreement.problem.notYet')
  return makerSignedOn !== null && makerSignedOn > signedOn ? makerSignedOn : signedOn
}

export const signatureCorrection = agreements.correction({
  action: 'propose',
  guard: requireOutsideSignature,
  async apply(tx, row, input: Signature & {receiverName: string}, {deps}) {
    const {receiverName, signedOn: receiverSignedOn, reason} = input
    const signedOn = signedByBothOn(tx, row.makerSignedOn, receiverSignedOn)
    await agreements.change(tx, row, {receiverName, receiverSignedOn, signedOn}, 'signature-corrected', {reason})
    await noteReceiver(tx, deps, row, row.id, input)
    const latest = (await changesOf(tx.db, row.id)).find(({state}) => state === 'signed')
    await archiveIssued(tx, deps, agreementSheet, row.id, {on: latest?.signedOn ?? signedOn, reason})
  },
})

/** A change has a day and a signer of its own, and those of the latest stand on the printed agreement. */
export const changeSignatureCorrection = changes.correction({
  parent: (tx, id) => agreements.lockForUpdate(tx, id, 'propose', null),
  async apply(tx, change, input: Signature, {deps, parent: row}) {
    await requireOutsideSignature(tx.db, row, change)
    const signedOn = signedByBothOn(tx, change.makerSignedOn, input.signedOn)
    await changes.change(tx, change, {signedOn}, 'signature-corrected', {unitId: row.unitId, reason: input.reason})
    const receiverName = input.receiverName ?? (await paperSigner(tx.db, row.id, change.id))
    if (receiverName) await noteReceiver(tx, deps, row, change.id, {...input, receiverName})
    if (change.edition === row.edition)
      await archiveIssued(tx, deps, agreementSheet, row.id, {on: signedOn, reason: input.reason})
  },
})
