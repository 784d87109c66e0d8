import {type EventTable, formatTrailActor, type Payload, type RecordKind, type Translate, translator} from '#core'
import {createObjectCache, type Problem} from '#lib'
import {formatDay, type Lang} from '#thai'
import {buildPager, fact, filtersForm, type ListFilterField, pageHead, withQuery} from '#web'
import type {AuditFieldChange} from './changes.ts'
import {type TrailFilter, type TrailFilterName, trailFilterParameters, trailPath} from './filter.ts'
import {describeEventType, listFilterableEventTypes, type RecordNameLookup} from './text.ts'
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

const eventRow = (event: EventTable, kinds: Kinds, names: RecordNameLookup, t: Translate, storyAt?: string) => ({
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

export type AuditTrailListData = {
  events: EventTable[]
  payloads: Map<string, Payload>
  /** The labels of the fields that each event changed, by the event's ID. */
  changedFields: Map<string, string[]>
  /** The cursor for the next page, which lists events with smaller ids. */
  onFrom: string | null
  before: string | null
  filter: TrailFilter
  problems: Problem[]
  mistyped: Record<string, string>
  kinds: Kinds
  /** The record types that the reader may see, for the filter. If null, the filter form is fetched only when opened. */
  subjects: string[] | null
  names: RecordNameLookup
  accountId: string | null
  lang: Lang
}

export function trailPage(list: AuditTrailListData) {
  const {events, payloads, changedFields, onFrom, before, filter, kinds, names, lang} = list
  const t = translator(lang)
  const items = events.map((event) => ({
    ...eventRow(event, kinds, names, t, payloads.get(event.id)?.storyAt),
    fields: summariseLabels(changedFields.get(event.id) ?? [], t),
  }))
  const fields = trailFilterParameters(filter)
  const next = onFrom === null ? null : trailPath([...fields, ['before', onFrom]])
  const chips = buildFilterChips(list, t)
  return {
    ...pageHead(t('trail.title')),
    lead: t(filter.id === null ? 'trail.lead' : 'trail.leadRecord'),
    mine: list.accountId && filter.account === null ? trailPath([...fields, ['account', list.accountId]]) : null,
    filters: buildFiltersModel(list, t),
    chips,
    clear: '/trail',
    problems: list.problems.map(({message}) => t(message.key, message.values)),
    items,
    next,
    total: null,
    pager: buildPager(before === null ? null : trailPath(fields), next),
    empty: buildEmptyState(fields.length > 0, t),
  }
}

const maxLabelsInRow = 4

function summariseLabels(labels: string[], t: Translate): string {
  const count = labels.length - maxLabelsInRow
  return [...labels.slice(0, maxLabelsInRow), ...(count > 0 ? [t('trail.more', {count})] : [])].join(' · ')
}

const buildEmptyState = (narrowed: boolean, t: Translate) => ({
  why: t(narrowed ? 'trail.noneFound' : 'trail.none'),
  todo: t(narrowed ? 'trail.searchOtherwise' : 'trail.noneWhy'),
  action: narrowed ? {label: t('list.clear'), href: '/trail'} : null,
})

function buildFilterChips({filter, kinds, events, names, accountId, lang}: AuditTrailListData, t: Translate) {
  const labels: Record<TrailFilterName, (value: string) => string | null> = {
    subject: (subject) => (filter.id === null ? t(kinds.get(subject)?.label ?? 'trail.otherKind') : null),
    id: (id) => names(filter.subject ?? '', id) ?? t('trail.oneRecord'),
    type: (type) => describeEventType(type, t),
    account: (account) => (account === accountId ? t('trail.mine') : (events[0]?.actor ?? t('trail.oneAccount'))),
    who: (name) => `${t('trail.who')}${t('layout.colon')}${name}`,
    from: (day) => t('trail.from', {day: formatDay(day, lang, 'short')}),
    to: (day) => t('trail.to', {day: formatDay(day, lang, 'short')}),
  }
  return trailFilterParameters(filter).flatMap(([name, value]) => {
    const label = labels[name](value)
    const without: TrailFilterName[] = name === 'id' ? ['id', 'subject'] : [name]
    return label === null ? [] : [{label, href: trailPath(trailFilterParameters(filter, ...without))}]
  })
}

type Option = {value: string; label: string}

const buildSortedOptions = (values: string[], textOf: (value: string) => string, lang: Lang): Option[] =>
  values.map((value) => ({value, label: textOf(value)})).sort((a, b) => a.label.localeCompare(b.label, lang))

/** Caches the filter options for the hundreds of event types, which are the same for every user. */
const cachedTypes = createObjectCache<Kinds, Option[]>(2)
const cachedSubjects = createObjectCache<Kinds, Option[]>(2)

export function buildTrailFilters(filter: TrailFilter, kinds: Kinds, subjects: string[], lang: Lang) {
  const t = translator(lang)
  const types = cachedTypes(kinds, lang, () =>
    buildSortedOptions(listFilterableEventTypes(kinds.values()), (type) => describeEventType(type, t), lang),
  )
  const allSubjects = cachedSubjects(kinds, lang, () =>
    buildSortedOptions([...kinds.keys()], (subject) => t(kinds.get(subject)?.label ?? ''), lang),
  )
  const filters: ListFilterField[] = [
    {name: 'subject', label: 'trail.kind', options: allSubjects.filter(({value}) => subjects.includes(value))},
    {name: 'type', label: 'trail.type', options: types},
    {name: 'who', kind: 'text', label: 'trail.whoName', options: []},
    {name: 'from', kind: 'date', label: 'trail.fromDay', options: []},
    {name: 'to', kind: 'date', label: 'trail.toDay', options: []},
  ]
  return {
    list: t('trail.title'),
    back: trailPath(trailFilterParameters(filter)),
    filters,
    chosen: {
      subject: filter.subject,
      type: filter.type,
      who: filter.who,
      from: filter.from && formatDay(filter.from, lang, 'numeric'),
      to: filter.to && formatDay(filter.to, lang, 'numeric'),
    },
    count: trailFilterParameters(filter, 'account', 'id').length,
    keep: trailFilterParameters(filter, 'subject', 'id', 'type', 'who', 'from', 'to').map(([name, value]) => ({
      name,
      value,
    })),
  }
}

function buildFiltersModel({filter, kinds, subjects, problems, mistyped, lang}: AuditTrailListData, t: Translate) {
  const {filters, chosen, count, keep} = buildTrailFilters(filter, kinds, subjects ?? [], lang)
  const fields = subjects && filtersForm(filters, {...chosen, ...mistyped}, problems, t).list
  return {action: '/trail', href: withQuery('/trail/filters', trailFilterParameters(filter)), count, keep, fields}
}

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
