import {can, type Deps, type Subject} from '#core'
import {notFound, shortIdCode} from '#lib'
import {loadTimeline} from '#services/history'
import type {Day} from '#thai'
import {type Crumb, type Ctx, show} from '#web'
import {findDeletionMarker} from './deleted.store.ts'

/**
 * Renders the 'destroyed' page at the URL of a deleted record. The record's owner is no longer known, so only users who
 * may read all such records in the province see the page.
 * @throws Refusal not-found
 */
export async function showDeletedRecord(ctx: Ctx, deps: Deps, subject: Subject, above: Crumb): Promise<void> {
  const row = await findDeletionMarker(deps.db, subject, String(ctx.params.id))
  if (!row || !can(ctx.state.caller.ability, 'read', subject, {unitId: row.unitId})) throw notFound()
  const {id, destroyedOn} = row
  await showDestroyedRecord(ctx, deps, {
    subject,
    id,
    title: `${above.label} ${shortIdCode(id)}`,
    above: [above],
    destroyedOn,
  })
}

type Destroyed = {subject: string; id: string; title: string; above: Crumb[]; destroyedOn: Day}

/**
 * Renders the placeholder page of a destroyed record. The calling code must have checked that the user may read the
 * record.
 */
export async function showDestroyedRecord(ctx: Ctx, deps: Deps, {subject, above, ...record}: Destroyed): Promise<void> {
  const {events} = await loadTimeline(deps, ctx.state.caller, subject, record.id, ctx.state.lang)
  show(ctx, deps, 'destroyed', {...record, crumbs: [...above, {label: record.title, href: null}], history: events})
}
