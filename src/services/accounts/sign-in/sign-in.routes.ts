import {type Deps, transact} from '#core'
import {Refusal} from '#lib'
import {
  type Ctx,
  type FormResult,
  type FormState,
  formGroup,
  formModel,
  formRoute,
  listPortals,
  parseFields,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {applyBrowserLanguagePreference, buildDemoStartPageModel} from '../demo/demo.routes.ts'
import {addLanguageToPath, buildRefusalNotice} from '../form-page.ts'
import {appendReturnPath, mfaPaths} from '../mfa/mfa.ts'
import {clearSessionCookie, readBrowserInfo, setSignInCookies} from '../session/session-cookie.ts'
import {assertPasswordSignInAllowed, buildSignOnButton} from '../sign-on/offer.ts'
import {signIn, signOut} from './sign-in.actions.ts'
import {signInFields, signInWidgets, toSafeRedirectPath} from './sign-in.ts'

/**
 * Registers the sign-in and sign-out routes. Unlike other forms, the sign-in form has no protection against double
 * submission. The browser uses the response to the last click, so that response must also set a session cookie.
 */
export function signInRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: '/sign-in',
    show: async (ctx, formState) => {
      if (ctx.state.account && formState.status === 200) return ctx.redirect(toSafeRedirectPath(ctx.query.to))
      if (ctx.state.sessionAtGate && formState.status === 200)
        return ctx.redirect(appendReturnPath(mfaPaths.proof, toSafeRedirectPath(ctx.query.to)))
      if (deps.config.demo) applyBrowserLanguagePreference(ctx)
      const view = deps.config.demo && formState.values === null ? 'accounts/sign-in/demo' : 'accounts/sign-in/form'
      show(ctx, deps, view, await signInPage(ctx, deps, formState), formState.status)
    },
    submit: (ctx) => withRetryAfter(ctx, () => submitSignIn(ctx, deps)),
  })
  formGroup(router, deps, {messages: 'identity.signIn', back: () => '/sign-in'})('signOut', {
    postTo: '/sign-out',
    async handle(_record, _input, {ctx}) {
      const {sessionToken} = readBrowserInfo(ctx)
      if (sessionToken) await transact(deps, ctx.state.caller, (tx) => signOut(tx, sessionToken))
      clearSessionCookie(ctx)
    },
    flash: 'identity.signIn.signedOut',
  })
}

async function submitSignIn(ctx: Ctx, deps: Deps): Promise<FormResult> {
  const form = parseFields(signInFields, ctx.state.body)
  const signed = await signIn(deps, ctx.state.caller, form, readBrowserInfo(ctx), ({db}, owner) =>
    assertPasswordSignInAllowed(deps, db, owner),
  )
  setSignInCookies(ctx, signed)
  return {location: toSafeRedirectPath(ctx.state.body.to)}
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
  const why = ctx.query.unsaved ? 'unsaved' : readBrowserInfo(ctx).sessionToken && 'ended'
  return why ? buildRefusalNotice({refused: {key: `identity.signIn.${why}`}}, translatorFor(ctx)) : null
}

async function signInPage(ctx: Ctx, deps: Deps, formState: FormState) {
  const t = translatorFor(ctx)
  const accountName = formState.values?.accountName ?? ''
  const form = formModel({fields: signInWidgets(t), submission: null}, {accountName}, formState.problems, t)
  const to = toSafeRedirectPath(formState.values ? formState.values.to : ctx.query.to)
  const signOn = await buildSignOnButton(deps, to)
  const portals = []
  for (const {under, label, isOpen} of listPortals(deps))
    if (await isOpen(deps)) portals.push({label: t(label), href: `/${under}`})
  return {
    doors: portals,
    title: t('identity.signIn.title'),
    crumbs: [],
    form,
    action: addLanguageToPath(ctx, '/sign-in'),
    to,
    signOn,
    refused: buildRefusalNotice(formState, t),
    why: formState.values ? null : signInReason(ctx),
    folded: (deps.config.demo || signOn?.only === true) && formState.values === null,
    ...(deps.config.demo ? await buildDemoStartPageModel(deps, t) : {demo: null}),
  }
}
