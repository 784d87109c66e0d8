import type {Middleware, Next} from 'koa'
import type {Deps} from '#core'
import {notFound, Refusal} from '#lib'
import {
  type Ctx,
  type Done,
  type FormState,
  formModel,
  formRoute,
  type Routes,
  type State,
  show,
  translatorFor,
  wantsJson,
} from '#web'
import {readForm} from '#web/fields'
import {anyAccount} from './account.store.ts'
import {inLanguage, passwordFields, refusedNotice, sent} from './form-page.ts'
import {passwordProblems} from './new-password.ts'
import {browserOf, giveSession} from './session-cookie.ts'
import {setUp} from './setup.actions.ts'
import {setupForm} from './setup.ts'
import {withRetryAfter} from './sign-in.routes.ts'

/** Redirects every request to the setup page until there is an account. */
export function firstRun(deps: Deps): Middleware<State> {
  const isSetUp = knowsOnceSetUp(deps)
  return function leadToSetup(context, next) {
    const ctx = context as unknown as Ctx
    return ctx.state.account || /^\/setup(\/|$)/.test(ctx.path) ? next() : lead(ctx, next)
  }
  async function lead(ctx: Ctx, next: Next): Promise<void> {
    if (await isSetUp()) return next()
    ctx.set('Location', '/setup')
    if (wantsJson(ctx)) throw new Refusal('unauthenticated', {key: 'identity.setup.first'})
    ctx.status = 303
    ctx.redirect(inLanguage(ctx, '/setup'))
  }
}

/** The page of the first run, which does not exist afterwards. */
export function setupRoutes(router: Routes, deps: Deps): void {
  const isSetUp = knowsOnceSetUp(deps)
  formRoute(router, {
    path: '/setup',
    show: async (ctx, formState) => {
      if (await isSetUp()) throw notFound()
      show(ctx, deps, 'accounts/setup/form', setupPage(ctx, formState), formState.status)
    },
    submit: async (ctx) => {
      if (await isSetUp()) throw notFound()
      return withRetryAfter(ctx, () => submitSetup(ctx, deps))
    },
  })
}

/** Accounts are never deleted, so the answer is cached once there is one. */
function knowsOnceSetUp(deps: Deps) {
  let known = false
  return async () => {
    known ||= await anyAccount(deps.db)
    return known
  }
}

async function submitSetup(ctx: Ctx, deps: Deps): Promise<Done> {
  const typed = {password: sent(ctx, 'password'), passwordAgain: sent(ctx, 'passwordAgain')}
  const form = readForm(setupForm, ctx.state.body, passwordProblems(typed, sent(ctx, 'accountName')))
  const signed = await setUp(deps, ctx.state.caller, {...form, lang: ctx.state.lang}, browserOf(ctx))
  giveSession(ctx, deps.config, signed)
  return {location: '/', flash: {key: 'identity.setup.done'}, created: true}
}

function setupPage(ctx: Ctx, formState: FormState) {
  const t = translatorFor(ctx)
  const form = formModel(
    {
      fields: [
        {
          name: 'code',
          kind: 'text',
          label: 'identity.setup.code',
          help: 'identity.setup.codeHelp',
          autocomplete: 'off',
          max: 40,
          width: 'medium',
        },
        {
          name: 'accountName',
          kind: 'text',
          label: 'identity.account.accountName',
          help: 'identity.account.accountNameHelp',
          autocomplete: 'username',
          max: 40,
        },
        {
          name: 'name',
          kind: 'text',
          label: 'identity.account.name',
          help: 'identity.account.nameHelp',
          autocomplete: 'name',
          max: 255,
        },
        ...passwordFields('first'),
      ],
      submission: null,
    },
    {code: sent(ctx, 'code'), accountName: sent(ctx, 'accountName'), name: sent(ctx, 'name')},
    formState.problems,
    t,
  )
  return {
    title: t('identity.setup.title'),
    crumbs: [],
    form,
    action: inLanguage(ctx, '/setup'),
    refused: refusedNotice(formState, t),
    restore: inLanguage(ctx, '/setup/restore'),
  }
}
