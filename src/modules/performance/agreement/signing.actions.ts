// Submits an agreement, or a change to it, for both parties' signatures, and applies the outcome.

import {type Deps, type Tx, translator} from '#core'
import {conflict, forbidden, invalid, invalidField, type Problem, Refusal} from '#lib'
import {decisionsOf, type Ended, propose, type Routing, signedSides} from '#services/approvals'
import {paperEntriesOf} from '#services/from-paper'
import type {Day} from '#thai'
import {frameworkOf} from '../framework/framework.ts'
import {assertResultsFit} from '../indicator/indicator.actions.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {lacksOf} from '../indicator/indicator.ts'
import {resultsOf} from '../indicator/result.store.ts'
import {settleReports} from '../report/owed.actions.ts'
import {deleteReport, reportsOf} from '../report/report.store.ts'
import type {AgreementChangeTable, AgreementTable} from '../tables.ts'
import {agreements} from './agreement.store.ts'
import {agreementMatter, agreementSubject} from './agreement.ts'
import {changes, changesOf, openChange} from './change.store.ts'
import {differences, type Edition, editionAfter, editionOf} from './change.ts'
import {type Party, partyFinder, signingRoute} from './parties.ts'
import {changeSigned, undoChange} from './signed-change.actions.ts'
import {noteMaker, noteReceiver, signedByBothOn} from './signer.actions.ts'

const thai = translator('th')

/**
 * The input for submitting an agreement. `signedOn` is the date on which the official signed on paper if someone else
 * submits it, and is otherwise null.
 */
type Proposal = Omit<Routing, 'route'> & {version: number | null; signedOn: Day | null}

/**
 * Sends the agreement to be signed. Officials who send their own agreement sign it by doing so.
 * @throws Refusal invalid, with everything that is missing
 */
export async function proposeAgreement(tx: Tx, deps: Deps, id: string, input: Proposal): Promise<string> {
  const row = await agreements.lockForUpdate(tx, id, 'propose', input.version)
  const change = row.state === 'draft' ? null : await openChange(tx.db, id)
  if (row.state !== 'draft' && change?.state !== 'draft') throw conflict('agreement.problem.notADraft')
  const now = editionOf(row, await indicatorsOf(tx.db, id))
  if (change && differences(now, editionAfter(change), thai).length === 0) throw conflict('agreement.problem.unchanged')
  if (change) await assertResultsFit(tx.db, id, editionAfter(change).indicators)
  const finder = partyFinder(deps, tx.db)
  const parties = change ? {} : await finder.newNames(row)
  const problems = lacking({...row, ...parties}, change ? editionAfter(change) : now)
  if (!change) problems.push(...(await finder.problems({...row, ...parties})))
  if (problems.length > 0) throw invalid(problems)
  const makerSignedOn = row.officialId === null ? null : penOf(tx, row, input.signedOn)
  if (row.officialId && input.signedOn) await noteMaker(tx, deps, row, input.signedOn, 'signedOn')
  const sent = {state: 'proposed', makerSignedOn} as const
  if (change) await agreements.change(tx, row, {}, 'change-proposed', await changes.update(tx, change, sent))
  else await agreements.change(tx, row, {...sent, ...parties}, 'proposed')
  const route = await signingRoute(deps, tx.db, row)
  return propose(tx, deps, {
    matter: agreementMatter,
    subjectId: id,
    route,
    note: input.note,
    proposedOn: input.proposedOn,
  })
}

export function lacking(row: AgreementTable, {scale, indicators}: Edition): Problem[] {
  const {side} = frameworkOf(row.framework, row.fiscalYear).receiver
  const unnamed = row.makerName === '' || (side !== 'outside' && row.receiverName === '')
  return [
    ...(unnamed ? [{field: '', message: {key: 'agreement.problem.unnamed'}}] : []),
    ...lacksOf(indicators, scale).map(({field, message}) => ({field, message})),
  ]
}

