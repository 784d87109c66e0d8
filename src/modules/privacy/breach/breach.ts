// A breach of personal data: its hours from the moment the office knew, the notice, and telling those concerned.

import {addMs, hourMs, type Json, readJson} from '#lib'
import {bangkokDay, type Day} from '#thai'
import {privacyPath, type Recorded} from '../privacy.ts'

export const breachKinds = ['confidentiality', 'integrity', 'availability'] as const
export const risks = ['some', 'high', 'none'] as const
export const noticeParts = ['nature', 'contact', 'effects', 'measures'] as const

export type BreachTable = Recorded & {
  title: string
  knownAt: string
  dueAt: string
  /** JSON. */
  kinds: Json<string[]>
  risk: (typeof risks)[number]
  riskReason: string | null
  nature: string | null
  persons: number | null
  contact: string | null
  effects: string | null
  measures: string | null
  /** Of the first notice, which decides whether it was in time. */
  notifiedAt: string | null
  lastSentOn: Day | null
  /** The date of the first letter after which no part was missing. Older rows lack it: see `noticeCompletedOn`. */
  completedOn: Day | null
  letter: string | null
  lateReason: string | null
  /** JSON: what the latest notice lacked. */
  partsMissing: Json<string[]> | null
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

export const hoursLater = (instant: string, hours: number): string => addMs(instant, hours * hourMs)

/** The parts that a notice sent now would lack. The first one says how many are concerned, too. */
export const partsUnwritten = (row: BreachTable): string[] =>
  noticeParts.filter((part) => row[part] === null || (part === 'nature' && row.persons === null))

export const partsMissing = (row: BreachTable): string[] =>
  row.partsMissing === null ? partsUnwritten(row) : readJson(row.partsMissing)

/** Whether a letter of this date went out by the last day of the notice, or together with the notice. */
export const isSentInTime = ({dueAt, notifiedAt}: BreachTable, day: Day): boolean =>
  day <= bangkokDay(dueAt) || day <= bangkokDay(notifiedAt ?? dueAt)

/** Returns null while a part is missing, and undefined if an older row does not prove that all parts were in time. */
export function noticeCompletedOn(row: BreachTable): Day | null | undefined {
  if (row.notifiedAt === null || partsMissing(row).length > 0) return null
  const lastSentOn = row.lastSentOn ?? bangkokDay(row.notifiedAt)
  return row.completedOn ?? (isSentInTime(row, lastSentOn) ? lastSentOn : undefined)
}

/** What the office still owes. */
export function owed(row: BreachTable): ('notice' | 'supplement' | 'telling')[] {
  if (row.risk === 'none') return []
  const notice =
    row.notifiedAt === null ? (['notice'] as const) : partsMissing(row).length > 0 ? (['supplement'] as const) : []
  return [...notice, ...(row.risk === 'high' && row.toldOn === null ? (['telling'] as const) : [])]
}

/** What is done about a breach, by whom and when. Evidence is added by all who know of it, and changes nothing in it. */
export const steps = {
  notice: {action: 'edit', offered: ({risk, notifiedAt}: BreachTable) => risk !== 'none' && notifiedAt === null},
  supplement: {action: 'edit', offered: ({notifiedAt}: BreachTable) => notifiedAt !== null},
  telling: {action: 'edit', offered: ({toldOn}: BreachTable) => toldOn === null},
  facts: {action: 'edit', offered: () => true},
  extract: {action: 'know', offered: () => true},
  attach: {action: 'know', offered: () => true},
  mistake: {action: 'edit', offered: ({notifiedAt, toldOn}: BreachTable) => Boolean(notifiedAt ?? toldOn)},
} as const

export type StepName = keyof typeof steps

/** The day decides first, since a clock may be set to another day than its instants. */
export const hasPassed = (instant: string, {now, today}: {now: string; today: Day}): boolean =>
  bangkokDay(instant) < today || (bangkokDay(instant) === today && (bangkokDay(now) !== today || instant <= now))
