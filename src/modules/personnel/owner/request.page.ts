// The pages on which officials request a correction of their personnel file. They use the same fields as HR's forms.

import type {Translate} from '#core'
import {pageHead} from '#web'
import {buildEntryFormValues} from '../entry/entry.page.ts'
import {listEntriesAsOf, type PersonnelEntry} from '../entry/entry.ts'
import {type EntryKind, entryKinds, findEntryKind} from '../entry/entry-kind.ts'
import {formatEntryDates, formatEntryTitle, type Locale} from '../entry/entry-summary.ts'
import {toOfficialFormValues} from '../official/change/index.ts'
import {officialPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'

export const formatFileSectionName = (about: string, t: Translate): string =>
  about === 'file' ? t('entry.owner.aboutFile') : t(`entry.kind.${about}.title`)

const base = (row: OfficialRow) => `${officialPath(row.id)}/correction-requests`

const above = (row: OfficialRow, t: Translate) => [
  {label: t('entry.owner.title'), href: `${officialPath(row.id)}/owner`},
]

/** `GET /personnel/officials/:id/correction-requests/new`: asks which part of the file is wrong. */
export function newCorrectionRequestPage(
  row: OfficialRow,
  entries: readonly PersonnelEntry[],
  today: string,
  locale: Locale,
) {
  const {t} = locale
  const kinds = entryKinds.filter((kind) => !kind.narrow && (kind.of === undefined || kind.of === row.personnelType))
  return {
    ...pageHead(t('entry.owner.ask'), ...above(row, t)),
    lead: t('entry.owner.askWhich'),
    file: {label: t('entry.owner.aboutFile'), href: `${base(row)}/file`},
    parts: kinds.map((kind) => ({
      title: t(`entry.kind.${kind.name}.title`),
      items: listEntriesAsOf(ofKind(entries, kind), kind, {asOf: today, knownOn: null}, true).map(({entry}) => ({
        what: formatEntryTitle(kind, entry, locale),
        days: formatEntryDates(entry, locale),
        href: `${base(row)}/${kind.name}/${entry.entryId}`,
      })),
      missing: `${base(row)}/${kind.name}`,
    })),
  }
}

const ofKind = (entries: readonly PersonnelEntry[], {name}: EntryKind) => entries.filter(({kind}) => kind === name)

/** Returns the initial values of the request form: the current values of the entry, or of the file's general fields. */
export function buildCorrectionRequestFormValues(
  row: OfficialRow,
  about: string,
  entry: PersonnelEntry | null,
  locale: Locale,
): Record<string, string> {
  const kind = findEntryKind(about)
  if (kind) return entry ? buildEntryFormValues(kind, entry, locale) : {}
  return toOfficialFormValues(row, locale.lang) as Record<string, string>
}

export function correctionRequestFormHeader(
  row: OfficialRow,
  about: string,
  entry: PersonnelEntry | null,
  t: Translate,
) {
  const lead = about === 'file' ? 'askFileLead' : entry ? 'askEntryLead' : 'askMissingLead'
  return {
    title: formatFileSectionName(about, t),
    above: [...above(row, t), {label: t('entry.owner.ask'), href: `${base(row)}/new`}],
    lead: t(`entry.owner.${lead}`),
    verb: t('entry.owner.askSubmit'),
    back: `${base(row)}/new`,
  }
}

export const formatRequestedFieldLabel = (about: string, field: string, t: Translate): string =>
  about === 'file'
    ? t(`official.field.${field}`)
    : t(/^valid(From|To)$/.test(field) ? `entry.${field}.${about}` : `entry.field.${about}.${field}`)

/** Formats a requested value for display, using the label if it is a choice. */
export function formatRequestedValue(about: string, field: string, value: string, t: Translate): string {
  const isChoice = findEntryKind(about)?.fields.some(({name, values}) => name === field && values?.includes(value))
  return isChoice ? t(`entry.value.${field}.${value}`) : value
}
