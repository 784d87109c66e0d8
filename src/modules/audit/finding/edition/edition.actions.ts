import {type Action, assertUnchanged, type Deps, type Work} from '#core'
import {conflict, forbidden, invalid, notFound, Refusal} from '#lib'
import {type Ended, propose, withdrawReturned} from '#services/approvals'
import {keepIssued} from '#services/documents'
import {addDays, type Day} from '#thai'
import {problemAt} from '#web/fields'
import {engagementFor, engagementOfTeam} from '../../engagement/engagement.actions.ts'
import {engagements} from '../../engagement/engagement.store.ts'
import {wayOf} from '../../programme/review-way.ts'
import type {EngagementTable} from '../../tables.ts'
import {requireTeam} from '../../team/team.ts'
import {requireUnimpaired} from '../../team/unimpaired.ts'
import {editionOf, isConfirmed} from '../answer/answer.ts'
import {findingById, findings, findingsOf} from '../finding.store.ts'
import {keepFollowUp} from '../follow-up/follow-up.actions.ts'
import {answers, responsesOf} from '../follow-up/follow-up.store.ts'
import {isSerious, severitiesOn} from '../severity.ts'
import type {FindingEditionTable, FindingTable} from '../tables.ts'
import {editionLetter} from './edition.letter.ts'
import {editionReviewAsked} from './edition.review.ts'
import {editionById, editions, editionsOf} from './edition.store.ts'
import {
  type Amendment,
  changesTo,
  contentOf,
  editionMatter,
  editionSubject,
  isProposed,
  isWaiting,
  lacksLetter,
  needsGovernor,
  type Wording,
  whyNoEdition,
  wordingOf,
} from './edition.ts'

/** An issued finding, locked, of which the actor may propose an edition. @throws Refusal not-found, forbidden, conflict */
async function findingToRevise(work: Work, id: string, version: number): Promise<FindingTable> {
  const seen = await findings.one(work.db, work.ability, id)
  if (!seen || seen.engagementId === null) throw notFound()
  const engagement = await engagementOfTeam(work, seen.engagementId)
  const finding = await findings.held(work, id, 'draft', null)
  await requireUnimpaired(work, engagement)
  const why = whyNoEdition(finding, engagement)
  if (why) throw new Refusal('conflict', why)
  if ((await editionsOf(work.db, id)).some(isWaiting)) throw conflict('edition.problem.waiting')
  assertUnchanged(finding, version)
  return finding
}

type Proposed = Pick<FindingEditionTable, 'kind' | 'reason' | 'answerDays'>

function addEdition(work: Work, finding: FindingTable, proposed: Proposed, changes: Partial<Wording>): Promise<string> {
  const row = {
    ...proposed,
    findingId: finding.id,
    edition: editionOf(finding) + 1,
    content: JSON.stringify({was: wordingOf(finding), changes}),
    state: 'proposed',
    proposedBy: work.actor.accountId,
    proposedOn: work.today,
  } as const
  const told = {...findings.changed(finding, changes), unitId: finding.unitId, reason: proposed.reason}
  return editions.add(work, row, 'edition-proposed', told)
}

/** @returns the id of the edition. @throws Refusal invalid: nothing changes, or less is due than was repaid */
export async function proposeAmendment(work: Work, id: string, given: Amendment): Promise<string> {
  const {reason, answerDays, version, ...wording} = given
  const finding = await findingToRevise(work, id, version)
  const changes = changesTo(finding, wording)
  const known = [...(await severitiesOn(work.db, work.today)), finding.severity]
  const problems = [
    ...(Object.keys(changes).length === 0 ? [problemAt('reason', 'edition.problem.unchanged')] : []),
    ...(known.includes(wording.severity) ? [] : [problemAt('severity', 'form.choiceUnknown')]),
    ...('toReturn' in changes && (finding.returned ?? 0) > (wording.toReturn ?? 0)
      ? [problemAt('toReturn', 'finding.problem.returnedMore')]
      : []),
  ]
  if (problems.length > 0) throw invalid(problems)
  return addEdition(work, finding, {kind: 'amendment', reason, answerDays}, changes)
}

