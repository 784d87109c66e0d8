// Formats the audit events of accounts and role grants as a timeline, newest first.
import {loadRecordEvents, type Reader, translator} from '#core'
import {describeEventType} from '#services/history'
import type {Lang} from '#thai'

const maxEventsShown = 50

const tones: Record<string, string> = {
  closed: 'attention',
  revoked: 'attention',
  refused: 'attention',
  'link-refused': 'attention',
}

/** Loads the latest audit events of several records and merges them into one timeline, newest first. */
export async function loadAccountTimeline(db: Reader, records: [subject: string, id: string][], lang: Lang) {
  const t = translator(lang)
  const lists = []
  for (const [subject, id] of records) lists.push(await loadRecordEvents(db, subject, id))
  return lists
    .flat()
    .sort((a, b) => (a.id < b.id ? 1 : -1))
    .slice(0, maxEventsShown)
    .map((event) => {
      const verb = event.type.split('.').at(-1) ?? ''
      const {after, before, reason} = event.payload ?? {}
      return {
        what: describeEventType(event.type, t),
        who: event.actor,
        actingFor: event.actingFor,
        at: event.at,
        note: formatEventNote({before, after, reason}, t),
        tone: tones[verb] ?? 'neutral',
      }
    })
}

type HistoryEntry = {
  before?: Record<string, unknown> | undefined
  after?: Record<string, unknown> | undefined
  reason?: string | undefined
}

function formatEventNote({before, after, reason}: HistoryEntry, t: (key: string) => string): string | null {
  const parts = [
    typeof after?.role === 'string' ? t(`role.${after.role}`) : null,
    typeof after?.unit === 'string' ? after.unit : null,
    typeof before?.name === 'string' && typeof after?.name === 'string' ? `${before.name} → ${after.name}` : null,
    typeof after?.waived === 'string' ? t(`identity.waived.${after.waived}`) : null,
    reason ?? null,
  ]
  return parts.filter(Boolean).join(' · ') || null
}
