// Retention periods of each record type, disposal lists of expired records, and legal holds that prevent destruction.

import type {Deps, Role, Translate} from '#core'
import {notFound} from '#lib'
import shipped from '#rules/parameters/retention.json' with {type: 'json'}
import type {Content, Disposable} from '#services/disposal'
import type {HoldTable} from '#services/jobs'
import {addDays, addYears, bareName, type Day, searchText, splitTitle} from '#thai'
import {pageHead} from '#web'
import {privacyCrumb, privacyPath, type Recorded} from '../privacy.ts'

declare module '#core' {
  interface Database {
    retentionPeriod: Recorded & {kind: string; years: number; reason: string}
    disposal: DisposalTable
    disposalLine: LineTable
  }
}

export type DisposalTable = Recorded & {
  kind: string
  /** The calendar year in the Buddhist era. */
  year: number
  number: number
  /** The retention period that applied when the list was created. */
  years: number
  state: 'draft' | 'proposed' | 'returned' | 'approved' | 'destroyed' | 'rejected' | 'given-up'
  approvedOn: Day | null
  /** The response of the National Archives to the proposed destruction. */
  archives: string | null
  destroyedOn: Day | null
}

/**
 * One record on a disposal list. The `fate` is `changed` if the record was spared because it was reopened or its
 * retention period was extended.
 */
export type LineTable = {
  id: string
  disposalId: string
  recordId: string
  reference: string
  endedOn: Day
  fate: 'listed' | 'destroyed' | 'held' | 'changed'
  settledOn: Day | null
}

export const liveStates = ['draft', 'proposed', 'returned', 'approved'] as const
export const isProposable = ({state}: DisposalTable): boolean => state === 'draft' || state === 'returned'
export const isLive = ({state}: DisposalTable): boolean => liveStates.some((live) => live === state)

export const disposalSubject = 'Disposal'
export const holdSubject = 'LegalHold'
export const periodSubject = 'RetentionPeriod'
export const disposalMatter = 'disposal-list'
export const destroyJob = 'retention.destroy'

export const retentionPath = `${privacyPath}/retention`
export const periodPath = (kind: string): string => `${retentionPath}/${kind}`
export const disposalsPath = `${privacyPath}/disposals`
export const disposalPath = (id: string): string => `${disposalsPath}/${id}`
export const newDisposalPath = (kind: string): string => `${periodPath(kind)}/list`
export const holdsPath = `${privacyPath}/holds`
export const holdPath = (id: string): string => `${holdsPath}/${id}`

export const mostYears = 100
export const mostLines = 500

export const law = shipped.papers

/**
 * Formats the legal minimum retention period with its source and certainty. Shown wherever a user relies on a retention
 * period.
 */
export const minimumPeriodText = (t: Translate): string =>
  t('retention.law', {
    years: law.leastYears,
    instrument: law.instrument,
    certainty: t(`rules.certainty.${law.certainty}`),
  })

/**
 * The record types with their default retention periods. `years` is null for permanent records. `lister` is the role
 * that creates the type's disposal lists. `direct` lists go straight to the governor, bypassing approvers who have been
 * audited.
 */
export const kinds = shipped.kinds as {kind: string; years: number | null; lister?: Role; direct?: true}[]

export const directKinds = kinds.flatMap(({kind, direct}) => (direct ? kind : []))

/**
 * Maps each type of temporary data to the setting that holds its retention in days. This data is not an official
 * record, so a nightly job deletes it unless its type is under a legal hold.
 */
export const passing = {'working-copy': 'imports.keptDays', 'traffic-log': 'traffic.keptDays'} as const

export const offeredKinds = ({modules}: Pick<Deps, 'modules'>): string[] =>
  kinds.map(({kind}) => kind).filter((kind) => modules.some(({disposables: disposes}) => disposes?.[kind]))

/**
 * Loads the disposal operations that a module provides for a record type.
 * @throws Refusal not-found
 */
export function disposableOf({modules}: Pick<Deps, 'modules'>, kind: string): Promise<Disposable> {
  const read =
    offeredKinds({modules}).includes(kind) && modules.map(({disposables: disposes}) => disposes?.[kind]).find(Boolean)
  if (!read) throw notFound()
  return read()
}

/** The last day on which a record is kept. */
export const retainedUntil = (endedOn: Day, years: number): Day => addYears(endedOn, years)

/** Returns the cut-off date: the retention period has expired for records that ended on or before that date. */
export function runOutBy(today: Day, years: number): Day {
  // A period that ends on 28 February may have begun on 28 or 29 February.
  const day = addYears(today, -years)
  return retainedUntil(day, years) < today ? day : addDays(day, -1)
}

/**
 * Removes titles from a person's name, including separate and abbreviated titles, because a record may use a different
 * title or none.
 */
export const untitled = (person: string): string =>
  bareName(splitTitle(person)?.rest ?? person).replace(/^.*\. ?(หญิง )?(?=\S+ \S)/, '')

/**
 * Whether a text may mention a person. A Thai title can precede the first name without a space, so only the end of the
 * first name and the surname are matched. A hold may wrongly cover a namesake's record, but must never miss a record.
 */
export function names(text: string, person: string): boolean {
  const [first = '', last = ''] = untitled(person).split(' ').slice(-2)
  return searchText(text).includes(searchText(last ? `${searchText(first).slice(-2)} ${last}` : first))
}

export const isHeld = ({ids, words}: Content, holds: readonly HoldTable[]): boolean =>
  holds.some(
    ({scope, recordId, person}) =>
      scope === 'kind' ||
      (recordId !== null && ids.includes(recordId)) ||
      (person !== null && words.some((text) => text !== null && names(text, person))),
  )

export const listNumber = ({number, year}: Pick<DisposalTable, 'number' | 'year'>): string => `${number}/${year}`

export const holdName = ({scope, kind, reference, person}: HoldTable, t: Translate): string =>
  person ?? t(`hold.name.${scope}`, {kind: t(`retention.kind.${kind}`), reference: reference ?? ''})

const tones = {proposed: 'info', returned: 'attention', approved: 'attention', destroyed: 'good'} as Record<
  string,
  string
>

export const listBadge = ({state}: DisposalTable, t: Translate) => ({
  tone: tones[state] ?? 'neutral',
  label: t(`disposal.state.${state}`),
})

const pages = {retention: retentionPath, disposal: disposalsPath, hold: holdsPath}

export const crumbsTo = (page: keyof typeof pages, t: Translate) => [
  privacyCrumb(t),
  {label: t(`${page}.many`), href: pages[page]},
]

/** Builds the title, breadcrumbs and tabs of the page for retention periods, disposal lists or legal holds. */
export const placeOf = (page: keyof typeof pages, t: Translate) => ({
  ...pageHead(t(`${page}.many`), privacyCrumb(t)),
  lead: t(`${page}.lead`),
  tabsLabel: t('retention.many'),
  tabs: Object.entries(pages).map(([name, href]) => ({label: t(`${name}.many`), href, current: name === page})),
})
