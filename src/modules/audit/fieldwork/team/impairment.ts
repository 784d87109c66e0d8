// Impairments of an auditor's objectivity, such as recent work at the audited agency. They are calculated for a given
// date from postings, other duties, relatives and the auditor's own declarations; the result is not stored.
import {translator} from '#core'
import type {Message} from '#lib'
import {addDays, addMonths, type Day} from '#thai'
import {incompatibleDuties} from '../../planning/auditor/auditor.ts'
import type {AuditorDutyTable} from '../../tables.ts'
import type {AuditorRelativeTable, EngagementTable, ImpairmentKind, ImpairmentTable} from '../engagement/tables.ts'
import {findUnitsCoveredByAudit, type UnitState} from './units-concerned.ts'

/**
 * Something that impairs an auditor's objectivity in an engagement.
 * - `bars` is true if the auditor may not be on the team. Recent work at the agency always bars. For the chief audit
 * executive, other impairments stop barring once they are disclosed to the governor with a safeguard.
 * - `row` is the stored declaration or disclosure, if any.
 * - `message` is the translatable reason, and `what` is the reason in Thai or in the auditor's own words. If the cause
 * is a relative, both say only 'a personal reason'.
 */
export type Impairment = {
  officialId: string
  kind: ImpairmentKind
  reference: string | null
  what: string
  message: Message
  bars: boolean
  disclosed: boolean
  row: ImpairmentTable | null
}

/** An official's posting, valid from `validFrom` (null if the start is unknown) until the official's next posting. */
export type Posting = {
  officialId: string
  unitId: string
  unitName: string
  positionTitle: string | null
  validFrom: Day | null
}

/** An official's time on the team of a consulting engagement. */
type ConsultingMembership = {
  officialId: string
  engagementId: string
  title: string
  agencyId: string
  fromDay: Day
  toDay: Day | null
}

/**
 * The records from which officials' impairments are derived. `firstSlot` is the engagement's first scheduled date, and
 * `chiefs` are the ids of the officials who head the audit unit.
 */
export type ImpairmentRecords = {
  postings: Posting[]
  units: UnitState[]
  duties: Pick<AuditorDutyTable, 'id' | 'officialId' | 'kind' | 'what' | 'agencyId' | 'fromDay' | 'toDay'>[]
  kin: Pick<AuditorRelativeTable, 'id' | 'officialId' | 'agencyId' | 'endedOn'>[]
  advised: ConsultingMembership[]
  firstSlot: Day | null
  chiefs: string[]
  /** The agencies that are audited together with the engagement's first. */
  agencyIds?: readonly string[]
  /** The stored declarations and disclosures for this engagement. */
  rows: ImpairmentTable[]
}

/** `agencyIds` replaces the audited agencies that are stored for the engagement. */
export type EngagementForImpairments = Pick<EngagementTable, 'id' | 'agencyId' | 'startedOn' | 'unitId' | 'kind'> & {
  agencyIds?: readonly string[]
}

/**
 * The one-year cooling-off window. It runs from `since`, a year before the engagement's `start`, to `until`. Auditors
 * who worked at the agency in this window would audit their own work.
 */
type CoolingOffWindow = {since: Day; start: Day; until: Day}

type DetectedImpairment = Pick<Impairment, 'officialId' | 'kind' | 'reference' | 'message'> & {warns?: true}

/**
 * Lists the threats to the auditors' independence (impairments) for an engagement on a date. Those that the auditors
 * declared come first, followed by those detected from postings, duties, relatives and consulting work.
 */
export function findImpairments(
  records: ImpairmentRecords,
  engagement: EngagementForImpairments,
  day: Day,
): Impairment[] {
  const window = coolingOffWindow(engagement, records.firstSlot, day)
  const concerned = findUnitsCoveredByAudit(records, engagement, window.since, window.until)
  const found = [
    ...findPostingImpairments(records.postings, concerned, window),
    ...findDutyImpairments(records.duties, concerned, window),
    ...findKinImpairments(records.kin, concerned, window),
    ...(engagement.kind === 'consulting'
      ? []
      : findConsultingImpairments(records.advised, concerned, engagement, window)),
  ]
  const declared = records.rows.filter(({kind, endedOn}) => kind === 'declared' && (endedOn === null || endedOn >= day))
  return [...declared.map((row) => fromDeclaration(row, records)), ...found.map((each) => fromDetected(each, records))]
}

/**
 * Calculates the period in which having worked at the audited agency impairs an auditor's independence. It begins
 * twelve months before the engagement starts, and ends on `day` or the start date, whichever is later. An engagement
 * that has not started uses its first scheduled date, or else `day`.
 */
export function coolingOffWindow(
  {startedOn}: Pick<EngagementTable, 'startedOn'>,
  firstSlot: Day | null,
  day: Day,
): CoolingOffWindow {
  const start = startedOn ?? firstSlot ?? day
  return {since: addMonths(start, -12), start, until: start > day ? start : day}
}

const isWithin = ({since, until}: CoolingOffWindow, from: Day | null, to: Day | null): boolean =>
  (from === null || from <= until) && (to === null || to >= since)

