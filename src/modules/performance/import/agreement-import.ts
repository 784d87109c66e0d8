// A workbook with the indicators of a draft or the results of a period. It is read, checked and then applied as a
// whole.

import {readJson} from '#lib'
import {agreementPath} from '../agreement/agreement.ts'
import type {Scale} from '../framework/framework.ts'
import type {AgreementImportTable} from '../tables.ts'
import type {ImportedIndicator} from './indicator-rows.ts'
import type {ReadRow} from './read-rows.ts'
import type {ImportedResult} from './result-rows.ts'

/**
 * Returns the URL path of an agreement's imports. `what` is `indicators`, or the length in months of the period whose
 * results are imported.
 */
export const importsPath = (agreementId: string, what: string): string =>
  `${agreementPath(agreementId)}/imports/${what}`

export const ofIndicators = 'indicators'

export type ImportContent =
  | {kind: 'indicators'; scale: Scale; rows: ReadRow<ImportedIndicator>[]}
  | {kind: 'results'; rows: ReadRow<ImportedResult>[]}

export const contentOf = ({content}: Pick<AgreementImportTable, 'content'>): ImportContent =>
  readJson<ImportContent>(content)

export const countRows = ({rows}: ImportContent) => {
  const count = (...outcomes: ReadRow<unknown>['outcome'][]) =>
    (rows as ReadRow<unknown>[]).filter(({outcome}) => outcomes.includes(outcome)).length
  return {
    new: count('new'),
    changed: count('changed'),
    same: count('same', 'empty'),
    refused: count('refused'),
    effective: count('new', 'changed'),
  }
}
