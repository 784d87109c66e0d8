// Request loaders and permission checks shared by the routes for work programmes, meetings and hours.

import {can, type Deps, type Translate} from '#core'
import {forbidden, orNotFound} from '#lib'
import {type Crumb, type Ctx, idParam, type PersonalReader, readerOf} from '#web'
import {type EngagementRow, visibleEngagement} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath, isOver} from '../engagement/engagement.ts'
import {type EngagementFile, readEngagementFile, teamOf} from '../engagement/read-engagement.ts'
import {programmePath} from './procedure.ts'

/** Loads the engagement named in the URL. Throws not-found if the user may not see it. */
export async function engagementOf(ctx: Ctx, deps: Deps): Promise<EngagementRow> {
  return orNotFound(await visibleEngagement(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

export type FileRead = {engagement: EngagementRow; file: EngagementFile}

export async function fileOf(ctx: Ctx, deps: Deps): Promise<FileRead> {
  const engagement = await engagementOf(ctx, deps)
  return {engagement, file: await readEngagementFile(deps.db, engagement, deps.clock.today())}
}

/**
 * Whether the user may work on the engagement: only current team members and the chief audit executive may, until it is
 * closed or cancelled. Matches the team check that the actions make.
 */
export function mayWork({engagement, small}: EngagementFile, {ability, actor, today}: PersonalReader): boolean {
  if (isOver(engagement) || !can(ability, 'work', 'Engagement', engagement)) return false
  if (can(ability, 'lead', 'Engagement', engagement)) return true
  return actor.officialId !== null && teamOf(small, today).some(({who}) => who === actor.officialId)
}

/**
 * Checks that the user may work on the engagement, so that a form is shown only to users who can submit it.
 * @throws Refusal forbidden
 */
export function assertWorks({engagement, file}: FileRead, reader: PersonalReader): void {
  if (!can(reader.ability, 'work', 'Engagement', engagement)) throw forbidden()
  assertNotOver(engagement)
  if (!mayWork(file, reader)) throw forbidden('team.problem.notMember')
}

export function assertNotOver(engagement: EngagementRow): void {
  if (isOver(engagement)) throw forbidden('engagement.problem.over')
}

/**
 * Like `assertCanWorkOnEngagement`, but accepts a closed or cancelled engagement, so that the form's action can respond
 * with a conflict.
 */
export function assertOnTeam(ctx: Ctx, deps: Deps, read: FileRead): FileRead {
  const reader = readerOf(ctx, deps)
  if (!can(reader.ability, 'work', 'Engagement', read.engagement)) throw forbidden()
  if (!isOver(read.engagement)) assertWorks(read, reader)
  return read
}

export const memberOptions = (members: ReturnType<typeof teamOf>) =>
  members.map(({who, whoName}) => ({value: who ?? '', label: whoName ?? ''}))

export const above = ({id, title}: Pick<EngagementRow, 'id' | 'title'>, t: Translate): Crumb[] => [
  {label: t('programme.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
]

export const programmeCrumbs = (engagement: EngagementRow, t: Translate): Crumb[] => [
  ...above(engagement, t),
  {label: t('programme.title'), href: programmePath(engagement.id)},
]
