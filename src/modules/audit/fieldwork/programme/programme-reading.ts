// What the pages of programmes, meetings and hours read of a request, and who may write there.

import {can, type Deps, type Translate} from '#core'
import {forbidden, orNotFound} from '#lib'
import {type Crumb, type Ctx, idParam, type PersonalReader, readerOf} from '#web'
import {type EngagementRow, visibleEngagement} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath, isOver} from '../engagement/engagement.ts'
import {type EngagementFile, readEngagementFile, teamOf} from '../engagement/read-engagement.ts'
import {programmePath} from './procedure.ts'

/** The engagement named by the address, if this reader may see it. */
export async function engagementOf(ctx: Ctx, deps: Deps): Promise<EngagementRow> {
  return orNotFound(await visibleEngagement(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

export type FileRead = {engagement: EngagementRow; file: EngagementFile}

export async function fileOf(ctx: Ctx, deps: Deps): Promise<FileRead> {
  const engagement = await engagementOf(ctx, deps)
  return {engagement, file: await readEngagementFile(deps.db, engagement, deps.clock.today())}
}

/**
 * Only the team of the day and the head of the unit, and only until the engagement is over. The same rule as
 * `requireTeam`.
 */
export function mayWork({engagement, small}: EngagementFile, {ability, actor, today}: PersonalReader): boolean {
  if (isOver(engagement) || !can(ability, 'work', 'Engagement', engagement)) return false
  if (can(ability, 'lead', 'Engagement', engagement)) return true
  return actor.officialId !== null && teamOf(small, today).some(({who}) => who === actor.officialId)
}

/** Forms are shown only to those who may submit them. @throws Refusal forbidden */
export function assertWorks({engagement, file}: FileRead, reader: PersonalReader): void {
  if (!can(reader.ability, 'work', 'Engagement', engagement)) throw forbidden()
  assertNotOver(engagement)
  if (!mayWork(file, reader)) throw forbidden('team.problem.notMember')
}

export function assertNotOver(engagement: EngagementRow): void {
  if (isOver(engagement)) throw forbidden('engagement.problem.over')
}

/** As `assertWorks`, but it lets a form reach an engagement that is over, whose action answers with a conflict. */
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
