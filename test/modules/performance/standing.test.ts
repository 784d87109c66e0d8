import test from 'ava'
import {
  findLatestEndedPeriod,
  getIndicatorStatus,
  getIndicatorTrend,
  getReportingPeriodEnd,
  rankAtRiskIndicators,
  scoreAgreements,
} from '#modules/performance/dashboard/scoring.ts'
import type {
  DashboardAgreementRow,
  DashboardIndicatorRow,
  ScoredIndicatorResult,
} from '#modules/performance/dashboard/year.store.ts'

const result = (
  indicatorId: string,
  period: number,
  score: number,
  value: number | null = 0,
): ScoredIndicatorResult => ({
  indicatorId,
  period,
  score,
  value,
  verifiedOn: null,
  verifiedByName: null,
  recordedByName: '',
  sentScore: null,
})

test('a reporting period counts as ended from the day after its end date', (t) => {
  t.is(getReportingPeriodEnd(2570, 6), '2027-03-31')
  t.is(findLatestEndedPeriod([3, 6, 9, 12], 2570, '2026-12-31'), null)
  t.is(findLatestEndedPeriod([3, 6, 9, 12], 2570, '2027-01-01'), 3)
  t.is(findLatestEndedPeriod([6, 12], 2570, '2027-10-01'), 12)
})

test('an indicator’s status and trend follow from its latest reported results', (t) => {
  t.is(getIndicatorStatus([], null, '1-5'), 'coming')
  t.is(getIndicatorStatus([], 3, '1-5'), 'awaited')
  t.is(getIndicatorStatus([result('i', 3, 500_000)], 6, '1-5'), 'awaited', 'of the period before alone')
  t.is(getIndicatorStatus([result('i', 6, 100_000, null)], 6, '1-5'), 'no-data')
  t.is(getIndicatorStatus([result('i', 6, 299_999)], 6, '1-5'), 'behind')
  t.is(getIndicatorStatus([result('i', 6, 300_000)], 6, '1-5'), 'on-way')
  t.is(getIndicatorStatus([result('i', 6, 10_000_000)], 6, '50-75-100'), 'full')
  t.is(getIndicatorTrend([result('i', 3, 300_000)]), null)
  t.is(getIndicatorTrend([result('i', 3, 300_000), result('i', 6, 200_000)]), 'worse')
})

test('at-risk indicators are sorted by how many weighted points they cost the total score, and indicators that are not yet due are left out', (t) => {
  const agreement = {
    id: 'P',
    fiscalYear: 2570,
    scale: '1-5',
    periods: '[3,6,12]',
  } as DashboardAgreementRow
  const indicator = (id: string, number: number, weight: number) =>
    ({id, agreementId: 'P', number, weight}) as DashboardIndicatorRow
  const year = {
    agreements: [agreement],
    outdated: [],
    indicators: [indicator('light', 1, 1000), indicator('heavy', 2, 5000), indicator('missing', 3, 4000)],
    results: [result('light', 3, 100_000), result('heavy', 3, 300_000)],
  }
  const [scored] = scoreAgreements(year, '2027-01-15')
  t.like(scored, {ended: 3, awaited: 1, reported: 6000, score: 266_667})
  t.deepEqual(
    rankAtRiskIndicators(scored?.measured ?? []).map(({indicator: {id}, atStake}) => [id, atStake]),
    [
      ['missing', 160_000],
      ['heavy', 100_000],
      ['light', 40_000],
    ],
  )
  const [early] = scoreAgreements({...year, results: []}, '2026-12-01')
  t.deepEqual(rankAtRiskIndicators(early?.measured ?? []), [])
})
