import type {Action, Deps, Translate} from '#core'
import type {Ctx} from '#web'
import {referralEntity} from './link.store.ts'
import {referralPath, serviceLinksPath} from './link.ts'
import type {ReferralTable} from './tables.ts'

/**
 * Loads the referral whose ID is in the URL, and checks the user's permission for `action`.
 * @throws Refusal not-found; forbidden
 */
export async function requireReferralFromUrl(
  ctx: Ctx,
  {db}: Deps,
  action: Action<'Link'> = 'open',
): Promise<ReferralTable> {
  return referralEntity.require(db, ctx.state.caller.ability, String(ctx.params.id), action)
}

export const referralCrumbs = ({id, letter}: ReferralTable, t: Translate) => [
  {label: t('link.many'), href: serviceLinksPath},
  {label: letter ?? t('link.draft'), href: referralPath(id)},
]
