// The samples of a ledger, and the form that draws one.

import type {Translate} from '#core'
import {formatBaht} from '#thai'
import {type FormState, formPage} from '#web'
import {type AnalysisQuery, isSample, resultPath, sampleKinds, samplesPath} from './analysis.ts'
import {crumbsToLedger, type LedgerRead} from './read-ledger.ts'
import type {ListedResult} from './result.store.ts'
import {askedOf, coverageOf, nameOf} from './result.ts'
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
        seed: askedOf(result).parameters.seed ?? '',
        by: result.recordedByName,
        at: result.recordedAt,
      })),
    empty: {why: t('paper.sample.none'), todo: t('paper.sample.lead'), action: null},
  }
}

const usualBounds = [10_000_00, 100_000_00, 500_000_00]

/** With `like`, the form begins with all that is needed to draw that sample again. */
export function sampleForm(read: LedgerRead, like: AnalysisQuery | null, formState: FormState, t: Translate) {
  const back = samplesPath(read.ledger)
  const {size = '', seed = '', bounds = usualBounds} = like?.parameters ?? {}
  return formPage(
    {
      title: t('paper.sample.draw'),
      above: [...crumbsToLedger(read, t), {label: t('analysis.samples.title'), href: back}],
      lead: t('analysis.samples.lead', {title: read.ledger.title, rows: read.ledger.rowCount ?? 0}),
      verb: t('paper.sample.draw'),
      action: back,
      back,
    },
    [
      {
        name: 'kind',
        kind: 'radios',
        label: 'paper.sample.methodLabel',
        options: sampleKinds.map((value) => ({
          value,
          label: nameOf(value, t),
          help: t(`analysis.kind.${value}.means`),
        })),
      },
      {name: 'size', kind: 'number', label: 'paper.sample.size', help: 'paper.sample.sizeHelp'},
      {
        name: 'bounds',
        kind: 'textarea',
        label: 'analysis.samples.bounds',
        help: 'analysis.samples.boundsHelp',
        optional: true,
        rows: 3,
        max: 400,
      },
      {
        name: 'seed',
        kind: 'text',
        label: 'paper.sample.seed',
        help: 'paper.sample.seedHelp',
        optional: true,
        max: 60,
        width: 'medium',
      },
    ],
    formState,
    t,
    {kind: like?.kind ?? 'random', size: String(size), seed, bounds: bounds.map(formatBaht).join('\n')},
  )
}
