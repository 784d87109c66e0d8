import {showDestroyed} from '../../platform/disposal/destroyed.page.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {type Crumb, wordsFor} from '../../platform/http/page.ts'
import type {Parts} from '../../platform/slice.ts'
import type {Day} from '../../platform/thai/day.ts'

type Left = {id: string; number: number; fiscalYear: number; agencyName: string}

/** For the audit unit and for the agency, which does not see its history. */
export function showDestroyedEngagement(ctx: Ctx, parts: Parts, left: Left, destroyedOn: Day, above: Crumb) {
  const {id, number, fiscalYear: year, agencyName} = left
  const title = `${wordsFor(ctx)('engagement.numbered', {number, year})} ${agencyName}`
  return showDestroyed(ctx, parts, {subject: 'Engagement', id, title, above: [above], destroyedOn})
}
