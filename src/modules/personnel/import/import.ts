// An import is a personnel workbook that is read, previewed and applied to the register. It may be undone later.

import type {DefineAbilities} from '#core'
import {readJson} from '#lib'
import {personnelRegisterRoles} from '../abilities.ts'
import type {OfficialValues} from '../official/official-row.ts'

export const importJobs = {
  preview: 'personnel.preview-import',
  apply: 'personnel.apply-import',
  reverse: 'personnel.reverse-import',
  forget: 'personnel.forget-imports',
} as const

export const importsPath = '/personnel/imports'
export const importPath = (id: string): string => `${importsPath}/${id}`

/** The possible outcomes of importing a workbook row. */
export const importOutcomes = ['created', 'changed', 'unchanged', 'refused'] as const
export type ImportOutcome = (typeof importOutcomes)[number]

/** The statuses of an import. `unreadable` means that the headings are wrong or the file is not a workbook. */
const importStates = ['reading', 'unreadable', 'previewed', 'applied', 'reversed'] as const
export type ImportState = (typeof importStates)[number]

/** The states in which each action is allowed. The job that does the work sets the next state. */
const allowedStatesByAction = {
  preview: ['reading', 'unreadable', 'previewed'],
  apply: ['previewed'],
  reverse: ['applied'],
  remove: ['unreadable', 'previewed', 'applied', 'reversed'],
} as const satisfies Record<string, readonly ImportState[]>

export type ImportAction = keyof typeof allowedStatesByAction

export const isImportActionAllowed = (verb: ImportAction, state: ImportState): boolean =>
  (allowedStatesByAction[verb] as readonly ImportState[]).includes(state)

export type ImportCounts = Record<ImportOutcome, number>

export type OfficialValueField = keyof OfficialValues
export type ImportValue = string | number | null

/**
 * A change to one field of an official. A salary is in satang, a date is `YYYY-MM-DD`, and a unit is given by its id.
 */
export type FieldChange = {field: OfficialValueField; before: ImportValue; after: ImportValue}

/** Serialises sheet names as JSON. Returns null for a single sheet, whose name is not needed to locate a row. */
export const serializeSheets = (names: readonly string[]): string | null =>
  names.length > 1 ? JSON.stringify(names) : null

export const parseImportSheetNames = ({sheets}: {sheets: string | null}): string[] => readJson<string[]>(sheets ?? '[]')

export type ConflictingImportRow = {row: number; officialId: string}

/**
 * Registrars may manage their own imports as long as they maintain the import's unit. The head of HR may also see and
 * undo other users' imports within the role's scope.
 */
export const importAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.accountId === null || !has(...personnelRegisterRoles)) return
  // Also allow imports whose `unitId` is null. It is null when the uploader was responsible for several units.
  const inScope = [{unitId: {$in: units(...personnelRegisterRoles)}}, {unitId: null}]
  allow(['read', 'preview', 'apply', 'reverse', 'remove'], 'Import', {accountId: actor.accountId, $or: inScope})
  if (has('hr-head')) allow(['read', 'reverse'], 'Import', {unitId: {$in: units('hr-head')}})
}
