// Formats a personnel file entry for display: its title, details and dates.
import {langs, type Translate, translator} from '#core'
import {createObjectCache, readJson} from '#lib'
import {formatBaht, formatDay, fullName, type Lang} from '#thai'
import type {EntryDetails, EntryValidityState, PersonnelEntry} from './entry.ts'
import {type EntryField, type EntryKind, findEntryKind} from './entry-kind.ts'

export type Locale = {t: Translate; lang: Lang}

/**
 * Formats one field of a personnel file entry for display, for example an amount in baht. Returns null if the field is
 * empty.
 */
function formatEntryField(
  {name, kind}: EntryField,
  value: PersonnelEntry['details'][string],
  {t}: Locale,
): string | null {
  if (value === null || value === undefined || value === '') return null
  if (kind === 'select') return t(`entry.value.${name}.${value}`)
  if (kind === 'money') return `${formatBaht(Number(value))} ${t('form.moneyUnit')}`
  return name === 'hours' ? t('entry.hours', {count: Number(value)}) : String(value)
}

/** Fields whose value needs its label to be understood. */
const labelledFields = new Set(['appraisalScore', 'payGroup', 'registerKeeper', 'payer'])

const formatFields = (
  kind: EntryKind,
  names: readonly string[],
  {details}: Pick<PersonnelEntry, 'details'>,
  locale: Locale,
) =>
  names.flatMap((name) => {
    const field = kind.fields.find((each) => each.name === name)
    const text = field ? formatEntryField(field, details[name] ?? null, locale) : null
    if (text === null) return []
    const {t} = locale
    return labelledFields.has(name) ? `${t(`entry.field.${kind.name}.${name}`)}${t('layout.colon')}${text}` : text
  })

type EntrySummary = {what: string; beside: string | null; days: string | null}

const cache = createObjectCache<PersonnelEntry['details'], EntrySummary>(langs.length)

/**
 * Formats an entry's title, details and dates, one line each. The result is cached, because a file's page shows each
 * entry twice.
 */
export const describeEntry = (kind: EntryKind, entry: PersonnelEntry, locale: Locale): EntrySummary =>
  cache(entry.details, locale.lang, () => ({
    what: formatEntryTitle(kind, entry, locale),
    beside: formatEntryDetails(kind, entry, locale),
    days: formatEntryDates(entry, locale),
  }))

/** Formats an entry's one-line title. */
export function formatEntryTitle(kind: EntryKind, entry: Pick<PersonnelEntry, 'details'>, locale: Locale): string {
  const texts = formatFields(kind, kind.says.what, entry, locale)
  if (kind.name === 'name') return `${texts.slice(0, 2).join('')} ${texts.slice(2).join('')}`
  if (kind.name === 'wage') return locale.t('entry.wageWhat', {group: texts[0] ?? '', step: texts[1] ?? ''})
  return texts.join(' · ') || locale.t(`entry.kind.${kind.name}.one`)
}

/** The further details of an entry, in one line; null if there are none. */
export function formatEntryDetails(
  kind: EntryKind,
  entry: Pick<PersonnelEntry, 'details'>,
  locale: Locale,
): string | null {
  const texts = formatFields(kind, kind.says.beside, entry, locale)
  if (kind.name === 'belonging' && entry.details.administration === null)
    texts.unshift(locale.t('entry.administrationUnknown'))
  if (kind.name === 'name') texts.unshift(locale.t('entry.formerName', {name: formatFormerName(entry)}))
  return texts.join(' · ') || null
}

const formatFormerName = ({details}: Pick<PersonnelEntry, 'details'>): string =>
  fullName({
    title: `${details.formerTitle}`,
    firstName: `${details.formerFirstName}`,
    surname: `${details.formerSurname}`,
  })

/** The days of an entry in words, such as `1 Jan` or `1 Jan to 5 Jan`; null if none is known. */
export function formatEntryDates(
  {validFrom, validTo}: Pick<PersonnelEntry, 'validFrom' | 'validTo'>,
  {t, lang}: Locale,
): string | null {
  const formatShortDay = (day: string) => formatDay(day, lang, 'short')
  if (validFrom !== null && validTo !== null)
    return validFrom === validTo
      ? formatShortDay(validFrom)
      : `${formatShortDay(validFrom)} – ${formatShortDay(validTo)}`
  if (validTo !== null) return t('entry.until', {day: validTo})
  return validFrom === null ? null : formatShortDay(validFrom)
}

/**
 * Builds an entry's status badge: upcoming, ended or current. Returns null for a one-off event that has already
 * happened.
 */
export function buildEntryStatusBadge(kind: EntryKind, state: EntryValidityState, {t}: Locale) {
  if (state === 'coming') return {label: t('entry.state.coming'), tone: 'info'}
  if (state === 'ended')
    return {label: t(`entry.state.${kind.shape === 'succession' ? 'former' : 'ended'}`), tone: 'neutral'}
  return kind.shape === 'point' ? null : {label: t('entry.state.holds'), tone: 'good'}
}

/** The kind and the stored details of an entry as labels and values, in Thai. */
export async function describeEntryPayload(name: string, json: string): Promise<string[][]> {
  const t = translator('th')
  const details = readJson<EntryDetails>(json)
  const fields = (findEntryKind(name)?.fields ?? []).flatMap((field) => {
    const text = formatEntryField(field, details[field.name] ?? null, {t, lang: 'th'})
    return text === null ? [] : [[t(`entry.field.${name}.${field.name}`), text]]
  })
  return [[t('trail.field.entryKind'), t(`entry.kind.${name}.one`)], ...fields]
}
