import {invalid, type Problem} from '#lib'
import {type Ctx, wantsJson} from '#web'

const refusedRequests = new WeakSet<Ctx['state']>()

/**
 * Refuses filter values for which the list's page has fields. The page then shows each error at its field, with status
 * 422. Does nothing if there are no problems.
 * @throws Refusal invalid if the request asks for JSON
 */
export function refuseFiltersOnPage(ctx: Ctx, problems: Problem[]): void {
  if (problems.length === 0) return
  if (wantsJson(ctx)) throw invalid(problems)
  refusedRequests.add(ctx.state)
}

export const hasRefusedFilters = ({state}: Ctx): boolean => refusedRequests.has(state)
