// Paths and types for importing a workbook into a performance agreement. The workbook holds either a draft agreement's
// indicators or one period's results. It is parsed, validated and then applied as a whole.

import {readJson} from '#lib'
import {agreementPath} from '../agreement/agreement.ts'
import type {AgreementScale} from '../framework/framework.ts'
import type {AgreementImportTable} from '../tables.ts'
import type {ImportedIndicator} from './indicator-rows.ts'
import type {AgreementImportRow} from './read-rows.ts'
import type {ImportedResult} from './result-rows.ts'

/**
 * Returns the URL path of an agreement's imports. `what` is `indicators`, or the length in months of the period whose
 * results are imported.
 */
export const agreementImportsPath = (agreementId: string, what: string): string =>
  `${agreementPath(agreementId)}/imports/${what}`

export const indicatorImportKind = 'indicators'

export type AgreementImportContent =
  | {kind: 'indicators'; scale: AgreementScale; rows: AgreementImportRow<ImportedIndicator>[]}
  | {kind: 'results'; rows: AgreementImportRow<ImportedResult>[]}

export const parseAgreementImportContent = ({content}: Pick<AgreementImportTable, 'content'>): AgreementImportContent =>
  readJson<AgreementImportContent>(content)

export const countAgreementImportRows = ({rows}: AgreementImportContent) => {
  const count = (...outcomes: AgreementImportRow<unknown>['outcome'][]) =>
    (rows as AgreementImportRow<unknown>[]).filter(({outcome}) => outcomes.includes(outcome)).length
  return {
    new: count('new'),
    changed: count('changed'),
    same: count('same', 'empty'),
    refused: count('refused'),
    effective: count('new', 'changed'),
  }
}
