// The entries on the page of a file: one card for each kind that has any, and links to add more.
import type {OfficialRow} from '../official/official-row.ts'
import {type Entry, entriesOn, entriesPath, type Moment} from './entry.ts'
import {type EntryKind, entryKinds} from './entry-kind.ts'
import {describeEntry, type Locale, stateOf} from './entry-summary.ts'

type Cards = {
  row: OfficialRow
  entries: readonly Entry[]
  moment: Moment
  /** Whether the page shows a past day. Then nothing can be added, and there are no links to today's entries. */
  past: boolean
  mayKeep(kind: EntryKind): boolean
  mayRead(kind: EntryKind): boolean
}

const learning = new Set(['education', 'training', 'licence'])

export function entryCards({row, entries, moment, past}: Cards, locale: Locale) {
  return entryKinds.flatMap((kind) => {
    const shown = entriesOn(
      entries.filter((entry) => entry.kind === kind.name),
      kind,
      moment,
      !past,
    )
    if (shown.length === 0) return []
    return [
      {
        kind: kind.name,
        tab: learning.has(kind.name) ? 'learning' : 'entries',
        title: locale.t(`entry.kind.${kind.name}.title`),
        href: past ? null : entriesPath(row.id, kind),
        rows: shown.map(({entry, state}) => ({
          id: entry.entryId,
          ...describeEntry(kind, entry, locale),
          state: stateOf(kind, state, locale),
          from: entry.validFrom,
          to: entry.validTo,
          values: entry.details,
        })),
      },
    ]
  })
}

/** The links to add entries, and those to confidential kinds, which are shown only on their own page. */
export function entryMenu({row, past, mayKeep, mayRead}: Cards, {t}: Locale) {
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
