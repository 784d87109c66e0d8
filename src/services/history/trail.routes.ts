import {canSome, type Deps, type EventTable, hasRole, type Payload, type RecordKind, recordKinds} from '#core'
import {notFound} from '#lib'
import {listRoutes, refuseFiltersOnPage} from '#services/lists'
import {type Ctx, type Routes, show} from '#web'
import {getVisibleReason, isFieldChanged, listVisibleChanges, loadRecordNames, loadReferencedNames} from './changes.ts'
import {removeWithheldFileNames} from './file-names.store.ts'
import {parseBeforeCursor, parseTrailFilter, type TrailFilter, toEventFilter} from './filter.ts'
import {loadReadableRecordSets, type ReadableRecordSet, selectReadableIds} from './readable-records.store.ts'
import type {RecordNameLookup} from './text.ts'
import {buildTrailFilters, eventPage, trailPage} from './trail.page.ts'
import {
  findEventRecordType,
  findPageOfRecentEvents,
  findReadableEvent,
  findReadableEventSubjects,
  listReadableEvents,
  loadEventPayloads,
} from './trail-list.store.ts'

const pageSize = 50

/** `/trail`: events of the records that the reader may see, newest first; `/trail/<id>`: a single event. */
export function trailRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: '/trail',
    view: 'history/event/index',
    page: (ctx) => loadEvents(ctx, deps),
    filters: (ctx) =>
      buildTrailFilters(
        parseTrailFilter(ctx.query).filter,
        recordKinds(deps),
        readableSubjects(ctx, deps),
        ctx.state.lang,
      ),
  })
  router.get('/trail/:id', (ctx) => showEvent(ctx, deps))
}

const readableSubjects = ({state}: Ctx, deps: Deps) =>
  [...recordKinds(deps)].filter(([, kind]) => kind.readable(deps.db, state.caller.ability)).map(([subject]) => subject)

async function loadEvents(ctx: Ctx, deps: Deps) {
  const {lang, caller} = ctx.state
  const {filter, problems, mistyped} = parseTrailFilter(ctx.query)
  refuseFiltersOnPage(ctx, problems)
  const before = parseBeforeCursor(ctx.query.before)
  const kinds = recordKinds(deps)
  const page = [toEventFilter(filter), before, pageSize + 1] as const
  // Skip the fast path (`findPageOfRecentEvents`) for users without a role. They can read only their own records, so
  // the newest events would rarely fill a page.
  const readsMuch = caller.actor.grants.length > 0 && filter.subject === null && filter.id === null
  const found =
    (readsMuch && (await findPageOfRecentEvents(deps.db, caller, kinds, ...page))) ||
    (await listReadableEvents(deps.db, caller, await loadFilteredRecordSets(deps, ctx, filter), ...page))
  const events = problems.length > 0 ? [] : found.slice(0, pageSize)
  const names = await loadEventRecordNames(deps, kinds, events, ctx)
  const payloads = await loadEventPayloads(deps.db, events)
  const subjects = problems.length > 0 ? readableSubjects(ctx, deps) : null
  const {accountId} = caller.actor
  const onFrom = found.length > pageSize ? (events.at(-1)?.id ?? null) : null
  return {
    model: {
      ...trailPage({
        events,
        payloads,
        changedFields: await loadChangedFieldLabels(deps, ctx, events, payloads),
        onFrom,
        before,
        filter,
        problems,
        mistyped,
        kinds,
        subjects,
        names,
        accountId,
        lang,
      }),
      seals: canSome(caller.ability, 'read', 'Seal') ? '/seals' : null,
    },
  }
}

/** Loads the labels of the fields that each event changed, as far as the event's own page would show them. */
async function loadChangedFieldLabels(deps: Deps, {state}: Ctx, events: EventTable[], payloads: Map<string, Payload>) {
  const kinds = recordKinds(deps)
  const {ability} = state.caller
  const changing = events.flatMap((event) => {
    const payload = payloads.get(event.id)
    const kind = kinds.get(event.subject)
    return payload?.before && kind ? {event, payload, kind} : []
  })
  const mentioning = changing.map(({payload}) => payload)
  const names = await loadReferencedNames(deps.db, kinds, ability, mentioning, state.lang)
  return new Map(
    changing.map((each) => {
      const changes = listVisibleChanges(each, each.kind, ability, state.lang, names)
      const labels = changes.filter(({field}) => isFieldChanged(each.payload, field)).map(({label}) => label)
      return [each.event.id, [...new Set(labels)]]
    }),
  )
}

/**
 * Determines which records' audit events the user may read under this filter, as one set per record type. If the filter
 * names a single record, the result covers at most that record.
 */
async function loadFilteredRecordSets(deps: Deps, ctx: Ctx, {subject, id}: TrailFilter): Promise<ReadableRecordSet[]> {
  const reached = await loadReadableRecordSets(deps, ctx.state.caller.ability, subject)
  const [only] = reached
  if (id === null || subject === null || !only) return id === null ? reached : []
  return [
    {
      ...only,
      few: (await findReadableEventSubjects(deps.db, [{subject, ids: [id], readable: only.readable}])).map(
        (each) => each.subjectId,
      ),
    },
  ]
}

/**
 * Loads the names of the events' records, with one query per record type. The events must already be limited to
 * readable records.
 */
async function loadEventRecordNames(
  deps: Deps,
  kinds: Map<string, RecordKind>,
  events: EventTable[],
  ctx: Ctx,
): Promise<RecordNameLookup> {
  const names = new Map<string, string>()
  for (const [subject, some] of Map.groupBy(events, (event) => event.subject)) {
    const ids = [...new Set(some.map((event) => event.subjectId))]
    for (const [id, name] of await loadRecordNames(deps.db, kinds.get(subject), ids, ctx.state.lang))
      names.set(`${subject} ${id}`, name)
  }
  return (subject, id) => names.get(`${subject} ${id}`) ?? null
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
  const names = await loadEventRecordNames(deps, kinds, [event], ctx)
  const own = event.accountId !== null && event.accountId === caller.actor.accountId
  const showsAddress = event.address !== null && (own || hasRole(caller.actor, 'administrator'))
  show(ctx, deps, 'history/event/show', eventPage({event, payload, reason, changes, kinds, names, showsAddress, lang}))
}
