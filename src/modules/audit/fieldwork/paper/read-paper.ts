// Reads everything that the page and the print of one working paper need.
import {type Ability, type Actor, can, type Deps, type Reader} from '#core'
import {forbidden, idsOf, type Message, notFound, orNotFound, Refusal} from '#lib'
import {type Ctx, idParam} from '#web'
import {isOutdated, sheetsIn} from '../../analytics/sampling/tick-sheet.ts'
import {
  type EngagementHead,
  type EngagementRow,
  visibleEngagement,
  visibleEngagementHead,
} from '../engagement/engagement.store.ts'
import {isMember} from '../team/team.store.ts'
import {isBarred} from '../team/unimpaired.ts'
import {referenceEnds, referencesAt} from './cross-reference.store.ts'
import {requestedPaperReview} from './paper-review.ts'
import {
  evidenceOf,
  notesOf,
  procedureChoices,
  signaturesOf,
  visiblePaper,
  type WorkingPaperRow,
} from './working-paper.store.ts'
import {handsOf, missingParts, whyNotWritten} from './working-paper.ts'

/** Loads the engagement named in the URL, and whether the user may currently edit its working papers. */
export const paperFileOf = (ctx: Ctx, deps: Deps) => fileOf(ctx, deps, visibleEngagement)

/**
 * Loads only the header columns of the engagement named in the URL, and whether the user may currently edit its working
 * papers.
 */
export const paperFileHeadOf = (ctx: Ctx, deps: Deps) => fileOf(ctx, deps, visibleEngagementHead)

async function fileOf<E extends EngagementHead>(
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
    (works && (await isMember(deps.db, id, actor.officialId, deps.clock.today())))
  return {engagement, writes: works && ofTeam && whyNotWritten(engagement) === null}
}

export type PaperFile = {engagement: EngagementRow; writes: boolean}

/**
 * Checks that the user may currently edit the engagement's working papers.
 * @throws Refusal forbidden, conflict, with the reason
 */
export function requireWrites({engagement, writes}: PaperFile, ctx: Ctx): void {
  if (writes) return
  if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
  const why = whyNotWritten(engagement)
  throw why ? new Refusal('conflict', why) : forbidden('team.problem.notMember')
}

/** Loads the engagement's working paper that is named in the URL. */
export async function paperOf(ctx: Ctx, deps: Deps, engagementId: string): Promise<WorkingPaperRow> {
  return orNotFound(await visiblePaper(deps.db, ctx.state.caller.ability, engagementId, idParam(ctx, 'paperId')))
}

export async function paperInFile(ctx: Ctx, deps: Deps) {
  const file = await paperFileOf(ctx, deps)
  return {...file, paper: await paperOf(ctx, deps, file.engagement.id)}
}

export type PaperRead = Awaited<ReturnType<typeof readPaper>>

/**
 * Loads a working paper with its evidence, cross-references, review notes and signatures, in a constant number of
 * queries.
 */
export async function readPaper(ctx: Ctx, deps: Deps) {
  const {db, clock} = deps
  const {engagement, writes, paper} = await paperInFile(ctx, deps)
  const evidence = await evidenceOf(db, paper.id)
  const references = await referencesAt(db, engagement.id, [paper.id, ...idsOf(evidence)])
  const ends = [...new Set(references.flatMap(({fromId, toId}) => [fromId, toId]))]
  const procedures = await procedureChoices(db, engagement.id)
  return {
    engagement,
    writes,
    paper,
    evidence,
    references,
    ends: new Map((await referenceEnds(db, ctx.state.caller.ability, engagement.id, ends)).map((end) => [end.id, end])),
    notes: await notesOf(db, paper.id),
    signatures: await signaturesOf(db, paper.id),
    asked: await requestedPaperReview(db, engagement, paper, clock.today()),
    procedure: procedures.find(({id}) => id === paper.procedureId) ?? null,
    unsigned: writes ? await whyNotSigned(deps, ctx.state.caller.actor, {engagement, paper}) : null,
  }
}

/**
 * Returns the reason why a user who may edit the working paper cannot sign it as preparer. Returns null if the user can
 * sign, or if the paper is already signed or still incomplete.
 */
async function whyNotSigned(
  {db, clock}: Deps,
  {accountId, officialId}: Actor,
  {engagement, paper}: {engagement: EngagementRow; paper: WorkingPaperRow},
): Promise<Message | null> {
  if (paper.state !== 'draft' || missingParts(paper).length > 0) return null
  if (sheetsIn(paper).some(isOutdated)) return {key: 'sampling.problem.concludeFirst'}
  if (!handsOf(paper).includes(accountId ?? '')) return {key: 'paper.problem.notPreparer'}
  const barred = await isBarred(db, engagement, officialId, clock.today())
  return barred ? {key: 'team.problem.impaired'} : null
}
