// The checks of a signature that is copied from the slip of an approval request, when it is recorded or corrected.

import {type Ability, can} from '#core'
import {
  type DocumentInterestedParties,
  hasInterestInDocument,
  identifySigner,
  type SignerCheckContext,
  type SigningPolicy,
  type StatedSigner,
  validateSignerPost,
} from '#services/signatures'
import {type Day, mentionsName} from '#thai'
import {loadApprovalKind, parseDecisionContent} from './decision.ts'
import {documentWithAttachments} from './office-authority.ts'
import {listStepSigners} from './request-signer.ts'
import type {DecisionStepRow, DecisionTable} from './tables.ts'

export async function loadRequestConflictsOfInterest(
  context: SignerCheckContext,
  decision: DecisionTable,
): Promise<DocumentInterestedParties> {
  const kind = await loadApprovalKind(context.modules, decision.matter)
  const stake = (await kind.stake?.(context, decision.subjectId)) ?? {}
  return {...stake, isOwnMatter: hasInterestInDocument(context.actor, stake)}
}

/**
 * Builds the rules on who may sign an approval step on paper, with what a second person compares. `step` has the outcome
 * that was signed. Conflict-of-interest checks are relaxed for two kinds of step that decide nothing: giving an opinion,
 * and the submitter signing as one of the document's parties.
 */
export async function loadStepSigningPolicy(
  context: SignerCheckContext,
  decision: DecisionTable,
  step: DecisionStepRow,
  stake: DocumentInterestedParties,
): Promise<SigningPolicy> {
  const {office, kind, proposedBy, unitId, outcome, words} = step
  const {remarks} = await loadApprovalKind(context.modules, decision.matter)
  const decides = kind !== 'opinion' && !(kind === 'signature' && proposedBy === null)
  return {
    ...stake,
    ...(!decides && {allowsTypist: true, concerned: [], listed: []}),
    agencyId: office === 'unit-head' ? unitId : undefined,
    signsFor: {office, unitId},
    holders: async (day) =>
      (await listStepSigners(context, context.db, step, day)).map((each) => ({...each, choice: each.id})),
    facts: [
      {label: `decision.office.${office}`, value: {key: `decision.outcome.${outcome}`}, isPublic: true},
      {label: 'decision.record', value: decision.title, isPublic: true},
      ...(kind === 'opinion' ? [] : (stake.facts ?? [])),
      ...(words && !remarks ? [{label: 'decision.paper.words', value: words}] : []),
    ],
    document: documentWithAttachments(parseDecisionContent(decision)),
    // Giving an opinion, or rejecting or returning the request, puts nothing into effect.
    alert: outcome === 'approve' ? stake.alert : undefined,
  }
}

type SignedStep = {decision: DecisionTable; step: DecisionStepRow; power: SigningPolicy}

/**
 * Identifies the stated signer of a step, and lists what is wrong with the statement.
 * @returns `needsScan` if the signature has no other proof: its typist belongs to the submitting office, or the signer is
 * not listed
 */
export async function checkStepSigner(
  context: SignerCheckContext,
  ability: Ability,
  {decision, step, power}: SignedStep,
  stated: StatedSigner,
  day: Day,
) {
  const {signer} = stated
  const {holder, problem} = signer
    ? await identifySigner(context, power, signer, day)
    : {problem: {key: 'decision.problem.noSigner'}}
  const own = [context.actor.name, ...(step.proposedBy === null ? [] : [decision.proposedByName])]
  const isOwnName = !holder && own.some((name) => mentionsName(signer ?? '', name))
  const message = isOwnName ? {key: 'decision.problem.ownName'} : problem
  return {
    holder,
    problems: [...(message ? [{field: 'signer', message}] : []), ...(holder ? [] : validateSignerPost(stated))],
    needsScan: !can(ability, 'record', 'DecisionStep', step) || (!holder && !message),
  }
}
