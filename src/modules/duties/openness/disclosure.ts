// A disclosure is what the office publishes for an item of the Integrity and Transparency Assessment (ITA): a snapshot
// of live pages, files, or a link.
import {z} from 'zod'
import {type AcceptedBy, frozenJsonReader, type Json, readJson} from '#lib'
import type {Block} from '#services/live-pages'
import {addYears, type Day, isDay} from '#thai'
import {type DutyTable, dutyPath, type ItemTable, itemPath} from '../duty.ts'
import {dueIn} from '../list/list.ts'
import {publishedPartsSchema} from './published-parts.schema.ts'

declare module '#core' {
  interface Database {
    disclosure: DisclosureTable
    disclosureScore: ScoreTable
  }
}

type OfItem = {id: string; itemId: string; dutyId: string; recordedAt: string; recordedByName: string; version: number}

/**
 * One edition of a disclosure. An item has at most one current (`standing`) edition, and only that edition is public.
 */
type DisclosureTable = OfItem & {
  edition: number
  /**
   * The item's title at publication. It is stored because a changed checklist may reuse the item's code for something
   * else.
   */
  title: string | null
  state: 'standing' | 'replaced' | 'withdrawn'
  publishedOn: Day
  url: string | null
  /** The evidence whose files this edition publishes. */
  evidenceId: string | null
  /** The names of the live pages that this edition contains, or that its link replaces, as JSON. */
  pages: Json<string[]>
  /** The snapshot of the live pages at publication, as JSON. It is an empty list for a link or files. */
  content: string
  withdrawnOn: Day | null
  reason: string | null
}

/**
 * The assessor's score for an item, out of 100. The office may respond with an explanation, after which the assessor
 * gives the final score.
 */
export type ScoreTable = OfItem & {
  score: number
  remark: string | null
  explanation: string | null
  finalScore: number | null
}

export type Part = {name: string; title: string; fiscalYear: number; blocks: Block[]}

export const readPublishedParts = frozenJsonReader<AcceptedBy<typeof publishedPartsSchema, Part[]>>(
  'published parts',
  publishedPartsSchema,
)

/** A page of an item that has nothing to publish. */
export type MissingPart = {page: string; fiscalYear: number; reason: Block['missingBecause']}

export const openWord = 'open'
export const openPath = (year?: number, code?: string): string =>
  ['', openWord, ...(year ? [year] : []), ...(code ? [encodeURIComponent(code)] : [])].join('/')
export const disclosurePath = (itemId: string, end: string): string => `${itemPath(itemId)}/disclosure/${end}`
export const disclosuresPath = (dutyId: string): string => `${dutyPath(dutyId)}/disclosures`
export const calendarPath = (dutyId: string): string => `${dutyPath(dutyId)}/calendar`
export const publicationPath = (dutyId: string): string => `${dutyPath(dutyId)}/publication`

const monthDay = z.string().refine((day) => isDay(`2001-${day.replace(/^\+/, '')}`))
export const windowNames = ['register', 'publish', 'survey', 'explain', 'confirm', 'result'] as const
const ofList = z.object({
  windows: z.array(z.object({name: z.enum(windowNames), from: monthDay, until: monthDay})).default([]),
})
const ofItem = z.object({
  also: z.array(z.object({page: z.string(), yearsBack: z.int().min(0).max(10).default(0)})).default([]),
})

export type Window = {name: string; from: Day; until: Day}
type OfYear = Pick<DutyTable, 'more' | 'fiscalYear'>

/**
 * Returns the assessment calendar that the office entered, either for this year or for the earlier year whose checklist
 * was carried over.
 */
export const ownCalendar = ({more}: OfYear): {year: number; windows: Window[]} | undefined =>
  readJson<{calendar?: {year: number; windows: Window[]}}>(more).calendar

/**
 * Lists the phases of the ITA assessment with their dates, from the office's own calendar or else from the checklist.
 */
export function windowsOf(duty: OfYear): Window[] {
  const own = ownCalendar(duty)
  const dayOf = (day: string) => (own ? addYears(day, duty.fiscalYear - own.year) : dueIn(duty.fiscalYear, day))
  const windows = (own ?? ofList.safeParse(readJson(duty.more)).data)?.windows ?? []
  return windows.map(({name, from, until}) => ({name, from: dayOf(from), until: dayOf(until)}))
}

export const publishingEnd = (windows: Window[]) => windows.find(({name}) => name === 'publish')?.until

/** Lists an item's main live page, followed by the companion pages that are published with it if they have content. */
export const pagesOf = ({page, yearsBack, more}: Pick<ItemTable, 'page' | 'yearsBack' | 'more'>) =>
  page === null ? [] : [{page, yearsBack}, ...(ofItem.safeParse(readJson(more)).data?.also ?? [])]

/** Whether the item must be published, which is so unless it was waived or dropped. */
export const isOwed = ({state}: Pick<ItemTable, 'state'>): boolean => state === 'open' || state === 'done'
