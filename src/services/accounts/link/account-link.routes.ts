import type {Deps} from '#core'
import {type Ctx, formGroup, type Routes, translatorFor} from '#web'
import {passwordFields} from '../account/account.fields.ts'
import {addLanguageToPath, buildPublicFormView, validateSubmittedPassword} from '../form-page.ts'
import {
  requireUsablePasswordLink,
  setPasswordByLink,
  unusablePasswordLinkRefusal,
} from '../password/password.actions.ts'
import {readBrowserInfo, setSignInCookies} from '../session/session-cookie.ts'
import {passwordLinkTokenPattern} from './account-link.ts'

/**
 * Registers the page on which a user sets a password through a one-time link. Merely opening the page does not use up
 * the link, because mail programs and virus scanners may open it before the user does.
 */
export function passwordSetupLinkRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'identity.link', load: (ctx) => loadLinkFromRequest(ctx, deps)})('password', {
    path: '/links/:token',
    fields: passwordFields('first'),
    view: 'accounts/account-link/form',
    model({accountName, name, expiresAt}, shown, ctx) {
      const t = translatorFor(ctx)
      const action = addLanguageToPath(ctx, ctx.path)
      return {...buildPublicFormView(t('identity.link.title'), shown, t), accountName, name, expiresAt, action}
    },
    check: (_, {accountName}, ctx) => validateSubmittedPassword(ctx, accountName),
    async handle(_, {password}, {ctx, param}) {
      const signed = await setPasswordByLink(deps, ctx.state.caller, param('token'), password, readBrowserInfo(ctx))
      setSignInCookies(ctx, signed)
    },
    flash: 'identity.password.set',
  })
}

/**
 * Loads the password setup link for the token in the URL, and switches the page to the account owner's language. The
 * language is not switched if the request specifies `lang`.
 */
async function loadLinkFromRequest(ctx: Ctx, deps: Deps) {
  const {token = ''} = ctx.params
  if (!passwordLinkTokenPattern.test(token)) throw unusablePasswordLinkRefusal()
  const link = await requireUsablePasswordLink(deps, token)
  if (ctx.query.lang === undefined) ctx.state.lang = link.lang
  return link
}
