// The list of the province's findings, the most urgent first.

import {can, canSome} from '#core'
import {defineList, type ListFilter, type ListQuery, type ListRequest} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {formatWithCommas} from '#thai'
import {buildTranslatedOptions, toUntranslatedOptions} from '#web'
import {agenciesById, agencyOptions, listAuditableAgencies} from '../../../agencies.ts'
import {listDestroyedDataNotes} from '../../../disposal/gap.store.ts'
import {requireOwnAuditUnit} from '../../../own-unit.ts'
import {earliestAuditDatesSource} from '../../../records-begin.store.ts'
import {recoveriesPath} from '../../recovery/recovery.ts'
import {countOpenTorts} from '../../tort/tort.store.ts'
import {tortsPath} from '../../tort/tort.ts'
import {listCurrentAndUsedCategories} from '../category/category.store.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {countExternalRepliesDue} from '../others/others.store.ts'
import {buildOverdueAgenciesCards, findingsCard} from './board.cards.ts'
import type {ListedFinding} from './board.columns.ts'
import {countOpenFindings, type FindingCounts} from './board.counts.store.ts'
import {formatStateFilter} from './board.page.ts'
import {buildFindingsListSource} from './board.source.ts'
import {listInspectableAuditUnitIds} from './board.store.ts'
import {
  type BoardFilter,
  boardQueryParams,
  boardQuickFilters,
  exportFindingsJob,
  findingDueSoonDays,
  findingsBoardFilterStates,
  findingsBoardPath,
  readBoardFilter,
} from './board.ts'

async function loadFilters(
  {deps: {db}, today, t}: ListRequest,
  filter: BoardFilter,
  severities: readonly string[],
): Promise<ListFilter[]> {
  const categories = await listCurrentAndUsedCategories(db, today)
  return [
    {name: 'agency', label: 'audit.agency', options: agencyOptions(await listAuditableAgencies(db), filter.agency)},
    {name: 'severity', label: 'followUp.severityLabel', options: toUntranslatedOptions(severities)},
    {name: 'category', label: 'finding.field.category', options: toUntranslatedOptions(categories)},
    {
      name: 'state',
      label: 'followUp.stateLabel',
      options: findingsBoardFilterStates.map((value) => ({value, label: formatStateFilter(value, t)})),
      // A reply can still be due after the finding was closed.
      ...(filter.what !== 'reply' && {blank: 'followUp.board.open'}),
    },
    {
      name: 'what',
      label: 'followUp.board.waitsFor',
      options: boardQuickFilters.map((value) => ({
        value,
        label: t(`followUp.what.${value}`, {days: findingDueSoonDays}),
      })),
    },
    {
      name: 'origin',
      label: 'followUp.originLabel',
      options: buildTranslatedOptions(['own', 'others'], 'followUp.origin', t),
    },
  ]
}

/** Lists the kinds of work that are waiting, each with its number of findings. */
async function loadQuickFilters({deps: {db}, ability, today, t}: ListRequest, counts: FindingCounts) {
  const replies = await countExternalRepliesDue(db, ability, today)
  return [
    ...boardQuickFilters.map((what) => ({
      label: t(`followUp.what.${what}`, {days: findingDueSoonDays}),
      count: what === 'reply' ? replies.all : counts[what],
      href: findingsBoardPath([['what', what]]),
    })),
    {label: t('tort.many'), count: await countOpenTorts(db, ability), href: tortsPath},
  ].flatMap(({count, ...link}) => (count > 0 ? {...link, value: formatWithCommas(count)} : []))
}

async function loadPageParts(request: ListRequest, units: string[], filter: BoardFilter, isPlain: boolean) {
  const {deps, ability, today, t} = request
  const counts = await countOpenFindings(deps.db, units, today)
  const canRecord = can(ability, 'draft', 'Finding', {unitId: units[0] ?? ''})
  const coversOpen = !filter.state && !filter.what
  // A reader who filters or pages wants the rows, and not the charts of all open findings.
  const cards = isPlain
    ? [await findingsCard(deps, units, request), ...buildOverdueAgenciesCards(counts, await agenciesById(deps.db), t)]
    : []
  return {
    lead: isPlain
      ? t('followUp.board.lead', {count: counts.all, overdue: counts.overdue})
      : coversOpen
        ? t('followUp.board.coversOpen')
        : null,
    add: canRecord && {label: t('followUp.otherForm.title'), href: `${findingsPath}/others/new`},
    links: [
      {label: t('followUpRound.many'), href: `${findingsPath}/rounds`},
      {label: t('followUp.report.title'), href: `${findingsPath}/report`},
      {label: t('recovery.many'), href: recoveriesPath},
      canRecord && {label: t('auditPaper.findings.title'), href: `${findingsPath}/import`},
    ],
    quickFilters: await loadQuickFilters(request, counts),
    empty: {why: t('followUp.board.none')},
    slots: {cards},
  }
}

