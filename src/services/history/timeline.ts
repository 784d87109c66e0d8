// The history of one record for its own page.
import {
  type Ability,
  actorText,
  type Caller,
  type Deps,
  type RecordKind,
  recordKinds,
  type Translate,
  translator,
} from '#core'
import {cacheFor} from '#lib'
import type {Lang} from '#thai'
import {withQuery} from '#web'
import {type Change, changesOf, namesIn, reasonFor} from './changes.ts'
import {dropWithheldNames} from './file-names.store.ts'
import {readableOf} from './reach.store.ts'
import {eventText} from './text.ts'
import {eventsOfRecords, mostOfRecord} from './trail-list.store.ts'

type TimelineEvent = {
  what: string
  who: string
  actingFor: string | null
  at: string
  note: string | null
  tone: 'neutral' | 'info'
}

export type History = {events: TimelineEvent[]; all: string | null}

/** Converts a timeline to the `history` and `allHistory` properties of a record page's view model. */
export const historyModel = ({events, all}: History) => ({history: events, allHistory: all})

const shown = mostOfRecord - 1
const cachedEvents = cacheFor<Ability, ReturnType<typeof eventsOfRecords> | null>(200)

/** Returns the display tone of an event: `info` for viewing or copying a record, and `neutral` for changes. */
export const toneOf = (type: string) => (/\.(viewed|revealed|downloaded|exported)$/.test(type) ? 'info' : 'neutral')

/**
 * Loads a record's newest `limit` events for the `timeline` partial, translated and restricted to what the reader may
 * see. `all` links to any further events. Empty if the reader may not see the record.
 */
export async function timelineFor(
  deps: Pick<Deps, 'db' | 'modules'>,
  {ability}: Pick<Caller, 'ability'>,
  subject: string,
  subjectId: string,
  lang: Lang,
  most = shown,
): Promise<History> {
  const kind = recordKinds(deps).get(subject)
  const {routine = []} = kind ?? {}
  const eventsOf = cachedEvents(ability, subject, () => {
    const readable = readableOf(deps.db, ability, kind)
    return readable && eventsOfRecords(ability, subject, readable, routine)
  })
  if (!kind || !eventsOf) return {events: [], all: null}
  const found = await eventsOf(deps.db, subjectId)
  return {
    events: await inWords(deps, ability, kind, found.slice(0, most), lang),
    all:
      found.length > most || (routine.length > 0 && found.length > 0)
        ? withQuery('/trail', {subject, id: subjectId})
        : null,
  }
}

/** The event limit for a removed record. It is high, because the trail's lists do not show that record's events. */
const mostOfRemoved = 500

/**
 * Loads the timeline of a removed record. Access is checked on the record of type `readAs` that now has the same id.
 */
export async function timelineOfRemoved(
  deps: Pick<Deps, 'db' | 'modules'>,
  {ability}: Pick<Caller, 'ability'>,
  {subject, id, readAs}: {subject: string; id: string; readAs: string},
  lang: Lang,
): Promise<TimelineEvent[]> {
  const kind = recordKinds(deps).get(subject)
  const readable = readableOf(deps.db, ability, recordKinds(deps).get(readAs))
  if (!kind || !readable) return []
  const found = await eventsOfRecords(ability, subject, readable, [], mostOfRemoved)(deps.db, id)
  return inWords(deps, ability, kind, found, lang)
}

async function inWords(
  deps: Pick<Deps, 'db' | 'modules'>,
  ability: Ability,
  kind: RecordKind,
  found: Awaited<ReturnType<ReturnType<typeof eventsOfRecords>>>,
  lang: Lang,
): Promise<TimelineEvent[]> {
  await dropWithheldNames(deps, ability, kind, found)
  const payloads = found.map(({payload}) => payload)
  const names = await namesIn(deps.db, recordKinds(deps), ability, payloads, lang)
  const t = translator(lang)
  return found.map((each) => ({
    what: eventText(each.event.type, t),
    who: actorText(each.event.actor, each.event.accountId, t),
    actingFor: each.event.actingFor,
    at: each.payload?.storyAt ?? each.event.at,
    note: noteOf(changesOf(each, kind, ability, lang, names), reasonFor(each, kind, ability), t),
    tone: toneOf(each.event.type),
  }))
}

const longest = 4

/** Matches hash fields, which are shown in the trail but not in a record's timeline. */
const proof = /(hash|sha256)$/i

function noteOf(all: Change[], reason: string | null, t: Translate): string | null {
  const changes = all.filter(({field}) => !proof.test(field))
  const texts = changes
    .slice(0, longest)
    .map(
      ({label, before, after}) =>
        `${label}${t('layout.colon')}${before === null ? after : `${before} → ${after ?? t('trail.nothing')}`}`,
    )
  if (changes.length > longest) texts.push(t('trail.more', {count: changes.length - longest}))
  if (reason) texts.push(reason)
  return texts.join(' · ') || null
}
