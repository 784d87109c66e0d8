import {type EventTable, formatTrailActor, type Payload, type RecordKind, type Translate, translator} from '#core'
import type {Lang} from '#thai'
import {fact, pageHead} from '#web'
import type {AuditFieldChange} from './changes.ts'
import {trailPath} from './filter.ts'
import {describeEventType, type RecordNameLookup} from './text.ts'
import {getEventTone} from './timeline.ts'

type Kinds = Map<string, RecordKind>

/** The record of an event: its kind, its name, and the path of its page. */
function describeEventRecord({subject, subjectId}: EventTable, kinds: Kinds, names: RecordNameLookup, t: Translate) {
  const kind = kinds.get(subject)
  return {
    subject,
    id: subjectId,
    kind: kind ? t(kind.label) : null,
    name: names(subject, subjectId),
    href: kind?.href?.(subjectId) ?? null,
    trail: trailPath([
      ['subject', subject],
      ['id', subjectId],
    ]),
  }
}

export const eventRow = (event: EventTable, kinds: Kinds, names: RecordNameLookup, t: Translate, storyAt?: string) => ({
  id: event.id,
  href: `/trail/${event.id}`,
  at: storyAt ?? event.at,
  what: describeEventType(event.type, t),
  tone: getEventTone(event.type),
  who: formatTrailActor(event.actor, event.accountId, t),
  whoHref: event.accountId ? trailPath([['account', event.accountId]]) : null,
  actingFor: event.actingFor,
  record: describeEventRecord(event, kinds, names, t),
})

type EventPageData = {
  event: EventTable
  payload: Payload | null
  /** The event's reason. Null if there is none, or if the reader may not see all of the event's changes. */
  reason: string | null
  changes: AuditFieldChange[]
  kinds: Kinds
  names: RecordNameLookup
  /** The event's IP address is shown only to its actor and to the administrator. */
  showsAddress: boolean
  lang: Lang
}

export function eventPage({event, payload, reason, changes, kinds, names, showsAddress, lang}: EventPageData) {
  const t = translator(lang)
  const row = eventRow(event, kinds, names, t, payload?.storyAt)
  const {record} = row
  return {
    ...pageHead(row.what, {label: t('trail.title'), href: '/trail'}),
    ...row,
    facts: [
      fact(t('trail.who'), row.who, {
        href: row.whoHref,
        note: row.actingFor && t('layout.actingFor', {name: row.actingFor}),
      }),
      ...(record.kind ? [fact(record.kind, record.name ?? t('trail.openRecord'), {href: record.href})] : []),
      ...(reason ? [fact(t('trail.reason'), reason)] : []),
      ...(showsAddress ? [fact(t('trail.address'), event.address)] : []),
    ],
    reason,
    changes,
    disposed: event.payloadHash !== null && payload === null,
  }
}
