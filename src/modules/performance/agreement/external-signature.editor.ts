// Describes the signature of a party outside the province, such as the ministry, to the form that corrects a signature.

import {type Caller, can, type Deps, type Tx} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {
  listPaperEntries,
  listPaperSignatures,
  type SignatureEditor,
  saveCorrection,
  signedPaperFieldOptions,
  signerField,
} from '#services/signatures'
import type {Day} from '#thai'
import {field} from '#web'
import {agreementDocumentTemplate} from '../paper/agreement.paper.ts'
import {agreements, findVisibleAgreement} from './agreement.store.ts'
import {agreementPath, agreementSubject, hasExternalReceivingParty} from './agreement.ts'
import {agreementChanges, listAgreementChanges} from './change.store.ts'
import {
  getFullySignedDate,
  loadAgreementCountersigningPolicy,
  recordReceivingPartyPaperSignature,
} from './signer.actions.ts'

const act = 'agreement-signed'

/**
 * Loads the editor of the external party's signature on an agreement, or on its amendment `partId`. Early releases
 * stored no signature for this party, so the editor may have none.
 * @throws Refusal not-found, forbidden; conflict if the party has not signed, or if the whole paper was entered later
 */
export async function loadExternalSignatureEditor(
  deps: Deps,
  {actor, ability}: Caller,
  id: string,
  partId = id,
): Promise<SignatureEditor> {
  const {db} = deps
  const row = orNotFound(await findVisibleAgreement(db, ability, id))
  if (!can(ability, 'propose', 'Agreement', row)) throw forbidden()
  const changes = await listAgreementChanges(db, id)
  const change = partId === id ? undefined : orNotFound(changes.find((each) => each.id === partId))
  const {state, version, makerSignedOn} = change ?? row
  if (!hasExternalReceivingParty(row) || state !== 'signed') throw conflict('agreement.outsideCorrection.none')
  const entries = await listPaperEntries(db, {subject: agreementSubject, id})
  if (entries.some((each) => (change ? each.partId === partId : each.act === act)))
    throw conflict('agreement.outsideCorrection.onPaper')

  const signature = (await listPaperSignatures(db, [id])).findLast((each) => each.act === act && each.partId === partId)
  const signer = change ? (signature?.signer ?? null) : row.receiverName
  const target = {act, subject: agreementSubject, subjectId: id, partId, unitId: row.unitId}

  /** Writes the signature into the agreement or amendment, and archives the agreement again if it prints that signature. */
  async function follow(tx: Tx, name: string | null, doneOn: Day, reason: string | null) {
    const locked = await agreements.lockForUpdate(tx, id, 'propose', row.version)
    const signedOn = getFullySignedDate(tx, makerSignedOn, doneOn)
    const why = reason ? {reason} : {}
    if (change)
      await agreementChanges.change(tx, change, {signedOn}, 'signature-corrected', {unitId: row.unitId, ...why})
    else {
      const columns = {receiverName: name ?? row.receiverName, receiverSignedOn: doneOn, signedOn}
      await agreements.change(tx, locked, columns, 'signature-corrected', why)
    }
    if (change && change.edition !== row.edition) return
    const on = (!change && changes.find((each) => each.state === 'signed')?.signedOn) || signedOn
    await archiveIssuedDocument(tx, deps, agreementDocumentTemplate, id, {on, ...why, isSamePaper: true})
  }

  return {
    signature,
    isStatedInRecord: true,
    target,
    version,
    href: agreementPath(id),
    describe: async (t) => ({
      name: t('agreement.one'),
      about: t('agreement.outsideCorrection.about', {edition: change?.edition ?? 1}),
    }),
    values: {signer, doneOn: signature?.doneOn ?? (change ? change.signedOn : row.receiverSignedOn)},
    fields: {doneOn: field.date(signedPaperFieldOptions.date), ...(signer !== null && {signer: signerField})},
    power: signature && (await loadAgreementCountersigningPolicy({...deps, actor}, target)),
    async save(tx, checked, input) {
      const signedOn = input.doneOn ?? tx.today
      if (signature) await saveCorrection(tx, signature, checked, input)
      else if (input.signer)
        await recordReceivingPartyPaperSignature(
          tx,
          deps,
          row,
          partId,
          {receiverName: input.signer, signedOn},
          'signer',
        )
      await follow(tx, input.signer, signedOn, input.reason)
    },
  }
}
