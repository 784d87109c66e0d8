import {type Ability, can, type Deps, type Module, type Reader} from '#core'
import {
  decisionById,
  findVisibleDecision,
  listDecisionSteps,
  listRequestsSharingScan,
  type VisibleDecision,
} from './decision.store.ts'
import {currentStep, loadApprovalKinds, parseDecisionContent, parseNamesAtSubmission} from './decision.ts'
import type {DecisionTable} from './tables.ts'

type Source = {db: Reader; modules: Module[]; clock?: Deps['clock']}

/**
 * Whether an approval request is confidential. It is if all requests of its type are, or if the record that it is about
 * is confidential.
 */
export async function isSecretRequest(
  {db, modules}: Source,
  {matter, subjectId}: Pick<DecisionTable, 'matter' | 'subjectId'>,
): Promise<boolean> {
  const kind = (await loadApprovalKinds(modules)).get(matter)
  return kind?.secrecy !== undefined || (await kind?.isSecret?.(db, subjectId)) === true
}

export async function loadRedactedContent({db, modules}: Source, ability: Ability, decision: DecisionTable) {
  const kind = (await loadApprovalKinds(modules)).get(decision.matter)
  return kind?.redacted?.(db, ability, decision.subjectId, {
    document: parseDecisionContent(decision),
    names: parseNamesAtSubmission(decision),
  })
}

/**
 * Returns the request with its content redacted for this user. The deciding approver sees the full content while the
 * request awaits their decision. A redacted request has no hash, because a withheld amount could be found by trying.
 */
export async function redactRequestForUser(
  deps: Source,
  ability: Ability,
  decision: VisibleDecision,
): Promise<VisibleDecision> {
  const document = decision.readable && (await loadRedactedContent(deps, ability, decision))
  if (!document) return decision
  const step = currentStep(await listDecisionSteps(deps.db, decision.id))
  const decides = step && step.kind !== 'opinion' && can(ability, 'decide', 'DecisionStep', step)
  return decides ? decision : {...decision, content: JSON.stringify(document), contentHash: ''}
}

/**
 * Whether a request's scans must be hidden because they may show a protected name, such as a complainant's, that this
 * user has not unlocked. Unlocking a name lasts only for a limited time, so the check needs a clock.
 */
async function needsReveal({db, modules, clock}: Source, ability: Ability, {matter, subjectId}: DecisionTable) {
  const kind = (await loadApprovalKinds(modules)).get(matter)
  if (!kind?.scanReaders) return false
  // Detect whether the caller is a person or an API token. Every user account has this permission, and no token does.
  const isPerson = can(ability, 'record', 'Decision', {isOwn: true})
  if (!clock || !isPerson) return true
  const readers = await kind.scanReaders({db, clock}, ability, subjectId)
  const isOwnAccount = (accountId: string) => can(ability, 'author', 'Decision', {proposedBy: accountId})
  return readers !== 'all' && !readers.some(isOwnAccount)
}

/**
 * Whether an approval request's scans are hidden from the user. If several requests were signed and scanned as one
 * batch, the scan shows them all, so access to this request alone is not enough.
 */
export async function areRequestScansHidden(
  deps: Source,
  ability: Ability,
  id: string,
  fileId?: string,
): Promise<boolean> {
  const reads = async (requestId: string) => (await findVisibleDecision(deps.db, ability, requestId))?.readable === true
  const readsThis = await reads(id)
  for (const shownId of [id, ...(await listRequestsSharingScan(deps.db, id, fileId))]) {
    const shown = await decisionById(deps.db, shownId)
    if (!shown) continue
    if (await loadRedactedContent(deps, ability, shown)) return true
    if (await needsReveal(deps, ability, shown)) return true
    if ((readsThis || (await isSecretRequest(deps, shown))) && !(await reads(shownId))) return true
  }
  return false
}

/** Whether a request's scans may show a secret: it is confidential, or it was scanned with other requests. */
export async function mustEncryptRequestScans(deps: Source, id: string): Promise<boolean> {
  const decision = await decisionById(deps.db, id)
  if (!decision) return false
  return (await isSecretRequest(deps, decision)) || (await listRequestsSharingScan(deps.db, id)).length > 0
}
