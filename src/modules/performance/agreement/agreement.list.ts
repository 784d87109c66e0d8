// The list of the agreements of a fiscal year, the newest first.
import {canSome} from '#core'
import {pluckIds} from '#lib'
import {agencyColumn, type UnitDirectory, unitDirectory} from '#modules/personnel'
import {buildListExportEvent, defineList, type ListColumn, type ListRequest, translatedCodes} from '#services/lists'
import {endOfTime, fiscalYearEnd, fiscalYearOf} from '#thai'
import {buildTranslatedOptions, buildUnfinishedWorkLinks} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {findAgreementClosingUrl} from '../closing/closing.store.ts'
import {listAgreementScoreNotes} from '../dashboard/indicator-row.ts'
import {type ScoredAgreement, scoreAgreements} from '../dashboard/scoring.ts'
import {loadAgreementScoringData} from '../dashboard/year.store.ts'
import {buildAgreementYearTabs} from '../dashboard/year-context.ts'
import {toPoints} from '../decimal.ts'
import {agreementFrameworks, agreementLevels, frameworkName, scoringScales} from '../framework/framework.ts'
import {
  buildListedYearLinks,
  canReadOfficeAgreements,
  fiscalYearColumn,
  pointsColumn,
  readInIdOrder,
  readListedYear,
} from '../list-parts.ts'
import {formatOutdatedReportWarning} from '../report/outdated.ts'
import {formatIndicatorWeightNotDue} from '../report/report.ts'
import {
  type AgreementFilter,
  type AgreementWithUnitName,
  countAgreements,
  listAgreementYears,
  searchAgreements,
} from './agreement.store.ts'
import {
  agreementPath,
  agreementRenewalPath,
  agreementStatusBadge,
  agreementsPath,
  isAgreementInForce,
} from './agreement.ts'
import {agreementFilterStates, formatReportingPeriod} from './agreements.page.ts'
import {loadOutstandingWork} from './outstanding-work.ts'

/** `scored` is loaded only for the rows that are shown, unless the score orders or groups the list. */
type ListedAgreement = AgreementWithUnitName & {scored?: ScoredAgreement | null}

const frameworks = agreementFrameworks.map(({framework}) => framework)
const scoringBatchSize = 500

async function withScores({deps, ability, today}: ListRequest, rows: readonly ListedAgreement[]) {
  const ids = pluckIds(rows.filter(({scored}) => scored === undefined))
  const scores = new Map<string, ScoredAgreement>()
  for (let start = 0; start < ids.length; start += scoringBatchSize) {
    const data = await loadAgreementScoringData(deps.db, ability, {ids: ids.slice(start, start + scoringBatchSize)})
    for (const scored of scoreAgreements(data, today)) scores.set(scored.agreement.id, scored)
  }
  return rows.map((row): ListedAgreement => ({scored: scores.get(row.id) ?? null, ...row}))
}

const buildColumns = (directory: UnitDirectory, {lang, t}: ListRequest): ListColumn<ListedAgreement>[] => [
  {
    name: 'name',
    label: t('agreement.field.maker'),
    value: (row) => (row.officialId === null ? row.unitName : row.makerName),
    remarks: (row) => [row.officialId !== null && row.unitName],
    sortOnly: true,
    width: 'wide',
  },
  {name: 'unit', label: t('agreement.field.unit'), value: (row) => row.unitName},
  {
    name: 'framework',
    label: t('agreement.field.framework'),
    value: (row) => row.framework,
    valueLabel: (framework) => (frameworks.includes(framework) ? frameworkName(framework, lang) : framework),
  },
  {
    name: 'state',
    label: t('agreement.field.state'),
    value: (row) => row.state,
    ...translatedCodes(agreementFilterStates, 'agreement.state', t),
    tone: (row) => agreementStatusBadge(row.state, t).tone,
  },
  {
    name: 'signedOn',
    label: t('agreement.field.signedOn'),
    kind: 'day',
    value: (row) => row.signedOn,
    unrecordedLabel: t('agreement.unsigned'),
  },
  {
    ...pointsColumn<ListedAgreement>('score', t('agreement.field.latestScore'), (row) =>
      toPoints(row.scored?.score ?? null),
    ),
    remarks: ({scored}) =>
      scored && scored.score !== null
        ? [
            formatReportingPeriod(scored.scorePeriod ?? undefined, t),
            ...listAgreementScoreNotes(scored, t),
            formatIndicatorWeightNotDue(scored.notDue, t),
            scored.outdated && {text: formatOutdatedReportWarning(scored.outdated, t), tone: 'attention'},
          ]
        : [],
  },
  {
    name: 'scale',
    label: t('agreement.field.scale'),
    value: (row) => row.scale,
    ...translatedCodes(scoringScales, 'agreement.scale', t),
  },
  {
    name: 'scoreBasis',
    label: t('agreement.list.scoreBasis'),
    value: ({scale, scored}) => `${scale} ${(typeof scored?.score === 'number' && scored.scorePeriod) || ''}`.trim(),
    valueLabel(key) {
      const [scale = '', months] = key.split(' ')
      const scaleName = translatedCodes(scoringScales, 'agreement.scale', t).valueLabel(scale)
      return Number(months) ? `${scaleName} · ${formatReportingPeriod(Number(months), t)}` : scaleName
    },
  },
  {
    name: 'level',
    label: t('agreement.list.level'),
    value: (row) => row.level,
    ...translatedCodes(agreementLevels, 'agreement.level', t),
  },
  agencyColumn<ListedAgreement>(
    directory,
    (row) => row.unitId,
    t,
    (row) => fiscalYearEnd(row.fiscalYear),
  ),
  fiscalYearColumn<ListedAgreement>((row) => row.fiscalYear, t),
]