/**
 * Returns the date on which an official signed their own agreement: today if they submit it themselves, or else
 * `signedOn`.
 * @throws Refusal forbidden if someone else submits it without that date.
 */
function penOf(tx: Tx, {officialId}: AgreementTable, signedOn: Day | null): Day {
  if (tx.actor.officialId === officialId) return tx.today
  if (signedOn === null) throw forbidden('agreement.problem.hisToSign')
  if (signedOn > tx.today) throw invalidField('signedOn', 'agreement.problem.notYet')
  return signedOn
}

/**
 * Updates an agreement or its open change when the approval request ends. If the request was not approved, it becomes a
 * draft again.
 */
export async function agreementEnded(tx: Tx, id: string, ended: Ended, deps: Deps): Promise<void> {
  const row = await agreements.locked(tx, id, null)
  if (ended.state === 'approved' && row.officialId !== null && row.officialId === tx.actor.officialId)
    throw forbidden('decision.problem.bothSides')
  const change = row.state === 'proposed' ? undefined : await openChange(tx.db, id)
  if (change) return changeEnded(tx, row, change, ended)
  const {decisionId, state, on} = ended
  const signed = state === 'approved' ? await signedBy(tx, row, ended) : unsigned
  if (signed.makerSignedOn)
    await requireInOffice(tx, deps, row, decisionId, {maker: signed.makerSignedOn, receiver: on})
  await agreements.change(tx, row, {...signed, decisionId}, state === 'approved' ? signed.state : state, {
    after: {day: on},
  })
  if (state === 'approved') await settleReports(tx, row)
}

/**
 * Checks that both named parties were in office on their signature dates.
 * @throws Refusal conflict if a party had already left or had not yet taken office.
 */
async function requireInOffice(tx: Tx, deps: Deps, row: AgreementTable, decisionId: string, days: Record<Party, Day>) {
  const finder = partyFinder(deps, tx.db)
  for (const side of ['maker', 'receiver'] as const) {
    const isIncoming = await finder.isIncoming(row, side, days[side])
    if (!isIncoming && !(await finder.hasLeft(row, side, days[side]))) continue
    const name = row[`${side}Name`]
    // Accept the named person if they really signed, because they may be acting in their former position.
    if ((await signedSides(tx.db, decisionId)).some(({lines}) => lines[0] === `(${name})`)) continue
    const key = isIncoming ? 'agreement.problem.partyIncoming' : 'agreement.problem.partyDeparted'
    throw new Refusal('conflict', {key, values: {name}})
  }
}

/**
 * Undoes `finishChangeApproval`, so that the change awaits signature again.
 * @throws Refusal conflict if another change or the external party's signature has followed.
 */
async function reopenChange(tx: Tx, row: AgreementTable, change: AgreementChangeTable): Promise<void> {
  const waiting = {state: 'proposed', makerSignedOn: row.officialId === null ? null : change.makerSignedOn} as const
  if (change.state === 'half-signed')
    return changes.change(tx, change, waiting, 'change-proposed', {unitId: row.unitId})
  const isOutside = frameworkOf(row.framework, row.fiscalYear).receiver.side === 'outside'
  if (change.state !== 'signed' || isOutside || (await openChange(tx.db, row.id)))
    throw conflict('decision.problem.tookEffect')
  await undoChange(tx, row, change, waiting)
}

/**
 * Undoes `finishAgreementApproval` for the latest approval request.
 * @throws Refusal conflict if reports, results or changes already depend on the signatures.
 */
