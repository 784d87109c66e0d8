import type {Deps, Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, newId, orNotFound, Refusal} from '#lib'
import {hasDeparted} from '#services/accounts'
import {
  buildSignature,
  buildSignatureBlockLines,
  findSigningAuthority,
  formatOfficePosition,
  insertSignature,
  loadOfficeNames,
  toSignerColumns,
} from '#services/signatures'
import type {Day} from '#thai'
import {applySignature, closeApprovalRequest} from './apply-signature.ts'
import type {ApprovalSubmissionInput} from './approval-request.ts'
import {findRouteForSigner, type PriorPaperApproval, recordPriorPaperApproval} from './approved-earlier.ts'
import {type SignatureInput, validateSignatureInput} from './decision.fields.ts'
import {
  findOpenDecision,
  insertDecision,
  insertDecisionSteps,
  listDecisionSteps,
  listRecordDecisions,
  lockDecision,
  lockVisibleDecision,
  saveRequestReadTime,
  updateDecision,
} from './decision.store.ts'
import {
  currentStep,
  decisionPath,
  hashRequestContent,
  listLatestApprovalSteps,
  loadApprovalKind,
  requestSignedAct,
} from './decision.ts'
import {assertNoDifferences, listRequestDifferences} from './differences.ts'
import {loadDocumentHeadNames, loadNamesAsOf, loadSubmitterPositionAndUnit} from './office-names.ts'
import {assertValidSubmissionDate, resolveSubmissionDate} from './proposal-day.ts'
import {maskRequestReason} from './remarks.ts'
import {listStepSigners} from './request-signer.ts'
import {buildApprovalRequest} from './request-wording.ts'
import {advanceToNextStep, buildDecisionEvent, buildDecisionStep, stepHasEligibleSigner} from './steps.ts'
import type {DecisionStepRow, DecisionStepTable, DecisionTable} from './tables.ts'

/**
 * The input for a new approval request. With `earlier`, the document was already signed on paper, so the request is
 * decided immediately instead of being routed.
 */
type Proposal = ApprovalSubmissionInput & {
  matter: string
  subjectId: string
  /** The form's field for the date, if its name is not `proposedOn`. */
  dateField?: string
  earlier?: PriorPaperApproval | undefined
}

/**
 * Creates an approval request, freezes its content and returns its id. Opinion steps that no one can sign are skipped
 * and shown as such. The calling module must first check that the record may be submitted.
 * @throws Refusal invalid at `route` if every possible approver is excluded; conflict if the record already has an open
 * request
 */
export async function submitForApproval(tx: Tx, deps: Deps, proposal: Proposal): Promise<string> {
  const {matter, subjectId, route, note, earlier} = proposal
  const kind = await loadApprovalKind(deps.modules, matter)
  const proposedOn = earlier?.doneOn ?? resolveSubmissionDate(tx, proposal)
  const pastDay = earlier || proposedOn < tx.today ? proposedOn : undefined
  const asToday = orNotFound(await buildApprovalRequest(tx.db, kind, subjectId, {isCopy: Boolean(earlier)}))
  const names = pastDay && asToday.names && (await loadNamesAsOf(deps, tx.db, asToday.names, pastDay))
  const isRenamed = names && Object.keys(names).some((id) => names[id] !== asToday.names?.[id])
  const drawn = isRenamed ? orNotFound(await buildApprovalRequest(tx.db, kind, subjectId, {names})) : asToday
  if (await findOpenDecision(tx.db, kind.subject, subjectId)) throw conflict('decision.problem.onItsWay')
  if (!earlier) await assertValidSubmissionDate(tx, kind, subjectId, proposedOn, proposal.dateField)
  if (!earlier && kind.outdated) assertNoDifferences(await kind.outdated(deps, tx.db, subjectId))
  const chosen = route ?? (earlier && (await findRouteForSigner(tx, deps, kind.routes, {...drawn, matter}, earlier)))
  const template = kind.routes.find(({id}) => id === (chosen ?? kind.routes[0].id))
  if (!template) throw invalidField('route', 'form.choiceUnknown')
  const head = await loadDocumentHeadNames(deps, tx.db, drawn.unitId, pastDay)
  // Store the submitter's position and unit only for a new request. A user who enters a document that was already
  // approved on paper may not be its author.
  const cover = earlier
    ? {}
    : {...(await loadSubmitterPositionAndUnit(tx, deps, kind, head)), covers: drawn.covers ?? kind.covers}
  const decision: DecisionTable = {
    id: newId(),
    matter,
    subject: kind.subject,
    subjectId,
    unitId: drawn.unitId,
    title: drawn.title,
    amount: drawn.amount,
    content: JSON.stringify(drawn.document),
    contentHash: hashRequestContent(drawn),
    facts: JSON.stringify(drawn.facts),
    names: JSON.stringify({...asToday.names, ...drawn.names, ...head, ...cover}),
    note,
    proposedBy: tx.actor.accountId,
    proposedByName: tx.actor.name,
    proposedAt: tx.now,
    proposedOn,
    state: 'open',
    closedAt: null,
    closedOn: null,
    version: 1,
  }
  await insertDecision(tx.db, decision)
  // If the document was already approved on paper (`earlier`), skip the steps that only ask for an opinion. Mukda does
  // not know who gave those opinions.
  const needed = earlier ? template.steps.filter(({kind}) => kind !== 'opinion') : template.steps
  const steps = needed.map((step, at) => {
    // Submitters normally may not sign their own request. On a two-party document such as an agreement, the submitter
    // may sign for their own side; only the last signature must come from someone else.
    const own = step.kind === 'signature' && at + 1 < needed.length
    const kind = step.kind === 'decision' ? (drawn.asks ?? step.kind) : step.kind
    return buildDecisionStep(decision, {...step, kind, place: at + 1, round: 1, ...(own ? {proposedBy: null} : {})})
  })
  await insertDecisionSteps(tx.db, steps)
  tx.record({
    ...buildDecisionEvent('proposed', decision),
    after: {title: decision.title, contentHash: decision.contentHash},
  })
  if (earlier) await recordPriorPaperApproval(tx, deps, {decision, steps}, earlier)
  else {
    await assertDecidable(tx, deps, steps, proposedOn)
    await advanceToNextStep(tx, deps, steps, proposedOn)
  }
  return decision.id
}