async function loadPageParts(request: ListRequest, filter: AgreementFilter, total: number | null, isPlain: boolean) {
  const {deps, ability, today, t} = request
  const {fiscalYear, framework, state, text} = filter
  const thisYear = fiscalYearOf(today)
  const year = fiscalYear ?? thisYear
  const years = await listAgreementYears(deps.db, ability)
  const canDraft = canSome(ability, 'draft', 'Agreement')
  const open =
    isPlain && fiscalYear === thisYear && years.length > 0
      ? await loadOutstandingWork(deps.db, thisYear, request)
      : {waiting: null, earlier: null}
  const closing = years.includes(fiscalYear ?? 0) && (await findAgreementClosingUrl(deps.db, ability, year))
  return {
    lead: fiscalYear === null ? null : t('agreement.list.lead', {count: total ?? 0, year}),
    add: canDraft && {label: t('agreement.new.title'), href: `${agreementsPath}/new?year=${year}`},
    links: [
      closing && {label: t('agreementClosing.one'), href: closing},
      canDraft && {
        label: t('agreement.renewal.title'),
        href: year === thisYear + 1 ? `${agreementRenewalPath}?year=${year}` : agreementRenewalPath,
      },
    ],
    tabs: buildAgreementYearTabs('agreements', {...request, year}).tabs,
    years: buildListedYearLinks(agreementsPath, {year: fiscalYear, years, filters: {framework, state, q: text}}, t),
    quickFilters: buildUnfinishedWorkLinks(open.waiting, open.earlier).map((link) => ({
      ...link,
      value: String(link.value),
    })),
    empty: {why: t('agreement.list.none', {year}), todo: canDraft ? t('agreement.list.noneTodo') : null},
    slots: open,
  }
}

const scoresByAgency = {'is.level': 'agency', countBy: 'agency,scoreBasis', measure: 'avg:score'}
const keywords = 'คะแนนคำรับรอง ผลการปฏิบัติราชการ ส่วนราชการ KPI'

export const agreementList = defineList<ListedAgreement>({
  path: agreementsPath,
  title: 'agreement.many',
  allows: (ability) => canSome(ability, 'read', 'Agreement'),
  isGrouped: true,
  exports: true,
  view: 'performance/agreement/list',
  area: 'performance',
  offers: canReadOfficeAgreements,
  coverage: {wholeFor: ['hr-head', 'hr-officer'], note: 'list.covers.readable'},
  liftedDefaults: {year: 'dates'},
  reports: [
    {title: 'agreement.reports.scores', query: scoresByAgency, keywords},
    {
      title: 'agreement.reports.lastYearScores',
      query: {year: 'last', ...scoresByAgency},
      keywords,
    },
  ],
  async open(request) {
    const {deps, ability, query, purpose, lang, t} = request
    const fiscalYear = readListedYear(request)
    const {framework = null, state = null} = readFilters(query, {
      framework: choiceFilter(frameworks),
      state: choiceFilter([...agreementFilterStates, 'all']),
    })
    const filter = {fiscalYear, framework, state, text: query.q?.trim().slice(0, 100) ?? ''}
    const {readAll, readPage} = readInIdOrder((after, most) =>
      searchAgreements(deps.db, ability, {...filter, after, most}),
    )
    const directory = await unitDirectory(deps.db, fiscalYear ? fiscalYearEnd(fiscalYear) : endOfTime)
    return {
      ...(fiscalYear && {title: `${t('agreement.many')} ${t('list.ofYear', {year: fiscalYear})}`}),
      columns: buildColumns(directory, request),
      shown: ['name', ...(fiscalYear ? [] : ['fiscalYear']), 'framework', 'state', 'signedOn', 'score'],
      readAll: async (names) =>
        names.includes('score') || names.includes('scoreBasis') ? withScores(request, await readAll()) : readAll(),
      async readPage(position, limit) {
        const page = await readPage(position, limit)
        return {...page, total: page.total ?? (await countAgreements(deps.db, ability, filter))}
      },
      withDetails: (rows) => withScores(request, rows),
      href: ({id}) => agreementPath(id),
      search: {hint: 'agreement.list.search', isOwn: true},
      filters: () => [
        {
          name: 'framework',
          label: 'agreement.field.framework',
          options: frameworks.map((value) => ({value, label: frameworkName(value, lang)})),
        },
        {
          name: 'state',
          label: 'agreement.field.state',
          options: [
            ...buildTranslatedOptions(agreementFilterStates, 'agreement.state', t),
            {value: 'all', label: t('list.all')},
          ],
          blank: 'agreement.list.notCancelled',
        },
      ],
      uncounted: {column: 'state', label: t('agreement.list.uncounted'), test: (row) => !isAgreementInForce(row)},
      notes: query.measure ? [t('agreement.list.mixedScales')] : [],
      page: ({total, isPlain}) => loadPageParts(request, filter, total, isPlain),
      ...(purpose === 'export' && {
        exportEventOf: await buildListExportEvent(deps.db, 'performance.agreements.list-exported'),
      }),
    }
  },
})
