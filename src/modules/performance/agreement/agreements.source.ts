// The columns by which the agreements of a year can be sorted and counted.
import type {Reader} from '#core'
import {pluckIds} from '#lib'
import {type FormerListSource, splitRowsIntoBatches} from '#services/lists'
import type {PageViewerContext} from '#web'
import {scoreAgreements} from '../dashboard/scoring.ts'
import {loadAgreementScoringData} from '../dashboard/year.store.ts'
import {formatScore} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {type AgreementFilter, type AgreementWithUnitName, searchAgreements} from './agreement.store.ts'
import {agreementFilterStates} from './agreements.page.ts'

/** `latestScore` is calculated only when the list is sorted by it or exported. */
type Row = AgreementWithUnitName & {latestScore?: number | null}

export function createAgreementListSource(
  db: Reader,
  reader: PageViewerContext,
  filter: AgreementFilter,
): FormerListSource<Row> {
  const {ability, lang, today, t} = reader
  async function withScores(rows: AgreementWithUnitName[]): Promise<Row[]> {
    const scores = new Map<string, number | null>()
    for (const batch of splitRowsIntoBatches(rows, 500))
      for (const {agreement, score} of scoreAgreements(
        await loadAgreementScoringData(db, ability, {ids: pluckIds(batch)}),
        today,
      ))
        scores.set(agreement.id, score)
    return rows.map((row) => ({...row, latestScore: scores.get(row.id) ?? null}))
  }
  return {
    columns: [
      {
        name: 'name',
        label: t('agreement.field.maker'),
        value: (row) => (row.officialId === null ? row.unitName : row.makerName),
        sortOnly: true,
      },
      {name: 'unit', label: t('calibration.column.unit'), value: (row) => row.unitName},
      {name: 'framework', label: t('agreement.field.framework'), value: (row) => frameworkName(row.framework, lang)},
      {
        name: 'state',
        label: t('agreement.field.state'),
        value: (row) => row.state,
        valueLabel: (state) =>
          agreementFilterStates.some((each) => each === state) ? t(`agreement.state.${state}`) : state,
        order: agreementFilterStates,
      },
      {
        name: 'signedOn',
        label: t('agreement.field.signedOn'),
        kind: 'day',
        value: (row) => row.signedOn,
        sortOnly: true,
      },
      {
        name: 'score',
        label: t('agreement.field.latestScore'),
        kind: 'number',
        value: (row) => row.latestScore ?? null,
        text: (row) => formatScore(row.latestScore ?? 0),
        sortOnly: true,
      },
    ],
    async readAll(columnNames) {
      const rows = await searchAgreements(db, ability, {...filter, after: null, most: Number.MAX_SAFE_INTEGER})
      return columnNames.includes('score') ? withScores(rows) : rows
    },
  }
}
