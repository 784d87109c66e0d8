// The indicators of the offices' agreements with their latest results, and the indicators that the reader answers for.
import {canSome} from '#core'
import {agencyColumn, personnelCoverage, type UnitDirectory, unitDirectory} from '#modules/personnel'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {endOfTime, fiscalYearEnd, fiscalYearOf} from '#thai'
import {choiceFilter, readFilters} from '#web/fields'
import {listAgreementYears} from '../agreement/agreement.store.ts'
import {formatResponsiblePartyName} from '../agreement/agreement.ts'
import {formatIndicatorTargets} from '../agreement/change.ts'
import {formatFullScoreTarget, formatIndicatorValue, indicatorStatusTones} from '../dashboard/indicator-row.ts'
import {loadOfficeAgreementScores} from '../dashboard/province-scores.ts'
import {type IndicatorWithResultsAndStatus, isScoredAgreementSigned} from '../dashboard/scoring.ts'
import type {DashboardAgreementRow} from '../dashboard/year.store.ts'
import {buildAgreementYearTabs, officeIndicatorsPath} from '../dashboard/year-context.ts'
import {toPoints} from '../decimal.ts'
import {agreementLevels, scoringScales} from '../framework/framework.ts'
import {
  buildListedYearLinks,
  canReadOfficeAgreements,
  fiscalYearColumn,
  pointsColumn,
  readListedYear,
} from '../list-parts.ts'
import {listOwnedIndicators} from './indicator.store.ts'
import {fullYearPeriod} from './measurement.ts'
import {indicatorPath, indicatorsPath} from './result.ts'

const weightColumn = <Row>(weightOf: (row: Row) => number, {t}: ListRequest): ListColumn<Row> => ({
  name: 'weight',
  label: t('agreement.field.weight'),
  kind: 'number',
  value: (row) => weightOf(row) / 100,
  sortOnly: true,
})

type Row = IndicatorWithResultsAndStatus & {id: string; agreement: DashboardAgreementRow}

function buildOfficeColumns(directory: UnitDirectory, request: ListRequest): ListColumn<Row>[] {
  const {t} = request
  const lastOf = (row: Row) => row.results.at(-1)
  const noResult = (row: Row) => (row.standing === 'coming' ? notApplicable : null)
  return [
    {name: 'name', label: t('agreement.field.name'), value: (row) => row.indicator.name, width: 'widest'},
    {
      name: 'maker',
      label: t('agreement.field.maker'),
      value: ({agreement}) => formatResponsiblePartyName(agreement, directory.get(agreement.unitId)?.label),
      sortOnly: true,
      under: 'name',
    },
    weightColumn<Row>((row) => row.indicator.weight, request),
    {
      name: 'target',
      label: t('agreement.indicatorList.target'),
      value: (row) => formatFullScoreTarget(row.indicator, lastOf(row)?.period ?? fullYearPeriod, t),
      sortOnly: true,
    },
    // Each indicator has its own unit of measure, so results are texts that cannot be added up.
    {
      name: 'result',
      label: t('agreement.field.value'),
      value(row) {
        const last = lastOf(row)
        return last ? formatIndicatorValue(last.value, row.indicator, t) : noResult(row)
      },
      sortOnly: true,
    },
    {
      name: 'unitOfMeasure',
      label: t('agreement.field.measure'),
      value: (row) => row.indicator.measure,
      sortOnly: true,
      under: 'target',
    },
    {
      name: 'period',
      label: t('agreement.indicatorList.period'),
      kind: 'number',
      value: (row) => lastOf(row)?.period ?? noResult(row),
      text: (row) => t('agreement.months', {months: lastOf(row)?.period ?? 0}),
      sortOnly: true,
      under: 'standing',
    },
    pointsColumn<Row>(
      'score',
      t('agreement.field.score'),
      (row) => toPoints(lastOf(row)?.score ?? null) ?? noResult(row),
    ),
    {
      name: 'standing',
      label: t('dashboard.standing.title'),
      value: (row) => row.standing,
      ...translatedCodes(Object.keys(indicatorStatusTones), 'agreement.indicatorList.standing', t),
      tone: (row) => indicatorStatusTones[row.standing],
    },
    {
      name: 'scale',
      label: t('agreement.field.scale'),
      value: (row) => row.agreement.scale,
      ...translatedCodes(scoringScales, 'agreement.scale', t),
    },
    {
      name: 'level',
      label: t('agreement.list.level'),
      value: (row) => row.agreement.level,
      ...translatedCodes(agreementLevels, 'agreement.level', t),
    },
    agencyColumn<Row>(
      directory,
      (row) => row.agreement.unitId,
      t,
      (row) => fiscalYearEnd(row.agreement.fiscalYear),
    ),
    fiscalYearColumn<Row>((row) => row.agreement.fiscalYear, t),
  ]
}