function findPostingImpairments(
  postings: readonly Posting[],
  concerned: ReadonlySet<string>,
  window: CoolingOffWindow,
): DetectedImpairment[] {
  const byOfficial = Map.groupBy(postings, ({officialId}) => officialId)
  return [...byOfficial].flatMap(([officialId, rows]) => {
    const own = [...rows].sort((a, b) => ((a.validFrom ?? '') < (b.validFrom ?? '') ? -1 : 1))
    const last = new Map<string, {posting: Posting; until: Day | null}>()
    for (const [at, posting] of own.entries()) {
      const next = own[at + 1]?.validFrom ?? null
      const until = next === null ? null : addDays(next, -1)
      if (concerned.has(posting.unitId) && isWithin(window, posting.validFrom, until))
        last.set(posting.unitId, {posting, until})
    }
    return [...last.values()].map(({posting, until}): DetectedImpairment => {
      const {unitId, unitName, positionTitle} = posting
      const values = {unit: unitName, post: positionTitle ?? '', start: window.start, until: until ?? ''}
      const key = until === null || until >= window.until ? 'team.impairment.postedStill' : 'team.impairment.posted'
      return {officialId, kind: 'look-back', reference: unitId, message: {key, values}}
    })
  })
}

/**
 * Finds an auditor's non-audit duties that threaten their independence. An incompatible duty bars them from auditing
 * the agency concerned, or all agencies if it names none. A committee seat gives only a warning. Duties forbidden to
 * all auditors are checked elsewhere, regardless of the engagement.
 */
const findDutyImpairments = (
  all: ImpairmentRecords['duties'],
  concerned: ReadonlySet<string>,
  window: CoolingOffWindow,
): DetectedImpairment[] =>
  all
    .filter(({agencyId}) => agencyId === null || concerned.has(agencyId))
    .filter(({fromDay, toDay}) => isWithin(window, fromDay, toDay))
    .map(({id, officialId, kind, what, fromDay, toDay}): DetectedImpairment => {
      const incompatible = incompatibleDuties.some((each) => each === kind)
      const key = `team.impairment.${incompatible ? 'duty' : 'committee'}${toDay === null ? 'Still' : ''}`
      const values = {what, from: fromDay, until: toDay ?? ''}
      return {officialId, kind: 'duty', reference: id, message: {key, values}, ...(incompatible ? {} : {warns: true})}
    })

const findKinImpairments = (
  all: ImpairmentRecords['kin'],
  concerned: ReadonlySet<string>,
  {start}: CoolingOffWindow,
): DetectedImpairment[] =>
  all
    .filter(({agencyId, endedOn}) => concerned.has(agencyId) && (endedOn === null || endedOn >= start))
    .map(({id, officialId}) => ({officialId, kind: 'kin', reference: id, message: withheldImpairmentDetailsMessage}))

/** The generic message that other users see in place of an impairment's private details. */
export const withheldImpairmentDetailsMessage: Message = {key: 'team.impairment.personal'}

const findConsultingImpairments = (
  all: readonly ConsultingMembership[],
  concerned: ReadonlySet<string>,
  {id}: EngagementForImpairments,
  window: CoolingOffWindow,
): DetectedImpairment[] =>
  all
    .filter(
      ({engagementId, agencyId, fromDay, toDay}) =>
        engagementId !== id && concerned.has(agencyId) && isWithin(window, fromDay, toDay),
    )
    .map(({officialId, engagementId, title, fromDay, toDay}) => ({
      officialId,
      kind: 'consulting',
      reference: engagementId,
      message: {
        key: toDay === null ? 'team.impairment.advisedStill' : 'team.impairment.advised',
        values: {title, from: fromDay, until: toDay ?? ''},
      },
    }))

const fromDeclaration = (row: ImpairmentTable, {chiefs}: ImpairmentRecords): Impairment => ({
  officialId: row.officialId,
  kind: 'declared',
  reference: null,
  what: row.what,
  message: {key: 'team.impairment.declared', values: {what: row.what, day: row.declaredOn}},
  bars: row.disclosedOn === null || !chiefs.includes(row.officialId),
  disclosed: row.disclosedOn !== null,
  row,
})

const thai = translator('th')

function fromDetected({warns, ...found}: DetectedImpairment, {rows, chiefs}: ImpairmentRecords): Impairment {
  const {officialId, kind, reference, message} = found
  const row =
    rows.findLast((each) => each.officialId === officialId && each.kind === kind && each.reference === reference) ??
    null
  const disclosed = row !== null && row.disclosedOn !== null
  const lifted = kind !== 'look-back' && disclosed && chiefs.includes(officialId)
  return {...found, what: thai(message.key, message.values), bars: warns !== true && !lifted, disclosed, row}
}

/**
 * Returns the key that identifies an impairment in a URL: the declaration's id, or the type and source record of a
 * detected impairment.
 */
export const impairmentKey = ({kind, reference, row}: Pick<Impairment, 'kind' | 'reference' | 'row'>): string =>
  kind === 'declared' ? (row?.id ?? '') : `${kind}.${reference}`

type WithImpairments = {impairments: readonly Pick<Impairment, 'officialId' | 'kind' | 'bars' | 'disclosed'>[]}

/** For the report: how many members of the team worked at the agency within a year before the audit. */
export const countAuditorsInCoolingOff = ({impairments}: WithImpairments): number =>
  new Set(impairments.filter(({kind}) => kind === 'look-back').map(({officialId}) => officialId)).size

/**
 * Counts the team's impairments that bar an auditor and have not been disclosed to the governor, for the report's
 * compliance facts.
 */
export const countUndisclosedImpairments = ({impairments}: WithImpairments): number =>
  impairments.filter(({bars, disclosed}) => bars && !disclosed).length
