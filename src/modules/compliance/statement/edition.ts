// An edition of the office's statement of compliance. A year has one statement, and each correction is a new edition.
import type {DefineAbilities, Translate} from '#core'
import {conflict, readJson} from '#lib'
import {approvalSubmitterPermissions} from '#services/approvals'
import type {Day} from '#thai'
import {compliancePaths} from '../addresses.ts'
import type {StatementRemedies} from './statement.ts'

declare module '#core' {
  interface Permissions {
    /** `inspect` is the permission to read the statement's secret annex. */
    ComplianceStatement: 'read' | 'propose' | 'inspect'
  }
  interface Database {
    complianceStatement: StatementEdition
    /**
     * The result counts of one secret record, saved when the statement was submitted. `tally` is a `ResultTally` as
     * JSON.
     */
    statementSecretResult: {
      id: string
      statementId: string
      subject: string
      subjectId: string
      ruleId: string
      tally: string
    }
  }
}

export type StatementEdition = {
  id: string
  unitId: string
  fiscalYear: number
  edition: number
  state: 'draft' | 'proposed' | 'signed'
  /** The reason for correcting the previous edition. */
  reason: string | null
  /** The conclusion that staff wrote, or null to use Mukda's suggestion. */
  conclusion: string | null
  remarks: string | null
  /** The `StatementRemedies` as JSON. */
  remedies: string | null
  /**
   * `figures` and `document` hold the `StatementFigures` and `StatementText` as JSON, frozen on submission. A draft has
   * neither.
   */
  figures: string | null
  document: string | null
  signedOn: Day | null
  recordedAt: string
  recordedByName: string
  version: number
}

/** The texts that staff write by hand in one edition of a compliance statement, together with that edition's number. */
export type StaffWrittenStatementTexts = Pick<
  StatementEdition,
  'edition' | 'reason' | 'conclusion' | 'remarks' | 'remedies'
>
export const emptyStatementCommentary: StaffWrittenStatementTexts = {
  edition: 1,
  reason: null,
  conclusion: null,
  remarks: null,
  remedies: null,
}

export const statementSubject = 'ComplianceStatement'
export const statementDocumentType = 'compliance-statement'
export const editionPath = (id: string): string => `/compliance/statements/${id}`

export const parseStatementRemedies = ({remedies}: StaffWrittenStatementTexts): StatementRemedies =>
  readJson<StatementRemedies>(remedies ?? '{}')

export const formatStatementEditionTitle = (
  {fiscalYear: year, edition}: Pick<StatementEdition, 'fiscalYear' | 'edition'>,
  t: Translate,
) => (edition > 1 ? t('statement.laterTitle', {year, edition}) : t('statement.title', {year}))

export const buildComplianceYearCrumbs = (year: number, t: Translate) => [
  {label: t('compliance.title'), href: compliancePaths.overview},
  {label: t('compliance.year.title', {year}), href: compliancePaths.year(year)},
]

/**
 * Checks that an edition is still a draft.
 * @throws Refusal conflict
 */
export function assertStatementDraft({state}: StatementEdition): void {
  if (state !== 'draft') throw conflict('statement.problem.notADraft')
}

const preparers = ['head-of-office', 'hr-head', 'control-secretary', 'chief-auditor'] as const
const annexReaders = ['governor', 'deputy-governor', 'head-of-office', 'hr-head', 'centre-head'] as const

/**
 * The permissions on the compliance statement. It belongs to the office, so anyone with a preparing role may continue
 * what another person began.
 */
export const statementAbilities: DefineAbilities = ({allow, provinces}) => {
  allow('read', statementSubject, {
    unitId: {$in: provinces(...preparers, ...annexReaders, 'auditor', 'privacy-officer')},
  })
  allow('inspect', statementSubject, {unitId: {$in: provinces(...annexReaders)}})
  allow('propose', statementSubject, {unitId: {$in: provinces(...preparers)}})
  allow(approvalSubmitterPermissions, 'Decision', {
    matter: statementDocumentType,
    unitId: {$in: provinces(...preparers)},
  })
}
