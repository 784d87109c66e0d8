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

/** A history under the names that it has in the view model of a record's page. */
export const historyModel = ({events, all}: History) => ({history: events, allHistory: all})

const shown = mostOfRecord - 1
const cachedEvents = cacheFor<Ability, ReturnType<typeof eventsOfRecords> | null>(200)

/** Distinguishes looking at a record from changing it. */
export const toneOf = (type: string) => (/\.(viewed|revealed|downloaded|exported)$/.test(type) ? 'info' : 'neutral')

/**
 * The `most` newest events of a record for the partial `timeline`, in words and as far as the reader may see them.
 * `all` links to the rest, if there is more. Empty for a record that the reader may not see.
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

/** No list of the trail leads to the events of a removed record, so its page has room for many. */
const mostOfRemoved = 500

/** The events of a record that was removed, for those who may read the record of the kind `readAs` that has its id now. */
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

/** Fields that only prove something: shown in the trail, but not in a record's history. */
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
