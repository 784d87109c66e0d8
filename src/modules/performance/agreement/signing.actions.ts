// Submits an agreement, or a change to it, for both parties' signatures, and applies the outcome.

import {type Deps, type Tx, translator} from '#core'
import {conflict, forbidden, invalid, invalidField, type Problem, Refusal} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  listPartySignatures,
  listRecordDecisions,
  submitForApproval,
} from '#services/approvals'
import {listPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import {getFrameworkVersion} from '../framework/framework.ts'
import {assertResultTypesUnchanged} from '../indicator/indicator.actions.ts'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {validateIndicatorsForSigning} from '../indicator/indicator.ts'
import {listAgreementResults} from '../indicator/result.store.ts'
import {deleteAgreementReport, listAgreementReports} from '../report/report.store.ts'
import {syncReportsWithPeriods} from '../report/report-periods.actions.ts'
import type {AgreementChangeTable, AgreementTable} from '../tables.ts'
import {agreements} from './agreement.store.ts'
import {agreementDocumentType, agreementSubject} from './agreement.ts'
import {agreementChanges, findOpenAgreementChange, listAgreementChanges} from './change.store.ts'
import {
  type AgreementEdition,
  buildAgreementEdition,
  compareAgreementEditions,
  getEditionAfterChange,
} from './change.ts'
import {type AgreementParty, chooseAgreementSigningRoute, createAgreementPartyFinder} from './parties.ts'
import {applySignedAgreementChange, undoAgreementChange} from './signed-change.actions.ts'
import {
  getFullySignedDate,
  recordReceivingPartyPaperSignature,
  recordResponsiblePartyPaperSignature,
} from './signer.actions.ts'

const thai = translator('th')

/**
 * The input for submitting an agreement. `signedOn` is the date on which the official signed on paper if someone else
 * submits it, and is otherwise null.
 */
type Proposal = Omit<ApprovalSubmissionInput, 'route'> & {version: number | null; signedOn: Day | null}

/**
 * Sends the agreement to be signed. Officials who send their own agreement sign it by doing so.
 * @throws Refusal invalid, with everything that is missing
 */
export async function proposeAgreement(tx: Tx, deps: Deps, id: string, input: Proposal): Promise<string> {
  const row = await agreements.lockForUpdate(tx, id, 'propose', input.version)
  const change = row.state === 'draft' ? null : await findOpenAgreementChange(tx.db, id)
  if (row.state !== 'draft' && change?.state !== 'draft') throw conflict('agreement.problem.notADraft')
  const now = buildAgreementEdition(row, await listAgreementIndicators(tx.db, id))
  if (change && compareAgreementEditions(now, getEditionAfterChange(change), thai).length === 0)
    throw conflict('agreement.problem.unchanged')
  if (change) await assertResultTypesUnchanged(tx.db, id, getEditionAfterChange(change).indicators)
  const finder = createAgreementPartyFinder(deps, tx.db)
  const parties = change ? {} : await finder.newNames(row)
  const problems = validateAgreementComplete({...row, ...parties}, change ? getEditionAfterChange(change) : now)
  if (!change) problems.push(...(await finder.problems({...row, ...parties})))
  if (problems.length > 0) throw invalid(problems)
  const makerSignedOn = row.officialId === null ? null : getOfficialSignatureDate(tx, row, input.signedOn)
  if (row.officialId && input.signedOn)
    await recordResponsiblePartyPaperSignature(tx, deps, row, input.signedOn, 'signedOn')
  const sent = {state: 'proposed', makerSignedOn} as const
  if (change) await agreements.change(tx, row, {}, 'change-proposed', await agreementChanges.update(tx, change, sent))
  else await agreements.change(tx, row, {...sent, ...parties}, 'proposed')
  const route = await chooseAgreementSigningRoute(deps, tx.db, row)
  return submitForApproval(tx, deps, {
    matter: agreementDocumentType,
    subjectId: id,
    route,
    note: input.note,
    proposedOn: input.proposedOn,
  })
}

export function validateAgreementComplete(row: AgreementTable, {scale, indicators}: AgreementEdition): Problem[] {
  const {side} = getFrameworkVersion(row.framework, row.fiscalYear).receiver
  const unnamed = row.makerName === '' || (side !== 'outside' && row.receiverName === '')
  return [
    ...(unnamed ? [{field: '', message: {key: 'agreement.problem.unnamed'}}] : []),
    ...validateIndicatorsForSigning(indicators, scale).map(({field, message}) => ({field, message})),
  ]
}

/**
 * Returns the date on which an official signed their own agreement: today if they submit it themselves, or else
 * `signedOn`.
 * @throws Refusal forbidden if someone else submits it without that date.
 */
function getOfficialSignatureDate(tx: Tx, {officialId}: AgreementTable, signedOn: Day | null): Day {
  if (tx.actor.officialId === officialId) return tx.today
  if (signedOn === null) throw forbidden('agreement.problem.hisToSign')
  if (signedOn > tx.today) throw invalidField('signedOn', 'agreement.problem.notYet')
  return signedOn
}

/**
 * Updates an agreement or its open change when the approval request ends. If the request was not approved, it becomes a
 * draft again.
 */
export async function finishAgreementApproval(tx: Tx, id: string, ended: ApprovalResult, deps: Deps): Promise<void> {
  const row = await agreements.locked(tx, id, null)
  if (ended.state === 'approved' && row.officialId !== null && row.officialId === tx.actor.officialId)
    throw forbidden('decision.problem.bothSides')
  const change = row.state === 'proposed' ? undefined : await findOpenAgreementChange(tx.db, id)
  if (change) return finishChangeApproval(tx, row, change, ended)
  const {decisionId, state, on} = ended
  const signed = state === 'approved' ? await buildSignedColumns(tx, row, ended) : unsigned
  if (signed.makerSignedOn)
    await requireInOffice(tx, deps, row, decisionId, {maker: signed.makerSignedOn, receiver: on})
  await agreements.change(tx, row, {...signed, decisionId}, state === 'approved' ? signed.state : state, {
    after: {day: on},
  })
  if (state === 'approved') await syncReportsWithPeriods(tx, row)
}

/**
 * Checks that both named parties were in office on their signature dates.
 * @throws Refusal conflict if a party had already left or had not yet taken office.
 */
async function requireInOffice(
  tx: Tx,
  deps: Deps,
  row: AgreementTable,
  decisionId: string,
  days: Record<AgreementParty, Day>,
) {
  const finder = createAgreementPartyFinder(deps, tx.db)
  for (const side of ['maker', 'receiver'] as const) {
    const isIncoming = await finder.isIncoming(row, side, days[side])
    if (!isIncoming && !(await finder.hasLeft(row, side, days[side]))) continue
    const name = row[`${side}Name`]
    // According to the records, the person named in the agreement did not hold the position on the signature date.
    // Allow this if that person actually signed. They may have been acting in their former position.
    if ((await listPartySignatures(tx.db, decisionId)).some(({lines}) => lines[0] === `(${name})`)) continue
    const key = isIncoming ? 'agreement.problem.partyIncoming' : 'agreement.problem.partyDeparted'
    throw new Refusal('conflict', {key, values: {name}})
  }
}

/**
 * Undoes the approval of a change to a performance agreement (`finishChangeApproval`), so that it awaits signature
 * again.
 * @throws Refusal conflict if another change has been started since, or the external party has signed
 */
async function reopenChange(tx: Tx, row: AgreementTable, change: AgreementChangeTable): Promise<void> {
  const waiting = {state: 'proposed', makerSignedOn: row.officialId === null ? null : change.makerSignedOn} as const
  if (change.state === 'half-signed')
    return agreementChanges.change(tx, change, waiting, 'change-proposed', {unitId: row.unitId})
  const isOutside = getFrameworkVersion(row.framework, row.fiscalYear).receiver.side === 'outside'
  if (change.state !== 'signed' || isOutside || (await findOpenAgreementChange(tx.db, row.id)))
    throw conflict('decision.problem.tookEffect')
  await undoAgreementChange(tx, row, change, waiting)
}

/**
 * Undoes `finishAgreementApproval` for the latest approval request.
 * @throws Refusal conflict if reports, results or changes already depend on the signatures.
 */
export async function reopenAgreement(tx: Tx, id: string): Promise<void> {
  const row = await agreements.locked(tx, id, null)
  const [request] = await listRecordDecisions(tx.db, agreementSubject, id)
  const change = (await listAgreementChanges(tx.db, id)).find(({decisionId}) => decisionId === request?.id)
  if (change) return reopenChange(tx, row, change)
  const reports = await listAgreementReports(tx.db, id)
  const isOutside = getFrameworkVersion(row.framework, row.fiscalYear).receiver.side === 'outside'
  const isUsed =
    reports.some(({version}) => version > 1) ||
    (await listAgreementResults(tx.db, id)).length > 0 ||
    (await listAgreementChanges(tx.db, id)).length > 0 ||
    (await listPaperEntries(tx.db, {subject: agreementSubject, id})).length > 0
  // Undoing a 'send back' decision is possible only for an office's agreement. Sending back a personal agreement clears
  // the official's own signature, so that agreement must be submitted again.
  const isDraft = row.state === 'draft' && row.officialId === null
  if (isUsed || !(isDraft || row.state === (isOutside ? 'half-signed' : 'signed')))
    throw conflict('decision.problem.tookEffect')
  for (const report of reports) await deleteAgreementReport(tx.db, report.id)
  const makerSignedOn = row.officialId === null ? null : row.makerSignedOn
  await agreements.change(
    tx,
    row,
    {state: 'proposed', makerSignedOn, receiverSignedOn: null, signedOn: null},
    'proposed',
  )
}

const unsigned = {state: 'draft', makerSignedOn: null} as const

async function buildSignedColumns(tx: Tx, row: AgreementTable, {decisionId, on}: ApprovalResult) {
  if (getFrameworkVersion(row.framework, row.fiscalYear).receiver.side === 'outside')
    return {state: 'half-signed' as const, makerSignedOn: on}
  const [first] = await listPartySignatures(tx.db, decisionId)
  const makerSignedOn = row.officialId === null ? (first?.signedOn ?? on) : row.makerSignedOn
  const signedOn = makerSignedOn !== null && makerSignedOn > on ? makerSignedOn : on
  return {state: 'signed' as const, makerSignedOn, receiverSignedOn: on, signedOn}
}

async function finishChangeApproval(
  tx: Tx,
  row: AgreementTable,
  change: AgreementChangeTable,
  ended: ApprovalResult,
): Promise<void> {
  const {decisionId, on} = ended
  const payload = {unitId: row.unitId, after: {day: on}}
  if (ended.state !== 'approved')
    return agreementChanges.change(tx, change, {...unsigned, decisionId}, `change-${ended.state}`, payload)
  const signed = await buildSignedColumns(tx, {...row, makerSignedOn: change.makerSignedOn}, ended)
  if (signed.state !== 'signed')
    return agreementChanges.change(tx, change, {...signed, decisionId}, 'change-half-signed', payload)
  const {makerSignedOn, signedOn} = signed
  return applySignedAgreementChange(tx, row, change, {makerSignedOn, signedOn, decisionId})
}

/**
 * Records the signature of an external receiving party, which does not use Mukda.
 * @throws Refusal invalid on `signedOn`.
 */
export async function recordExternalPartySignature(
  tx: Tx,
  id: string,
  {receiverName, signedOn, version}: {receiverName: string; signedOn: Day; version: number},
): Promise<void> {
  const row = await agreements.lockForUpdate(tx, id, 'propose', version)
  const change = await findOpenAgreementChange(tx.db, id)
  const waiting = change ?? row
  if (waiting.state !== 'half-signed') throw conflict('agreement.problem.notHalfSigned')
  const {makerSignedOn, decisionId} = waiting
  const last = getFullySignedDate(tx, makerSignedOn, signedOn)
  if (change) return applySignedAgreementChange(tx, row, change, {makerSignedOn, signedOn: last, decisionId})
  const signed = {state: 'signed', receiverName, receiverSignedOn: signedOn, signedOn: last} as const
  await agreements.change(tx, row, signed, 'signed', {after: {day: signedOn}})
}

/**
 * Records the signature of a receiving party outside the province, such as the ministry. Unlike
 * `recordExternalPartySignature`, this also validates and logs the signature as one made on paper. Use it when the signature
 * is entered through its own form.
 */
export async function recordExternalPartyPaperSignature(
  tx: Tx,
  deps: Deps,
  id: string,
  input: Parameters<typeof recordExternalPartySignature>[2],
) {
  const change = await findOpenAgreementChange(tx.db, id)
  await recordExternalPartySignature(tx, id, input)
  await recordReceivingPartyPaperSignature(tx, deps, await agreements.locked(tx, id, null), change?.id ?? id, input)
}
