// A personal data breach: the deadline counted from when the office learned of it, the notice to the regulator, and the
// notification of the people affected.

import {addMs, hourMs, type Json, readJson} from '#lib'
import {bangkokDay, type Day} from '#thai'
import {type PrivacyRecordColumns, privacyPath} from '../privacy.ts'

export const breachKinds = ['confidentiality', 'integrity', 'availability'] as const
export const breachRiskLevels = ['some', 'high', 'none'] as const
export const requiredBreachNoticeParts = ['nature', 'contact', 'effects', 'measures'] as const

export type BreachTable = PrivacyRecordColumns & {
  title: string
  knownAt: string
  dueAt: string
  /** A JSON array of `breachKinds`. */
  kinds: Json<string[]>
  risk: (typeof breachRiskLevels)[number]
  riskReason: string | null
  nature: string | null
  persons: number | null
  contact: string | null
  effects: string | null
  measures: string | null
  /** When the first notice was sent. This time decides whether the deadline was met. */
  notifiedAt: string | null
  lastSentOn: Day | null
  /**
   * The date of the letter that completed all required parts of the notice. Older rows lack this date: see
   * `noticeCompletedOn`.
   */
  completedOn: Day | null
  letter: string | null
  lateReason: string | null
  /** A JSON array of the `requiredBreachNoticeParts` that were missing from the latest notice. */
  partsMissing: Json<string[]> | null
  /** Whether the notice that was sent had the parts that are blank in Mukda. Null if nobody has said. */
  isNoticeComplete: number | null
  toldOn: Day | null
  toldHow: string | null
  remedy: string | null
  destroyedOn: Day | null
}

declare module '#core' {
  interface Database {
    dataBreach: BreachTable
  }
}

export const breachSubject = 'DataBreach'
export const breachesPath = `${privacyPath}/breaches`
export const breachPath = (id: string): string => `${breachesPath}/${id}`

export const addHoursToInstant = (instant: string, hours: number): string => addMs(instant, hours * hourMs)

/**
 * Lists the required parts of a data breach notification that are not filled in yet. The description of the breach
 * (`nature`) also counts as missing until the number of people affected is entered.
 */
export const listBlankBreachNoticeParts = (row: BreachTable): string[] =>
  requiredBreachNoticeParts.filter((part) => row[part] === null || (part === 'nature' && row.persons === null))

/** Lists the parts that were blank in Mukda when the latest notice was sent, or are blank now if none was sent. */
export const listPartsBlankAtNotice = (row: BreachTable): string[] =>
  row.partsMissing === null ? listBlankBreachNoticeParts(row) : readJson(row.partsMissing)

export const listMissingNoticeParts = (row: BreachTable): string[] =>
  row.isNoticeComplete === 1 ? [] : listPartsBlankAtNotice(row)

/** Whether a notice was sent while parts were blank, and nobody has said whether it lacked them. */
export const isNoticeContentUnknown = (row: BreachTable): boolean =>
  row.notifiedAt !== null && row.isNoticeComplete === null && listPartsBlankAtNotice(row).length > 0

/**
 * Whether a letter about a data breach, sent on `day`, counts as on time. It does if it was sent by the notification
 * deadline, or no later than the day of the first notification.
 */
export const isBreachLetterOnTime = ({dueAt, notifiedAt}: BreachTable, day: Day): boolean =>
  day <= bangkokDay(dueAt) || day <= bangkokDay(notifiedAt ?? dueAt)

/**
 * Returns the date by which all parts of a data breach notice had been sent, or null while a part is missing. Older
 * rows do not store this date. For them, the last sending date is returned if it was in time, and otherwise undefined
 * (unknown).
 */
export function getBreachNoticeCompletionDate(row: BreachTable): Day | null | undefined {
  if (row.notifiedAt === null || listMissingNoticeParts(row).length > 0) return null
  const lastSentOn = row.lastSentOn ?? bangkokDay(row.notifiedAt)
  return row.completedOn ?? (isBreachLetterOnTime(row, lastSentOn) ? lastSentOn : undefined)
}

/**
 * Lists the notifications that the office still has to send for a breach. `telling` is the notification of the people
 * affected.
 */
export function listPendingBreachNotices(row: BreachTable): ('notice' | 'supplement' | 'telling')[] {
  if (row.risk === 'none') return []
  const notice =
    row.notifiedAt === null
      ? (['notice'] as const)
      : listMissingNoticeParts(row).length > 0
        ? (['supplement'] as const)
        : []
  return [...notice, ...(row.risk === 'high' && row.toldOn === null ? (['telling'] as const) : [])]
}

/**
 * The steps of handling a breach, each with its required permission and the condition under which it is offered. Anyone
 * who may see a breach may attach evidence, because that does not change the record.
 */
export const breachResponseSteps = {
  notice: {action: 'edit', offered: ({risk, notifiedAt}: BreachTable) => risk !== 'none' && notifiedAt === null},
  supplement: {action: 'edit', offered: ({notifiedAt}: BreachTable) => notifiedAt !== null},
  telling: {action: 'edit', offered: ({toldOn}: BreachTable) => toldOn === null},
  facts: {action: 'edit', offered: () => true},
  extract: {action: 'know', offered: () => true},
  attach: {action: 'know', offered: () => true},
  mistake: {action: 'edit', offered: ({notifiedAt, toldOn}: BreachTable) => Boolean(notifiedAt ?? toldOn)},
} as const

export type BreachStepName = keyof typeof breachResponseSteps

/**
 * Whether an instant has passed. Dates are compared before times, because the clock's `today` may be set to a different
 * date than its `now`.
 */
export const hasInstantPassed = (instant: string, {now, today}: {now: string; today: Day}): boolean =>
  bangkokDay(instant) < today || (bangkokDay(instant) === today && (bangkokDay(now) !== today || instant <= now))
