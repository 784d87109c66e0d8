// Determines who may sign an agreement on paper for each party, and records those signatures.
import type {Deps, Tx} from '#core'
import {invalidField, orNotFound} from '#lib'
import {listOfficialIdsAndNames} from '#modules/personnel'
import {createApprovalSigningPolicyLoader, type SignerCorrection} from '#services/approvals'
import {archiveIssuedDocument, listDocumentEditions} from '#services/documents'
import {
  buildSignerCheckContext,
  buildSigningPolicyForOffices,
  type DocumentInterestedParties,
  identifySigner,
  type PaperEntryTarget,
  type PersonIdentity,
  recordSignature,
  type SignerCheckContext,
  type SigningPolicy,
  withdrawSignatures,
} from '#services/signatures'
import type {Day} from '#thai'
import {getFrameworkVersion} from '../framework/framework.ts'
import {agreementDocumentTemplate} from '../paper/agreement.paper.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementById} from './agreement.store.ts'
import {agreementDocumentType, hasExternalReceivingParty} from './agreement.ts'

const offices = {outside: [], governor: ['governor'], head: ['unit-head', 'head-of-office']} as const

async function loadAgreementWithMakers({db}: SignerCheckContext, id: string) {
  const row = orNotFound(await agreementById(db, id))
  const makers: PersonIdentity[] = row.officialId
    ? await listOfficialIdsAndNames(db, [row.officialId])
    : [{name: row.makerName}]
  return {...row, makers}
}

/**
 * Returns the people who commit to a performance agreement, and therefore have a conflict of interest in approving it.
 * Returns nobody for an agreement with the ministry. For such an agreement, Mukda collects only the committing party's
 * own signature.
 */
export async function loadAgreementConflictsOfInterest(
  typing: SignerCheckContext,
  id: string,
): Promise<DocumentInterestedParties> {
  const row = await loadAgreementWithMakers(typing, id)
  return hasExternalReceivingParty(row) ? {} : {concerned: row.makers}
}

export async function loadAgreementCountersigningPolicy(
  typing: SignerCheckContext,
  {subjectId}: PaperEntryTarget,
): Promise<SigningPolicy> {
  const {framework, fiscalYear, unitId, makers, receiverName} = await loadAgreementWithMakers(typing, subjectId)
  const {side} = getFrameworkVersion(framework, fiscalYear).receiver
  // A personal agreement is normally countersigned by the unit's head. The governor is allowed too, because the head's
  // own personal agreement is countersigned by the governor.
  const able = side === 'head' ? [...offices.head, ...offices.governor] : offices[side]
  const power = buildSigningPolicyForOffices(typing, {offices: able, unitId, matter: agreementDocumentType})
  return {
    ...(await createApprovalSigningPolicyLoader(agreementDocumentType)(typing, {subjectId, unitId})),
    ...power,
    // The printout names the party. If the party holds the office, the usual signer is proposed, who may be acting.
    findExpectedName: async (day) =>
      (await power.holders(day)).find(({name, mandate}) => mandate && name === receiverName)?.name,
    concerned: makers,
    isOutside: side === 'outside',
  }
}

/** Returns who may sign on paper as an agreement's responsible party. The same person signs its reports. */
export async function loadResponsiblePartySigningPolicy(
  typing: SignerCheckContext,
  {subjectId}: PaperEntryTarget,
): Promise<SigningPolicy> {
  const {level, unitId, officialId, makers} = await loadAgreementWithMakers(typing, subjectId)
  const power = officialId
    ? {holders: async () => makers.map((each) => ({...each, id: officialId}))}
    : buildSigningPolicyForOffices(typing, {
        offices: offices[level === 'province' ? 'governor' : 'head'],
        unitId,
        matter: agreementDocumentType,
      })
  return {...power, allowsTypist: true}
}

/**
 * Validates and records the responsible party's signature on paper. `name` is the signer, if that is not the party
 * that the agreement names. `partId` is the ID of the change that was signed.
 * @returns the signature's ID
 * @throws Refusal invalid on `field`.
 */
export async function recordResponsiblePartyPaperSignature(
  tx: Tx,
  deps: Deps,
  row: AgreementTable,
  doneOn: Day,
  field: string,
  {partId, name: signer}: {partId?: string; name?: string | null} = {},
): Promise<string> {
  const typing = buildSignerCheckContext(tx, deps)
  const on = {subjectId: row.id, unitId: row.unitId, ...(partId && {partId})}
  const name = signer ?? (await loadAgreementWithMakers(typing, row.id)).makers[0]?.name ?? row.makerName
  const power = await loadResponsiblePartySigningPolicy(typing, on)
  const {holder, problem} = await identifySigner(typing, power, name, doneOn)
  const key = partId ? 'agreement.changeFromPaper.makerPowerless' : 'agreement.fromPaper.makerPowerless'
  if (problem) throw invalidField(field, key, {name, day: doneOn})
  const paper = {doneOn, signer: name, paperNumber: null}
  return (await recordSignature(tx, deps, 'agreement-made', on, paper, {power, holder})).signatureId
}

type ReceiverSignature = {receiverName: string; signedOn: Day}

/**
 * Records that an authority above the province, such as the ministry, signed a performance agreement on paper. `partId`
 * is the amendment's ID if an amendment was signed, and otherwise the agreement's ID.
 * @throws Refusal invalid.
 */
export async function recordReceivingPartyPaperSignature(
  tx: Tx,
  deps: Deps,
  row: AgreementTable,
  partId: string,
  input: ReceiverSignature,
  field = 'receiverName',
) {
  const on = {subjectId: row.id, unitId: row.unitId, partId}
  const paper = {doneOn: input.signedOn, signer: input.receiverName, paperNumber: null}
  await withdrawSignatures(tx, on)
  await recordSignature(tx, deps, 'agreement-signed', on, paper, {field})
}

/**
 * Returns the later of the two parties' signature dates.
 * @throws Refusal invalid on `signedOn` if that date is in the future.
 */
export function getFullySignedDate({today}: Tx, makerSignedOn: Day | null, signedOn: Day): Day {
  if (signedOn > today) throw invalidField('signedOn', 'agreement.problem.notYet')
  return makerSignedOn !== null && makerSignedOn > signedOn ? makerSignedOn : signedOn
}

/** Archives an agreement again after a party's signer was corrected on its request, from which the sheet reads the signers. */
export async function archiveAgreementWithCorrectedSigner(tx: Tx, id: string, {reason}: SignerCorrection, deps: Deps) {
  const last = (await listDocumentEditions(tx.db, agreementDocumentTemplate.name, id)).at(-1)
  if (last)
    await archiveIssuedDocument(tx, deps, agreementDocumentTemplate, id, {on: last.issuedOn, reason, isSamePaper: true})
}