/** Whether an address shows a table of money. A table by one dimension has the money owed unless it has a measure. */
const addsUpMoney = ({countBy, measure}: ListQuery): boolean =>
  Boolean(countBy) &&
  (measure ? /toReturn|returned|recovered|outstanding|damage/i.test(measure) : !countBy?.includes(','))

export const findingList = defineList<ListedFinding>({
  path: findingsPath,
  title: 'engagement.tab.findings',
  allows: (ability) => canSome(ability, 'inspect', 'Finding'),
  isGrouped: true,
  exports: {job: exportFindingsJob},
  view: 'audit/follow-up/board',
  area: 'audit',
  liftedDefaults: {state: ['closedOn', 'daysToClose']},
  recordsBegin: createStartDateFinder(earliestAuditDatesSource),
  reports: [
    {title: 'followUp.reports.openByAge', query: {countBy: 'agency,daysOpen:band'}, keywords: 'ค้าง อายุ aging'},
    {
      title: 'followUp.reports.overdue',
      query: {what: 'overdue', countBy: 'agency,daysOverdue:band'},
      keywords: 'ล่าช้า late',
    },
    {
      title: 'followUp.reports.owed',
      query: {state: 'all', 'from.outstanding': '0.01', countBy: 'agency', measure: 'sum:outstanding'},
      keywords: 'เรียกเงินคืน หนี้ debt',
    },
    {
      title: 'followUp.reports.money',
      query: {state: 'all', 'from.toReturn': '0.01', countBy: 'agency', measure: 'sum:toReturn'},
      keywords: 'เรียกเงินคืน ได้คืน หนี้ debt repaid',
    },
    {
      title: 'followUp.reports.byYearAndSeverity',
      query: {state: 'all', countBy: 'issuedOn,severity'},
      keywords: 'ความรุนแรง ร้ายแรง เทียบปีก่อน serious trend',
    },
    {title: 'followUp.reports.byCategory', query: {state: 'all', countBy: 'category,issuedOn'}},
    {
      title: 'followUp.reports.bySeverity',
      query: {state: 'all', countBy: 'agency,severity'},
      keywords: 'ความรุนแรง ร้ายแรง serious',
    },
    {
      title: 'followUp.reports.repeated',
      query: {state: 'all', 'not.repeat': 'no', countBy: 'agency,repeat'},
      keywords: 'ซ้ำซาก เกิดซ้ำ recurring repeat',
    },
    {
      title: 'followUp.reports.closed',
      query: {
        state: 'closed',
        'in.closedOn': 'last3FiscalYears',
        countBy: 'closedOn:quarter',
        measure: 'avg:daysToClose',
      },
      keywords: 'ปิด แก้ไขแล้ว ระยะเวลา resolved',
    },
  ],
  async open(request) {
    const {deps, ability, query, today, purpose, t} = request
    const units = await listInspectableAuditUnitIds(deps.db, ability)
    const {id: unitId} = await requireOwnAuditUnit(deps.db, ability, 'inspect', 'Finding')
    const filter = readBoardFilter(query)
    const needsNotes = filter.state === 'all' || filter.state === 'closed'
    const withTexts = purpose === 'export' || Object.keys(query).some((name) => /^(columns|show\.)/.test(name))
    const source = await buildFindingsListSource(request, units, filter, withTexts)
    const isWhole = boardQueryParams(filter, 'order').length === 0
    return {
      ...source,
      readPage: async (position, limit) => ({
        ...(await source.readPage(position, limit)),
        total: isWhole ? (await countOpenFindings(deps.db, units, today)).all : null,
      }),
      shown: ['title', 'from', 'letter', 'category', 'agency', 'severity', 'issuedOn', 'dueOn', 'state'],
      href: ({id}) => findingPath(id),
      ticks: {kind: 'Finding'},

      notes: [
        ...(addsUpMoney(query) ? [t('followUp.board.overlapsTorts')] : []),
        ...(needsNotes
          ? await listDestroyedDataNotes(
              deps.db,
              units.map((id) => ({id})),
              t,
            )
          : []),
      ],
      filters: () => loadFilters(request, filter, source.columns.find(({name}) => name === 'severity')?.order ?? []),
      page: ({isPlain}) => loadPageParts(request, units, filter, isPlain),
      keepsStoredValues: true,
      exportEventOf: (rows) => ({
        type: 'audit.findings.exported',
        subject: 'Unit',
        subjectId: unitId,
        unitId,
        after: {rows, ...Object.fromEntries(boardQueryParams(filter))},
      }),
    }
  },
})
