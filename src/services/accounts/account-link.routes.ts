import type {Deps} from '#core'
import {type Ctx, type Done, type FormState, formModel, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {tokenPattern} from './account-link.ts'
import {inLanguage, passwordFields, refusedNotice, sent} from './form-page.ts'
import {newPasswordForm, passwordProblems} from './new-password.ts'
import {linkGone, setPasswordByLink, usableLink} from './password.actions.ts'
import {browserOf, giveSession} from './session-cookie.ts'

/**
 * The page of a one-time link. Opening it changes nothing, because mail programs and scanners may open the address
 * before its owner does.
 */
export function accountLinkRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: '/links/:token',
    show: async (ctx, formState) => {
      const link = await usableLink(deps, tokenOf(ctx))
      if (ctx.query.lang === undefined) ctx.state.lang = link.lang
      show(ctx, deps, 'accounts/account-link/form', linkPage(ctx, link, formState), formState.status)
    },
    submit: (ctx) => submitPassword(ctx, deps),
  })
}

function tokenOf(ctx: Ctx): string {
  const {token = ''} = ctx.params
  if (!tokenPattern.test(token)) throw linkGone()
  return token
}

async function submitPassword(ctx: Ctx, deps: Deps): Promise<Done> {
  const token = tokenOf(ctx)
  const {accountName} = await usableLink(deps, token)
  const typed = {password: sent(ctx, 'password'), passwordAgain: sent(ctx, 'passwordAgain')}
  const {password} = readForm(newPasswordForm, ctx.state.body, passwordProblems(typed, accountName))
  const signed = await setPasswordByLink(deps, ctx.state.caller, token, password, browserOf(ctx))
  giveSession(ctx, deps.config, signed)
  return {location: '/', flash: {key: 'identity.password.set'}}
}

function linkPage(
  ctx: Ctx,
  {accountName, name, expiresAt}: Awaited<ReturnType<typeof usableLink>>,
  formState: FormState,
) {
  const t = translatorFor(ctx)
  return {
    title: t('identity.link.title'),
    crumbs: [],
    accountName,
    name,
    expiresAt,
    form: formModel({fields: passwordFields('first'), submission: null}, {}, formState.problems, t),
    action: inLanguage(ctx, ctx.path),
    refused: refusedNotice(formState, t),
  }
}
