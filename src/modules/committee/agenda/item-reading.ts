// Helpers shared by all pages of an agenda item.
import type {Deps} from '#core'
import {type Message, orNotFound} from '#lib'
import {type Ctx, done, formGroup, idParam, type Routes} from '#web'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, meetingCrumbs, meetingOf} from '../meeting/meeting-reading.ts'
import type {AgendaItemTable} from '../tables.ts'
import {visibleItem} from './agenda-item.store.ts'
import {itemPath} from './agenda-item.ts'

export type MeetingItem = {row: MeetingRow; item: AgendaItemTable}

export const itemRoute = itemPath({meetingId: ':id', id: ':item'})

async function withItem(ctx: Ctx, deps: Deps, row: MeetingRow): Promise<MeetingItem> {
  const item = orNotFound(await visibleItem(deps.db, ctx.state.caller.ability, row.id, idParam(ctx, 'item')))
  return {row, item}
}

/** Loads the meeting and agenda item in the URL, if the user may see them. */
export const itemOf = async (ctx: Ctx, deps: Deps) => withItem(ctx, deps, await meetingOf(ctx, deps))

/** Loads the meeting and agenda item in the URL, if the user may edit the meeting. */
export const editableItemOf = async (ctx: Ctx, deps: Deps) => withItem(ctx, deps, await editableMeetingOf(ctx, deps))

/** Loads the meeting and agenda item in the URL for editing, with the state of the sitting. */
export async function itemInRoom(ctx: Ctx, deps: Deps) {
  const {row, item} = await editableItemOf(ctx, deps)
  return {row, item, sitting: await readSitting(deps, row, ctx.state.caller)}
}

/** Builds the group of forms under an agenda item's path. A form's messages have the prefix `<messages>.<name>`. */
export const itemForms = (router: Routes, deps: Deps, messages: string) =>
  formGroup(router, deps, {
    messages,
    keyOf: (name) => `${messages}.${name}`,
    load: (ctx) => editableItemOf(ctx, deps),
    above: ({row, item}, t) => [...meetingCrumbs(row, t), {label: item.title, href: itemPath(item)}],
  })

export const titleAsLead = ({item}: Pick<MeetingItem, 'item'>) => ({lead: item.title})

/**
 * Redirects to a saved agenda item. A secretary who entered their own name as a party has just lost access to it, and
 * is redirected to the meeting with an explanation.
 */
export async function leadToSavedItem(
  ctx: Ctx,
  deps: Deps,
  item: Pick<AgendaItemTable, 'id' | 'meetingId'>,
  {flash, created, location}: {flash: Message; created?: true; location?: string},
): Promise<void> {
  const ability = await deps.abilityOf(ctx.state.caller.actor)
  if (await visibleItem(deps.db, ability, item.meetingId, item.id))
    await done(ctx, location ?? itemPath(item), flash, created)
  else await done(ctx, location ?? meetingPath(item.meetingId), {key: 'agenda.said.concernsYou'}, created)
}
