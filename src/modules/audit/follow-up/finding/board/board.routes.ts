import type {Deps} from '#core'
import {exportRoutes} from '#services/exports'
import {applyListSortAndGrouping, listRoutes} from '#services/lists'
import {type Ctx, getPageViewerContext, parseQueryParams, type Routes, translatorFor} from '#web'
import {agenciesById, listAuditableAgencies} from '../../../agencies.ts'
import {loadOwnAuditUnitId} from '../../../load-own-unit.ts'
import {countOpenTorts} from '../../tort/tort.store.ts'
import {listCurrentAndUsedCategories} from '../category/category.store.ts'
import {findingsPath} from '../finding.ts'
import {countExternalRepliesDue} from '../others/others.store.ts'
import {loadSeverityLevels} from '../severity.ts'
import {buildOverdueAgenciesCards, findingsCard} from './board.cards.ts'
import {countOpenFindings} from './board.counts.store.ts'
import {loadFindingReplyAndTortLookup} from './board.obligations.ts'
import {boardFilters, describeBoardScope, findingsBoardPage} from './board.page.ts'
import {findingsSheet} from './board.sheet.ts'
import {buildFindingsListSource} from './board.source.ts'
import {boardPageSize, listBoardFindings, listInspectableAuditUnitIds} from './board.store.ts'
import {exportFindingsJob, parseBoardCursor, readBoardFilter} from './board.ts'

/**
 * The board of open findings. Register before the routes of a single finding, whose `:id` would match these addresses
 * too.
 */
export function findingsBoardRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: findingsPath,
    view: 'audit/follow-up/board',
    page: (ctx) => loadPage(ctx, deps),
    filters: (ctx) => loadFilters(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: findingsPath,
    title: 'engagement.tab.findings',
    forms: ['xlsx'],
    job: exportFindingsJob,
    sheetOf: findingsSheet,
  })
}

/**
 * Returns the ids of the audit units whose findings the user may inspect.
 * @throws Refusal forbidden: the user is neither in the audit unit nor the governor
 */
async function requireInspectableUnitIds(ctx: Ctx, deps: Deps): Promise<string[]> {
  await loadOwnAuditUnitId(deps, 'inspect', 'Finding')(ctx)
  return listInspectableAuditUnitIds(deps.db, ctx.state.caller.ability)
}

async function loadPage(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const reader = getPageViewerContext(ctx, deps)
  const units = await requireInspectableUnitIds(ctx, deps)
  const query = parseQueryParams(ctx)
  const filter = readBoardFilter(query)
  const from = parseBoardCursor(query.after)
  const severities = await loadSeverityLevels(db, reader.today)
  const list = await applyListSortAndGrouping(
    ctx,
    await buildFindingsListSource(db, reader, units, filter, listBoardFindings),
    {
      pageSize: boardPageSize,
    },
  )
  const rows =
    list.rows ??
    (await listBoardFindings(db, units, filter, {today: reader.today, from, limit: boardPageSize + 1, severities}))
  const read = {
    rows,
    owed: await loadFindingReplyAndTortLookup(db, reader.ability, rows, reader.today),
    replies: await countExternalRepliesDue(db, reader.ability, reader.today),
    torts: await countOpenTorts(db, reader.ability),
    filter,
    counts: await countOpenFindings(db, units, reader.today),
    onFirst: from === null,
    agencies: await agenciesById(db),
    unit: units[0] ? {id: units[0]} : null,
    severities,
  }
  const page = findingsBoardPage(read, reader)
  // Show the charts only on the unfiltered first page, because a user who filters or pages wants the rows.
  const isWhole = page.total !== null && from === null && list.rows === null
  const cards = isWhole
    ? [await findingsCard(deps, units, reader), ...buildOverdueAgenciesCards(read.counts, read.agencies, reader.t)]
    : []
  const scope = isWhole ? null : describeBoardScope(filter, reader.t)
  return list.complete({...page, cards, scope: list.keptIn(scope ? [scope] : [])[0] ?? null})
}

async function loadFilters(ctx: Ctx, deps: Deps) {
  const {db, clock} = deps
  await requireInspectableUnitIds(ctx, deps)
  const read = {
    agencies: await listAuditableAgencies(db),
    severities: await loadSeverityLevels(db, clock.today()),
    categories: await listCurrentAndUsedCategories(db, clock.today()),
  }
  return boardFilters(readBoardFilter(parseQueryParams(ctx)), read, translatorFor(ctx))
}
