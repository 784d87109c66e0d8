// Request loaders and permission checks shared by the routes for work programmes, meetings and hours.

import {can, type Deps, type Translate} from '#core'
import {forbidden, orNotFound} from '#lib'
import {type Crumb, type Ctx, getPageViewerContext, idParam, type PageViewerContextWithActor} from '#web'
import {type EngagementRow, findVisibleEngagement} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import {
  type EngagementWithRelatedRecords,
  listTeamOnDate,
  readEngagementWithRelatedRecords,
} from '../engagement/read-engagement.ts'
import {programmePath} from './procedure.ts'

/** Loads the engagement named in the URL. Throws not-found if the user may not see it. */
export async function loadRequestedEngagement(ctx: Ctx, deps: Deps): Promise<EngagementRow> {
  return orNotFound(await findVisibleEngagement(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

export type EngagementWithDetails = {engagement: EngagementRow; file: EngagementWithRelatedRecords}

export async function loadEngagementWithDetails(ctx: Ctx, deps: Deps): Promise<EngagementWithDetails> {
  const engagement = await loadRequestedEngagement(ctx, deps)
  return {engagement, file: await readEngagementWithRelatedRecords(deps.db, engagement, deps.clock.today())}
}

/**
 * Whether the user may work on the engagement: only current team members and the chief audit executive may, until it is
 * closed or cancelled. Matches the team check that the actions make.
 */
export function canWorkOnEngagement(
  {engagement, small}: EngagementWithRelatedRecords,
  {ability, actor, today}: PageViewerContextWithActor,
): boolean {
  if (isEngagementClosedOrCancelled(engagement) || !can(ability, 'work', 'Engagement', engagement)) return false
  if (can(ability, 'lead', 'Engagement', engagement)) return true
  return actor.officialId !== null && listTeamOnDate(small, today).some(({who}) => who === actor.officialId)
}

/**
 * Checks that the user may work on the engagement, so that a form is shown only to users who can submit it.
 * @throws Refusal forbidden
 */
export function assertCanWorkOnEngagement(
  {engagement, file}: EngagementWithDetails,
  reader: PageViewerContextWithActor,
): void {
  if (!can(reader.ability, 'work', 'Engagement', engagement)) throw forbidden()
  assertEngagementOpen(engagement)
  if (!canWorkOnEngagement(file, reader)) throw forbidden('team.problem.notMember')
}

export function assertEngagementOpen(engagement: EngagementRow): void {
  if (isEngagementClosedOrCancelled(engagement)) throw forbidden('engagement.problem.over')
}

/**
 * Checks that the user may work on the engagement. Unlike `assertCanWorkOnEngagement`, it does not reject a closed or
 * cancelled engagement. The form's action rejects that later, with a conflict error instead of 'forbidden'.
 */
export function assertOnTeam(ctx: Ctx, deps: Deps, read: EngagementWithDetails): EngagementWithDetails {
  const reader = getPageViewerContext(ctx, deps)
  if (!can(reader.ability, 'work', 'Engagement', read.engagement)) throw forbidden()
  if (!isEngagementClosedOrCancelled(read.engagement)) assertCanWorkOnEngagement(read, reader)
  return read
}

export const teamMemberOptions = (members: ReturnType<typeof listTeamOnDate>) =>
  members.map(({who, whoName}) => ({value: who ?? '', label: whoName ?? ''}))

export const programmeEngagementCrumbs = ({id, title}: Pick<EngagementRow, 'id' | 'title'>, t: Translate): Crumb[] => [
  {label: t('programme.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
]

export const programmeCrumbs = (engagement: EngagementRow, t: Translate): Crumb[] => [
  ...programmeEngagementCrumbs(engagement, t),
  {label: t('programme.title'), href: programmePath(engagement.id)},
]
