import {canSome, type Deps} from '#core'
import {idPattern, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {buildPager, type Ctx, pageHead, type Routes, show, translatorFor, withQuery} from '#web'
import {jobPage, jobRow} from './job.page.ts'
import {findVisibleJob, listOwnJobs} from './job-list.store.ts'

const pageSize = 50

/** Registers `/jobs`, which lists the user's own jobs, and `/jobs/<id>`, which refreshes until the job has ended. */
export function jobRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: '/jobs', view: 'jobs/job/index', page: (ctx) => loadJobs(ctx, deps)})
  router.get('/jobs/:id', (ctx) => showJob(ctx, deps))
}

async function loadJobs(ctx: Ctx, deps: Deps) {
  const t = translatorFor(ctx)
  const before = typeof ctx.query.before === 'string' && idPattern.test(ctx.query.before) ? ctx.query.before : null
  const rows = await listOwnJobs(deps.db, ctx.state.caller.ability, before, pageSize + 1)
  const items = rows.slice(0, pageSize).map((job) => jobRow(job, t))
  const next = rows.length > pageSize ? withQuery('/jobs', {before: items.at(-1)?.id}) : null
  return {
    ...pageHead(t('job.list')),
    items,
    next,
    total: null,
    pager: buildPager(before && '/jobs', next),
    empty: {why: t('job.none'), todo: t('job.noneWhy'), action: null},
  }
}

async function showJob(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const job = orNotFound(await findVisibleJob(deps.db, caller.ability, String(ctx.params.id)))
  const mine = job.accountId !== null && job.accountId === caller.actor.accountId
  show(ctx, deps, 'jobs/job/show', jobPage(job, {mine, oversees: canSome(caller.ability, 'oversee', 'Job')}, lang))
}
