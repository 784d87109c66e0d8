// Records a change to an agreement that both parties signed on paper before it was entered in Mukda.
import {type Deps, type Tx, translator} from '#core'
import {conflict, invalid, orNotFound} from '#lib'
import {correctPriorPaperApproval, submitForApproval, withdrawPriorPaperApproval} from '#services/approvals'
import {archiveIssuedDocument} from '#services/documents'
import {
  type DatedSignature,
  recordSignature,
  type ScannedPaper,
  type SignatureHandler,
  type SigningCapacity,
  withdrawSignatures,
} from '#services/signatures'
import type {Day} from '#thai'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {agreementDocumentTemplate} from '../paper/agreement.paper.ts'
import {findAgreementPaperSigner} from '../paper/paper.store.ts'
import {agreementById, agreements} from './agreement.store.ts'
import {
  agreementChangeOnPaperKey,
  agreementDocumentType,
  agreementSubject,
  hasExternalReceivingParty,
} from './agreement.ts'
import {agreementChanges, findOpenAgreementChange, listAgreementChanges} from './change.store.ts'
import {buildAgreementEdition, compareAgreementEditions, getEditionAfterChange} from './change.ts'
import {canManageAgreementPaperRecord} from './from-paper.actions.ts'
import {chooseAgreementSigningRoute} from './parties.ts'
import {undoAgreementChange} from './signed-change.actions.ts'
import {loadAgreementCountersigningPolicy, recordResponsiblePartyPaperSignature} from './signer.actions.ts'
import {recordExternalPartySignature, validateAgreementComplete} from './signing.actions.ts'

/**
 * The input for recording an amendment to a performance agreement that both parties signed on paper. `signer` and
 * `doneOn` say who signed for the receiving party, and when. `makerName` and `makerSignedOn` do the same for the
 * responsible party. `makerName` is null for an individual official's agreement.
 */
type SignedChange = ScannedPaper & {
  signer: string
  signerCapacity?: SigningCapacity | null
  signerPost: string | null
  makerName: string | null
  makerSignedOn: Day | null
  version: number
}

/**
 * Applies a draft change to a performance agreement that was signed on paper, using the dates of the paper signatures.
 * @throws Refusal invalid, conflict
 */
export async function recordAgreementChangeFromPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  input: SignedChange,
): Promise<void> {
  const row = await agreements.lockForUpdate(tx, id, 'propose', input.version)
  const change = await findOpenAgreementChange(tx.db, id)
  if (change?.state !== 'draft') throw conflict('agreement.problem.notADraft')
  const after = getEditionAfterChange(change)
  if (
    compareAgreementEditions(
      buildAgreementEdition(row, await listAgreementIndicators(tx.db, id)),
      after,
      translator('th'),
    ).length === 0
  )
    throw conflict('agreement.problem.unchanged')
  const maker = {doneOn: input.makerSignedOn ?? input.doneOn, signer: input.makerName ?? row.makerName}
  const problems = validateAgreementComplete(row, after)
  if (problems.length > 0) throw invalid(problems)
  const field = input.makerName ? 'makerName' : 'makerSignedOn'
  const signatureId = await recordResponsiblePartyPaperSignature(tx, deps, row, maker.doneOn, field, {
    partId: change.id,
    name: input.makerName,
  })
  const receiver = await recordSignature(
    tx,
    deps,
    agreementChangeOnPaperKey,
    {subjectId: id, unitId: row.unitId, partId: change.id},
    input,
  )
  const proposed = await agreementChanges.update(tx, change, {state: 'proposed', makerSignedOn: maker.doneOn})
  await agreements.change(tx, row, {}, 'change-proposed', proposed)
  const route = await chooseAgreementSigningRoute(deps, tx.db, row)
  const firstSide = {...maker, signatureId}
  const earlier = hasExternalReceivingParty(row) ? firstSide : {...receiver, firstSide}
  await submitForApproval(tx, deps, {matter: agreementDocumentType, subjectId: id, route, note: null, earlier})
  if (!hasExternalReceivingParty(row)) return
  const {version} = await agreements.locked(tx, id, null)
  await recordExternalPartySignature(tx, id, {receiverName: input.signer, signedOn: input.doneOn, version})
}

async function lockChange(tx: Tx, {subjectId, partId}: DatedSignature) {
  const row = await agreements.locked(tx, subjectId, null)
  return {row, change: orNotFound((await listAgreementChanges(tx.db, row.id)).find(({id}) => id === partId))}
}

export const agreementChangeOnPaperHandler: SignatureHandler = {
  label: 'agreement.changeFromPaper.act',
  subject: agreementSubject,
  async power(typing, on) {
    const power = await loadAgreementCountersigningPolicy(typing, on)
    // One person must not sign a change to an agreement for both parties. Look up who signed this change for the
    // office, and exclude them from signing as the receiving party. The original agreement's signer is not enough,
    // because the office may have a new head.
    const name = on.partId && (await findAgreementPaperSigner(typing.db, on.subjectId, on.partId, 'maker'))
    return {...power, concerned: [...(power.concerned ?? []), ...(name ? [{name}] : [])]}
  },
  mayKeep: canManageAgreementPaperRecord,
  async correct(tx, entry, facts, deps) {
    const {row, change} = await lockChange(tx, entry)
    const {doneOn} = facts
    // If both parties signed on the same date, the correction applies to both signatures.
    const makerSignedOn = change.makerSignedOn === entry.doneOn ? doneOn : (change.makerSignedOn ?? doneOn)
    if (makerSignedOn !== change.makerSignedOn) {
      const name = (await findAgreementPaperSigner(tx.db, row.id, change.id, 'maker')) ?? null
      await withdrawSignatures(tx, entry)
      await recordResponsiblePartyPaperSignature(tx, deps, row, makerSignedOn, 'doneOn', {partId: change.id, name})
    }
    await agreementChanges.change(tx, change, {makerSignedOn, signedOn: doneOn}, 'signature-corrected', {
      unitId: row.unitId,
    })
    const last = hasExternalReceivingParty(row)
      ? {doneOn: makerSignedOn, signer: null}
      : {...facts, paperNumber: undefined}
    await correctPriorPaperApproval(tx, deps, {...entry, decisionId: change.decisionId}, last)
    if (change.edition === row.edition)
      await archiveIssuedDocument(tx, deps, agreementDocumentTemplate, row.id, {on: doneOn, isSamePaper: true})
  },
  async withdraw(tx, entry, reason) {
    const {row, change} = await lockChange(tx, entry)
    if (change.edition !== row.edition || (await findOpenAgreementChange(tx.db, row.id)))
      throw conflict('agreement.changeFromPaper.followed')
    await withdrawPriorPaperApproval(tx, {...entry, decisionId: change.decisionId}, reason)
    await withdrawSignatures(tx, entry)
    await undoAgreementChange(tx, row, change, {state: 'draft', makerSignedOn: null})
  },
  async follows(db, {subjectId}, t) {
    const row = await agreementById(db, subjectId)
    return [{label: t('agreement.field.edition'), value: row ? String(row.edition) : null}]
  },
}
