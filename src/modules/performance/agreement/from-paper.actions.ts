// Records an agreement that both parties signed on paper before it was entered in Mukda.

import {can, type Deps, type Reader, type Tx} from '#core'
import {conflict, invalid} from '#lib'
import {
  correctPriorPaperApproval,
  listPartySignatures,
  submitForApproval,
  type TextCorrection,
  withdrawPriorPaperApproval,
} from '#services/approvals'
import {archiveIssuedDocument} from '#services/documents'
import {
  listPaperEntries,
  recordSignature,
  type ScannedPaper,
  type SignatureHandler,
  type SigningCapacity,
  withdrawSignatures,
} from '#services/signatures'
import type {Day} from '#thai'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {agreementDocumentTemplate} from '../paper/agreement.paper.ts'
import {deleteAgreementReport, listAgreementReports} from '../report/report.store.ts'
import {syncReportsWithPeriods} from '../report/report-periods.actions.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementById, agreements} from './agreement.store.ts'
import {
  agreementDocumentType,
  agreementPath,
  agreementSubject,
  getAgreementSigners,
  hasExternalReceivingParty,
} from './agreement.ts'
import {listAgreementChanges} from './change.store.ts'
import {buildAgreementEdition} from './change.ts'
import {loadExternalSignatureEditor} from './external-signature.editor.ts'
import {chooseAgreementSigningRoute, createAgreementPartyFinder} from './parties.ts'
import {rescoreAgreementResults} from './signed-change.actions.ts'
import {loadAgreementCountersigningPolicy, recordResponsiblePartyPaperSignature} from './signer.actions.ts'
import {recordExternalPartySignature, validateAgreementComplete} from './signing.actions.ts'

/**
 * The input for an agreement signed on paper. `doneOn` and `signer` are the signature date and name of the receiving
 * party, which signs last.
 */
type SignedAgreementInput = ScannedPaper & {
  signer: string
  signerCapacity?: SigningCapacity | null
  signerPost: string | null
  /** Who signed for the governor as the responsible party. The default is the party that the agreement names. */
  makerName?: string | null
  makerSignedOn: Day | null
  version: number
}

/**
 * Checks that a performance agreement is complete, and recalculates the scores of its results. The old scores may be
 * based on targets that were mistyped and have since been corrected.
 * @throws Refusal invalid.
 */
async function validateTermsAndRescore(tx: Tx, row: AgreementTable): Promise<void> {
  const indicators = await listAgreementIndicators(tx.db, row.id)
  const problems = validateAgreementComplete(row, buildAgreementEdition(row, indicators))
  if (problems.length > 0) throw invalid(problems)
  await rescoreAgreementResults(tx, row, indicators)
}

/**
 * Returns true if the agreement has been reported on, changed or cancelled. A returned report and a withdrawn change do
 * not count.
 */
const isUsed = async (db: Reader, id: string): Promise<boolean> =>
  (await agreementById(db, id))?.state !== 'signed' ||
  (await listAgreementReports(db, id)).some(({sentOn}) => sentOn !== null) ||
  (await listAgreementChanges(db, id)).some(({state}) => state !== 'withdrawn')

/**
 * Records a draft agreement as signed on paper by both parties.
 * @throws Refusal invalid, listing everything that is missing; conflict unless the agreement is a draft.
 */
export async function recordSignedAgreement(
  tx: Tx,
  deps: Deps,
  id: string,
  input: SignedAgreementInput,
): Promise<void> {
  const row = await agreements.lockForUpdate(tx, id, 'propose', input.version)
  if (row.state !== 'draft') throw conflict('agreement.problem.notADraft')
  await validateTermsAndRescore(tx, {...row, receiverName: input.signer})
  const receiver = await recordSignature(tx, deps, 'agreement-signed', {subjectId: id, unitId: row.unitId}, input)
  const maker = {doneOn: input.makerSignedOn ?? input.doneOn, signer: input.makerName ?? row.makerName}
  const signatureId = await recordResponsiblePartyPaperSignature(tx, deps, row, maker.doneOn, 'makerSignedOn', {
    name: input.makerName ?? null,
  })
  const problems = await createAgreementPartyFinder(deps, tx.db).problems(row, {
    maker: maker.doneOn,
    receiver: input.doneOn,
  })
  if (problems.length > 0) throw invalid(problems)
  const receiverName = row.receiverName || input.signer
  await agreements.change(tx, row, {state: 'proposed', makerSignedOn: maker.doneOn, receiverName}, 'proposed')
  const route = await chooseAgreementSigningRoute(deps, tx.db, row)
  const firstSide = {...maker, signatureId}
  const earlier = hasExternalReceivingParty(row) ? firstSide : {...receiver, firstSide}
  await submitForApproval(tx, deps, {matter: agreementDocumentType, subjectId: id, route, note: null, earlier})
  if (!hasExternalReceivingParty(row)) return
  const {version} = await agreements.locked(tx, id, null)
  await recordExternalPartySignature(tx, id, {receiverName: input.signer, signedOn: input.doneOn, version})
}

