// Sending an agreement, or a change of it, to both sides for signature, and what follows when they have signed.

import {type Deps, translator, type Work} from '#core'
import {conflict, forbidden, invalid, invalidField, type Problem} from '#lib'
import {type Ended, propose, signedSides} from '#services/approvals'
import type {Day} from '#thai'
import {frameworkOf} from '../framework/framework.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {lacksOf} from '../indicator/indicator.ts'
import {settleReports} from '../report/owed.actions.ts'
import type {AgreementChangeTable, AgreementTable} from '../tables.ts'
import {agreements} from './agreement.store.ts'
import {agreementMatter} from './agreement.ts'
import {changes, openChange} from './change.store.ts'
import {differences, type Edition, editionAfter, editionOf} from './change.ts'
import {signingRoute} from './parties.ts'
import {changeSigned} from './signed-change.actions.ts'

const thai = translator('th')

/** `signedOn`: the day on which the official signed on paper, if somebody else sends the agreement; otherwise null. */
type Proposal = {note: string | null; version: number; signedOn: Day | null}

/**
 * Sends the agreement to be signed. Officials who send their own agreement sign it by doing so.
 * @throws Refusal invalid, with everything that is missing
 */
export async function proposeAgreement(work: Work, deps: Deps, id: string, given: Proposal): Promise<string> {
  const row = await agreements.held(work, id, 'propose', given.version)
  const change = row.state === 'draft' ? null : await openChange(work.db, id)
  if (row.state !== 'draft' && change?.state !== 'draft') throw conflict('agreement.problem.notADraft')
  const now = editionOf(row, await indicatorsOf(work.db, id))
  if (change && differences(now, editionAfter(change), thai).length === 0) throw conflict('agreement.problem.unchanged')
  const problems = lacking(row, change ? editionAfter(change) : now)
  if (problems.length > 0) throw invalid(problems)
  const makerSignedOn = row.officialId === null ? null : penOf(work, row, given.signedOn)
  const sent = {state: 'proposed', makerSignedOn} as const
  if (change) await agreements.change(work, row, {}, 'change-proposed', await changes.update(work, change, sent))
  else await agreements.change(work, row, sent, 'proposed')
  const route = await signingRoute(deps, work.db, row)
  return propose(work, deps, {matter: agreementMatter, subjectId: id, route, note: given.note})
}

function lacking(row: AgreementTable, {scale, indicators}: Edition): Problem[] {
  const {side} = frameworkOf(row.framework, row.fiscalYear).receiver
  const unnamed = row.makerName === '' || (side !== 'outside' && row.receiverName === '')
  return [
    ...(unnamed ? [{field: '', message: {key: 'agreement.problem.unnamed'}}] : []),
    ...lacksOf(indicators, scale).map(({field, message}) => ({field, message})),
  ]
}

/** The day on which the official signed. @throws Refusal forbidden: somebody else sends it without naming that day */
function penOf(work: Work, {officialId}: AgreementTable, signedOn: Day | null): Day {
  if (work.actor.officialId === officialId) return work.today
  if (signedOn === null) throw forbidden('agreement.problem.hisToSign')
  if (signedOn > work.today) throw invalidField('signedOn', 'agreement.problem.notYet')
  return signedOn
}

/**
 * Settles the agreement when its paper has been decided. If the paper was sent back, the agreement is a draft again.
 */
export async function agreementEnded(work: Work, id: string, ended: Ended): Promise<void> {
  const row = await agreements.locked(work, id, null)
  if (ended.state === 'approved' && row.officialId !== null && row.officialId === work.actor.officialId)
    throw forbidden('decision.problem.bothSides')
  const change = row.state === 'proposed' ? undefined : await openChange(work.db, id)
  if (change) return changeEnded(work, row, change, ended)
  const {decisionId, state, on} = ended
  const signed = state === 'approved' ? await signedBy(work, row, ended) : unsigned
  await agreements.change(work, row, {...signed, decisionId}, state === 'approved' ? signed.state : state, {
    after: {day: on},
  })
  if (state === 'approved') await settleReports(work, row)
}

const unsigned = {state: 'draft', makerSignedOn: null} as const

async function signedBy(work: Work, row: AgreementTable, {decisionId, on}: Ended) {
  if (frameworkOf(row.framework, row.fiscalYear).receiver.side === 'outside')
    return {state: 'half-signed' as const, makerSignedOn: on}
  const [first] = await signedSides(work.db, decisionId)
  const makerSignedOn = row.officialId === null ? (first?.signedOn ?? on) : row.makerSignedOn
  const signedOn = makerSignedOn !== null && makerSignedOn > on ? makerSignedOn : on
  return {state: 'signed' as const, makerSignedOn, receiverSignedOn: on, signedOn}
}

async function changeEnded(work: Work, row: AgreementTable, change: AgreementChangeTable, ended: Ended): Promise<void> {
  const {decisionId, on} = ended
  const said = {unitId: row.unitId, after: {day: on}}
  if (ended.state !== 'approved')
    return changes.change(work, change, {...unsigned, decisionId}, `change-${ended.state}`, said)
  const signed = await signedBy(work, {...row, makerSignedOn: change.makerSignedOn}, ended)
  if (signed.state !== 'signed')
    return changes.change(work, change, {...signed, decisionId}, 'change-half-signed', said)
  const {makerSignedOn, signedOn} = signed
  return changeSigned(work, row, change, {makerSignedOn, signedOn, decisionId})
}

/**
 * Records that the other side, which does not use this program, has signed too. @throws Refusal invalid at `signedOn`
 */
export async function recordOutsideSignature(
  work: Work,
  id: string,
  {receiverName, signedOn, version}: {receiverName: string; signedOn: Day; version: number},
): Promise<void> {
  const row = await agreements.held(work, id, 'propose', version)
  const change = await openChange(work.db, id)
  const waiting = change ?? row
  if (waiting.state !== 'half-signed') throw conflict('agreement.problem.notHalfSigned')
  if (signedOn > work.today) throw invalidField('signedOn', 'agreement.problem.notYet')
  const {makerSignedOn, decisionId} = waiting
  const last = makerSignedOn !== null && makerSignedOn > signedOn ? makerSignedOn : signedOn
  if (change) return changeSigned(work, row, change, {makerSignedOn, signedOn: last, decisionId})
  const signed = {state: 'signed', receiverName, receiverSignedOn: signedOn, signedOn: last} as const
  await agreements.change(work, row, signed, 'signed', {after: {day: signedOn}})
}
