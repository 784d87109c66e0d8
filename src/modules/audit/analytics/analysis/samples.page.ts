// The samples of a ledger.

import type {Translate} from '#core'
import {isSample, resultPath, samplesPath} from './analysis.ts'
import type {LedgerRead} from './read-ledger.ts'
import type {ListedResult} from './result.store.ts'
import {analysisQueryOf, coverageOf, nameOf} from './result.ts'
import {listHead} from './tests.page.ts'

export function samplesPage(read: LedgerRead, results: readonly ListedResult[], t: Translate) {
  const {ledger, writes} = read
  return {
    ...listHead(read, 'samples', t),
    draw: writes ? `${samplesPath(ledger)}/new` : null,
    items: results
      .filter(({kind}) => isSample(kind))
      .map((result) => ({
        href: resultPath(ledger, result.id),
        name: nameOf(result.kind, t),
        rows: result.rowCount,
        amount: result.amount,
        coverage: coverageOf(ledger, result, t),
        seed: analysisQueryOf(result).parameters.seed ?? '',
        by: result.recordedByName,
        at: result.recordedAt,
      })),
    empty: {why: t('paper.sample.none'), todo: t('paper.sample.lead'), action: null},
  }
}
