import type {Translate} from '#core'
import type {FileView} from '#services/files'
import {type Day, formatBaht, formatDay, fullName} from '#thai'
import {pageHead} from '#web'
import {officialPath, officialsPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {type AsOfAndKnownDates, entriesPath, listEntriesAsOf, type PersonnelEntry} from './entry.ts'
import {type EntryKind, entryKinds} from './entry-kind.ts'
import type {FileEntryActionName} from './entry-ordered.ts'
import {
  buildEntryStatusBadge,
  describeEntry,
  formatEntryDates,
  formatEntryDetails,
  formatEntryTitle,
  type Locale,
} from './entry-summary.ts'

export const buildPersonnelFileCrumbs = (row: OfficialRow, t: Translate) => [
  {label: t('personnel.official.list.title'), href: officialsPath},
  {label: fullName(row), href: officialPath(row.id)},
]

const verbLabels = {correction: 'entry.correct', end: 'entry.end', removal: 'entry.remove'}

type EntriesPageData = {
  row: OfficialRow
  kind: EntryKind
  entries: readonly PersonnelEntry[]
  files: ReadonlyMap<string, FileView[]>
  keeps: boolean
  /**
   * The IDs of the entries that a personnel order created, and the actions that the user may still perform on them by
   * hand.
   */
  ordered: {ids: ReadonlySet<string>; verbs: readonly FileEntryActionName[]}
  today: Day
}

/** `GET /personnel/officials/:id/entries/:kind`: all entries of one kind, including corrected ones. */
export function entriesPage({row, kind, entries, files, keeps, ordered, today}: EntriesPageData, locale: Locale) {
  const {t} = locale
  const title = t(`entry.kind.${kind.name}.title`)
  const path = entriesPath(row.id, kind)
  const holding = listEntriesAsOf(entries, kind, {asOf: today, knownOn: null}, true)
  const gone = entries.filter(({removed, supersededAt}) => removed === 1 || supersededAt !== null)
  const items = holding.map(({entry, state}) => {
    const place = `${path}/${entry.entryId}`
    const isOrdered = ordered.ids.has(entry.entryId)
    const isOpenEnded = kind.to !== 'none' && entry.validTo === null
    const usual: FileEntryActionName[] = isOpenEnded ? ['correction', 'end', 'removal'] : ['correction', 'removal']
    const verbs = isOrdered ? ordered.verbs : usual
    return {
      ...buildEntryView(kind, entry, locale),
      id: entry.entryId,
      state: buildEntryStatusBadge(kind, state, locale),
      recorded: t('entry.recorded', {at: entry.recordedAt, name: entry.recordedByName}),
      reason: entry.reason,
      files: files.get(entry.entryId) ?? [],
      earlier: gone
        .filter(({entryId}) => entryId === entry.entryId)
        .map((each) => buildSupersededView(kind, each, locale))
        .reverse(),
      ordered: isOrdered,
      verbs: keeps ? verbs.map((verb) => ({label: t(verbLabels[verb]), href: `${place}/${verb}`})) : [],
    }
  })
  const threads = new Set(holding.map(({entry}) => entry.entryId))
  const removed = gone.filter(({entryId, removed}) => removed === 1 && !threads.has(entryId))
  return {
    ...pageHead(title, ...buildPersonnelFileCrumbs(row, t)),
    lead: t(`entry.kind.${kind.name}.lead`),
    items,
    removed: removed.map((each) => buildSupersededView(kind, each, locale)).reverse(),
    add: keeps && (kind.of === undefined || kind.of === row.personnelType) ? `${path}/new` : null,
    empty: {
      why: t('entry.none', {what: title}),
      todo: keeps ? t('entry.noneTodo') : null,
      action: null,
    },
  }
}

const buildEntryView = (kind: EntryKind, entry: PersonnelEntry, locale: Locale) => ({
  what: formatEntryTitle(kind, entry, locale),
  beside: formatEntryDetails(kind, entry, locale),
  days: formatEntryDates(entry, locale),
  from: entry.validFrom,
  to: entry.validTo,
  values: entry.details,
})

const buildSupersededView = (kind: EntryKind, entry: PersonnelEntry, locale: Locale) => ({
  ...buildEntryView(kind, entry, locale),
  note: locale.t(entry.removed === 1 ? 'entry.removedNote' : 'entry.supersededNote', {
    at: entry.supersededAt ?? '',
    name: entry.supersededByName ?? '',
  }),
  reason: entry.removed === 1 ? entry.reason : null,
})

/** The values of an entry as its form shows them. */
export function buildEntryFormValues(kind: EntryKind, {details, validFrom, validTo}: PersonnelEntry, {lang}: Locale) {
  const day = (value: Day | null) => (value === null ? '' : formatDay(value, lang, 'numeric'))
  const typed = kind.fields.map(({name, kind: how}): [string, string] => {
    const value = details[name] ?? null
    return [name, value === null ? '' : how === 'money' ? formatBaht(Number(value)) : String(value)]
  })
  return {...Object.fromEntries(typed), validFrom: day(validFrom), validTo: day(validTo)}
}

/**
 * The input for the entry cards on a personnel file's page: one card for each type that has entries, and links to add
 * more.
 */
type EntryCardsInput = {
  row: OfficialRow
  entries: readonly PersonnelEntry[]
  moment: AsOfAndKnownDates
  /** Whether the page shows a past day. Then nothing can be added, and there are no links to today's entries. */
  past: boolean
  mayKeep(kind: EntryKind): boolean
  mayRead(kind: EntryKind): boolean
}

const learningKinds = new Set(['education', 'training', 'licence'])

export function buildFileEntryCards({row, entries, moment, past}: EntryCardsInput, locale: Locale) {
  return entryKinds.flatMap((kind) => {
    const shown = listEntriesAsOf(
      entries.filter((entry) => entry.kind === kind.name),
      kind,
      moment,
      !past,
    )
    if (shown.length === 0) return []
    return [
      {
        kind: kind.name,
        tab: learningKinds.has(kind.name) ? 'learning' : 'entries',
        title: locale.t(`entry.kind.${kind.name}.title`),
        href: past ? null : entriesPath(row.id, kind),
        rows: shown.map(({entry, state}) => ({
          id: entry.entryId,
          ...describeEntry(kind, entry, locale),
          state: buildEntryStatusBadge(kind, state, locale),
          from: entry.validFrom,
          to: entry.validTo,
          values: entry.details,
        })),
      },
    ]
  })
}

/**
 * Builds a personnel file's menu of hyperlinks for adding entries and for opening confidential entries, such as family
 * data, which have their own page.
 */
export function buildFileEntryMenu({row, past, mayKeep, mayRead}: EntryCardsInput, {t}: Locale) {
  if (past) return {adds: [], narrow: []}
  const pathOf = (kind: EntryKind) => entriesPath(row.id, kind)
  return {
    adds: entryKinds
      .filter((kind) => !kind.narrow && mayKeep(kind) && (kind.of === undefined || kind.of === row.personnelType))
      .map((kind) => ({label: t(`entry.kind.${kind.name}.one`), href: `${pathOf(kind)}/new`, icon: 'plus'})),
    narrow: entryKinds
      .filter((kind) => kind.narrow && mayRead(kind))
      .map((kind) => ({label: t(`entry.kind.${kind.name}.title`), href: pathOf(kind)})),
  }
}