const keywords = 'ตัวชี้วัด ไม่ผ่าน ต่ำกว่าเป้า ยังไม่รายงาน KPI target'

export const officeIndicatorList = defineList<Row>({
  path: officeIndicatorsPath,
  title: 'agreement.indicatorList.title',
  allows: (ability) => canSome(ability, 'read', 'Agreement'),
  isGrouped: true,
  exports: true,
  area: 'performance',
  offers: canReadOfficeAgreements,
  coverage: personnelCoverage,
  reports: [
    {title: 'agreement.reports.weakIndicators', query: {show: 'weak'}, keywords},
    {title: 'agreement.reports.indicatorsByAgency', query: {countBy: 'agency,standing'}, keywords},
  ],
  async open(request) {
    const {deps, ability, query, today, t} = request
    const year = readListedYear(request)
    const {show = null} = readFilters(query, {show: choiceFilter(['weak'])})
    const years = await listAgreementYears(deps.db, ability)
    return {
      ...(year && {title: `${t('agreement.indicatorList.title')} ${t('list.ofYear', {year})}`}),
      columns: buildOfficeColumns(await unitDirectory(deps.db, year ? fiscalYearEnd(year) : endOfTime), request),
      shown: [
        ...['name', 'maker', ...(year ? [] : ['fiscalYear'])],
        ...['weight', 'target', 'unitOfMeasure', 'result', 'period', 'score', 'standing'],
      ],
      async readAll() {
        const scored = await Array.fromAsync(year ? [year] : years, (each) =>
          loadOfficeAgreementScores(deps.db, ability, each, today),
        )
        return scored
          .flat()
          .filter(isScoredAgreementSigned)
          .flatMap(({agreement, measured}) => measured.map((each) => ({...each, id: each.indicator.id, agreement})))
          .filter(({standing}) => !show || indicatorStatusTones[standing] === 'attention')
      },
      href: ({id}) => indicatorPath(id),
      search: {},
      filters: () => [
        {
          name: 'show',
          label: 'agreement.indicatorList.shown',
          options: [{value: 'weak', label: t('agreement.indicatorList.weak')}],
        },
      ],
      notes: query.measure === 'avg:score' ? [t('agreement.list.mixedScales')] : [],
      page: () => ({
        lead: t('agreement.indicatorList.lead'),
        tabs: buildAgreementYearTabs('indicators', {...request, year: year ?? fiscalYearOf(today)}).tabs,
        years: buildListedYearLinks(officeIndicatorsPath, {year, years, filters: {show, q: query.q ?? null}}, t),
        empty: {why: t('agreement.indicatorList.none')},
      }),
    }
  },
})

type OwnRow = Awaited<ReturnType<typeof listOwnedIndicators>>[number]

export const ownIndicatorList = defineList<OwnRow>({
  path: indicatorsPath,
  title: 'agreement.own.title',
  allows: (_, {officialId}) => officialId !== null,
  isGrouped: false,
  exports: true,
  open(request) {
    const {deps, ability, actor, today, t} = request
    return {
      columns: [
        {name: 'name', label: t('agreement.field.name'), value: (row) => row.name, sortOnly: true, width: 'widest'},
        {
          name: 'maker',
          label: t('agreement.field.maker'),
          value: (row) => (row.officialId === null ? row.unitName : row.makerName),
          sortOnly: true,
          under: 'name',
        },
        fiscalYearColumn<OwnRow>((row) => row.fiscalYear, t),
        weightColumn<OwnRow>((row) => row.weight, request),
        {
          name: 'targets',
          label: t('agreement.field.targets'),
          value: (row) => formatIndicatorTargets(row, t),
          sortOnly: true,
        },
      ],
      readAll: () => listOwnedIndicators(deps.db, ability, actor.officialId ?? ''),
      href: ({id}) => indicatorPath(id),
      page: ({total}) => ({
        lead: t('agreement.own.lead', {count: total ?? 0}),
        tabs: buildAgreementYearTabs('own', {actor, year: fiscalYearOf(today), t}).tabs,
        empty: {why: t('agreement.own.none'), todo: t('agreement.own.noneTodo')},
      }),
    }
  },
})
