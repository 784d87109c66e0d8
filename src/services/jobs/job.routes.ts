import {canSome, type Deps} from '#core'
import {orNotFound} from '#lib'
import {serveList} from '#services/lists'
import {type Ctx, type Routes, show} from '#web'
import {jobList} from './job.list.ts'
import {jobPage} from './job.page.ts'
import {findVisibleJob} from './job-list.store.ts'

/** Registers `/jobs`, which lists the user's own jobs, and `/jobs/<id>`, which refreshes until the job has ended. */
export function jobRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, jobList)
  router.get('/jobs/:id', (ctx) => showJob(ctx, deps))
}

async function showJob(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const job = orNotFound(await findVisibleJob(deps.db, caller.ability, String(ctx.params.id)))
  const mine = job.accountId !== null && job.accountId === caller.actor.accountId
  show(ctx, deps, 'jobs/job/show', jobPage(job, {mine, oversees: canSome(caller.ability, 'oversee', 'Job')}, lang))
}
