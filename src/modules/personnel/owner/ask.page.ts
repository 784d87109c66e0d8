// The pages on which officials request a correction of their personnel file. They use the same fields as HR's forms.

import type {Translate} from '#core'
import {pageHead} from '#web'
import {storedValues as storedEntry} from '../entry/entry.page.ts'
import {type Entry, entriesOn} from '../entry/entry.ts'
import {type EntryKind, entryKind, entryKinds} from '../entry/entry-kind.ts'
import {daysOf, type Locale, whatOf} from '../entry/entry-summary.ts'
import {storedValues} from '../official/change/index.ts'
import {officialPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'

export const aboutText = (about: string, t: Translate): string =>
  about === 'file' ? t('entry.owner.aboutFile') : t(`entry.kind.${about}.title`)

const base = (row: OfficialRow) => `${officialPath(row.id)}/correction-requests`

const above = (row: OfficialRow, t: Translate) => [
  {label: t('entry.owner.title'), href: `${officialPath(row.id)}/owner`},
]

/** `GET /personnel/officials/:id/correction-requests/new`: asks which part of the file is wrong. */
export function askPage(row: OfficialRow, entries: readonly Entry[], today: string, locale: Locale) {
  const {t} = locale
  const kinds = entryKinds.filter((kind) => !kind.narrow && (kind.of === undefined || kind.of === row.personnelType))
  return {
    ...pageHead(t('entry.owner.ask'), ...above(row, t)),
    lead: t('entry.owner.askWhich'),
    file: {label: t('entry.owner.aboutFile'), href: `${base(row)}/file`},
    parts: kinds.map((kind) => ({
      title: t(`entry.kind.${kind.name}.title`),
      items: entriesOn(ofKind(entries, kind), kind, {asOf: today, knownOn: null}, true).map(({entry}) => ({
        what: whatOf(kind, entry, locale),
        days: daysOf(entry, locale),
        href: `${base(row)}/${kind.name}/${entry.entryId}`,
      })),
      missing: `${base(row)}/${kind.name}`,
    })),
  }
}

const ofKind = (entries: readonly Entry[], {name}: EntryKind) => entries.filter(({kind}) => kind === name)

/** Returns the initial values of the request form: the current values of the entry, or of the file's general fields. */
export function stoodOf(row: OfficialRow, about: string, entry: Entry | null, locale: Locale): Record<string, string> {
  const kind = entryKind(about)
  if (kind) return entry ? storedEntry(kind, entry, locale) : {}
  return storedValues(row, locale.lang) as Record<string, string>
}

export function askPlace(row: OfficialRow, about: string, entry: Entry | null, t: Translate) {
  const lead = about === 'file' ? 'askFileLead' : entry ? 'askEntryLead' : 'askMissingLead'
  return {
    title: aboutText(about, t),
    above: [...above(row, t), {label: t('entry.owner.ask'), href: `${base(row)}/new`}],
    lead: t(`entry.owner.${lead}`),
    verb: t('entry.owner.askSubmit'),
    back: `${base(row)}/new`,
  }
}

export const labelOf = (about: string, field: string, t: Translate): string =>
  about === 'file'
    ? t(`official.field.${field}`)
    : t(/^valid(From|To)$/.test(field) ? `entry.${field}.${about}` : `entry.field.${about}.${field}`)

/** Formats a requested value for display, using the label if it is a choice. */
export function valueText(about: string, field: string, value: string, t: Translate): string {
  const isChoice = entryKind(about)?.fields.some(({name, values}) => name === field && values?.includes(value))
  return isChoice ? t(`entry.value.${field}.${value}`) : value
}