export const canManageAgreementPaperRecord: NonNullable<SignatureHandler['mayKeep']> = async (
  db,
  ability,
  {subjectId},
) => {
  const row = await agreementById(db, subjectId)
  return row !== undefined && can(ability, 'propose', 'Agreement', row)
}

export const agreementOnPaperHandler: SignatureHandler = {
  label: 'agreement.fromPaper.act',
  subject: agreementSubject,
  power: loadAgreementCountersigningPolicy,
  mayKeep: canManageAgreementPaperRecord,
  loadEditor: (deps, caller, {source, subjectId, partId}) =>
    source === 'entry' ? undefined : loadExternalSignatureEditor(deps, caller, subjectId, partId ?? subjectId),
  async correct(tx, entry, facts, deps) {
    const row = await agreements.locked(tx, entry.subjectId, null)
    const {doneOn} = facts
    const changedOn = (await listAgreementChanges(tx.db, row.id)).flatMap(({signedOn}) => signedOn ?? [])
    // If both parties signed on the same date, the correction applies to both signatures.
    const makerSignedOn = row.makerSignedOn === entry.doneOn ? doneOn : (row.makerSignedOn ?? doneOn)
    if (makerSignedOn !== row.makerSignedOn) {
      await withdrawSignatures(tx, entry)
      const {maker} = getAgreementSigners(row, row.decisionId ? await listPartySignatures(tx.db, row.decisionId) : [])
      const name = hasExternalReceivingParty(row) && maker?.isStandIn ? maker.name : null
      await recordResponsiblePartyPaperSignature(tx, deps, row, makerSignedOn, 'doneOn', {name})
    }
    const receiverName = row.receiverName === entry.signer ? (facts.signer ?? row.receiverName) : row.receiverName
    await agreements.change(tx, row, {makerSignedOn, receiverSignedOn: doneOn, signedOn: doneOn, receiverName})
    const last = hasExternalReceivingParty(row) ? {doneOn: makerSignedOn, signer: null} : facts
    await correctPriorPaperApproval(tx, deps, {...entry, decisionId: row.decisionId}, last)
    await archiveIssuedDocument(tx, deps, agreementDocumentTemplate, row.id, {on: changedOn[0] ?? doneOn})
  },
  async withdraw(tx, entry, reason) {
    const row = await agreements.locked(tx, entry.subjectId, null)
    if (await isUsed(tx.db, row.id)) throw conflict('agreement.fromPaper.inUse')
    await withdrawPriorPaperApproval(tx, {...entry, decisionId: row.decisionId}, reason)
    await withdrawSignatures(tx, entry)
    // Delete only empty reports. Report text and results are kept for when the agreement is recorded again.
    for (const {id, achievements} of await listAgreementReports(tx.db, row.id))
      if (achievements === null) await deleteAgreementReport(tx.db, id)
    const draft = {state: 'draft', makerSignedOn: null, receiverSignedOn: null, signedOn: null} as const
    await agreements.change(tx, row, draft, 'changed', {reason})
  },
  async parts(db, {subjectId}, t) {
    if (await isUsed(db, subjectId)) return []
    const link = (label: string, form: string) => ({label, href: `${agreementPath(subjectId)}/correction/${form}`})
    const indicators = await listAgreementIndicators(db, subjectId)
    return [
      ...indicators.map(({id, number, name}) => link(`${number}. ${name}`, `indicators/${id}`)),
      link(t('agreement.fromPaper.weights'), 'weights'),
      link(t('agreement.fromPaper.terms'), 'terms'),
      ...indicators
        .filter(({direction}) => direction !== 'yes-no')
        .map(({id, number}) => link(t('agreement.fromPaper.measurement', {number}), `indicators/${id}/measurement`)),
    ]
  },
  async follows(db, {subjectId}, t) {
    const row = await agreementById(db, subjectId)
    return [{label: t('agreement.one'), value: row ? t(`agreement.state.${row.state}`) : null}]
  },
}

export const agreementCorrection: TextCorrection = {
  path: agreementPath,
  records: agreements,
  async entryOf(db, id) {
    const entry = (await listPaperEntries(db, {subject: agreementSubject, id})).find(
      ({act}) => act === 'agreement-signed',
    )
    if (entry && (await isUsed(db, id))) throw conflict('agreement.fromPaper.inUse')
    return entry && {...entry, decisionId: (await agreementById(db, id))?.decisionId ?? null}
  },
  async settle(tx, id, reason, deps) {
    const row = await agreements.locked(tx, id, null)
    await validateTermsAndRescore(tx, row)
    await syncReportsWithPeriods(tx, row)
    await archiveIssuedDocument(tx, deps, agreementDocumentTemplate, id, {
      on: row.signedOn ?? tx.today,
      reason,
      isSamePaper: true,
    })
  },
}