/**
 * Checks that someone can sign each deciding step of an approval route. It fails if every known signer of a step is
 * excluded, for example because the only signer submitted the request. A step with no known signer at all is allowed,
 * because it can still be signed on paper.
 * @throws Refusal invalid at `route`
 */
async function assertDecidable(tx: Tx, deps: Deps, steps: DecisionStepRow[], proposedOn: Day): Promise<void> {
  for (const step of steps.filter(({kind}) => kind !== 'opinion')) {
    if (await stepHasEligibleSigner(tx, deps, step, proposedOn)) continue
    const {office, unitId, matter, amount} = step
    const known = await listStepSigners(deps, tx.db, {office, unitId, matter, amount, proposedBy: null}, tx.today)
    if (known.length === 0) continue
    const post = formatOfficePosition(office, await loadOfficeNames(deps, tx.db, unitId))
    throw invalidField('route', 'decision.problem.vacant', {post})
  }
}

/**
 * Locks an open approval request and loads its current step.
 * @throws Refusal not-found; conflict if the request is closed or has changed since `version`
 */
export async function lockOpenRequest(tx: Tx, id: string, version: number) {
  const decision = await lockVisibleDecision(tx, id)
  const steps = await listDecisionSteps(tx.db, id)
  const step = currentStep(steps)
  if (decision.state !== 'open' || !step || decision.version !== version) throw concurrentChangeRefusal(steps)
  return {decision, steps, step}
}

/**
 * Builds the conflict error for a request that another user has acted on in the meantime. It names the latest signer.
 */
function concurrentChangeRefusal(steps: DecisionStepTable[]): Refusal {
  const name = steps.findLast(({signedByName}) => signedByName !== null)?.signedByName
  if (!name) return conflict('decision.problem.movedOn')
  return new Refusal('conflict', {key: 'decision.problem.signedMeanwhile', values: {name}})
}

/** Records an opinion or a decision given on the page. @throws Refusal not-found, forbidden, conflict, invalid */
export async function signApprovalRequest(tx: Tx, deps: Deps, id: string, signature: SignatureInput): Promise<void> {
  const found = await lockOpenRequest(tx, id, signature.version)
  if (found.step.proposedBy !== null && found.step.proposedBy === tx.actor.accountId)
    throw forbidden('decision.problem.ownPaper')
  tx.require('decide', 'DecisionStep', found.step)
  const problems = validateSignatureInput(signature, found.step)
  if (problems.length > 0) throw invalid(problems)
  const signer = await findSigningAuthority(deps, tx.db, tx.actor, found.step)
  if (!signer) throw forbidden()
  if (await hasDeparted(deps, tx.db, signer, tx.today)) throw forbidden('decision.problem.departed')
  const {id: partId, office, unitId} = found.step
  const lines = buildSignatureBlockLines(
    signer.name,
    office,
    signer.mandate,
    await loadOfficeNames(deps, tx.db, unitId),
  )
  const row = buildSignature(tx, {
    act: requestSignedAct,
    subject: 'Decision',
    subjectId: id,
    partId,
    unitId,
    source: 'screen' as const,
    doneOn: tx.today,
    ...toSignerColumns({...signer, id: signer.accountId, office, lines}),
  })
  await insertSignature(tx.db, row)
  await applySignature(tx, deps, found, signature, {signatureId: row.id, accountId: signer.accountId})
}

