// Impairments of an auditor's objectivity. They are worked out from the records for a given day and never stored as
// facts.
import {translator} from '#core'
import type {Message} from '#lib'
import {addDays, addMonths, type Day} from '#thai'
import {incompatibleDuties} from '../../planning/auditor/auditor.ts'
import type {AuditorDutyTable} from '../../tables.ts'
import type {AuditorKinTable, EngagementTable, ImpairmentKind, ImpairmentTable} from '../engagement/tables.ts'
import {type UnitState, unitsConcerned} from './units-concerned.ts'

/**
 * `bars`: the auditor may neither join nor stay on the work. Earlier work at the agency always bars. Other impairments
 * stop barring the chief auditor once he has disclosed them to the governor with a safeguard. `row`: the declaration or
 * disclosure on record, if any. `message`: the reason in the reader's language; `what`: the same in Thai, or the
 * auditor's own words. For relatives, both say only that there is a personal reason.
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

/** A posting of an official, from a day (null: as far back as is known) until his next row. */
export type Posting = {
  officialId: string
  unitId: string
  unitName: string
  positionTitle: string | null
  validFrom: Day | null
}

/** An official's time on the team of a consulting engagement. */
type Advised = {
  officialId: string
  engagementId: string
  title: string
  agencyId: string
  fromDay: Day
  toDay: Day | null
}

/**
 * The records of some officials. `firstSlot`: the first day planned for the engagement; `chiefs`: the heads of the
 * unit.
 */
export type ImpairmentRecords = {
  postings: Posting[]
  units: UnitState[]
  duties: Pick<AuditorDutyTable, 'id' | 'officialId' | 'kind' | 'what' | 'agencyId' | 'fromDay' | 'toDay'>[]
  kin: Pick<AuditorKinTable, 'id' | 'officialId' | 'agencyId' | 'endedOn'>[]
  advised: Advised[]
  firstSlot: Day | null
  chiefs: string[]
  /** Declared or disclosed for this engagement. */
  rows: ImpairmentTable[]
}

export type ImpairmentOf = Pick<EngagementTable, 'id' | 'agencyId' | 'startedOn' | 'unitId' | 'kind'>

/**
 * Work in the year before the engagement began, or since: he would audit what he did himself (look-back of one year).
 */
type Window = {since: Day; start: Day; until: Day}

type Found = Pick<Impairment, 'officialId' | 'kind' | 'reference' | 'message'> & {warns?: true}

/** All impairments of these officials on a day, those they declared first. */
export function findImpairments(records: ImpairmentRecords, engagement: ImpairmentOf, day: Day): Impairment[] {
  const window = windowOf(engagement, records.firstSlot, day)
  const concerned = unitsConcerned(records.units, engagement, window.since, window.until)
  const found = [
    ...lookBacks(records.postings, concerned, window),
    ...duties(records.duties, concerned, window),
    ...kin(records.kin, concerned, window),
    ...(engagement.kind === 'consulting' ? [] : advice(records.advised, concerned, engagement, window)),
  ]
  const declared = records.rows.filter(({kind, endedOn}) => kind === 'declared' && (endedOn === null || endedOn >= day))
  return [...declared.map((row) => ofRow(row, records)), ...found.map((each) => ofRecord(each, records))]
}

/** From twelve months before the work starts (or is planned to start, or today) until today. */
export function windowOf({startedOn}: Pick<EngagementTable, 'startedOn'>, firstSlot: Day | null, day: Day): Window {
  const start = startedOn ?? firstSlot ?? day
  return {since: addMonths(start, -12), start, until: start > day ? start : day}
}

const isWithin = ({since, until}: Window, from: Day | null, to: Day | null): boolean =>
  (from === null || from <= until) && (to === null || to >= since)

function lookBacks(postings: readonly Posting[], concerned: ReadonlySet<string>, window: Window): Found[] {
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
    return [...last.values()].map(({posting, until}): Found => {
      const {unitId, unitName, positionTitle} = posting
      const values = {unit: unitName, post: positionTitle ?? '', start: window.start, until: until ?? ''}
      const key = until === null || until >= window.until ? 'team.impairment.postedStill' : 'team.impairment.posted'
      return {officialId, kind: 'look-back', reference: unitId, message: {key, values}}
    })
  })
}

/**
 * A duty the auditor would have to audit himself bars him at the agency concerned, or everywhere if no agency is given.
 * Membership of a committee is only a warning. Duties that no auditor may have are checked elsewhere, whatever he
 * audits.
 */
const duties = (all: ImpairmentRecords['duties'], concerned: ReadonlySet<string>, window: Window): Found[] =>
  all
    .filter(({agencyId}) => agencyId === null || concerned.has(agencyId))
    .filter(({fromDay, toDay}) => isWithin(window, fromDay, toDay))
    .map(({id, officialId, kind, what, fromDay, toDay}): Found => {
      const incompatible = incompatibleDuties.some((each) => each === kind)
      const key = `team.impairment.${incompatible ? 'duty' : 'committee'}${toDay === null ? 'Still' : ''}`
      const values = {what, from: fromDay, until: toDay ?? ''}
      return {officialId, kind: 'duty', reference: id, message: {key, values}, ...(incompatible ? {} : {warns: true})}
    })

const kin = (all: ImpairmentRecords['kin'], concerned: ReadonlySet<string>, {start}: Window): Found[] =>
  all
    .filter(({agencyId, endedOn}) => concerned.has(agencyId) && (endedOn === null || endedOn >= start))
    .map(({id, officialId}) => ({officialId, kind: 'kin', reference: id, message: personal}))

/** What others are told of a personal reason. */
export const personal: Message = {key: 'team.impairment.personal'}

const advice = (all: readonly Advised[], concerned: ReadonlySet<string>, {id}: ImpairmentOf, window: Window): Found[] =>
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

const ofRow = (row: ImpairmentTable, {chiefs}: ImpairmentRecords): Impairment => ({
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

function ofRecord({warns, ...found}: Found, {rows, chiefs}: ImpairmentRecords): Impairment {
  const {officialId, kind, reference, message} = found
  const row =
    rows.findLast((each) => each.officialId === officialId && each.kind === kind && each.reference === reference) ??
    null
  const disclosed = row !== null && row.disclosedOn !== null
  const lifted = kind !== 'look-back' && disclosed && chiefs.includes(officialId)
  return {...found, what: thai(message.key, message.values), bars: warns !== true && !lifted, disclosed, row}
}

/** Identifies an impairment in an address: by its declaration, or by what was found and where. */
export const keyOf = ({kind, reference, row}: Pick<Impairment, 'kind' | 'reference' | 'row'>): string =>
  kind === 'declared' ? (row?.id ?? '') : `${kind}.${reference}`

type Of = {impairments: readonly Pick<Impairment, 'officialId' | 'kind' | 'bars' | 'disclosed'>[]}

/** For the report: how many members of the team worked at the agency within a year before the audit. */
export const auditorsWithinLookBack = ({impairments}: Of): number =>
  new Set(impairments.filter(({kind}) => kind === 'look-back').map(({officialId}) => officialId)).size

/** For the report: impairments on the team that bar and were not disclosed to the governor. */
export const impairmentsUndisclosed = ({impairments}: Of): number =>
  impairments.filter(({bars, disclosed}) => bars && !disclosed).length
