import type {Deps, Work} from '#core'
import {conflict, forbidden, invalid, invalidField, newId, notFound, Refusal} from '#lib'
import type {Day} from '#thai'
import {
  decisionsOf,
  insertDecision,
  insertSteps,
  keepReading,
  knownDecision,
  lockedDecision,
  openDecision,
  stepsOf,
  updateDecision,
} from './decision.store.ts'
import {currentStep, hashOf, paperKind, type Signature, signatureProblems} from './decision.ts'
import {entitled, entitlement} from './entitled.ts'
import {headNames, officeNames} from './office-names.ts'
import {close, settle} from './settle.ts'
import {postOf} from './signature.ts'
import {moveOn, newStep, told} from './steps.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

type Proposal = {matter: string; subjectId: string; route: string | null; note: string | null}

/**
 * Submits a paper for decision and freezes its content. Offices that only give an opinion and have nobody to give it
 * are skipped, which the route shows. Whether the record may be proposed is for its slice to check beforehand. Returns
 * the paper's id.
 * @throws Refusal invalid at `route` when nobody can decide; conflict when a paper of this record is on its way already
 */
export async function propose(work: Work, deps: Deps, {matter, subjectId, route, note}: Proposal): Promise<string> {
  const kind = await paperKind(deps.slices, matter)
  const paper = await kind.draw(work.db, subjectId)
  if (!paper) throw notFound()
  if (await openDecision(work.db, kind.subject, subjectId)) throw conflict('decision.problem.onItsWay')
  const template = kind.routes.find(({id}) => id === (route ?? kind.routes[0].id))
  if (!template) throw invalidField('route', 'form.choiceUnknown')
  const decision: DecisionTable = {
    id: newId(),
    matter,
    subject: kind.subject,
    subjectId,
    unitId: paper.unitId,
    title: paper.title,
    amount: paper.amount,
    content: JSON.stringify(paper.document),
    contentHash: hashOf(paper),
    names: JSON.stringify({...paper.names, ...(await headNames(deps, work.db, paper.unitId))}),
    note,
    proposedBy: work.actor.accountId,
    proposedByName: work.actor.name,
    proposedAt: work.now,
    proposedOn: work.today,
    state: 'open',
    closedAt: null,
    closedOn: null,
    version: 1,
  }
  await insertDecision(work.db, decision)
  const steps = template.steps.map((step, at) => {
    // the author may sign for his own side; the last signature is the other side's
    const own = step.kind === 'signature' && at + 1 < template.steps.length
    const kind = step.kind === 'decision' ? (paper.asks ?? step.kind) : step.kind
    return newStep(decision, {...step, kind, place: at + 1, round: 1, ...(own ? {proposedBy: null} : {})})
  })
  await insertSteps(work.db, steps)
  await assertDecidable(work, deps, steps)
  await moveOn(work, deps, steps, work.today)
  work.record({...told('proposed', decision), after: {title: decision.title, contentHash: decision.contentHash}})
  return decision.id
}

/** An opinion may be skipped, but not a decision or a side's signature. @throws Refusal invalid at `route` */
async function assertDecidable(work: Work, deps: Deps, steps: DecisionStepTable[]): Promise<void> {
  for (const step of steps.filter(({kind}) => kind !== 'opinion')) {
    if ((await entitled(deps, work.db, step, work.today)).length > 0) continue
    const post = postOf(step.office, await officeNames(deps, work.db, step.unitId))
    throw invalidField('route', 'decision.problem.vacant', {post})
  }
}

/** The paper and its present step. @throws Refusal not-found; conflict when somebody else was first */
async function atStep(work: Work, id: string, version: number, act: 'decide' | 'record') {
  const known = await knownDecision(work.db, work.ability, id)
  const decision = known && (await lockedDecision(work.db, id))
  if (!decision) throw notFound()
  const steps = await stepsOf(work.db, id)
  const step = currentStep(steps)
  if (decision.state !== 'open' || !step || decision.version !== version) throw overtaken(steps)
  if (decision.proposedBy === work.actor.accountId && step.proposedBy === decision.proposedBy)
    throw forbidden('decision.problem.ownPaper')
  work.require(act, 'DecisionStep', step)
  return {decision, steps, step}
}

