import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import type {ShownFile} from '#services/files'
import {type Day, formatBaht, formatDay, fullName, titles} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {type Asks, asFor} from '../asks.ts'
import {officialPath, officialsPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {type Entry, entriesOn, entriesPath} from './entry.ts'
import {approvalKinds} from './entry-files.ts'
import type {EntryField, EntryKind} from './entry-kind.ts'
import type {EntryVerb} from './entry-ordered.ts'
import {besideOf, daysOf, type Locale, stateOf, whatOf} from './entry-summary.ts'

const above = (row: OfficialRow, t: Translate) => [
  {label: t('official.many'), href: officialsPath},
  {label: fullName(row), href: officialPath(row.id)},
]

const verbLabels = {correction: 'entry.correct', end: 'entry.end', removal: 'entry.remove'}

type KindRead = {
  row: OfficialRow
  kind: EntryKind
  entries: readonly Entry[]
  files: ReadonlyMap<string, ShownFile[]>
  keeps: boolean
  /** The entries that an order wrote, and what the reader may still do with them. */
  ordered: {ids: ReadonlySet<string>; verbs: readonly EntryVerb[]}
  today: Day
}

/** `GET /personnel/officials/:id/entries/:kind`: all entries of one kind, including corrected ones. */
export function entriesPage({row, kind, entries, files, keeps, ordered, today}: KindRead, locale: Locale) {
  const {t} = locale
  const title = t(`entry.kind.${kind.name}.title`)
  const path = entriesPath(row.id, kind)
  const holding = entriesOn(entries, kind, {asOf: today, knownOn: null}, true)
  const gone = entries.filter(({removed, supersededAt}) => removed === 1 || supersededAt !== null)
  const items = holding.map(({entry, state}) => {
    const place = `${path}/${entry.entryId}`
    const isOrdered = ordered.ids.has(entry.entryId)
    const isOpenEnded = kind.to !== 'none' && entry.validTo === null
    const usual: EntryVerb[] = isOpenEnded ? ['correction', 'end', 'removal'] : ['correction', 'removal']
    const verbs = isOrdered ? ordered.verbs : usual
    return {
      ...shown(kind, entry, locale),
      id: entry.entryId,
      state: stateOf(kind, state, locale),
      recorded: t('entry.recorded', {at: entry.recordedAt, name: entry.recordedByName}),
      reason: entry.reason,
      files: files.get(entry.entryId) ?? [],
      earlier: gone
        .filter(({entryId}) => entryId === entry.entryId)
        .map((each) => earlierOf(kind, each, locale))
        .reverse(),
      ordered: isOrdered,
      verbs: keeps ? verbs.map((verb) => ({label: t(verbLabels[verb]), href: `${place}/${verb}`})) : [],
    }
  })
  const threads = new Set(holding.map(({entry}) => entry.entryId))
  const removed = gone.filter(({entryId, removed}) => removed === 1 && !threads.has(entryId))
  return {
    title,
    crumbs: [...above(row, t), {label: title, href: null}],
    lead: t(`entry.kind.${kind.name}.lead`),
    items,
    removed: removed.map((each) => earlierOf(kind, each, locale)).reverse(),
    next: null,
    total: items.length,
    add: keeps && (kind.of === undefined || kind.of === row.personnelType) ? `${path}/new` : null,
    empty: {
      why: t('entry.none', {what: title}),
      todo: keeps ? t('entry.noneTodo') : null,
      action: null,
    },
  }
}

const shown = (kind: EntryKind, entry: Entry, locale: Locale) => ({
  what: whatOf(kind, entry, locale),
  beside: besideOf(kind, entry, locale),
  days: daysOf(entry, locale),
  from: entry.validFrom,
  to: entry.validTo,
  values: entry.details,
})

const earlierOf = (kind: EntryKind, entry: Entry, locale: Locale) => ({
  ...shown(kind, entry, locale),
  note: locale.t(entry.removed === 1 ? 'entry.removedNote' : 'entry.supersededNote', {
    at: entry.supersededAt ?? '',
    name: entry.supersededByName ?? '',
  }),
  reason: entry.removed === 1 ? entry.reason : null,
})

function fieldOf(kind: EntryKind, field: EntryField, t: Translate): FieldDefinition {
  const {name, optional, values, suggestions, help, max = 255} = field
  const isTitle = name.endsWith('Title')
  return {
    name,
    kind: isTitle ? 'select' : field.kind === 'text' ? 'text' : field.kind,
    label: `entry.field.${kind.name}.${name}`,
    ...(optional ? {optional} : {}),
    ...(help ? {help: `entry.help.${name}`} : {}),
    ...(isTitle ? {options: titles.map((value) => ({value, label: value})), width: 'medium' as const} : {}),
    ...(values
      ? {options: values.map((value) => ({value, label: t(`entry.value.${name}.${value}`)})), width: 'medium' as const}
      : {}),
    ...(values && optional ? {blank: 'entry.unknown'} : {}),
    ...(suggestions ? {suggestions} : {}),
    ...(field.kind === 'text' && !isTitle ? {max} : {}),
  }
}

const dayField = (kind: EntryKind, name: 'validFrom' | 'validTo'): FieldDefinition[] => {
  const rule = name === 'validFrom' ? kind.from : kind.to
  if (rule === 'none') return []
  const field = {name, kind: 'date' as const, label: `entry.${name}.${kind.name}`}
  return [rule === 'optional' ? {...field, optional: true} : field]
}

const paper: FieldDefinition = {
  name: 'document',
  kind: 'file',
  label: 'entry.document',
  help: 'official.document.help',
  accept: acceptedFiles([...approvalKinds]),
  optional: true,
}

const reason: FieldDefinition = {
  name: 'reason',
  kind: 'textarea',
  label: 'official.field.reason',
  help: 'official.help.reason',
  max: 2000,
  rows: 2,
}

/** The fields of a kind with its days, without documents and reasons. */
export const entryFields = (kind: EntryKind, t: Translate): FieldDefinition[] => [
  ...kind.fields.map((field) => fieldOf(kind, field, t)),
  ...dayField(kind, 'validFrom'),
  ...dayField(kind, 'validTo'),
]

const fieldsOf = (kind: EntryKind, t: Translate): FieldDefinition[] => [...entryFields(kind, t), paper]

/** `asks`: the official's own request, if this form answers it. */
type FormRead = {row: OfficialRow; kind: EntryKind; formState: FormState; t: Translate; asks?: Asks | null}

/** `values`: first values that are known, such as the present name. */
export const newEntryForm = ({row, kind, formState, t, asks = null}: FormRead, values: Record<string, string>) =>
  formPage(
    asFor(asks, {
      title: t(`entry.kind.${kind.name}.add`),
      above: [...above(row, t), {label: t(`entry.kind.${kind.name}.title`), href: entriesPath(row.id, kind)}],
      lead: t(`entry.kind.${kind.name}.lead`),
      verb: t('entry.save'),
      action: entriesPath(row.id, kind),
      back: officialPath(row.id),
    }),
    fieldsOf(kind, t),
    formState,
    t,
    {...values, ...asks?.values},
  )

/** The form to correct an entry, end it, or remove it as never true. Each asks for a reason. */
export function entryVerbForm(
  {row, kind, formState, t, asks = null}: FormRead,
  entry: Entry,
  verb: EntryVerb,
  locale: Locale,
) {
  const path = entriesPath(row.id, kind)
  const what = [whatOf(kind, entry, locale), daysOf(entry, locale)].filter(Boolean).join(' · ')
  const fields = {
    correction: [...fieldsOf(kind, t), reason],
    end: [...dayField(kind, 'validTo').map(({optional: _, ...field}) => field), reason],
    removal: [kind.erased ? {...reason, label: 'entry.erasure.reason', help: 'entry.erasure.help'} : reason],
  }
  const stored = storedValues(kind, entry, locale)
  return formPage(
    asFor(asks, {
      title: t(`entry.verb.${verb}.title`, {what: t(`entry.kind.${kind.name}.one`)}),
      above: [...above(row, t), {label: t(`entry.kind.${kind.name}.title`), href: path}],
      lead: t(verb === 'removal' && kind.erased ? 'entry.erasure.lead' : `entry.verb.${verb}.lead`, {what}),
      verb: t(`entry.verb.${verb}.submit`),
      action: `${path}/${entry.entryId}/${verb}`,
      back: path,
      version: entry.version,
      ...(verb === 'removal' ? {grave: true as const} : {}),
    }),
    fields[verb],
    formState,
    t,
    formState.values === null ? {...stored, ...asks?.values} : stored,
  )
}

/** The values of an entry as its form shows them. */
export function storedValues(kind: EntryKind, {details, validFrom, validTo}: Entry, {lang}: Locale) {
  const day = (value: Day | null) => (value === null ? '' : formatDay(value, lang, 'numeric'))
  const said = kind.fields.map(({name, kind: how}): [string, string] => {
    const value = details[name] ?? null
    return [name, value === null ? '' : how === 'money' ? formatBaht(Number(value)) : String(value)]
  })
  return {...Object.fromEntries(said), validFrom: day(validFrom), validTo: day(validTo)}
}
