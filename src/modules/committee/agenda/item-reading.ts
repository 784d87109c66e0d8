// Helpers shared by all pages of an agenda item.
import type {Deps} from '#core'
import {type Message, orNotFound} from '#lib'
import {type Ctx, formGroup, idParam, type Routes, redirectAfterChange} from '#web'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {loadLiveMeeting} from '../meeting/meeting-file.ts'
import {meetingCrumbs, requireEditableMeeting, requireVisibleMeeting} from '../meeting/meeting-reading.ts'
import type {AgendaItemTable} from '../tables.ts'
import {findVisibleAgendaItem} from './agenda-item.store.ts'
import {agendaItemPath} from './agenda-item.ts'

export type RequestedAgendaItem = {row: MeetingRow; item: AgendaItemTable}

export const agendaItemRoute = agendaItemPath({meetingId: ':id', id: ':item'})

async function withItem(ctx: Ctx, deps: Deps, row: MeetingRow): Promise<RequestedAgendaItem> {
  const item = orNotFound(await findVisibleAgendaItem(deps.db, ctx.state.caller.ability, row.id, idParam(ctx, 'item')))
  return {row, item}
}

/** Loads the meeting and agenda item in the URL, if the user may see them. */
export const loadRequestedAgendaItem = async (ctx: Ctx, deps: Deps) =>
  withItem(ctx, deps, await requireVisibleMeeting(ctx, deps))

/** Loads the meeting and agenda item in the URL, if the user may edit the meeting. */
export const loadEditableAgendaItem = async (ctx: Ctx, deps: Deps) =>
  withItem(ctx, deps, await requireEditableMeeting(ctx, deps))

/**
 * Loads the meeting and agenda item in the URL for editing, together with the meeting's current attendance, recusals
 * and resolutions.
 */
export async function loadItemWithLiveMeeting(ctx: Ctx, deps: Deps) {
  const {row, item} = await loadEditableAgendaItem(ctx, deps)
  return {row, item, sitting: await loadLiveMeeting(deps, row, ctx.state.caller)}
}

/** Builds the group of forms under an agenda item's path. A form's messages have the prefix `<messages>.<name>`. */
export const createAgendaItemFormGroup = (router: Routes, deps: Deps, messages: string) =>
  formGroup(router, deps, {
    messages,
    keyOf: (name) => `${messages}.${name}`,
    load: (ctx) => loadEditableAgendaItem(ctx, deps),
    above: ({row, item}, t) => [...meetingCrumbs(row, t), {label: item.title, href: agendaItemPath(item)}],
  })

export const useItemTitleAsPageSubtitle = ({item}: Pick<RequestedAgendaItem, 'item'>) => ({lead: item.title})

/**
 * Redirects to an agenda item after it was saved. A secretary who listed themselves among the people whom the item
 * concerns can no longer read the item, and is redirected to the meeting with an explanation.
 */
export async function redirectToSavedItem(
  ctx: Ctx,
  deps: Deps,
  item: Pick<AgendaItemTable, 'id' | 'meetingId'>,
  {flash, created, location}: {flash: Message; created?: true; location?: string},
): Promise<void> {
  const ability = await deps.abilityOf(ctx.state.caller.actor)
  if (await findVisibleAgendaItem(deps.db, ability, item.meetingId, item.id))
    await redirectAfterChange(ctx, location ?? agendaItemPath(item), flash, created)
  else
    await redirectAfterChange(ctx, location ?? meetingPath(item.meetingId), {key: 'agenda.said.concernsYou'}, created)
}