/** @returns the id of the edition */
export async function proposeWithdrawal(work: Work, id: string, given: {reason: string; version: number}) {
  const finding = await findingToRevise(work, id, given.version)
  return addEdition(work, finding, {kind: 'withdrawal', reason: given.reason, answerDays: null}, {})
}

type Held = {engagement: EngagementTable; finding: FindingTable; edition: FindingEditionTable}

/** An edition with its finding and engagement, all locked. @throws Refusal not-found, forbidden */
async function heldEdition(work: Work, id: string, action: Action<'Engagement'>): Promise<Held> {
  const seen = await findings.one(work.db, work.ability, (await editionById(work.db, id))?.findingId ?? '')
  if (!seen?.engagementId) throw notFound()
  const engagement = await engagementFor(work, seen.engagementId, action, null)
  const finding = await findings.held(work, seen.id, 'draft', null)
  return {engagement, finding, edition: await editions.locked(work, id, null)}
}

async function proposedEdition(
  work: Work,
  id: string,
  action: Action<'Engagement'>,
  version: number | null,
): Promise<Held> {
  const held = await heldEdition(work, id, action)
  if (!isProposed(held.edition)) throw conflict('edition.problem.notProposed')
  if (version !== null) assertUnchanged(held.edition, version)
  return held
}

const wayFor = async (work: Work, {engagement, edition}: Held) =>
  wayOf(await editionReviewAsked(work.db, engagement, edition, work.today), work.actor.accountId)

/** The second person issues the edition to the agency. @throws Refusal forbidden: it is not for the actor to do so */
export async function issueEdition(
  work: Work,
  deps: Deps,
  id: string,
  {letter, version}: {letter: string | null; version: number},
): Promise<void> {
  const held = await proposedEdition(work, id, 'work', version)
  if (needsGovernor(held.engagement)) throw conflict('edition.problem.governor')
  const way = await wayFor(work, held)
  if (way === null || way === 'peer') throw forbidden('edition.problem.secondPerson')
  await putInForce(work, held, {way, letter, endedByName: work.actor.name})
  await keepIssued(work, deps, editionLetter, id, {on: work.today})
}

/** Puts the number that the registry gave on the letter. @throws Refusal conflict: it has one, or is not out */
export async function numberLetter(work: Work, deps: Deps, id: string, {letter}: {letter: string}): Promise<void> {
  const {finding, edition} = await heldEdition(work, id, 'work')
  if (!lacksLetter(edition, finding)) throw conflict('edition.problem.numbered')
  await editions.change(work, edition, {letter}, 'edition-numbered', {unitId: finding.unitId})
  await keepIssued(work, deps, editionLetter, id, {on: work.today, reason: 'ลงเลขที่หนังสือ'})
}

/** Gives the edition up. The agency never learns of it. */
export async function dropEdition(work: Work, id: string, {words, version}: {words: string; version: number}) {
  const held = await proposedEdition(work, id, 'work', version)
  if ((await wayFor(work, held)) === null) await requireTeam(work, held.engagement)
  await drop(work, held, words, work.actor.name)
  await withdrawReturned(work, editionSubject, id)
}

/** Nobody could issue or drop an edition after its engagement is cancelled. */
export async function dropEditionsIn(work: Work, engagement: EngagementTable, words: string): Promise<void> {
  for (const finding of await findingsOf(work.db, engagement.id)) {
    const edition = (await editionsOf(work.db, finding.id)).find(isWaiting)
    if (edition) await drop(work, {engagement, finding, edition}, words, work.actor.name)
  }
}

function drop(work: Work, {finding, edition}: Held, words: string | null, endedByName: string | null): Promise<void> {
  const changes = {state: 'dropped', endedOn: work.today, endedByName, droppedWords: words} as const
  return editions.change(work, edition, changes, 'edition-dropped', {
    unitId: finding.unitId,
    ...(words && {reason: words}),
  })
}

