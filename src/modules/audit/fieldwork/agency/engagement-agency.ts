// The agencies of an engagement. An engagement that audits several agencies with one programme is called a round.

import type {Message} from '#lib'
import type {Day} from '#thai'
import {withQuery} from '#web'
import type {DateSpan} from '../../planning/schedule/working-time.ts'
import {engagementPath, isConsulting, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import type {EngagementAgencyTable, EngagementTable} from '../engagement/tables.ts'

/** The largest province has 32 districts. */
export const maxAuditedAgencies = 40

export const engagementAgenciesPath = (engagementId: string): string => `${engagementPath(engagementId)}/agencies`

/** An agency of an engagement with its name, and with its notice if one has been sent. */
export type EngagementAgency = EngagementAgencyTable & {
  agencyName: string
  agencyClosedOn: string | null
  notifiedOn: string | null
  noticeLetter: string | null
}

export const isAgencyAudited = ({isAudited, withdrawnOn}: Pick<EngagementAgencyTable, 'isAudited' | 'withdrawnOn'>) =>
  isAudited === 1 && withdrawnOn === null

/** Whether several agencies are or were to be audited. A round stays one when all but one agency are withdrawn. */
export const isAuditRound = (all: readonly Pick<EngagementAgencyTable, 'isAudited'>[]): boolean =>
  all.filter(({isAudited}) => isAudited).length > 1

/** Agencies can join or leave an audit until its draft report is sent. */
export const canChangeAgencies = (row: EngagementTable): boolean =>
  !isConsulting(row) && !isEngagementClosedOrCancelled(row) && !row.draftIssuedOn && !row.reportSubmittedOn

/** Names the first agency and counts the others, for a line in a list. */
export const formatAgenciesBriefly = (name: string, others: number): string =>
  others > 0 ? `${name} +${others}` : name

/** Joins the names of agencies for a sentence in a Thai document. */
export const joinAgencyNames = (agencies: readonly {agencyName: string}[]): string =>
  agencies.map(({agencyName}, at) => (at > 0 && at === agencies.length - 1 ? `และ${agencyName}` : agencyName)).join(' ')

/** Divides working days among `count` agencies in order. Agencies share a day if there are too few. */
export function divideVisitDays(days: readonly Day[], count: number): DateSpan[] {
  return Array.from({length: days.length > 0 ? count : 0}, (_, at) => {
    const first = Math.floor((at * days.length) / count)
    const last = Math.max(first, Math.floor(((at + 1) * days.length) / count) - 1)
    return {fromDay: days[first] as Day, toDay: days[last] as Day}
  })
}

export const findVisitSpan = ({fromDay, toDay}: Pick<EngagementAgencyTable, 'fromDay' | 'toDay'>): DateSpan | null =>
  fromDay && toDay ? {fromDay, toDay} : null

/** The dates of a round's visits can be corrected until its report is submitted. */
export const canOpenAgenciesForm = (row: EngagementTable, audited: readonly unknown[]): boolean =>
  canChangeAgencies(row) || (audited.length > 1 && !row.reportSubmittedOn && !isEngagementClosedOrCancelled(row))

export const responseLetterPath = (engagementId: string, agency: string): string =>
  withQuery(`${engagementPath(engagementId)}/response-letter`, {agency})

/** Shortens the name of a district office to that of its district, for the head of a column. */
export const shortenAgencyName = (name: string): string => name.replace(/^ที่ทำการปกครอง(?=อำเภอ)/, '')

/** Finds an agency that a text names. A district is usually written without the words for 'office of the district'. */
export const findNamedAgency = <Agency extends {agencyName: string}>(
  agencies: readonly Agency[],
  texts: readonly (string | null | undefined)[],
) =>
  agencies.find(({agencyName}) =>
    texts.some((text) => text?.includes(agencyName.replace(/^ที่ทำการปกครองอำเภอ(?=.)/, ''))),
  )

/** Asks about a text that every agency of a round receives, if it names one of them. */
export function askAboutSharedTexts(
  agencies: readonly {agencyName: string}[],
  texts: readonly (string | null | undefined)[],
): Message[] {
  const named = agencies.length > 1 ? findNamedAgency(agencies, texts) : undefined
  return named ? [{key: 'engagementAgency.question.named', values: {agency: named.agencyName}}] : []
}
