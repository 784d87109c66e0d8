// Tracks which matters have been entered in external systems, such as 1567. Nothing is sent automatically: officers
// enter the matters there by hand.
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
      /** The export's column headings (`MatterExportHeadings`), as JSON. */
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
  /** The matter's number in the external system. */
  reference: string | null
  referenceKey: string | null
  keyedOn: Day | null
  /** The version of the matter that was last entered in the external system, or 0 if it has not been entered. */
  keyedVersion: number
  version: number
}

/** Identifies an external system as used by one province. */
export type Outside = {unitId: string; systemName: string}

export const outsidePath = `${deskPath}/outside`
export const systemPath = (system: string, end = ''): string =>
  `${outsidePath}${end}?system=${encodeURIComponent(system)}`
export const numberPath = (matterId: string): string => `${matterPath(matterId)}/outside`

/** Normalises an external number for comparison: Arabic digits, no spaces and lower case. */
export const keyOf = (reference: string): string => arabicDigits(reference).replace(/\s/g, '').toLowerCase()

export const longestReference = 40
export const referenceField = optionalNumberText(longestReference)

/**
 * Returns the ID of the province whose matters the user may edit.
 * @throws Refusal not-found
 */
export function requireEditableProvince(ability: Ability): string {
  const unitId = branches(ability, 'know', matterSubject)
    ?.flatMap(({values}) => values)
    .find((id) => can(ability, 'edit', matterSubject, {unitId: id, state: 'new'}))
  if (!unitId) throw notFound()
  return unitId
}

/** The columns of the exported workbook. The petitioner's identity is never exported. */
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

/** The heading of each export column. A column whose heading is null is not exported. */
export type Headings = Record<SheetField, string | null>

export const headingOf = (field: string, t: Translate): string => t(`outside.column.${field}`)

/**
 * Returns the default export headings. A matter's text may name other people, so it is exported only if the office
 * enables that column.
 */
export const usualHeadings = (t: Translate) =>
  Object.fromEntries(sheetFields.map((field) => [field, field === 'what' ? null : headingOf(field, t)])) as Headings
