// Lists the field changes of an audit event, limited to those that the reader may see.
import {
  type Ability,
  cached,
  type EventTable,
  type NewEvent,
  type Payload,
  type Reader,
  type RecordKind,
  translator,
} from '#core'
import type {Lang} from '#thai'
import {selectReadableIds} from './readable-records.store.ts'
import {findTrailFieldLabel, formatAuditFieldValue, listReferencedIds, type RecordNameLookup} from './text.ts'
import {findReadableEventSubjects} from './trail-list.store.ts'

export type AuditFieldChange = {
  field: string
  label: string
  before: string | null
  after: string | null
  /** Set if the reader may know that the field changed, but not its values. */
  isWithheld?: true
}

type EventWithPayload = {event: Pick<EventTable, 'type' | 'subject' | 'subjectId' | 'unitId'>; payload: Payload | null}

/** Whether an event records a field's former value, and the new value differs from it. */
export const isFieldChanged = (payload: Payload | null, field: string): boolean =>
  Boolean(payload?.before) &&
  JSON.stringify(payload?.before?.[field] ?? null) !== JSON.stringify(payload?.after?.[field] ?? null)

/** All changed fields that have a label and that the reader may see, or may know to have changed. */
export function listVisibleChanges(
  {event, payload}: EventWithPayload,
  kind: RecordKind,
  ability: Ability,
  lang: Lang,
  names: RecordNameLookup,
): AuditFieldChange[] {
  const {before = {}, after = {}} = payload ?? {}
  const may = kind.fields?.(ability, event) ?? (() => true)
  const t = translator(lang)
  // List the fields in the order of `after`. It starts with unchanged fields that identify what was changed, and those
  // should be shown first.
  return [...new Set([...Object.keys(after), ...Object.keys(before)])].flatMap((field): AuditFieldChange[] => {
    // A reader could find a withheld passage of a document by trying values against its hash.
    if (field === 'contentHash') return []
    const label = findTrailFieldLabel(event.subject, field, t, kind)
    if (!may(field)) {
      const isNamed = label !== null && kind.namesWithheldField?.(event.type, field) && isFieldChanged(payload, field)
      return isNamed ? [{field, label, before: t('trail.withheld'), after: t('trail.withheld'), isWithheld: true}] : []
    }
    const was = formatAuditFieldValue(field, before[field], lang, names, kind)
    const is = formatAuditFieldValue(field, after[field], lang, names, kind)
    const isShown = label !== null && was !== undefined && is !== undefined && (was !== null || is !== null)
    return isShown ? [{field, label, before: was, after: is}] : []
  })
}

/**
 * Returns an event's reason only if the reader may see all of the event's changed fields, because the reason may
 * mention any of them.
 */
export function getVisibleReason(
  {event, payload}: EventWithPayload,
  kind: RecordKind,
  ability: Ability,
): string | null {
  const may = kind.fields?.(ability, event) ?? (() => true)
  const fields = [...Object.keys(payload?.before ?? {}), ...Object.keys(payload?.after ?? {})]
  if (kind.reasonField) fields.push(kind.reasonField)
  return payload?.reason && fields.every(may) ? payload.reason : null
}

/** Loads the names of records by id, with caching and without a permission check. */
export const loadRecordNames = cached(
  async (db, kind: RecordKind | undefined, ids: string[], lang: Lang) => (await kind?.names?.(db, ids, lang)) ?? [],
)

/**
 * Loads the names of the readable records that these payloads refer to. Uses one query to check access, and one per
 * record type for the names.
 */
export async function loadReferencedNames(
  db: Reader,
  kinds: Map<string, RecordKind>,
  ability: Ability,
  payloads: (Payload | null)[],
  lang: Lang,
): Promise<RecordNameLookup> {
  const bySubject = new Map<string, Set<string>>()
  for (const payload of payloads)
    for (const [subject, id] of [
      ...listReferencedIds(payload?.before ?? {}),
      ...listReferencedIds(payload?.after ?? {}),
    ])
      bySubject.set(subject, (bySubject.get(subject) ?? new Set()).add(id))
  const names = new Map<string, string>()
  const lookups = [...bySubject].flatMap(([subject, ids]) => {
    const kind = kinds.get(subject)
    const readable = kind?.names ? selectReadableIds(db, ability, kind) : null
    return readable ? [{subject, ids: [...ids], readable}] : []
  })
  const seen = await findReadableEventSubjects(db, lookups)
  for (const {subject} of lookups) {
    const ids = seen.filter((each) => each.subject === subject).map(({subjectId}) => subjectId)
    if (ids.length === 0) continue
    for (const [id, name] of await loadRecordNames(db, kinds.get(subject), ids, lang))
      names.set(`${subject} ${id}`, name)
  }
  return (subject, id) => names.get(`${subject} ${id}`) ?? null
}

/**
 * Lists the fields that an event changes, formatted in Thai. Checks no permission, so the caller must decide who sees
 * the result.
 */
export async function describeChangedFields(
  db: Reader,
  kinds: Map<string, RecordKind>,
  {subject, before, after = {}}: NewEvent,
): Promise<AuditFieldChange[]> {
  const names = new Map<string, string | undefined>()
  for (const [of, id] of [...listReferencedIds(before ?? {}), ...listReferencedIds(after)])
    names.set(id, (await kinds.get(of)?.names?.(db, [id], 'th'))?.get(id))
  const kind = kinds.get(subject)
  return Object.keys(before ?? after).flatMap((field) => {
    const label = findTrailFieldLabel(subject, field, translator('th'), kind)
    const text = (value: unknown) =>
      formatAuditFieldValue(field, value, 'th', (_, id) => names.get(id) ?? null, kind) ?? null
    const change = {before: text(before?.[field]), after: text(after[field])}
    return label && change.before !== change.after ? {field, label, ...change} : []
  })
}
