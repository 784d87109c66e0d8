// Handles approval requests that were signed on paper. Their signatures go through the same checks, and into the same
// register, as all other signatures recorded from paper.
import type {Deps, Tx} from '#core'
import {
  type AuthorisedSigner,
  buildSignerCheckContext,
  type DocumentInterestedParties,
  hasInterestInDocument,
  type PaperActionHandler,
  recordSignatureWithoutPageNotice,
  type SignerCheckContext,
  type SigningPolicy,
} from '#services/from-paper'
import type {Day} from '#thai'
import {decisionById} from './decision.store.ts'
import {listDiscreetMatters, loadApprovalKind, loadApprovalKinds, parseDecisionContent} from './decision.ts'
import {documentWithAttachments} from './office-authority.ts'
import {listEligibleSigners} from './paper-signers.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

export const requestSignedOnPaperHandler: PaperActionHandler = {
  label: 'decision.earlier.act',
  subject: 'Decision',
  labelOf: async ({db, modules}, id) =>
    (await loadApprovalKinds(modules)).get((await decisionById(db, id))?.matter ?? '')?.label,
  // Omit the title if the request belongs to a confidential module, because the governor's front office also sees these
  // titles.
  async titleOf({db, modules}, {subjectId}) {
    const {title, matter = ''} = (await decisionById(db, subjectId)) ?? {}
    return listDiscreetMatters(modules).includes(matter) ? undefined : title
  },
}

export async function loadRequestConflictsOfInterest(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
): Promise<DocumentInterestedParties> {
  const kind = await loadApprovalKind(deps.modules, decision.matter)
  const stake = (await kind.stake?.(buildSignerCheckContext(tx, deps), decision.subjectId)) ?? {}
  return {...stake, isOwnMatter: hasInterestInDocument(tx.actor, stake)}
}

/**
 * Builds the rules on who may sign an approval step on paper. Conflict-of-interest checks are relaxed for two kinds of
 * step that decide nothing: giving an opinion, and the submitter signing as one of the document's parties.
 */
export function buildApprovalStepSigningPolicy(
  typing: SignerCheckContext,
  step: DecisionStepTable,
  stake: DocumentInterestedParties,
): SigningPolicy {
  const {office, kind, proposedBy, unitId} = step
  const decides = kind !== 'opinion' && !(kind === 'signature' && proposedBy === null)
  return {
    ...stake,
    ...(!decides && {allowsTypist: true, concerned: [], listed: []}),
    agencyId: office === 'unit-head' ? unitId : undefined,
    holders: async (day) =>
      (await listEligibleSigners(typing, typing.db, step, day)).map((each) => ({...each, office})),
  }
}

/**
 * Who signed an approval step, and who has a personal interest in the request (`stake`). `signer` has an `id` if the
 * person was picked from the list of authorised signers rather than typed in.
 */
type SignatureDetails = {signer: {name: string} | AuthorisedSigner; stake: DocumentInterestedParties; field?: string}

export async function registerStepSignature(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  step: DecisionStepTable & {signedOn: Day},
  {signer, stake, field = 'signer'}: SignatureDetails,
): Promise<void> {
  const {id: partId, office, outcome, words, signedOn: doneOn, unitId} = step
  const {remarks} = await loadApprovalKind(deps.modules, decision.matter)
  const facts = [
    {label: `decision.office.${office}`, value: {key: `decision.outcome.${outcome}`}, isPublic: true},
    {label: 'decision.record', value: decision.title, isPublic: true},
    ...(step.kind === 'opinion' ? [] : (stake.facts ?? [])),
    ...(words && !remarks ? [{label: 'decision.paper.words', value: words}] : []),
  ]
  // Raise the alert about this paper signature only if the signer approved the request. Giving an opinion, or rejecting
  // or returning the request, puts nothing into effect.
  const alert = outcome === 'approve' ? stake.alert : undefined
  const document = documentWithAttachments(parseDecisionContent(decision))
  const power = {
    ...buildApprovalStepSigningPolicy(buildSignerCheckContext(tx, deps), step, stake),
    facts,
    document,
    alert,
  }
  const holder = 'id' in signer ? {...signer, office} : undefined
  const paper = {doneOn, signer: signer.name, paperNumber: null}
  await recordSignatureWithoutPageNotice(tx, deps, 'request-signed', {subjectId: decision.id, partId, unitId}, paper, {
    power,
    holder,
    field,
  })
}
