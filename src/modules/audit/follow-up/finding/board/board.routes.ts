import type {Deps} from '#core'
import {exportRoutes} from '#services/exports'
import {arrangeList, listRoutes} from '#services/lists'
import {type Ctx, queryOf, type Routes, readerOf, translatorFor} from '#web'
import {agencies, agenciesById} from '../../../agencies.ts'
import {loadOwnUnit} from '../../../load-own-unit.ts'
import {countOpenTorts} from '../../tort/tort.store.ts'
import {findingsPath} from '../finding.ts'
import {countReplies} from '../others/others.store.ts'
import {severitiesOn} from '../severity.ts'
import {findingsCard, lateAgenciesCards} from './board.cards.ts'
import {findingCounts} from './board.counts.store.ts'
import {owedFor} from './board.owed.ts'
import {boardFilters, boardPage} from './board.page.ts'
import {findingsSheet} from './board.sheet.ts'
import {findingsSource} from './board.source.ts'
import {boardPageSize, listBoard, unitsInspected} from './board.store.ts'
import {exportFindingsJob, readBoardFilter, readCursor} from './board.ts'

/**
 * The board of open findings. Register before the routes of a single finding, whose `:id` would match these addresses
 * too.
 */
export function boardRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: findingsPath,
    view: 'audit/follow-up/board',
    page: (ctx) => loadPage(ctx, deps),
    filters: (ctx) => loadFilters(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: findingsPath,
    title: 'followUp.board.title',
    forms: ['xlsx'],
    job: exportFindingsJob,
    sheetOf: findingsSheet,
  })
}

/**
 * Returns the ids of the audit units whose findings the user may inspect.
 * @throws Refusal forbidden: the user is neither in the audit unit nor the governor
 */
async function unitsOf(ctx: Ctx, deps: Deps): Promise<string[]> {
  await loadOwnUnit(deps, 'inspect', 'Finding')(ctx)
  return unitsInspected(deps.db, ctx.state.caller.ability)
}

async function loadPage(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const reader = readerOf(ctx, deps)
  const units = await unitsOf(ctx, deps)
  const query = queryOf(ctx)
  const filter = readBoardFilter(query)
  const from = readCursor(query.after)
  const severities = await severitiesOn(db, reader.today)
  const list = await arrangeList(ctx, await findingsSource(db, reader, units, filter, listBoard), {
    pageSize: boardPageSize,
  })
  const rows =
    list.rows ?? (await listBoard(db, units, filter, {today: reader.today, from, limit: boardPageSize + 1, severities}))
  const read = {
    rows,
    owed: await owedFor(db, reader.ability, rows, reader.today),
    replies: await countReplies(db, reader.ability, reader.today),
    torts: await countOpenTorts(db, reader.ability),
    filter,
    counts: await findingCounts(db, units, reader.today),
    onFirst: from === null,
    agencies: await agenciesById(db),
    unit: units[0] ? {id: units[0]} : null,
    severities,
  }
  const page = boardPage(read, reader)
  // Show the charts only on the unfiltered first page, because a user who filters or pages wants the rows.
  const isWhole = page.total !== null && from === null && list.rows === null
  const cards = isWhole
    ? [await findingsCard(db, units, reader), ...lateAgenciesCards(read.counts, read.agencies, reader.t)]
    : []
  return list.complete({...page, cards})
}

async function loadFilters(ctx: Ctx, deps: Deps) {
  const {db, clock} = deps
  await unitsOf(ctx, deps)
  const read = {
    agencies: await agencies(db),
    severities: await severitiesOn(db, clock.today()),
  }
  return boardFilters(readBoardFilter(queryOf(ctx)), read, translatorFor(ctx))
}
