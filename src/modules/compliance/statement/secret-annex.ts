// Builds the annex of a compliance statement that reports on secret records. Every edition of the statement has this
// annex, even if there is nothing secret to report.
import {type Deps, translator} from '#core'
import {loadOfficeNames} from '#services/signatures'
import type {PageViewerContext} from '#web'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {loadStatementSecretResultCounts} from './edition.store.ts'
import {editionPath, type StatementEdition} from './edition.ts'
import {countSecretResultsByRecord, requireComplianceYear} from './figures.ts'
import {listRulesWithChangedCounts} from './rule-report.ts'
import {buildPrintedStatement, loadStatementEditionFigures} from './statement.paper.ts'
import {buildThaiAndEnglishText, type StatementFigures} from './statement.ts'
import {buildStatementExtractOrAnnex} from './statement-text.ts'

const thai = translator('th')

/**
 * Builds a compliance statement's secret annex from the secret results that the user may see. Also returns notes on how
 * those results have changed since the statement was submitted.
 */
export async function buildSecretAnnex(
  deps: Deps,
  {ability, lang, t}: PageViewerContext,
  row: StatementEdition,
  replacedBy?: string,
) {
  const {db} = deps
  const {id, edition, state, signedOn, recordedByName: author} = row
  const visible = buildVisibleResultsCondition(db, deps, ability)
  const period = await requireComplianceYear(deps, db, row.fiscalYear)
  const open = await loadStatementEditionFigures(deps, db, row)
  const {countsRoundsOnce = false} = open
  const current = (await countSecretResultsByRecord(deps, db, period, visible, countsRoundsOnce)).map(
    ({tally}) => tally,
  )
  const figures: StatementFigures = {
    ...open,
    rules: open.rules.map((rule) => ({...rule, isAlwaysListed: false})),
    tallies: state === 'draft' ? current : await loadStatementSecretResultCounts(db, id, visible),
    removals: [],
    scope: buildThaiAndEnglishText((t) => [
      t('statement.annex.scope'),
      t('statement.counted'),
      ...(countsRoundsOnce ? [t('statement.roundsOnce')] : []),
      t('statement.meaning'),
    ]),
  }
  const notice = signedOn ? thai('statement.annex.signed', {day: signedOn}) : thai('statement.annex.unsigned')
  const text = buildStatementExtractOrAnnex(
    figures,
    replacedBy ? `${replacedBy} · ${notice}` : notice,
    (await loadOfficeNames(deps, db, row.unitId)).office,
  )
  const differences = listRulesWithChangedCounts(figures, {...figures, tallies: current}, lang)
  return {
    model: buildPrintedStatement(figures, text, {
      kind: 'annex',
      title: thai('statement.name.annex'),
      author,
      edition,
      back: editionPath(id),
    }),
    notes: differences.map(({text}) => ({text: t('decision.difference.inRecords', {text}), href: null})),
  }
}