export async function reopenAgreement(tx: Tx, id: string): Promise<void> {
  const row = await agreements.locked(tx, id, null)
  const [request] = await decisionsOf(tx.db, agreementSubject, id)
  const change = (await changesOf(tx.db, id)).find(({decisionId}) => decisionId === request?.id)
  if (change) return reopenChange(tx, row, change)
  const reports = await reportsOf(tx.db, id)
  const isOutside = frameworkOf(row.framework, row.fiscalYear).receiver.side === 'outside'
  const isUsed =
    reports.some(({version}) => version > 1) ||
    (await resultsOf(tx.db, id)).length > 0 ||
    (await changesOf(tx.db, id)).length > 0 ||
    (await paperEntriesOf(tx.db, {subject: agreementSubject, id})).length > 0
  // A returned personal agreement cannot be reopened, because the official's own signature was cleared on its return.
  const isDraft = row.state === 'draft' && row.officialId === null
  if (isUsed || !(isDraft || row.state === (isOutside ? 'half-signed' : 'signed')))
    throw conflict('decision.problem.tookEffect')
  for (const report of reports) await deleteReport(tx.db, report.id)
  const makerSignedOn = row.officialId === null ? null : row.makerSignedOn
  await agreements.change(
    tx,
    row,
    {state: 'proposed', makerSignedOn, receiverSignedOn: null, signedOn: null},
    'proposed',
  )
}

const unsigned = {state: 'draft', makerSignedOn: null} as const

async function signedBy(tx: Tx, row: AgreementTable, {decisionId, on}: Ended) {
  if (frameworkOf(row.framework, row.fiscalYear).receiver.side === 'outside')
    return {state: 'half-signed' as const, makerSignedOn: on}
  const [first] = await signedSides(tx.db, decisionId)
  const makerSignedOn = row.officialId === null ? (first?.signedOn ?? on) : row.makerSignedOn
  const signedOn = makerSignedOn !== null && makerSignedOn > on ? makerSignedOn : on
  return {state: 'signed' as const, makerSignedOn, receiverSignedOn: on, signedOn}
}

async function changeEnded(tx: Tx, row: AgreementTable, change: AgreementChangeTable, ended: Ended): Promise<void> {
  const {decisionId, on} = ended
  const payload = {unitId: row.unitId, after: {day: on}}
  if (ended.state !== 'approved')
    return changes.change(tx, change, {...unsigned, decisionId}, `change-${ended.state}`, payload)
  const signed = await signedBy(tx, {...row, makerSignedOn: change.makerSignedOn}, ended)
  if (signed.state !== 'signed')
    return changes.change(tx, change, {...signed, decisionId}, 'change-half-signed', payload)
  const {makerSignedOn, signedOn} = signed
  return changeSigned(tx, row, change, {makerSignedOn, signedOn, decisionId})
}

/**
 * Records the signature of an external receiving party, which does not use Mukda.
 * @throws Refusal invalid on `signedOn`.
 */
export async function recordOutsideSignature(
  tx: Tx,
  id: string,
  {receiverName, signedOn, version}: {receiverName: string; signedOn: Day; version: number},
): Promise<void> {
  const row = await agreements.lockForUpdate(tx, id, 'propose', version)
  const change = await openChange(tx.db, id)
  const waiting = change ?? row
  if (waiting.state !== 'half-signed') throw conflict('agreement.problem.notHalfSigned')
  const {makerSignedOn, decisionId} = waiting
  const last = signedByBothOn(tx, makerSignedOn, signedOn)
  if (change) return changeSigned(tx, row, change, {makerSignedOn, signedOn: last, decisionId})
  const signed = {state: 'signed', receiverName, receiverSignedOn: signedOn, signedOn: last} as const
  await agreements.change(tx, row, signed, 'signed', {after: {day: signedOn}})
}

/**
 * Records an external receiving party's signature that is entered on its own, and also runs the checks for paper
 * signatures, which `recordOutsideSignature` leaves to its caller.
 */
export async function recordReceiver(
  tx: Tx,
  deps: Deps,
  id: string,
  input: Parameters<typeof recordOutsideSignature>[2],
) {
  const change = await openChange(tx.db, id)
  await recordOutsideSignature(tx, id, input)
  await noteReceiver(tx, deps, await agreements.locked(tx, id, null), change?.id ?? id, input)
}
