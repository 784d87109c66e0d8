// The timeline of a file: what happened to an official by year, newest first. Corrected entries are shown less
// prominently.

import type {Translate} from '#core'
import {buddhistEraYearOffset, type Day, formatBaht, type Lang, yearOf} from '#thai'
import {buildCertificateTimelineItems} from '../../certificate/certificate.page.ts'
import {type AsOfAndKnownDates, isRowValidAsKnownOn, type PersonnelEntry} from '../../entry/entry.ts'
import {entryKinds} from '../../entry/entry-kind.ts'
import {describeEntry} from '../../entry/entry-summary.ts'
import {listStandaloneOrderEvents, mapOrderCitationsByRow} from '../../order/list/list.official.ts'
import type {OfficialHistoryRow} from '../../tables.ts'
import {type UnitDirectory, unitLabelOnDate} from '../../unit/unit-directory.ts'
import {formatPositionName} from '../official.ts'
import type {OfficialHistoryRows, PostingRow} from '../official-file.store.ts'
import {isNotAppointed, resolveOfficialStatus} from '../official-status.ts'
import type {OfficialSummary} from './read-file.ts'

/**
 * An event in the timeline. `on` is null if the date is unknown. `quiet` is the note on an event that was later
 * corrected, which is shown struck through.
 */
type TimelineEntry = {on: Day | null; what: string; note: string | null; quiet: string | null}

type TimelineSources = {
  enteredOn: Day | null
  rows: OfficialHistoryRows
  entries: readonly PersonnelEntry[]
  directory: UnitDirectory
  may(field: string): boolean
  moment: AsOfAndKnownDates | null
  today: Day
  /** Maps the ID of each posting, salary or status row to the citation of the personnel order that created it. */
  restsOn: ReadonlyMap<string, string>
  /**
   * Extra timeline events that do not come from the posting, salary or status history, such as certificates and some
   * orders.
   */
  more: readonly TimelineEntry[]
}

type Locale = {t: Translate; lang: Lang}

