// The breaches that will occur by a date if nobody acts, the soonest first.
import {canSome} from '#core'
import {toDisplayedOutcome} from '#core/rules/engine'
import {agencyColumn, unitDirectory} from '#modules/personnel'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {buildColumnChart} from '#web/charts'
import {compliancePaths} from '../addresses.ts'
import {loadCheckState} from '../check.store.ts'
import {readDay} from '../day-choice.ts'
import {loadFollowUpStatusLookup} from '../follow-up/follow-up.store.ts'
import {resultSubject} from '../follow-up/follow-up.ts'
import {buildRuleColumns} from '../result-list.columns.ts'
import {
  buildResultViewContext,
  formatBreachTitle,
  formatUnconfirmedRuleWarning,
  type ResultViewContext,
  resultRecordHref,
} from '../result-view.ts'
import {countForecastByWeek, forecastDateRange, listVisibleForecast} from './forecast.page.ts'

type ForecastBreach = Awaited<ReturnType<typeof listVisibleForecast>>[number] & {assignee: string | null}

async function buildColumns(
  {deps, lang, t}: ListRequest,
  reading: ResultViewContext,
): Promise<ListColumn<ForecastBreach>[]> {
  return [
    {name: 'record', label: t('compliance.result.of'), value: (row) => row.label, sortOnly: true, width: 'wide'},
    {name: 'unit', label: t('compliance.unit'), value: (row) => row.unitName, under: 'record'},
    {name: 'breachedOn', label: t('forecast.breachedOn'), kind: 'day', value: (row) => row.breachedOn},
    {
      name: 'outcome',
      label: t('compliance.outcome'),
      value: (row) => toDisplayedOutcome('breached', row.missed),
      ...translatedCodes(['breached', 'missed'], 'outcome', t),
      under: 'breachedOn',
    },
    {
      name: 'heading',
      label: t('forecast.ruleAndRemedy'),
      value: (row) => formatBreachTitle(row.rule, reading),
      remarks: ({rule}) => [rule.remedy[lang], formatUnconfirmedRuleWarning(rule, t)],
      sortOnly: true,
      width: 'widest',
      isSelfExplanatory: true,
    },
    {
      name: 'assignee',
      label: t('resultFollowUp.field.assigneeName'),
      value: (row) => row.assignee ?? notApplicable,
      notApplicableLabel: t('forecast.unassigned'),
      width: 'nowrap',
    },
    agencyColumn(await unitDirectory(deps.db), (row: ForecastBreach) => row.unitId, t),
    ...Object.values(buildRuleColumns<ForecastBreach>(reading)),
  ]
}

export const forecastList = defineList<ForecastBreach>({
  path: compliancePaths.forecast,
  title: 'forecast.title',
  allows: () => true,
  isGrouped: true,
  exports: false,
  view: 'compliance/forecast/show',
  area: 'governance',
  async open(request) {
    const {deps, ability, query, today, lang, t} = request
    const reading = buildResultViewContext(deps, ability, lang)
    const {day: until, problems} = readDay(query.until ?? '', forecastDateRange(today))
    const isValid = problems.length === 0
    const isReady = isValid && until <= ((await loadCheckState(deps.db)).forecastUntil ?? '')
    const known = isReady ? await listVisibleForecast(deps, reading, today, until) : []
    const statusOf = await loadFollowUpStatusLookup(deps.db, known, today)
    const rows = known.map((row) => ({...row, assignee: statusOf({...row, outcome: 'breached'}).assignee}))
    const missed = rows.filter((row) => row.missed).length
    return {
      columns: await buildColumns(request, reading),
      shown: ['record', 'unit', 'breachedOn', 'outcome', 'heading', 'assignee'],
      problems,
      readAll: () => rows,
      href(row) {
        if (row.resultId) return compliancePaths.result(row.resultId)
        // The period of a duty without a result has not begun, so it may have no page yet.
        const record = reading.judged.get(row.subject)?.duty ? null : resultRecordHref(reading, row)
        return record ?? compliancePaths.rule(row.ruleId)
      },
      ticks: {kind: resultSubject, idOf: (row) => row.resultId},
      search: {hint: 'forecast.search'},
      filters: () => [{name: 'until', kind: 'date', label: 'forecast.field.until'}],
      notes: isReady ? [t('forecast.covers', {until}), t('forecast.scope')] : [],
      page: ({total}) => ({
        above: [{label: t('compliance.title'), href: compliancePaths.overview}],
        lead: rows.length > 0 ? t('forecast.sentence', {until, total: rows.length, missed}) : t('forecast.lead'),
        empty: {why: t(isReady ? 'forecast.none' : 'forecast.notMade', {until})},
        slots: {
          make:
            isValid && !isReady && canSome(ability, 'run', 'Check') ? {action: compliancePaths.forecast, until} : null,
          weeks:
            rows.length > 0 && total === rows.length
              ? buildColumnChart(t('forecast.chart'), countForecastByWeek(rows, today, until), lang)
              : null,
        },
      }),
    }
  },
})
