// A disclosure is what the office publishes for an item of the Integrity and Transparency Assessment (ITA): a snapshot
// of live pages, files, or a link.
import {z} from 'zod'
import {type AssertSchemaAccepts, createImmutableJsonReader, type Json, readJson} from '#lib'
import type {GeneratedReportBlock} from '#services/live-pages'
import {addYears, type Day, isDay} from '#thai'
import {type DutyItemTable, type DutyTable, dutyItemPath, dutyPath} from '../duty.ts'
import {resolveMonthDayInFiscalYear} from '../list/list.ts'
import {disclosureSnapshotSchema} from './published-parts.schema.ts'

declare module '#core' {
  interface Database {
    disclosure: DisclosureTable
    disclosureScore: DisclosureScoreTable
  }
}

type ItemRowColumns = {
  id: string
  itemId: string
  dutyId: string
  recordedAt: string
  recordedByName: string
  version: number
}

/**
 * One edition of a disclosure. An item has at most one current (`standing`) edition, and only that edition is public.
 */
type DisclosureTable = ItemRowColumns & {
  edition: number
  /**
   * The item's title at publication. It is stored because a changed checklist may reuse the item's code for something
   * else.
   */
  title: string | null
  state: 'standing' | 'replaced' | 'withdrawn'
  publishedOn: Day
  url: string | null
  /** The ID of the evidence record whose files are published in this edition of the disclosure. */
  evidenceId: string | null
  /**
   * The names of the generated web pages that this disclosure publishes, as JSON. If the office published an external
   * URL instead, these are the pages that the URL replaces.
   */
  pages: Json<string[]>
  /**
   * The content of the Mukda-generated pages at the time of publication, as JSON. It is an empty list if the office
   * published a link or files instead.
   */
  content: string
  withdrawnOn: Day | null
  reason: string | null
}

/**
 * The assessor's score for an item, out of 100. The office may respond with an explanation, after which the assessor
 * gives the final score.
 */
export type DisclosureScoreTable = ItemRowColumns & {
  score: number
  remark: string | null
  explanation: string | null
  finalScore: number | null
}

export type DisclosurePart = {name: string; title: string; fiscalYear: number; blocks: GeneratedReportBlock[]}

export const parseDisclosureSnapshot = createImmutableJsonReader<
  AssertSchemaAccepts<typeof disclosureSnapshotSchema, DisclosurePart[]>
>('published parts', disclosureSnapshotSchema)

/** A generated page that should be part of an item's disclosure but has no content, with the reason. */
export type MissingDisclosurePart = {page: string; fiscalYear: number; reason: GeneratedReportBlock['missingBecause']}

export const opennessPortalSegment = 'open'
export const publicDisclosurePath = (year?: number, code?: string): string =>
  ['', opennessPortalSegment, ...(year ? [year] : []), ...(code ? [encodeURIComponent(code)] : [])].join('/')
export const disclosurePath = (itemId: string, end: string): string => `${dutyItemPath(itemId)}/disclosure/${end}`
export const disclosuresPath = (dutyId: string): string => `${dutyPath(dutyId)}/disclosures`
export const itaCalendarPath = (dutyId: string): string => `${dutyPath(dutyId)}/calendar`
export const publicationPath = (dutyId: string): string => `${dutyPath(dutyId)}/publication`

const monthDay = z.string().refine((day) => isDay(`2001-${day.replace(/^\+/, '')}`))
export const itaPhaseNames = ['register', 'publish', 'survey', 'explain', 'confirm', 'result'] as const
const checklistExtrasSchema = z.object({
  windows: z.array(z.object({name: z.enum(itaPhaseNames), from: monthDay, until: monthDay})).default([]),
})
const itemExtrasSchema = z.object({
  also: z.array(z.object({page: z.string(), yearsBack: z.int().min(0).max(10).default(0)})).default([]),
})

export type ItaPhase = {name: string; from: Day; until: Day}
type DutyCalendarColumns = Pick<DutyTable, 'more' | 'fiscalYear'>

/**
 * Returns the assessment calendar that the office entered, either for this year or for the earlier year whose checklist
 * was carried over.
 */
export const findCustomItaCalendar = ({more}: DutyCalendarColumns): {year: number; windows: ItaPhase[]} | undefined =>
  readJson<{calendar?: {year: number; windows: ItaPhase[]}}>(more).calendar

/**
 * Lists the phases of the ITA assessment with their dates, from the office's own calendar or else from the checklist.
 */
export function listItaPhases(duty: DutyCalendarColumns): ItaPhase[] {
  const own = findCustomItaCalendar(duty)
  const dayOf = (day: string) =>
    own ? addYears(day, duty.fiscalYear - own.year) : resolveMonthDayInFiscalYear(duty.fiscalYear, day)
  const windows = (own ?? checklistExtrasSchema.safeParse(readJson(duty.more)).data)?.windows ?? []
  return windows.map(({name, from, until}) => ({name, from: dayOf(from), until: dayOf(until)}))
}

export const findPublishingDeadline = (windows: ItaPhase[]) => windows.find(({name}) => name === 'publish')?.until

/**
 * Lists the generated web pages that publish one item of the disclosure checklist. The main page comes first. The
 * others are published with it only if they have content.
 */
export const listItemLivePages = ({page, yearsBack, more}: Pick<DutyItemTable, 'page' | 'yearsBack' | 'more'>) =>
  page === null ? [] : [{page, yearsBack}, ...(itemExtrasSchema.safeParse(readJson(more)).data?.also ?? [])]

/** Whether the item must be published, which is so unless it was waived or dropped. */
export const isDisclosureRequired = ({state}: Pick<DutyItemTable, 'state'>): boolean =>
  state === 'open' || state === 'done'
