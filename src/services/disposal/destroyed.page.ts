import type {Deps} from '#core'
import {timelineFor} from '#services/history'
import type {Day} from '#thai'
import {type Crumb, type Ctx, show} from '#web'

type Destroyed = {subject: string; id: string; title: string; above: Crumb[]; destroyedOn: Day}

/** In place of the page of a record that the reader may read and that was destroyed. */
export async function showDestroyed(ctx: Ctx, deps: Deps, {subject, above, ...record}: Destroyed): Promise<void> {
  const {events} = await timelineFor(deps, ctx.state.caller, subject, record.id, ctx.state.lang)
  show(ctx, deps, 'destroyed', {...record, crumbs: [...above, {label: record.title, href: null}], history: events})
}