/** Asks the governor to approve the edition of a finding he has decided on. @returns the id of the paper */
export async function sendEditionUp(
  work: Work,
  deps: Deps,
  id: string,
  given: {route: string | null; note: string | null},
): Promise<string> {
  const {engagement, finding, edition} = await proposedEdition(work, id, 'propose', null)
  if (!needsGovernor(engagement)) throw conflict('edition.problem.notForGovernor')
  const decisionId = await propose(work, deps, {matter: editionMatter, subjectId: id, ...given})
  const told = {unitId: finding.unitId, after: {decisionId}}
  await editions.change(work, edition, {state: 'with-governor'}, 'edition-sent-up', told)
  return decisionId
}

/** Applies what the governor did with the edition, or its recall. */
export async function editionEnded(work: Work, id: string, {state, words}: Ended): Promise<void> {
  const seen = await findingById(work.db, (await editionById(work.db, id))?.findingId ?? '')
  if (!seen?.engagementId) throw notFound()
  const held = {
    engagement: await engagements.locked(work, seen.engagementId, null),
    finding: await findings.locked(work, seen.id, null),
    edition: await editions.locked(work, id, null),
  }
  if (state === 'approved') return putInForce(work, held, {way: 'governor'})
  if (state === 'rejected') return drop(work, held, words, null)
  const told = {unitId: seen.unitId, ...(words && {reason: words})}
  await editions.change(work, held.edition, {state: 'proposed'}, 'edition-came-back', told)
}

/** Makes it the finding's edition, which the agency sees from now on. */
async function putInForce(work: Work, held: Held, how: Partial<FindingEditionTable>): Promise<void> {
  const {finding, edition} = held
  const {changes} = contentOf(edition)
  const content = JSON.stringify({was: wordingOf(finding), changes})
  const issued = {...how, content, state: 'issued', endedOn: work.today} as const
  await editions.change(work, edition, issued, 'edition-issued', {unitId: finding.unitId})
  const step = {onDay: work.today, words: edition.reason, newDueOn: changes.dueOn ?? null}
  // what was reported or verified as put right was so for the earlier words
  const anew = {edition: edition.edition, doneAwaitsHeadOn: null, doneReportedOn: null, verifiedOn: null}
  if (edition.kind === 'withdrawal') {
    await keepFollowUp(work, finding, 'withdrawn', step, {...anew, state: 'withdrawn', extensionAskedOn: null})
    return
  }
  await keepFollowUp(work, finding, 'amended', step, {
    ...anew,
    ...changes,
    state: 'issued',
    answerDueOn: answerDue(held, work.today),
    ...(finding.respondedOn === null && {reissuedOn: work.today}),
    ...(changes.severity !== undefined && {seriousNotedOn: await notedOn(work, finding, changes.severity)}),
  })
  await returnWaitingAnswer(work, finding)
}

/** An amendment never shortens the agency's time. */
function answerDue({engagement, finding, edition}: Held, today: Day): Day {
  const before = finding.answerDueOn ?? engagement.responseDueOn ?? today
  const anew = addDays(today, edition.answerDays ?? 0)
  return anew > before ? anew : before
}

/** A finding that becomes serious is to be reported to the governor from today. */
async function notedOn(work: Work, finding: FindingTable, severity: string): Promise<Day | null> {
  if (finding.seriousReportedOn !== null) return finding.seriousNotedOn
  return isSerious(severity, await severitiesOn(work.db, work.today)) ? (finding.seriousNotedOn ?? work.today) : null
}

/** The head of an agency does not confirm an answer to words that no longer stand: its contact looks at it again. */
async function returnWaitingAnswer(work: Work, {id, unitId}: FindingTable): Promise<void> {
  const waiting = (await responsesOf(work.db, id)).find((row) => !isConfirmed(row))
  if (!waiting || waiting.returnedOn !== null) return
  const returnedWords = 'ข้อตรวจพบมีการแก้ไขเพิ่มเติม โปรดทบทวนคำชี้แจงตามฉบับใหม่ แล้วบันทึกอีกครั้ง'
  const returned = {returnedByName: 'หน่วยตรวจสอบภายใน', returnedOn: work.today, returnedWords}
  await answers.change(work, waiting, returned, 'response-returned', {unitId, reason: returnedWords})
}