/** The refusal when somebody else was first; it names who signed. */
function overtaken(steps: DecisionStepTable[]): Refusal {
  const name = steps.findLast(({signedByName}) => signedByName !== null)?.signedByName
  if (!name) return conflict('decision.problem.movedOn')
  return new Refusal('conflict', {key: 'decision.problem.signedMeanwhile', values: {name}})
}

/** Records an opinion or a decision given on the page. @throws Refusal not-found, forbidden, conflict, invalid */
export async function sign(work: Work, deps: Deps, id: string, signature: Signature): Promise<void> {
  const found = await atStep(work, id, signature.version, 'decide')
  const problems = signatureProblems(signature, found.step)
  if (problems.length > 0) throw invalid(problems)
  const signer = await entitlement(deps, work.db, work.actor, found.step)
  if (!signer) throw forbidden()
  await settle(work, deps, found, signature, {signer, signedOn: work.today, onPaper: false})
}

type OnPaper = Signature & {signer: string; signedOn: Day}

/**
 * Records what was signed with a pen, entered by the front office. The day of the signature counts.
 * @throws Refusal invalid when the day lies in the future or before the paper came there, or when the signer was not
 * entitled on that day
 */
export async function recordOnPaper(work: Work, deps: Deps, id: string, given: OnPaper): Promise<DecisionTable> {
  const found = await atStep(work, id, given.version, 'record')
  const problems = signatureProblems(given, found.step)
  const earliest = found.step.sinceOn ?? found.decision.proposedOn
  if (given.signedOn < earliest)
    problems.push({field: 'signedOn', message: {key: 'decision.problem.beforeProposal', values: {day: earliest}}})
  if (given.signedOn > work.today) problems.push({field: 'signedOn', message: {key: 'decision.problem.notYet'}})
  if (problems.length > 0) throw invalid(problems)
  const able = await entitled(deps, work.db, found.step, given.signedOn)
  const signer = able.find(({accountId}) => accountId === given.signer)
  if (!signer) throw invalidField('signer', 'decision.problem.notEntitled')
  await settle(work, deps, found, given, {signer, signedOn: given.signedOn, onPaper: true})
  return found.decision
}

/** Lets the proposer take his paper back before it is decided. */
export async function recallPaper(
  work: Work,
  deps: Deps,
  id: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const known = await knownDecision(work.db, work.ability, id)
  const decision = known && (await lockedDecision(work.db, id))
  if (!decision) throw notFound()
  work.require('recall', 'Decision', decision)
  if (decision.state !== 'open' || decision.version !== version) throw conflict('decision.problem.movedOn')
  await close(work, decision, 'recalled', work.today)
  work.record({...told('recalled', decision), reason})
  const ended = {decisionId: id, state: 'recalled' as const, on: work.today, office: null, words: reason}
  const kind = await paperKind(deps.slices, decision.matter)
  await kind.ended(work, decision.subjectId, ended, deps)
}

/**
 * Closes the paper of a returned record that is given up. It waits for nobody any more, and stays for those who read
 * it.
 */
export async function withdrawReturned(work: Work, subject: string, subjectId: string): Promise<void> {
  const [latest] = await decisionsOf(work.db, subject, subjectId)
  if (latest?.state !== 'returned') return
  await updateDecision(work.db, latest, {state: 'withdrawn'})
  work.record(told('withdrawn', latest))
}

/** The same for a record that is given up or rewritten while its paper may still be on its way. */
export async function withdrawPaper(work: Work, subject: string, subjectId: string): Promise<void> {
  const open = await openDecision(work.db, subject, subjectId)
  const decision = open && (await lockedDecision(work.db, open.id))
  if (decision?.state !== 'open') return withdrawReturned(work, subject, subjectId)
  await close(work, decision, 'recalled', work.today)
  work.record(told('recalled', decision))
}

/** Notes that somebody has opened the paper; only then may he sign it together with others. */
export async function noteReading(work: Work, decision: DecisionTable): Promise<void> {
  if (work.actor.accountId === null) return
  await keepReading(work.db, decision.id, work.actor.accountId, work.now)
  work.record(told('read', decision))
}
