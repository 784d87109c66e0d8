// View models that show second-factor resets to the account's owner and to the administrator.

import type {Deps, Translate} from '#core'
import {accountNames} from '../account/account.store.ts'
import {formatActorName} from '../role-grant/role-grant.page.ts'
import {isSecondFactorRequired, listAccountFactors} from './mfa.store.ts'
import {excludeRecoveryCodes} from './mfa.ts'
import {findPendingFactorReset, listRecentFactorResets} from './reset.store.ts'

/**
 * Builds a callout for each pending or recent second-factor reset, showing who requested it, when, why, and who
 * confirmed it.
 */
export async function buildFactorResetNotices(
  {db, clock}: Deps,
  accountId: string,
  t: Translate,
  advice: string | null,
) {
  const waiting = await findPendingFactorReset(db, accountId, clock.now())
  const resets = [...(waiting ? [waiting] : []), ...(await listRecentFactorResets(db, accountId, clock.now()))]
  const names = await accountNames(
    db,
    resets.flatMap(({createdBy, confirmedBy}) => [createdBy, confirmedBy]),
  )
  return resets.map(({usedAt, createdAt, createdBy, confirmedBy, waived, reason}) => ({
    tone: 'attention',
    title: t(usedAt ? 'factor.reset.done' : 'factor.reset.waits', {at: usedAt ?? createdAt}),
    text: advice,
    items: [
      t('factor.reset.by', {name: formatActorName(names, createdBy, t), reason}),
      ...(confirmedBy ? [t('factor.reset.confirmedBy', {name: formatActorName(names, confirmedBy, t)})] : []),
      ...(waived ? [t(`identity.waived.${waived}`)] : []),
    ].map((text) => ({text, href: null})),
  }))
}

/**
 * Builds the second-factor card on the administrator's account page. Returns null if the account has no factor, needs
 * none and has no recent reset.
 */
export async function mfaCard(deps: Deps, accountId: string, mayReset: boolean, t: Translate) {
  const {db, clock} = deps
  const kinds = new Set(
    excludeRecoveryCodes(await listAccountFactors(db, accountId)).map(({kind}) => t(`factor.kind.${kind}`)),
  )
  const notices = await buildFactorResetNotices(deps, accountId, t, null)
  const demanded = await isSecondFactorRequired(db, accountId, clock.today())
  if (kinds.size === 0 && notices.length === 0 && !demanded) return null
  const offered = mayReset && kinds.size > 0 && !(await findPendingFactorReset(db, accountId, clock.now()))
  return {
    state: [...kinds].join(', ') || t(demanded ? 'factor.card.due' : 'factor.own.none'),
    notices,
    reset: offered ? `/accounts/${accountId}/factor-reset` : null,
  }
}