/** The events by year, newest first; those without a day come last. `year` is in the reader's calendar. */
export function buildCareerTimeline(story: TimelineSources, locale: Locale): {year: string; items: TimelineEntry[]}[] {
  const events = [...listServiceEvents(story, locale), ...listEntryEvents(story, locale), ...story.more]
  events.sort((a, b) => compare(b.on ?? '', a.on ?? '') || Number(a.quiet !== null) - Number(b.quiet !== null))
  const years = Map.groupBy(events, ({on}) => (on === null ? null : yearOf(on)))
  return [...years].map(([year, items]) => ({year: yearText(year, locale), items}))
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

const yearText = (year: number | null, {t}: Locale): string =>
  year === null ? t('entry.timeline.noDay') : t('entry.timeline.year', {year: year + buddhistEraYearOffset})

function listServiceEvents(
  {enteredOn, rows, may, moment, directory, restsOn}: TimelineSources,
  {t}: Locale,
): TimelineEntry[] {
  const events: TimelineEntry[] = []
  if (enteredOn !== null && (moment === null || enteredOn <= moment.asOf))
    events.push({on: enteredOn, what: t('entry.timeline.entered'), note: null, quiet: null})
  for (const row of rows.posting) {
    const {what, note} = describePost(row, {directory, restsOn}, t)
    events.push({on: row.validFrom, what, note: withPendingLabel(note, row, t), quiet: formatSupersededNote(row, t)})
  }
  if (may('salary'))
    for (const row of rows.salary.filter(({salary}) => salary !== null))
      events.push({
        on: row.validFrom,
        what: t('entry.timeline.salary', {amount: formatBaht(row.salary ?? 0)}),
        note: withPendingLabel(restsOn.get(row.id), row, t),
        quiet: formatSupersededNote(row, t),
      })
  for (const row of rows.status)
    events.push({
      on: row.validFrom,
      what: t('entry.timeline.status', {status: resolveOfficialStatus(row)}),
      note: withPendingLabel(restsOn.get(row.id), row, t),
      quiet: formatSupersededNote(row, t),
    })
  // Omit values that have no date and were never corrected, because they are not events.
  return events.filter(({on, quiet}) => on !== null || quiet !== null)
}

function describePost(
  row: PostingRow,
  {directory, restsOn}: Pick<TimelineSources, 'directory' | 'restsOn'>,
  t: Translate,
) {
  const post = formatPositionName(row)
  const number = row.positionNumber ? t('official.dated.number', {number: row.positionNumber}) : null
  const what = post === '' ? t('entry.timeline.placed') : t('entry.timeline.posted', {post})
  return {
    what,
    note:
      [unitLabelOnDate(directory, row.unitId, row.validFrom), number, restsOn.get(row.id)]
        .filter(Boolean)
        .join(' · ') || null,
  }
}

const formatSupersededNote = ({supersededAt}: OfficialHistoryRow, t: Translate): string | null =>
  supersededAt === null ? null : t('official.dated.supersededAt', {at: supersededAt})

/** Prefixes a note with a 'forthcoming' label if the change has not taken effect yet. */
const withPendingLabel = (
  note: string | null | undefined,
  {supersededAt, pending}: OfficialHistoryRow,
  t: Translate,
): string | null =>
  [supersededAt === null && pending === 1 ? t('official.dated.forthcoming') : null, note].filter(Boolean).join(' · ') ||
  null

/**
 * Converts the entries of a personnel file into timeline events. When the file is viewed as of a past time, corrections
 * made after that time are left out.
 */
function listEntryEvents({entries, moment, restsOn}: TimelineSources, locale: Locale): TimelineEntry[] {
  const {t} = locale
  return entryKinds.flatMap((kind) =>
    entries
      .filter((entry) => entry.kind === kind.name)
      .map((entry): TimelineEntry => {
        const {what, beside, days} = describeEntry(kind, entry, locale)
        return {
          on: entry.validFrom,
          what: t('entry.timeline.entry', {kind: t(`entry.kind.${kind.name}.one`), what}),
          note:
            [entry.validTo === null ? null : days, beside, restsOn.get(entry.entryId)].filter(Boolean).join(' · ') ||
            null,
          quiet: moment === null && entry.supersededAt !== null ? formatRemovedNote(entry, t) : null,
        }
      }),
  )
}

const formatRemovedNote = ({removed, supersededAt}: PersonnelEntry, t: Translate): string =>
  t(removed === 1 ? 'entry.timeline.removed' : 'official.dated.supersededAt', {at: supersededAt ?? ''})

/**
 * Collects the data for an official's career timeline: postings, salaries, statuses, file entries, personnel orders and
 * certificates. For a past date, it includes only what was known then, without later corrections.
 */
export function collectCareerTimelineSources(
  at: OfficialSummary,
  may: (field: string) => boolean,
  {moment, today}: {moment: AsOfAndKnownDates | null; today: Day},
  t: Translate,
): Parameters<typeof buildCareerTimeline>[0] {
  const {rows, directory, orders, certificates} = at
  const entries = moment
    ? at.entries.filter((entry) => isRowValidAsKnownOn(entry, moment.knownOn) && (entry.validFrom ?? '') <= moment.asOf)
    : at.entries
  const enteredOn = may('enteredOn') && !isNotAppointed(at.row) ? at.row.enteredOn : null
  const datedRows = [...rows.posting, ...(may('salary') ? rows.salary : []), ...rows.status]
  const wrote = (id: string) => datedRows.some((row) => row.id === id) || entries.some(({entryId}) => entryId === id)
  return {
    enteredOn,
    rows,
    entries,
    directory,
    may,
    moment,
    today,
    restsOn: mapOrderCitationsByRow(orders, t),
    more: [
      ...listStandaloneOrderEvents(orders, wrote, {moment, t}),
      ...buildCertificateTimelineItems(certificates, moment, t),
    ],
  }
}
