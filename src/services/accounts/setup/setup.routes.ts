import type {Middleware, Next} from 'koa'
import type {Deps} from '#core'
import {notFound, Refusal} from '#lib'
import {type Ctx, field, formGroup, type RequestState, type Routes, translatorFor, wantsJson} from '#web'
import {accountDisplayNameField, accountNameField, passwordFields} from '../account/account.fields.ts'
import {hasAnyAccount} from '../account/account.store.ts'
import {addLanguageToPath, buildPublicFormView, readSubmittedText, validateSubmittedPassword} from '../form-page.ts'
import {readBrowserInfo, setSignInCookies} from '../session/session-cookie.ts'
import {withRetryAfter} from '../sign-in/sign-in.routes.ts'
import {setUpFirstAccount} from './setup.actions.ts'

/** Redirects every request to the setup page until there is an account. */
export function setupRedirectMiddleware(deps: Deps): Middleware<RequestState> {
  const isSetUp = createSetupCheck(deps)
  return function leadToSetup(context, next) {
    const ctx = context as unknown as Ctx
    return ctx.state.account || /^\/setup(\/|$)/.test(ctx.path) ? next() : lead(ctx, next)
  }
  async function lead(ctx: Ctx, next: Next): Promise<void> {
    if (await isSetUp()) return next()
    ctx.set('Location', '/setup')
    if (wantsJson(ctx)) throw new Refusal('unauthenticated', {key: 'identity.setup.first'})
    ctx.status = 303
    ctx.redirect(addLanguageToPath(ctx, '/setup'))
  }
}

/** Registers the initial setup page, which answers 404 once an account exists. */
export function setupRoutes(router: Routes, deps: Deps): void {
  const isSetUp = createSetupCheck(deps)
  formGroup(router, deps, {messages: 'identity.setup'})('setup', {
    path: '/setup',
    async load() {
      if (await isSetUp()) throw notFound()
    },
    fields: {
      code: field.text(40, {
        label: 'identity.setup.code',
        help: 'identity.setup.codeHelp',
        autocomplete: 'off',
        width: 'medium',
      }),
      accountName: accountNameField({autocomplete: 'username'}),
      name: accountDisplayNameField({autocomplete: 'name'}),
      ...passwordFields('first'),
    },
    view: 'accounts/setup/form',
    model(_, shown, ctx) {
      const t = translatorFor(ctx)
      const links = {action: addLanguageToPath(ctx, '/setup'), restore: addLanguageToPath(ctx, '/setup/restore')}
      return {...buildPublicFormView(t('identity.setup.title'), shown, t), ...links}
    },
    check: (_input, _record, ctx) => validateSubmittedPassword(ctx, readSubmittedText(ctx, 'accountName')),
    async handle(_, input, {ctx}) {
      const {caller, lang} = ctx.state
      const signed = await withRetryAfter(ctx, () =>
        setUpFirstAccount(deps, caller, {...input, lang}, readBrowserInfo(ctx)),
      )
      setSignInCookies(ctx, signed)
    },
    flash: 'identity.setup.done',
    created: true,
  })
}

/**
 * Creates a function that checks whether any account exists. A positive result is cached, because accounts are never
 * deleted.
 */
function createSetupCheck(deps: Deps) {
  let known = false
  return async () => {
    known ||= await hasAnyAccount(deps.db)
    return known
  }
}
