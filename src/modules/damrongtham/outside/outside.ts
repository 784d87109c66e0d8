// Tracks which matters have been entered in external complaint systems, such as that of the 1567 hotline. Nothing is
// sent automatically: officers enter the matters there by hand.
import {type Ability, can, listPermissionRowFilters, type Translate} from '#core'
import {notFound} from '#lib'
import {arabicDigits, type Day} from '#thai'
import {optionalIdentifierNumber} from '#web/fields'
import {centreHomePath, matterPath, matterSubject} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    outsideNumber: ExternalNumberTable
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

export type ExternalNumberTable = {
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
export type ExternalSystem = {unitId: string; systemName: string}

export const externalSystemsPath = `${centreHomePath}/outside`
export const externalSystemPath = (system: string, end = ''): string =>
  `${externalSystemsPath}${end}?system=${encodeURIComponent(system)}`
export const externalNumberPath = (matterId: string): string => `${matterPath(matterId)}/outside`

/** Normalises an external number for comparison: Arabic digits, no spaces and lower case. */
export const normaliseExternalNumber = (reference: string): string =>
  arabicDigits(reference).replace(/\s/g, '').toLowerCase()

export const maxExternalNumberLength = 40
export const externalNumberSchema = optionalIdentifierNumber(maxExternalNumberLength)

/**
 * Returns the ID of the province whose matters the user may edit.
 * @throws Refusal not-found
 */
export function requireEditableProvince(ability: Ability): string {
  const unitId = listPermissionRowFilters(ability, 'know', matterSubject)
    ?.flatMap(({values}) => values)
    .find((id) => can(ability, 'edit', matterSubject, {unitId: id, state: 'new'}))
  if (!unitId) throw notFound()
  return unitId
}

/** The columns of the exported workbook. The petitioner's identity is never exported. */
export const matterExportFields = [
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
export type MatterExportField = (typeof matterExportFields)[number]

/** The heading of each export column. A column whose heading is null is not exported. */
export type MatterExportHeadings = Record<MatterExportField, string | null>

export const translateExportHeading = (field: string, t: Translate): string => t(`outside.column.${field}`)

/**
 * Returns the default export headings. A matter's text may name other people, so it is exported only if the office
 * enables that column.
 */
export const defaultExportHeadings = (t: Translate) =>
  Object.fromEntries(
    matterExportFields.map((field) => [field, field === 'what' ? null : translateExportHeading(field, t)]),
  ) as MatterExportHeadings
