// Reads one page of the audit trail, with the names of its records and of the fields that changed.
import {
  type Ability,
  type Caller,
  type Deps,
  type EventTable,
  type Payload,
  type RecordKind,
  recordKinds,
  translator,
} from '#core'
import type {Lang} from '#thai'
import {isFieldChanged, listVisibleChanges, loadRecordNames, loadReferencedNames} from './changes.ts'
import {type TrailFilter, toEventFilter} from './filter.ts'
import {loadReadableRecordSets, type ReadableRecordSet} from './readable-records.store.ts'
import type {RecordNameLookup} from './text.ts'
import {eventRow} from './trail.page.ts'
import {
  findPageOfRecentEvents,
  findReadableEventSubjects,
  listReadableEvents,
  loadEventPayloads,
} from './trail-list.store.ts'

export type ListedEvent = ReturnType<typeof eventRow> & {fields: string[]}

type PageRequest = {filter: TrailFilter; before: string | null; limit: number}

export async function readTrailPage(deps: Deps, caller: Caller, lang: Lang, {filter, before, limit}: PageRequest) {
  const kinds = recordKinds(deps)
  const page = [toEventFilter(filter), before, limit + 1] as const
  // Skip the fast path (`findPageOfRecentEvents`) for users without a role. They can read only their own records, so
  // the newest events would rarely fill a page.
  const readsMuch = caller.actor.grants.length > 0 && filter.subject === null && filter.id === null
  const found =
    (readsMuch && (await findPageOfRecentEvents(deps.db, caller, kinds, ...page))) ||
    (await listReadableEvents(deps.db, caller, await loadFilteredRecordSets(deps, caller.ability, filter), ...page))
  const events = found.slice(0, limit)
  const names = await loadEventRecordNames(deps, kinds, events, lang)
  const payloads = await loadEventPayloads(deps.db, events)
  const changedFields = await loadChangedFieldLabels(deps, caller.ability, lang, events, payloads)
  const t = translator(lang)
  const rows: ListedEvent[] = events.map((event) => ({
    ...eventRow(event, kinds, names, t, payloads.get(event.id)?.storyAt),
    fields: changedFields.get(event.id) ?? [],
  }))
  const last = found.length > limit ? rows.at(-1) : undefined
  return {rows, next: last ? {before: last.id} : null}
}

/** Loads the labels of the fields that each event changed, as far as the event's own page would show them. */
async function loadChangedFieldLabels(
  deps: Deps,
  ability: Ability,
  lang: Lang,
  events: EventTable[],
  payloads: Map<string, Payload>,
) {
  const kinds = recordKinds(deps)
  const changing = events.flatMap((event) => {
    const payload = payloads.get(event.id)
    const kind = kinds.get(event.subject)
    return payload?.before && kind ? {event, payload, kind} : []
  })
  const mentioning = changing.map(({payload}) => payload)
  const names = await loadReferencedNames(deps.db, kinds, ability, mentioning, lang)
  return new Map(
    changing.map((each) => {
      const changes = listVisibleChanges(each, each.kind, ability, lang, names)
      const labels = changes.filter(({field}) => isFieldChanged(each.payload, field)).map(({label}) => label)
      return [each.event.id, [...new Set(labels)]]
    }),
  )
}

/**
 * Determines which records' audit events the user may read under this filter, as one set per record type. If the filter
 * names a single record, the result covers at most that record.
 */
async function loadFilteredRecordSets(
  deps: Deps,
  ability: Ability,
  {subject, id}: TrailFilter,
): Promise<ReadableRecordSet[]> {
  const reached = await loadReadableRecordSets(deps, ability, subject)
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
export async function loadEventRecordNames(
  deps: Deps,
  kinds: Map<string, RecordKind>,
  events: EventTable[],
  lang: Lang,
): Promise<RecordNameLookup> {
  const names = new Map<string, string>()
  for (const [subject, some] of Map.groupBy(events, (event) => event.subject)) {
    const ids = [...new Set(some.map((event) => event.subjectId))]
    for (const [id, name] of await loadRecordNames(deps.db, kinds.get(subject), ids, lang))
      names.set(`${subject} ${id}`, name)
  }
  return (subject, id) => names.get(`${subject} ${id}`) ?? null
}
