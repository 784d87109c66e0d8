// A follow-up round: the audit unit asks each agency by letter for the progress on its findings, reminds those that do
// not reply, and reports to the governor.

import {buildNameLookup, entity, type Translate, translator, withEvents} from '#core'
import type {Json} from '#lib'
import {addMonths, type Day, fiscalQuarterOf, fiscalYearOf, fiscalYearStart} from '#thai'
import {withQuery} from '#web'
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'
import {agencyAuditsPath} from '../auditee/notice.ts'
import {findingsPath} from '../finding/finding.ts'

declare module '#core' {
  interface Permissions {
    FollowUpRound: 'read' | 'edit'
  }
  interface Database {
    followUpRound: FollowUpRoundTable
    followUpLetter: FollowUpLetterTable
  }
}

export type Quarter = {fiscalYear: number; quarter: number}

/** `dueOn` is the date by which the agencies must reply. */
export type FollowUpRoundTable = AuditRecordMetadataColumns &
  Quarter & {id: string; unitId: string; dueOn: Day; version: number}

/** A round's letter to one agency. `letter`, `sentOn` and both lists are null until it is sent. */
export type FollowUpLetterTable = AuditRecordMetadataColumns & {
  id: string
  roundId: string
  agencyId: string
  /** For a reminder, the round's first letter to the agency. */
  remindsId: string | null
  /** Null for an unsent first letter, which follows the round's due date. */
  dueOn: Day | null
  letter: string | null
  sentOn: Day | null
  /** The findings in the order of the reply table. */
  findingIds: Json<string[]> | null
  /** The follow-up steps that the letter added to its findings. */
  followUpIds: Json<string[]> | null
  version: number
}

export const followUpLetterKind = 'follow-up-letter'

export const followUpRoundsPath = `${findingsPath}/rounds`
export const followUpRoundPath = (id: string): string => `${followUpRoundsPath}/${id}`

export const followUpLetterPath = ({roundId, id}: Pick<FollowUpLetterTable, 'roundId' | 'id'>): string =>
  `${followUpRoundPath(roundId)}/letters/${id}`

/** The form that records a round's signed letters, or only the letter `about`. */
export const roundSendingPath = (roundId: string, about: string | null = null): string =>
  withQuery(`${followUpRoundPath(roundId)}/sending`, {about})

export const receivedFollowUpLetterPath = (id: string): string => `${agencyAuditsPath}/follow-up-letters/${id}`

export const formatQuarter = ({fiscalYear, quarter}: Quarter, t: Translate): string =>
  t('followUpRound.quarterOfYear', {quarter, year: fiscalYear})

export const formatFollowUpRoundName = ({fiscalYear, quarter}: Quarter, t: Translate): string =>
  t('followUpRound.name', {quarter, year: fiscalYear})

export const followUpRounds = entity('followUpRound', {
  subject: 'FollowUpRound',
  event: 'audit.follow-up-round',
  name: buildNameLookup('followUpRound', (row, lang) => formatFollowUpRoundName(row, translator(lang))),
  page: {
    label: 'followUpRound.one',
    messages: 'followUpRound',
    href: followUpRoundPath,
    abilities({allow, units}) {
      allow('read', 'FollowUpRound', {unitId: {$in: units('governor', 'chief-auditor', 'auditor')}})
      allow('edit', 'FollowUpRound', {unitId: {$in: units('chief-auditor', 'auditor')}})
    },
  },
})

export const followUpLetters = withEvents('followUpLetter', {
  subject: 'FollowUpRound',
  of: 'roundId',
  event: 'audit.follow-up-round',
  known: ['agencyId'],
  unlogged: ['remindsId', 'findingIds', 'followUpIds'],
})

export const quarterOfDay = (day: Day): Quarter => ({fiscalYear: fiscalYearOf(day), quarter: fiscalQuarterOf(day)})

export const firstDayOfQuarter = ({fiscalYear, quarter}: Quarter): Day =>
  addMonths(fiscalYearStart(fiscalYear), 3 * (quarter - 1))

const isSameQuarter = (one: Quarter, other: Quarter): boolean =>
  one.fiscalYear === other.fiscalYear && one.quarter === other.quarter

/** Proposes the quarter that has just ended during the month after it, unless that quarter already has a round. */
export function proposeQuarter(today: Day, rounds: readonly Quarter[]): Quarter {
  const recent = quarterOfDay(addMonths(today, -1))
  return rounds.some((round) => isSameQuarter(round, recent)) ? quarterOfDay(today) : recent
}

type SignedReport = {id: string; closingOn: Day | null}

/**
 * Finds the signed period report that ends a round: the first one that was recorded after the round began, and whose
 * closing date is not before any of the round's letters.
 */
export function findEndingReport<Report extends SignedReport>(
  round: Pick<FollowUpRoundTable, 'id'>,
  letters: readonly Pick<FollowUpLetterTable, 'sentOn'>[],
  newestFirst: readonly Report[],
): Report | undefined {
  const days = letters.flatMap(({sentOn}) => sentOn ?? [])
  return newestFirst.findLast(
    ({id, closingOn}) => id > round.id && days.length > 0 && days.every((day) => day <= (closingOn ?? '')),
  )
}
