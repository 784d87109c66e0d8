import type {Deps} from '#core'
import {showDestroyedRecord} from '#services/disposal'
import type {Day} from '#thai'
import {type Crumb, type Ctx, translatorFor} from '#web'

type DestroyedEngagement = {id: string; number: number; fiscalYear: number; agencyName: string}

/**
 * Shows the page of a destroyed engagement. The page serves both the audit unit and the audited agency, which cannot
 * see the engagement's history.
 */
export function showDestroyedEngagement(
  ctx: Ctx,
  deps: Deps,
  left: DestroyedEngagement,
  destroyedOn: Day,
  above: Crumb,
) {
  const {id, number, fiscalYear: year, agencyName} = left
  const title = `${translatorFor(ctx)('engagement.numbered', {number, year})} ${agencyName}`
  return showDestroyedRecord(ctx, deps, {subject: 'Engagement', id, title, above: [above], destroyedOn})
}
