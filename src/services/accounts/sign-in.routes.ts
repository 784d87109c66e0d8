import {type Deps, transact} from '#core'
import {Refusal} from '#lib'
import {
  type Ctx,
  type Done,
  type FormState,
  formGroup,
  formModel,
  formRoute,
  parseFields,
  portalsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {demoChoices, followBrowserLanguage} from './demo.routes.ts'
import {inLanguage, refusedNotice} from './form-page.ts'
import {leadingTo, paths} from './mfa/mfa.ts'
import {browserOf, giveSession, takeSession} from './session-cookie.ts'
import {signIn, signOut} from './sign-in.actions.ts'
import {localPath, signInFields, signInWidgets} from './sign-in.ts'
import {admitPassword, signOnOffer} from './sign-on/offer.ts'

/**
 * Registers the sign-in and sign-out routes. The sign-in form has no submission id, so a duplicate submission signs in
 * again: its response needs a session cookie too.
 */
export function signInRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: '/sign-in',
    show: async (ctx, formState) => {
      if (ctx.state.account && formState.status === 200) return ctx.redirect(localPath(ctx.query.to))
      if (ctx.state.sessionAtGate && formState.status === 200)
        return ctx.redirect(leadingTo(paths.proof, localPath(ctx.query.to)))
      if (deps.config.demo) followBrowserLanguage(ctx)
      const view = deps.config.demo && formState.values === null ? 'accounts/sign-in/demo' : 'accounts/sign-in/form'
      show(ctx, deps, view, await signInPage(ctx, deps, formState), formState.status)
    },
    submit: (ctx) => withRetryAfter(ctx, () => submitSignIn(ctx, deps)),
  })
  formGroup(router, deps, {messages: 'identity.signIn', back: () => '/sign-in'})('signOut', {
    postTo: '/sign-out',
    async handle(_record, _input, {ctx}) {
      const {sessionToken} = browserOf(ctx)
      if (sessionToken) await transact(deps, ctx.state.caller, (tx) => signOut(tx, sessionToken))
      takeSession(ctx, deps.config)
    },
    flash: 'identity.signIn.signedOut',
  })
}

async function submitSignIn(ctx: Ctx, deps: Deps): Promise<Done> {
  const form = parseFields(signInFields, ctx.state.body)
  const signed = await signIn(deps, ctx.state.caller, form, browserOf(ctx), ({db}, owner) =>
    admitPassword(deps, db, owner),
  )
  giveSession(ctx, deps.config, signed)
  return {location: localPath(ctx.state.body.to)}
}

/** Adds a `Retry-After` header when a refusal says how long to wait. */
export async function withRetryAfter<T>(ctx: Ctx, act: () => Promise<T>): Promise<T> {
  try {
    return await act()
  } catch (error) {
    if (error instanceof Refusal && typeof error.detail.seconds === 'number')
      ctx.set('Retry-After', String(error.detail.seconds))
    throw error
  }
}

/** Builds the notice that explains why an interrupted user has to sign in again, or returns null. */
function signInReason(ctx: Ctx) {
  const why = ctx.query.unsaved ? 'unsaved' : browserOf(ctx).sessionToken && 'ended'
  return why ? refusedNotice({refused: {key: `identity.signIn.${why}`}}, translatorFor(ctx)) : null
}

async function signInPage(ctx: Ctx, deps: Deps, formState: FormState) {
  const t = translatorFor(ctx)
  const accountName = formState.values?.accountName ?? ''
  const form = formModel({fields: signInWidgets(t), submission: null}, {accountName}, formState.problems, t)
  const to = localPath(formState.values ? formState.values.to : ctx.query.to)
  const signOn = await signOnOffer(deps, to)
  const portals = []
  for (const {under, label, isOpen} of portalsOf(deps))
    if (await isOpen(deps)) portals.push({label: t(label), href: `/${under}`})
  return {
    doors: portals,
    title: t('identity.signIn.title'),
    crumbs: [],
    form,
    action: inLanguage(ctx, '/sign-in'),
    to,
    signOn,
    refused: refusedNotice(formState, t),
    why: formState.values ? null : signInReason(ctx),
    folded: (deps.config.demo || signOn?.only === true) && formState.values === null,
    ...(deps.config.demo ? await demoChoices(deps, t) : {demo: null}),
  }
}