/** Lets the proposing office take its request back before it is decided. */
export async function recallRequest(
  tx: Tx,
  deps: Deps,
  id: string,
  {reason: typed, version}: {reason: string; version: number},
): Promise<void> {
  const decision = await lockVisibleDecision(tx, id)
  if (!decision.isOwn) throw forbidden()
  if (decision.state !== 'open' || decision.version !== version) throw conflict('decision.problem.movedOn')
  await closeApprovalRequest(tx, decision, 'recalled', tx.today)
  const reason = await maskRequestReason(tx, deps, decision, typed)
  tx.record({...buildDecisionEvent('recalled', decision), reason})
  const ended = {decisionId: id, state: 'recalled' as const, on: tx.today, office: null, words: reason}
  const kind = await loadApprovalKind(deps.modules, decision.matter)
  await kind.ended(tx, decision.subjectId, ended, deps)
}

/**
 * Withdraws the returned approval request of an abandoned record. The request leaves all inboxes but can still be read.
 */
export async function withdrawReturnedRequest(tx: Tx, subject: string, subjectId: string): Promise<void> {
  const [latest] = await listRecordDecisions(tx.db, subject, subjectId)
  if (latest?.state !== 'returned') return
  await updateDecision(tx.db, latest, {state: 'withdrawn'})
  tx.record(buildDecisionEvent('withdrawn', latest))
}

/** Recalls or withdraws the open or returned approval request of a record that is being abandoned or rewritten. */
export async function withdrawRequest(tx: Tx, subject: string, subjectId: string): Promise<void> {
  const open = await findOpenDecision(tx.db, subject, subjectId)
  const decision = open && (await lockDecision(tx.db, open.id))
  if (decision?.state !== 'open') return withdrawReturnedRequest(tx, subject, subjectId)
  await closeApprovalRequest(tx, decision, 'recalled', tx.today)
  tx.record(buildDecisionEvent('recalled', decision))
}

/** Records that the user has opened the request, which is required before they can sign it in a batch. */
export async function markRequestRead(tx: Tx, decision: DecisionTable): Promise<void> {
  if (tx.actor.accountId === null) return
  await saveRequestReadTime(tx.db, decision.id, tx.actor.accountId, tx.now)
  tx.record(buildDecisionEvent('read', decision))
}

/**
 * Replaces an outdated request with a new request built from the current records, on the same route. Signatures and
 * printed slips of the old request do not count for the new request. A module may pass the `state` 'approved' for a
 * document that is approved but not yet issued.
 * @returns the path to redirect to
 * @throws Refusal not-found, forbidden, conflict
 */
export async function replaceOutdatedRequest(
  tx: Tx,
  deps: Deps,
  id: string,
  state: 'open' | 'approved',
): Promise<string> {
  const decision = await lockVisibleDecision(tx, id)
  if (!decision.isOwn) throw forbidden()
  if (decision.state !== state) throw conflict('decision.problem.movedOn')
  if ((await listRequestDifferences(deps, tx.db, decision)).length === 0) throw conflict('decision.problem.upToDate')
  const {matter, subjectId, note} = decision
  const kind = await loadApprovalKind(deps.modules, matter)
  const path = (steps: readonly {office: string}[]) => steps.map(({office}) => office).join()
  const taken = listLatestApprovalSteps(await listDecisionSteps(tx.db, id))
  await assertAuthorCannotSign(tx, deps, decision, taken)
  const input = {route: kind.routes.find(({steps}) => path(steps) === path(taken))?.id ?? null, note}
  if (state === 'open') await closeApprovalRequest(tx, decision, 'recalled', tx.today)
  else await updateDecision(tx.db, decision, {toAmendSince: null})
  tx.record(buildDecisionEvent('replaced', decision))
  try {
    if (kind.proposeAnew) return await kind.proposeAnew(tx, deps, subjectId, input)
    if (!kind.propose) return decisionPath(await submitForApproval(tx, deps, {matter, subjectId, ...input}))
    await kind.ended(tx, subjectId, {decisionId: id, state: 'recalled', on: tx.today, office: null, words: null}, deps)
    return decisionPath(await kind.propose(tx, deps, subjectId, input))
  } catch (error) {
    // A field error becomes a conflict, because this action is a button and has no field at which to show the error.
    throw error instanceof Refusal && error.problems[0] ? new Refusal('conflict', error.problems[0].message) : error
  }
}

/**
 * Rejects the resubmission of a colleague's approval request if that colleague could then approve it. Only a request's
 * submitter is barred from signing it. If B resubmitted A's request, B would become the submitter and A could approve
 * their own work.
 */
async function assertAuthorCannotSign(tx: Tx, deps: Deps, decision: DecisionTable, steps: DecisionStepTable[]) {
  for (const step of steps) {
    const {proposedBy} = step
    if (proposedBy === null || proposedBy === tx.actor.accountId) continue
    const holders = await listStepSigners(deps, tx.db, {...step, amount: null, proposedBy: null}, tx.today)
    if (holders.some(({accountId}) => accountId === proposedBy))
      throw new Refusal('conflict', {key: 'decision.problem.authorSigns', values: {name: decision.proposedByName}})
  }
}
