// Retention periods of each record type, disposal lists of expired records, and legal holds that prevent destruction.

import {type Ability, canSome, type Deps, type Role, type Translate} from '#core'
import {notFound} from '#lib'
import shipped from '#rules/parameters/retention.json' with {type: 'json'}
import type {DisposableRecordSearchContent, DisposableRecordType} from '#services/disposal'
import type {LegalHoldTable} from '#services/jobs'
import {addDays, addYears, buildNormalisedSearchText, type Day, nameWithoutTitle, splitTitle} from '#thai'
import {type PrivacyRecordColumns, privacyCrumb, privacyPath} from '../privacy.ts'

declare module '#core' {
  interface Database {
    retentionPeriod: PrivacyRecordColumns & {kind: string; years: number; reason: string}
    disposal: DisposalTable
    disposalLine: DisposalLineTable
  }
}

export type DisposalTable = PrivacyRecordColumns & {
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
export type DisposalLineTable = {
  id: string
  disposalId: string
  recordId: string
  reference: string
  endedOn: Day
  fate: 'listed' | 'destroyed' | 'held' | 'changed'
  settledOn: Day | null
}

export const activeDisposalStates = ['draft', 'proposed', 'returned', 'approved'] as const
export const canSubmitDisposalList = ({state}: DisposalTable): boolean => state === 'draft' || state === 'returned'
export const isDisposalActive = ({state}: DisposalTable): boolean => activeDisposalStates.some((live) => live === state)

export const disposalSubject = 'Disposal'
export const legalHoldSubject = 'LegalHold'
export const retentionPeriodSubject = 'RetentionPeriod'
export const disposalApprovalKindName = 'disposal-list'
export const recordDestructionJobName = 'retention.destroy'

export const retentionPath = `${privacyPath}/retention`
export const retentionPeriodPath = (kind: string): string => `${retentionPath}/${kind}`
export const disposalsPath = `${privacyPath}/disposals`
export const disposalPath = (id: string): string => `${disposalsPath}/${id}`
export const newDisposalPath = (kind: string): string => `${retentionPeriodPath(kind)}/list`
export const disposalsAfterRestorePath = `${privacyPath}/restore`
/**
 * A restore brings back the records that were destroyed after the backup, and loses later legal holds. This event
 * records that both were repeated from the signed papers, which are all that remains of them.
 */
export const disposalsRepeatedEventType = 'backup.restore.disposals-repeated'
export const legalHoldsPath = `${privacyPath}/holds`
export const legalHoldPath = (id: string): string => `${legalHoldsPath}/${id}`
export const newLegalHoldPath = (scope: LegalHoldTable['scope']): string => `${legalHoldsPath}/new/${scope}`

export const maxRetentionYears = 100
export const maxDisposalLines = 500

export const legalMinimumRetention = shipped.papers

/**
 * Formats the legal minimum retention period with its source and certainty. Shown wherever a user relies on a retention
 * period.
 */
export const formatMinimumRetentionPeriod = (t: Translate): string =>
  t('retention.law', {
    years: legalMinimumRetention.leastYears,
    instrument: legalMinimumRetention.instrument,
    certainty: t(`rules.certainty.${legalMinimumRetention.certainty}`),
  })

/**
 * The record types with their default retention periods. `years` is null for permanent records, and `lister` is the
 * role that draws up the lists of records to destroy. If `direct` is set, those lists go straight to the governor,
 * because the usual approvers have themselves been audited.
 */
export const retentionKinds = shipped.kinds as {kind: string; years: number | null; lister?: Role; direct?: true}[]

export const directToGovernorRetentionKinds = retentionKinds.flatMap(({kind, direct}) => (direct ? kind : []))

/**
 * Maps each type of temporary data to the setting that holds its retention in days. This data is not an official
 * record, so a nightly job deletes it unless its type is under a legal hold.
 */
export const temporaryDataRetentionSettingKeys = {
  'working-copy': 'imports.keptDays',
  'traffic-log': 'traffic.keptDays',
} as const

export const listDisposableRecordTypes = ({modules}: Pick<Deps, 'modules'>): string[] =>
  retentionKinds.map(({kind}) => kind).filter((kind) => modules.some(({disposables: disposes}) => disposes?.[kind]))

/**
 * Loads the disposal operations that a module provides for a record type.
 * @throws Refusal not-found
 */
export function loadDisposalOperations({modules}: Pick<Deps, 'modules'>, kind: string): Promise<DisposableRecordType> {
  const read =
    listDisposableRecordTypes({modules}).includes(kind) &&
    modules.map(({disposables: disposes}) => disposes?.[kind]).find(Boolean)
  if (!read) throw notFound()
  return read()
}

/** The last day on which a record is kept. */
export const calculateRetentionEndDate = (endedOn: Day, years: number): Day => addYears(endedOn, years)

/** Returns the cut-off date: the retention period has expired for records that ended on or before that date. */
export function retentionCutoffDate(today: Day, years: number): Day {
  // Check the date by adding the years back, because of leap years. A retention period that ends on 28 February may
  // have begun on either 28 or 29 February.
  const day = addYears(today, -years)
  return calculateRetentionEndDate(day, years) < today ? day : addDays(day, -1)
}

/**
 * Removes titles from a person's name, including separate and abbreviated titles, because a record may use a different
 * title or none.
 */
export const stripNameTitles = (person: string): string =>
  nameWithoutTitle(splitTitle(person)?.rest ?? person).replace(/^.*\. ?(หญิง )?(?=\S+ \S)/, '')

/**
 * Whether a text may mention a person. A Thai title can precede the first name without a space, so only the end of the
 * first name and the surname are matched. A hold may wrongly cover a namesake's record, but must never miss a record.
 */
export function mayMentionPerson(text: string, person: string): boolean {
  const [first = '', last = ''] = stripNameTitles(person).split(' ').slice(-2)
  return buildNormalisedSearchText(text).includes(
    buildNormalisedSearchText(last ? `${buildNormalisedSearchText(first).slice(-2)} ${last}` : first),
  )
}

export const isUnderLegalHold = (
  {ids, words}: DisposableRecordSearchContent,
  holds: readonly LegalHoldTable[],
): boolean =>
  holds.some(
    ({scope, recordId, person}) =>
      scope === 'kind' ||
      (recordId !== null && ids.includes(recordId)) ||
      (person !== null && words.some((text) => text !== null && mayMentionPerson(text, person))),
  )

export const formatDisposalNumber = ({number, year}: Pick<DisposalTable, 'number' | 'year'>): string =>
  `${number}/${year}`

export const formatLegalHoldName = ({scope, kind, reference, person}: LegalHoldTable, t: Translate): string =>
  person ?? t(`hold.name.${scope}`, {kind: t(`retention.kind.${kind}`), reference: reference ?? ''})

export const legalHoldBadge = ({releasedOn}: LegalHoldTable, t: Translate) =>
  releasedOn ? {tone: 'neutral', label: t('hold.state.released')} : {tone: 'attention', label: t('hold.state.held')}

const tones = {proposed: 'info', returned: 'attention', approved: 'attention', destroyed: 'good'} as Record<
  string,
  string
>

export const disposalBadge = ({state}: DisposalTable, t: Translate) => ({
  tone: tones[state] ?? 'neutral',
  label: t(`disposal.state.${state}`),
})

const pages = {retention: retentionPath, disposal: disposalsPath, hold: legalHoldsPath}

export const retentionCrumbs = (page: keyof typeof pages, t: Translate) => [
  privacyCrumb(t),
  {label: t(`${page}.many`), href: pages[page]},
]

export const canReadRetention = (ability: Ability): boolean => canSome(ability, 'read', retentionPeriodSubject)

/** Builds the breadcrumbs, lead and tabs of the page for retention periods, disposal lists or legal holds. */
export const buildRetentionPageParts = (page: keyof typeof pages, t: Translate) => ({
  above: [privacyCrumb(t)],
  lead: t(`${page}.lead`),
  tabs: Object.entries(pages).map(([name, href]) => ({label: t(`${name}.many`), href, current: name === page})),
})
