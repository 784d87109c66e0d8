// What other systems, such as 1567, know of a matter. Nothing reaches them by itself: people key it there.
import {type Ability, branches, can, type Translate} from '#core'
import {notFound} from '#lib'
import {arabicDigits, type Day} from '#thai'
import {optionalNumberText} from '#web/fields'
import {deskPath, matterPath, matterSubject} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    outsideNumber: OutsideNumber
    outsideLayout: {
      id: string
      unitId: string
      systemName: string
      /** `Headings` as JSON. */
      headings: string
      recordedAt: string
      recordedByName: string
      version: number
    }
  }
}

export type OutsideNumber = {
  id: string
  matterId: string
  unitId: string
  systemName: string
  /** Its number there. */
  reference: string | null
  referenceKey: string | null
  keyedOn: Day | null
  /** The version of the matter that was keyed; 0: none yet. */
  keyedVersion: number
  version: number
}

/** One other system, for one province. */
export type Outside = {unitId: string; systemName: string}

export const outsidePath = `${deskPath}/outside`
export const systemPath = (system: string, end = ''): string =>
  `${outsidePath}${end}?system=${encodeURIComponent(system)}`
export const numberPath = (matterId: string): string => `${matterPath(matterId)}/outside`

/** The same however a number is spaced or its digits are written. */
export const keyOf = (reference: string): string => arabicDigits(reference).replace(/\s/g, '').toLowerCase()

export const longestReference = 40
export const referenceField = optionalNumberText(longestReference)

/** The province whose matters he works on. @throws Refusal not-found */
export function requireEditableProvince(ability: Ability): string {
  const unitId = branches(ability, 'know', matterSubject)
    ?.flatMap(({values}) => values)
    .find((id) => can(ability, 'edit', matterSubject, {unitId: id, state: 'new'}))
  if (!unitId) throw notFound()
  return unitId
}

/** The columns of the workbook. Who the petitioner is never goes out. */
export const sheetFields = [
  'ours',
  'reference',
  'receivedOn',
  'channel',
  'nature',
  'topic',
  'title',
  'what',
  'subdistrict',
  'district',
  'progress',
  'outcome',
  'closedOn',
] as const
export type SheetField = (typeof sheetFields)[number]

/** A column without a heading is left out. */
export type Headings = Record<SheetField, string | null>

export const headingOf = (field: string, t: Translate): string => t(`outside.column.${field}`)

/** What people wrote may name others, so it goes out only when the office chooses so. */
export const usualHeadings = (t: Translate) =>
  Object.fromEntries(sheetFields.map((field) => [field, field === 'what' ? null : headingOf(field, t)])) as Headings
