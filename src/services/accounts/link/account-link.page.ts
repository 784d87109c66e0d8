import type {Deps} from '#core'
import {orNotFound} from '#lib'
import {type Ctx, pageHead, translatorFor} from '#web'
import {accountsCrumb} from '../account/account.page.ts'
import {findVisibleAccount} from '../account/account.store.ts'
import {personById} from '../official/person.store.ts'
import {buildGrantRows} from '../role-grant/role-grant.page.ts'
import {listVisibleAccountGrants} from '../role-grant/role-grant.store.ts'
import type {CreatedPasswordLink} from './account-link.actions.ts'

/** Builds the page that shows a new password setup link, once. The link uses the installation's public URL. */
export async function createdPasswordLinkPage(
  ctx: Ctx,
  deps: Deps,
  {id, made}: {id: string; made: CreatedPasswordLink},
) {
  const t = translatorFor(ctx)
  const {ability} = ctx.state.caller
  const account = orNotFound(await findVisibleAccount(deps.db, ability, id))
  const grants = await buildGrantRows(
    deps,
    ability,
    await listVisibleAccountGrants(deps.db, ability, id),
    ctx.state.lang,
  )
  const {token, expiresAt, waits} = made
  return {
    ...pageHead(t('identity.link.madeTitle'), accountsCrumb(t), {label: account.name, href: `/accounts/${id}`}),
    id,
    href: `/accounts/${id}`,
    grant: `/accounts/${id}/grants/new`,
    accountName: account.accountName,
    name: account.name,
    person: account.officialId === null ? null : await personById(deps.db, account.officialId),
    roles: grants.filter(({over}) => !over).map(({role, where, state}) => ({role, where, state})),
    link: `${getPublicBaseUrl(ctx, deps)}/links/${token}`,
    expiresAt,
    waits,
  }
}

export const getPublicBaseUrl = (ctx: Ctx, {config}: Deps): string =>
  config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`
