import {type Deps, hasRole, recordKinds} from '#core'
import {notFound} from '#lib'
import {serveList} from '#services/lists'
import {type Ctx, type Routes, show} from '#web'
import {getVisibleReason, listVisibleChanges, loadReferencedNames} from './changes.ts'
import {removeWithheldFileNames} from './file-names.store.ts'
import {selectReadableIds} from './readable-records.store.ts'
import {trailList} from './trail.list.ts'
import {eventPage} from './trail.page.ts'
import {loadEventRecordNames} from './trail.read.ts'
import {findEventRecordType, findReadableEvent} from './trail-list.store.ts'

/** `/trail`: events of the records that the reader may see, newest first; `/trail/<id>`: a single event. */
export function trailRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, trailList)
  router.get('/trail/:id', (ctx) => showEvent(ctx, deps))
}

async function showEvent(ctx: Ctx, deps: Deps): Promise<void> {
  const {lang, caller} = ctx.state
  const id = String(ctx.params.id)
  const kinds = recordKinds(deps)
  const subject = (await findEventRecordType(deps.db, id))?.subject ?? ''
  const kind = kinds.get(subject)
  const readable = selectReadableIds(deps.db, caller.ability, kind)
  const found = kind && readable && (await findReadableEvent(deps.db, caller, id, {subject, kind, readable}))
  if (!kind || !found) throw notFound()
  await removeWithheldFileNames(deps, caller.ability, kind, [found])
  const {event, payload} = found
  const mentioned = await loadReferencedNames(deps.db, kinds, caller.ability, [payload], lang)
  const changes = listVisibleChanges(found, kind, caller.ability, lang, mentioned)
  const reason = getVisibleReason(found, kind, caller.ability)
  const names = await loadEventRecordNames(deps, kinds, [event], lang)
  const own = event.accountId !== null && event.accountId === caller.actor.accountId
  const showsAddress = event.address !== null && (own || hasRole(caller.actor, 'administrator'))
  show(ctx, deps, 'history/event/show', eventPage({event, payload, reason, changes, kinds, names, showsAddress, lang}))
}
