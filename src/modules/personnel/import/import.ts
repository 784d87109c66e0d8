// An import is a personnel workbook that is read, previewed and applied to the register. It may be undone later.

import type {DefineAbilities} from '#core'
import {readJson} from '#lib'
import {registrars} from '../abilities.ts'
import type {OfficialValues} from '../official/official-row.ts'

export const importJobs = {
  preview: 'personnel.preview-import',
  apply: 'personnel.apply-import',
  reverse: 'personnel.reverse-import',
  forget: 'personnel.forget-imports',
} as const

export const importsPath = '/personnel/imports'
export const importPath = (id: string): string => `${importsPath}/${id}`

/** What becomes of a row. */
export const importOutcomes = ['created', 'changed', 'unchanged', 'refused'] as const
export type ImportOutcome = (typeof importOutcomes)[number]

/** `unreadable`: the headings are wrong, or the file is no workbook. */
const importStates = ['reading', 'unreadable', 'previewed', 'applied', 'reversed'] as const
export type ImportState = (typeof importStates)[number]

/** The states in which each action is allowed. The job that does the work sets the next state. */
const allowedIn = {
  preview: ['reading', 'unreadable', 'previewed'],
  apply: ['previewed'],
  reverse: ['applied'],
  remove: ['unreadable', 'previewed', 'applied', 'reversed'],
} as const satisfies Record<string, readonly ImportState[]>

export type ImportVerb = keyof typeof allowedIn

export const mayIn = (verb: ImportVerb, state: ImportState): boolean =>
  (allowedIn[verb] as readonly ImportState[]).includes(state)

export type ImportCounts = Record<ImportOutcome, number>

export type ValueField = keyof OfficialValues
export type Value = string | number | null

/** Salary in satang, days as `YYYY-MM-DD`, a unit by its id. */
export type FieldChange = {field: ValueField; before: Value; after: Value}

/** The name of a single sheet is of no use, and is not kept. */
export const serializeSheets = (names: readonly string[]): string | null =>
  names.length > 1 ? JSON.stringify(names) : null

export const sheetsOf = ({sheets}: {sheets: string | null}): string[] => readJson<string[]>(sheets ?? '[]')

export type TouchedRow = {row: number; officialId: string}

/**
 * Whoever keeps the register sees his own imports, while he keeps their unit. The head of HR also sees and may undo the
 * imports of others in his units.
 */
export const importAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.accountId === null || !has(...registrars)) return
  // an import has no unit if its sender kept several
  const stillKept = [{unitId: {$in: units(...registrars)}}, {unitId: null}]
  allow(['read', 'preview', 'apply', 'reverse', 'remove'], 'Import', {accountId: actor.accountId, $or: stillKept})
  if (has('hr-head')) allow(['read', 'reverse'], 'Import', {unitId: {$in: units('hr-head')}})
}
