// What the office shows the public for an item of ITA's list: a kept copy of live pages, files, or a link.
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

/** One edition. An item has at most one that stands, and only that one is public. */
type DisclosureTable = OfItem & {
  edition: number
  /** The item's on that day: a changed list may give its code to something else. */
  title: string | null
  state: 'standing' | 'replaced' | 'withdrawn'
  publishedOn: Day
  url: string | null
  /** The evidence whose files are public with it. */
  evidenceId: string | null
  /** JSON: the names of the live pages that it holds, or that its link stands for. */
  pages: Json<string[]>
  /** JSON: its parts as they were on the day. A link has none. */
  content: string
  withdrawnOn: Day | null
  reason: string | null
}

/** Of a hundred. The office explains a score, and the assessor then gives the final one. */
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

/** The calendar that the office entered, for this year or for the one that handed on its list. */
export const ownCalendar = ({more}: OfYear): {year: number; windows: Window[]} | undefined =>
  readJson<{calendar?: {year: number; windows: Window[]}}>(more).calendar

/** The assessment's calendar: the office's, or else that of the list. */
export function windowsOf(duty: OfYear): Window[] {
  const own = ownCalendar(duty)
  const dayOf = (day: string) => (own ? addYears(day, duty.fiscalYear - own.year) : dueIn(duty.fiscalYear, day))
  const windows = (own ?? ofList.safeParse(readJson(duty.more)).data)?.windows ?? []
  return windows.map(({name, from, until}) => ({name, from: dayOf(from), until: dayOf(until)}))
}

export const publishingEnd = (windows: Window[]) => windows.find(({name}) => name === 'publish')?.until

/** The item's own live page, then those that are published with it where they have something to tell. */
export const pagesOf = ({page, yearsBack, more}: Pick<ItemTable, 'page' | 'yearsBack' | 'more'>) =>
  page === null ? [] : [{page, yearsBack}, ...(ofItem.safeParse(readJson(more)).data?.also ?? [])]

/** Whether the year still owes the item to the public. */
export const isOwed = ({state}: Pick<ItemTable, 'state'>): boolean => state === 'open' || state === 'done'
