// How long each kind of record is kept, the lists of what is destroyed then, and holds that keep it from that.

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
  /** Of the calendar, Buddhist. */
  year: number
  number: number
  /** The period when the list was made. */
  years: number
  state: 'draft' | 'proposed' | 'returned' | 'approved' | 'destroyed' | 'rejected' | 'given-up'
  approvedOn: Day | null
  /** What the national archives said. */
  archives: string | null
  destroyedOn: Day | null
}

/** `changed`: the record was opened again, or its period grew. */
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

/** The least period with its source, and how certain that is. Said wherever somebody relies on a period. */
export const minimumPeriodText = (t: Translate): string =>
  t('retention.law', {
    years: law.leastYears,
    instrument: law.instrument,
    certainty: t(`rules.certainty.${law.certainty}`),
  })

/** `years` null: for ever. `lister`: who makes its lists. `direct`: they go to the governor past all whom he has audited. */
export const kinds = shipped.kinds as {kind: string; years: number | null; lister?: Role; direct?: true}[]

export const directKinds = kinds.flatMap(({kind, direct}) => (direct ? kind : []))

/** These are no papers of the office. They go by night after the days of their setting, unless their kind is held. */
export const passing = {'working-copy': 'imports.keptDays', 'traffic-log': 'traffic.keptDays'} as const

export const offeredKinds = ({modules}: Pick<Deps, 'modules'>): string[] =>
  kinds.map(({kind}) => kind).filter((kind) => modules.some(({disposables: disposes}) => disposes?.[kind]))

/** @throws Refusal not-found */
export function disposableOf({modules}: Pick<Deps, 'modules'>, kind: string): Promise<Disposable> {
  const read =
    offeredKinds({modules}).includes(kind) && modules.map(({disposables: disposes}) => disposes?.[kind]).find(Boolean)
  if (!read) throw notFound()
  return read()
}

/** The last day on which a record is kept. */
export const retainedUntil = (endedOn: Day, years: number): Day => addYears(endedOn, years)

/** What ended on this day or before has run out today. */
export function runOutBy(today: Day, years: number): Day {
  // years that end on 28 February began on the 28th or the 29th
  const day = addYears(today, -years)
  return retainedUntil(day, years) < today ? day : addDays(day, -1)
}

/** Also without a title that stands apart, or any that is abbreviated: a record may have another or none. */
export const untitled = (person: string): string =>
  bareName(splitTitle(person)?.rest ?? person).replace(/^.*\. ?(หญิง )?(?=\S+ \S)/, '')

/**
 * Whether a person may be named in a text. Any title can stand before a first name without a space, so only the end of
 * that name is looked for, with the surname: a hold may keep a namesake's record, but must not miss.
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

/** The head of one of the three pages. */
export const placeOf = (page: keyof typeof pages, t: Translate) => ({
  ...pageHead(t(`${page}.many`), privacyCrumb(t)),
  lead: t(`${page}.lead`),
  tabsLabel: t('retention.many'),
  tabs: Object.entries(pages).map(([name, href]) => ({label: t(`${name}.many`), href, current: name === page})),
})
