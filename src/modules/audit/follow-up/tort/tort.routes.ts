import {canSome, type Deps} from '#core'
import {forbidden, idsOf, orNotFound} from '#lib'
import {filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {type Ctx, queryOf, type Routes, readerOf, show} from '#web'
import {agenciesById} from '../../agencies.ts'
import {sayingGap} from '../../disposal/gap.store.ts'
import {ownAuditUnits} from '../../own-unit.ts'
import {auditorNames} from '../../planning/auditor/auditor.store.ts'
import {tortPage} from './tort.page.ts'
import {cases, limitsOn, stepFiles, tortsOf} from './tort.store.ts'
import {tortPath, tortsPath} from './tort.ts'
import {tortFormRoutes} from './tort-form.routes.ts'
import {noteViewed, readTort} from './tort-reading.ts'
import {tortsPage} from './tort-standing.page.ts'

const one = tortPath(':id')
/** The cases of tort liability. Each stands under the address of its finding. */
export function tortRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: tortsPath, page: (ctx) => loadList(ctx, deps)})
  router.get(`${tortsPath}/:id`, (ctx) => leadToCase(ctx, deps))
  router.get(one, (ctx) => showCase(ctx, deps))
  tortFormRoutes(router, deps)
}

async function loadList(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  const {ability, today} = reader
  if (!canSome(ability, 'read', 'TortCase')) throw forbidden()
  const closed = queryOf(ctx).state === 'closed'
  const torts = await tortsOf(deps.db, ability, closed ? 'closed' : 'open', today)
  const page = tortsPage({torts, closed, agencies: await agenciesById(deps.db, ability)}, reader)
  const [unit] = closed ? await ownAuditUnits(deps.db, ability, 'read', 'TortCase') : []
  return unit ? await sayingGap(page, deps.db, {unitId: unit.id}, reader.t) : page
}

/** The trail knows a case by its own id. */
async function leadToCase(ctx: Ctx, deps: Deps): Promise<void> {
  const row = orNotFound(await cases.one(deps.db, ctx.state.caller.ability, String(ctx.params.id)))
  ctx.status = 303
  ctx.redirect(tortPath(row.findingId))
}

async function showCase(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readTort(ctx, deps)
  const reader = readerOf(ctx, deps)
  const {row, steps} = read
  const auditorId = row?.auditorId ?? ''
  await noteViewed(ctx, deps, read)
  const beside = {
    limits: await limitsOn(deps.db, reader.today),
    auditorName: (await auditorNames(deps.db, [auditorId])).get(auditorId) ?? null,
    files: await filesForMany(deps, stepFiles, idsOf(steps), reader.t),
    history: row
      ? await timelineFor(deps, ctx.state.caller, 'TortCase', row.id, reader.lang, 5)
      : {events: [], all: null},
  }
  show(ctx, deps, 'audit/tort/show', tortPage(read, beside, reader))
}
