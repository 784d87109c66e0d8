// The list of a fiscal year's audit universe, meaning all areas that could be audited.
import {can, canSome} from '#core'
import {defineList, type ListFilter, type ListQuery, type ListRequest, readPages} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {buildTranslatedOptions, confirmButton} from '#web'
import {agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import {auditTabs, toListNavigation} from '../../audit-tabs.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {loadPlanningYears} from '../plan/planning-basis.store.ts'
import {budgetSources, riskLevelThresholds} from '../plan/planning-basis.ts'
import {
  auditableKinds,
  auditablePath,
  encodeUniverseCursor,
  parseUniverseCursor,
  readUniverseFilter,
  riskLevels,
  type UniverseFilter,
  universePath,
} from './auditable.ts'
import {
  buildAuditableListQuery,
  countAuditables,
  listAuditables,
  listAuditablesForExport,
  maxCountedAuditables,
} from './auditable-list.store.ts'
import {loadAuditHistoryLookup} from './track-record.store.ts'
import {buildUniverseColumns, exportedUniverseColumns, type UniverseRow} from './universe.columns.ts'
import {buildFiscalYearTabs} from './universe.page.ts'
import {hasUncopiedLastYearAuditables} from './universe-import.store.ts'

type Years = Awaited<ReturnType<typeof loadPlanningYears>>['years']

const findYear = (years: Years, year: number) => years.find(({fiscalYear}) => fiscalYear === year)

const loadFilters = async ({deps, t}: ListRequest, filter: UniverseFilter): Promise<ListFilter[]> => [
  {name: 'agency', label: 'audit.agency', options: agencyOptions(await listAuditableAgencies(deps.db), filter.agency)},
  {
    name: 'kind',
    label: 'audit.auditable.kindLabel',
    options: buildTranslatedOptions(auditableKinds, 'audit.auditable.kind', t),
  },
  {name: 'source', label: 'audit.sourceLabel', options: buildTranslatedOptions(budgetSources, 'audit.source', t)},
  {name: 'level', label: 'audit.risk.level', options: buildTranslatedOptions(riskLevels, 'audit.level', t)},
]

async function loadPageParts({deps, ability, t}: ListRequest, unitId: string, year: number, years: Years) {
  const frozen = Boolean(findYear(years, year)?.frozenAt)
  const canDraft = !frozen && can(ability, 'draft', 'Auditable', {unitId})
  const canCopy =
    canDraft &&
    (findYear(years, year - 1)?.things ?? 0) > 0 &&
    (await hasUncopiedLastYearAuditables(deps.db, unitId, year))
  const link = (label: string, end: string) =>
    canDraft && {label: t(label), href: `${universePath}/${end}?year=${year}`}
  const copy = {
    action: `${universePath}/copies/${year}`,
    label: t('audit.universe.copy', {year: year - 1}),
    what: t('audit.universe.copyWhat', {from: year - 1, year}),
  }
  return {
    ...toListNavigation(auditTabs('universe', ability, t)),
    years: buildFiscalYearTabs(
      universePath,
      year,
      years.map(({fiscalYear}) => fiscalYear),
    ),
    add: link('audit.auditable.new', 'new'),
    links: [link('audit.officeDuties.title', 'duties'), link('audit.import.title', 'import')],
    empty: {why: t('audit.universe.none', {year}), todo: t('audit.universe.noneTodo')},
    slots: {frozen, copy: canCopy ? confirmButton(copy, t) : null},
  }
}

export const universeList = defineList<UniverseRow>({
  path: universePath,
  title: 'audit.universe.title',
  allows: (ability) => canSome(ability, 'read', 'Auditable'),
  isGrouped: true,
  exports: true,
  view: 'audit/universe/index',
  area: 'audit',
  async open(request) {
    const {deps, ability, query, today, purpose, t} = request
    const {db} = deps
    const unit = await requireOwnAuditUnit(db, ability, 'read', 'Auditable')
    const filter = readUniverseFilter(query, fiscalYearOf(today))
    const {year} = filter
    const {years, basis} = await loadPlanningYears(db, unit.id, year)
    const listQuery = buildAuditableListQuery(filter, unit.id, riskLevelThresholds(basis))
    const historyOf = await loadAuditHistoryLookup(db, unit.id)
    const needsAllFields = purpose === 'export' || Object.keys(query).some((name) => /^(columns|show\.)/.test(name))

    const pagesOf = (list: typeof listAuditables) => async (position: ListQuery, limit: number) => {
      const rows = await list(db, ability, listQuery, {from: parseUniverseCursor(position), limit: limit + 1})
      const last = rows.length > limit ? rows[limit - 1] : undefined
      return {
        rows: rows.slice(0, limit).map((row) => ({...row, history: historyOf(row)})),
        next: last ? {after: encodeUniverseCursor(last)} : null,
      }
    }

    async function count(): Promise<number | null> {
      if (Object.keys(filter).length === 1) return findYear(years, year)?.things ?? 0
      const counted = await countAuditables(db, ability, listQuery, maxCountedAuditables + 1)
      return counted > maxCountedAuditables ? null : counted
    }

    return {
      title: t('audit.universe.ofYear', {year}),
      sheetName: t('audit.yearSheet', {year}),
      columns: await buildUniverseColumns(request, year, basis),
      shown: ['name', 'agency', 'kind', 'source', 'budget', 'lastAuditedOn', 'risk'],
      exported: exportedUniverseColumns,
      readAll: async () => (await Array.fromAsync(readPages(pagesOf(listAuditablesForExport)))).flat(),
      readPage: async (position, limit) => ({
        ...(await pagesOf(needsAllFields ? listAuditablesForExport : listAuditables)(position, limit)),
        total: await count(),
      }),
      href: ({id}) => auditablePath(id),
      filters: () => loadFilters(request, filter),
      search: {hint: 'audit.universe.search', isOwn: true},
      page: async ({total}) => ({
        ...(await loadPageParts(request, unit.id, year, years)),
        lead: t(total === null ? 'audit.universe.moreThan' : 'audit.universe.count', {
          count: total ?? maxCountedAuditables,
          year,
        }),
      }),
      exportEventOf: (rows) => ({
        type: 'audit.universe.exported',
        subject: 'Unit',
        subjectId: unit.id,
        unitId: unit.id,
        after: {rows, ...filter},
      }),
    }
  },
})
