import {type Action, assertUnchanged, can, type More, type Work} from '#core'
import {conflict, invalidField, notFound, Refusal} from '#lib'
import {engagements} from '../engagement/engagement.store.ts'
import type {EngagementTable, WorkingPaperTable} from '../engagement/tables.ts'
import {requireTeam} from '../team/team.ts'
import {deleteReferencesTo} from './cross-reference.store.ts'
import {evidenceOf, notesOf, papers, procedureChoices, signaturesOf, unlessTaken} from './working-paper.store.ts'
import {handsOf, type PaperInput, referenceKey, whyNotWritten} from './working-paper.ts'

/**
 * The engagement, locked, if its papers can be written now.
 * @throws Refusal not-found, forbidden; conflict: too early, too late, or the engagement is over
 */
export async function writtenEngagement(
  work: Work,
  id: string,
  action: Action<'Engagement'>,
): Promise<EngagementTable> {
  const row = await engagements.held(work, id, action, null)
  const why = whyNotWritten(row)
  if (why) throw new Refusal('conflict', why)
  return row
}

export type PaperInHand = {engagement: EngagementTable; paper: WorkingPaperTable}

/** The paper, locked. `version` is the one the person saw, or null if the change replaces nothing he typed over. */
export async function paperInHand(
  work: Work,
  engagement: EngagementTable,
  paperId: string,
  version: number | null,
): Promise<WorkingPaperTable> {
  const paper = await papers.locked(work, paperId, null, {engagementId: engagement.id})
  if (!can(work.ability, 'read', 'WorkingPaper', paper)) throw notFound()
  if (version !== null) assertUnchanged(paper, version)
  return paper
}

/** The paper for somebody who writes in it: a member of the team, while papers can be written. */
export async function paperToWrite(
  work: Work,
  engagementId: string,
  paperId: string,
  version: number | null,
): Promise<PaperInHand> {
  const engagement = await writtenEngagement(work, engagementId, 'work')
  const paper = await paperInHand(work, engagement, paperId, version)
  work.require('work', 'WorkingPaper', paper)
  await requireTeam(work, engagement)
  return {engagement, paper}
}

/** Changes the text of a paper, which makes it a draft again, and keeps who changed it. An event has to tell of it. */
export async function writeInPaper(
  work: Work,
  paper: WorkingPaperTable,
  changes: Partial<WorkingPaperTable> = {},
): Promise<More> {
  const me = work.actor.accountId
  const hands = [...new Set([...handsOf(paper), ...(me === null ? [] : [me])])]
  const drafted = {state: 'draft', reviewerId: null, preparedOn: null, editedById: me} as const
  return unlessTaken(() => papers.update(work, paper, {...changes, ...drafted, hands: JSON.stringify(hands)}))
}

/** The procedure it belongs to, as the trail names it. @throws Refusal invalid at `procedureId` */
async function procedureNamed(work: Work, engagementId: string, procedureId: string | null) {
  if (procedureId === null) return {procedure: null}
  const found = (await procedureChoices(work.db, engagementId)).find(({id}) => id === procedureId)
  if (!found) throw invalidField('procedureId', 'form.choiceUnknown')
  return {procedure: found.subject}
}

/** Starts a paper. @throws Refusal invalid at `reference` or `procedureId` */
export async function openPaper(
  work: Work,
  engagementId: string,
  {version: _version, ...given}: PaperInput,
): Promise<string> {
  const engagement = await writtenEngagement(work, engagementId, 'work')
  await requireTeam(work, engagement)
  const after = await procedureNamed(work, engagementId, given.procedureId)
  const {accountId} = work.actor
  const row = {
    engagementId,
    unitId: engagement.unitId,
    ...given,
    referenceKey: referenceKey(given.reference),
    state: 'draft',
    preparerId: accountId,
    editedById: accountId,
    hands: JSON.stringify(accountId === null ? [] : [accountId]),
  } as const
  return unlessTaken(() => papers.add(work, 'work', row, 'opened', {after}))
}

/** @throws Refusal conflict: changed meanwhile; invalid at `reference` or `procedureId` */
export async function editPaper(
  work: Work,
  engagementId: string,
  paperId: string,
  {version, ...given}: PaperInput,
): Promise<void> {
  const {paper} = await paperToWrite(work, engagementId, paperId, version)
  const is = await procedureNamed(work, engagementId, given.procedureId)
  const was = await procedureNamed(work, engagementId, paper.procedureId)
  const said = await writeInPaper(work, paper, {...given, referenceKey: referenceKey(given.reference)})
  const moved = given.procedureId !== paper.procedureId
  papers.tell(work, paper, 'edited', moved ? {before: {...said.before, ...was}, after: {...said.after, ...is}} : said)
}

/**
 * Deletes a paper that was started by mistake.
 * @throws Refusal conflict: it was signed once, or something belongs to it
 */
export async function removePaper(work: Work, engagementId: string, paperId: string): Promise<void> {
  const {engagement, paper} = await paperToWrite(work, engagementId, paperId, null)
  if ((await signaturesOf(work.db, paperId)).length > 0) throw conflict('paper.problem.signedOnce')
  const held = [...(await evidenceOf(work.db, paperId)), ...(await notesOf(work.db, paperId))]
  if (held.length > 0) throw conflict('paper.problem.holdsSomething')
  await deleteReferencesTo(work.db, engagementId, paperId)
  await papers.remove(work, paper)
  // by this event its history is found when the engagement is destroyed
  engagements.tell(work, engagement, 'paper-removed')
}
