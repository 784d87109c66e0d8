// The history of one record for its own page.

import {
  type Ability,
  type Deps,
  formatTrailActor,
  type RecordKind,
  recordKinds,
  type Translate,
  translator,
} from '#core'
import {createObjectCache} from '#lib'
import type {Lang} from '#thai'
import {withQuery} from '#web'
import {type AuditFieldChange, getVisibleReason, listVisibleChanges, loadReferencedNames} from './changes.ts'
import type {TrailReader} from './drafts.store.ts'
import {removeWithheldFileNames} from './file-names.store.ts'
import {selectReadableIds} from './readable-records.store.ts'
import {describeEventType} from './text.ts'
import {createRecordEventsQuery, maxRecordEvents} from './trail-list.store.ts'

type TimelineEvent = {
  what: string
  who: string
  actingFor: string | null
  at: string
  note: string | null
  tone: 'neutral' | 'info'
}

export type RecordTimeline = {events: TimelineEvent[]; all: string | null}

/** Converts a timeline to the `history` and `allHistory` properties of a record page's view model. */
export const toHistoryViewModel = ({events, all}: RecordTimeline) => ({history: events, allHistory: all})

const defaultEventLimit = maxRecordEvents - 1
const cachedEvents = createObjectCache<Ability, ReturnType<typeof createRecordEventsQuery> | null>(200)

/** Returns the display tone of an event: `info` for viewing or copying a record, and `neutral` for changes. */
export const getEventTone = (type: string) =>
  /\.(viewed|revealed|downloaded|([a-z]+-)?exported)$/.test(type) ? 'info' : 'neutral'

/**
 * Loads a record's newest `limit` events for the `timeline` partial, translated and restricted to what the reader may
 * see. `all` links to any further events. Empty if the reader may not see the record.
 */
export async function loadTimeline(
  deps: Pick<Deps, 'db' | 'modules'>,
  {actor, ability}: TrailReader,
  subject: string,
  subjectId: string,
  lang: Lang,
  limit = defaultEventLimit,
): Promise<RecordTimeline> {
  const kind = recordKinds(deps).get(subject)
  const {routine = []} = kind ?? {}
  const eventsOf = cachedEvents(ability, subject, () => {
    const readable = selectReadableIds(deps.db, ability, kind)
    return kind && readable ? createRecordEventsQuery({actor, ability}, {subject, kind, readable}, routine) : null
  })
  if (!kind || !eventsOf) return {events: [], all: null}
  const found = await eventsOf(deps.db, subjectId)
  return {
    events: await formatTimelineEvents(deps, ability, kind, found.slice(0, limit), lang),
    all:
      found.length > limit || (routine.length > 0 && found.length > 0)
        ? withQuery('/trail', {subject, id: subjectId})
        : null,
  }
}

/**
 * The maximum number of events in a removed record's timeline. The limit is high, because the audit trail pages omit
 * removed records, so the remaining events could not be seen anywhere else.
 */
const maxRemovedRecordEvents = 500

/**
 * Loads the history of a removed record whose ID now belongs to a record of type `readAs`. The user needs permission to
 * read that replacement, because permissions cannot be checked on a record that is gone.
 */
export async function loadRemovedRecordTimeline(
  deps: Pick<Deps, 'db' | 'modules'>,
  {actor, ability}: TrailReader,
  {subject, id, readAs}: {subject: string; id: string; readAs: string},
  lang: Lang,
): Promise<TimelineEvent[]> {
  const kind = recordKinds(deps).get(subject)
  const readable = selectReadableIds(deps.db, ability, recordKinds(deps).get(readAs))
  if (!kind || !readable) return []
  const eventsOf = createRecordEventsQuery({actor, ability}, {subject, kind, readable}, [], maxRemovedRecordEvents)
  return formatTimelineEvents(deps, ability, kind, await eventsOf(deps.db, id), lang)
}

async function formatTimelineEvents(
  deps: Pick<Deps, 'db' | 'modules'>,
  ability: Ability,
  kind: RecordKind,
  found: Awaited<ReturnType<ReturnType<typeof createRecordEventsQuery>>>,
  lang: Lang,
): Promise<TimelineEvent[]> {
  await removeWithheldFileNames(deps, ability, kind, found)
  const payloads = found.map(({payload}) => payload)
  const names = await loadReferencedNames(deps.db, recordKinds(deps), ability, payloads, lang)
  const t = translator(lang)
  return found.map((each) => ({
    what: describeEventType(each.event.type, t),
    who: formatTrailActor(each.event.actor, each.event.accountId, t),
    actingFor: each.event.actingFor,
    at: each.payload?.storyAt ?? each.event.at,
    note: summariseChanges(
      listVisibleChanges(each, kind, ability, lang, names),
      getVisibleReason(each, kind, ability),
      t,
    ),
    tone: getEventTone(each.event.type),
  }))
}

const maxChangesInNote = 4

/** Matches hash fields, which are shown in the trail but not in a record's timeline. */
const hashFieldPattern = /(hash|sha256)$/i

function summariseChanges(all: AuditFieldChange[], reason: string | null, t: Translate): string | null {
  const changes = all.filter(({field}) => !hashFieldPattern.test(field))
  const texts = changes
    .slice(0, maxChangesInNote)
    .map(
      ({label, before, after, isWithheld}) =>
        `${label}${t('layout.colon')}${before === null || isWithheld ? after : `${before} → ${after ?? t('trail.nothing')}`}`,
    )
  if (changes.length > maxChangesInNote) texts.push(t('trail.more', {count: changes.length - maxChangesInNote}))
  if (reason) texts.push(reason)
  return texts.join(' · ') || null
}
