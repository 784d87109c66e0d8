// Reads everything that the page and the print of one working paper need.
import {type Ability, type Actor, can, type Deps, type Reader} from '#core'
import {forbidden, type Message, notFound, orNotFound, pluckIds, Refusal} from '#lib'
import {type Ctx, idParam} from '#web'
import {isSheetConclusionOutdated, parseTickSheets} from '../../analytics/sampling/tick-sheet.ts'
import {
  type EngagementHeader,
  type EngagementRow,
  findVisibleEngagement,
  visibleEngagementHeader,
} from '../engagement/engagement.store.ts'
import {isTeamMember} from '../team/team.store.ts'
import {isBarredByImpairment} from '../team/unimpaired.ts'
import {listCrossReferences, listReferenceableRecords} from './cross-reference.store.ts'
import {loadWorkingPaperReviewParams} from './paper-review.ts'
import {
  listProcedureOptions,
  listReviewNotes,
  listWorkingPaperEvidence,
  listWorkingPaperSignOffs,
  visibleWorkingPaper,
  type WorkingPaperRow,
} from './working-paper.store.ts'
import {getWorkingPaperReadOnlyReason, missingWorkingPaperParts, workingPaperAuthorIds} from './working-paper.ts'

/** Loads the engagement named in the URL, and whether the user may currently edit its working papers. */
export const loadEngagementForWorkingPapers = (ctx: Ctx, deps: Deps) =>
  loadEngagementAccess(ctx, deps, findVisibleEngagement)

/**
 * Loads only the header columns of the engagement named in the URL, and whether the user may currently edit its working
 * papers.
 */
export const loadEngagementHeaderWithAccess = (ctx: Ctx, deps: Deps) =>
  loadEngagementAccess(ctx, deps, visibleEngagementHeader)

async function loadEngagementAccess<E extends EngagementHeader>(
  ctx: Ctx,
  deps: Deps,
  find: (db: Reader, ability: Ability, id: string) => Promise<E | undefined>,
): Promise<{engagement: E; writes: boolean}> {
  const {ability, actor} = ctx.state.caller
  const id = idParam(ctx)
  const engagement = await find(deps.db, ability, id)
  if (!engagement || !can(ability, 'read', 'WorkingPaper', {...engagement, engagementId: id})) throw notFound()
  const works = can(ability, 'work', 'Engagement', engagement)
  const ofTeam =
    can(ability, 'lead', 'Engagement', engagement) ||
    (works && (await isTeamMember(deps.db, id, actor.officialId, deps.clock.today())))
  return {engagement, writes: works && ofTeam && getWorkingPaperReadOnlyReason(engagement) === null}
}

export type WorkingPaperEditAccess = {engagement: EngagementRow; writes: boolean}

/**
 * Checks that the user may currently edit the engagement's working papers.
 * @throws Refusal forbidden, conflict, with the reason
 */
export function assertCanEditWorkingPapers({engagement, writes}: WorkingPaperEditAccess, ctx: Ctx): void {
  if (writes) return
  if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
  const why = getWorkingPaperReadOnlyReason(engagement)
  throw why ? new Refusal('conflict', why) : forbidden('team.problem.notMember')
}

/** Loads the engagement's working paper that is named in the URL. */
export async function loadWorkingPaper(ctx: Ctx, deps: Deps, engagementId: string): Promise<WorkingPaperRow> {
  return orNotFound(await visibleWorkingPaper(deps.db, ctx.state.caller.ability, engagementId, idParam(ctx, 'paperId')))
}

export async function loadWorkingPaperWithEngagement(ctx: Ctx, deps: Deps) {
  const file = await loadEngagementForWorkingPapers(ctx, deps)
  return {...file, paper: await loadWorkingPaper(ctx, deps, file.engagement.id)}
}

export type WorkingPaperDetails = Awaited<ReturnType<typeof loadWorkingPaperDetails>>

/**
 * Loads a working paper with its evidence, cross-references, review notes and signatures, in a constant number of
 * queries.
 */
export async function loadWorkingPaperDetails(ctx: Ctx, deps: Deps) {
  const {db, clock} = deps
  const {engagement, writes, paper} = await loadWorkingPaperWithEngagement(ctx, deps)
  const evidence = await listWorkingPaperEvidence(db, paper.id)
  const references = await listCrossReferences(db, engagement.id, [paper.id, ...pluckIds(evidence)])
  const ends = [...new Set(references.flatMap(({fromId, toId}) => [fromId, toId]))]
  const procedures = await listProcedureOptions(db, engagement.id)
  return {
    engagement,
    writes,
    paper,
    evidence,
    references,
    ends: new Map(
      (await listReferenceableRecords(db, ctx.state.caller.ability, engagement.id, ends)).map((end) => [end.id, end]),
    ),
    notes: await listReviewNotes(db, paper.id),
    signatures: await listWorkingPaperSignOffs(db, paper.id),
    asked: await loadWorkingPaperReviewParams(db, engagement, paper, clock.today()),
    procedure: procedures.find(({id}) => id === paper.procedureId) ?? null,
    unsigned: writes
      ? await findSigningObstacle(deps, ctx.state.caller.actor, {engagement, paper}, evidence.length > 0)
      : null,
  }
}

/**
 * Returns the reason why a user who may edit the working paper cannot sign it as preparer. Returns null if the user can
 * sign, or if the paper is already signed or still incomplete.
 */
async function findSigningObstacle(
  {db, clock}: Deps,
  {accountId, officialId}: Actor,
  {engagement, paper}: {engagement: EngagementRow; paper: WorkingPaperRow},
  hasEvidence: boolean,
): Promise<Message | null> {
  if (paper.state !== 'draft' || missingWorkingPaperParts(paper, hasEvidence).length > 0) return null
  if (parseTickSheets(paper).some(isSheetConclusionOutdated)) return {key: 'sampling.problem.concludeFirst'}
  if (!workingPaperAuthorIds(paper).includes(accountId ?? '')) return {key: 'paper.problem.notPreparer'}
  const barred = await isBarredByImpairment(db, engagement, officialId, clock.today())
  return barred ? {key: 'team.problem.impaired'} : null
}
