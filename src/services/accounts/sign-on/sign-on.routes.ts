// The handlers of single sign-on: the redirect to the provider, its callback, and the one-time password check that some
// accounts require.

import {type Deps, getActiveIdentityProvider, type IdentityProvider, transact} from '#core'
import {conflict, forbidden, orNotFound, Refusal, refusalHttpStatus} from '#lib'
import {
  type Ctx,
  type FormResult,
  type FormState,
  formModel,
  parseFields,
  redirectAfterChange,
  show,
  translatorFor,
} from '#web'
import {buildRefusalNotice} from '../form-page.ts'
import {readBrowserInfo, setSignInCookies} from '../session/session-cookie.ts'
import {withRetryAfter} from '../sign-in/sign-in.routes.ts'
import {signInFields, signInWidgets, toSafeRedirectPath} from '../sign-in/sign-in.ts'
import {readCallbackUrl, readSignOnAttempt, redirectToProvider, type SignOnAttempt, setSignOnCookie} from './attempt.ts'
import {isPasswordSignInDisabled, signOnPath} from './offer.ts'
import {IdentityProviderError, verifyProviderCallback} from './provider.ts'
import {
  linkIdentityWithPassword,
  matchIdentityToAccount,
  matchIdentityToOwnAccount,
  provisionAccountOnSignOn,
  signInWithProvider,
} from './sign-on.actions.ts'
import {finishSignOnConnectionTest} from './trial.routes.ts'

function requireProvider({config}: Deps): IdentityProvider {
  return orNotFound(getActiveIdentityProvider(config))
}

const staleSignOnRefusal = () => conflict('signOn.fault.stale')

export async function startSignOn(ctx: Ctx, deps: Deps): Promise<void> {
  const provider = getActiveIdentityProvider(deps.config)
  const to = toSafeRedirectPath(ctx.query.to)
  if (!provider || ctx.state.account) return ctx.redirect(ctx.state.account ? to : '/sign-in')
  await withFaultPage(ctx, deps, to, () => redirectToProvider(ctx, deps, provider, {to}))
}

export async function handleSignOnCallback(ctx: Ctx, deps: Deps): Promise<void> {
  const stored = await readSignOnAttempt(ctx, deps)
  // A callback with another `state` must not clear the sign-on that this browser has in progress.
  const attempt = stored && !stored.match && stored.state === ctx.query.state ? stored : null
  if (attempt) setSignOnCookie(ctx, deps, null)
  if (attempt?.trialOf) return finishSignOnConnectionTest(ctx, deps, attempt)
  if (attempt?.linkTo) return handleLinkingCallback(ctx, deps, attempt).catch(createLinkingErrorHandler(ctx, deps))
  if (!getActiveIdentityProvider(deps.config) || (!attempt && ctx.state.account))
    return ctx.redirect(ctx.state.account ? '/' : '/sign-in')
  await withFaultPage(ctx, deps, stored?.to ?? '/', async () => {
    if (!attempt) throw staleSignOnRefusal()
    await completeSignOn(ctx, deps, attempt)
  })
}

async function completeSignOn(ctx: Ctx, deps: Deps, attempt: SignOnAttempt): Promise<void> {
  const provider = requireProvider(deps)
  const {caller} = ctx.state
  const person = await verifyProviderCallback(provider, readCallbackUrl(ctx, deps), attempt)
  // The attempt's id is used as a submission id, so that the callback succeeds only once even if the provider accepts a
  // code twice.
  await transact(deps, {...caller, submission: attempt.id}, async () => {}).catch((error) => {
    throw error instanceof Refusal && error.kind === 'conflict' ? staleSignOnRefusal() : error
  })
  const match =
    (await matchIdentityToAccount(deps, provider, person)) ??
    (await provisionAccountOnSignOn(deps, caller, provider, person))
  if (!match) throw forbidden('signOn.fault.unknown', {name: provider.name})
  if (match.next === 'prove') {
    setSignOnCookie(ctx, deps, {...attempt, match})
    return redirectAfterChange(ctx, '/sign-on/proof')
  }
  setSignInCookies(ctx, await signInWithProvider(deps, caller, provider, match, readBrowserInfo(ctx)))
  await redirectAfterChange(ctx, attempt.to, match.next === 'link' ? linkedMessage(provider) : undefined)
}

async function handleLinkingCallback(ctx: Ctx, deps: Deps, attempt: SignOnAttempt): Promise<void> {
  const provider = requireProvider(deps)
  const {account} = ctx.state
  if (!account || account.id !== attempt.linkTo) throw staleSignOnRefusal()
  const person = await verifyProviderCallback(provider, readCallbackUrl(ctx, deps), attempt)
  setSignOnCookie(ctx, deps, {...attempt, match: await matchIdentityToOwnAccount(deps, provider, person, account.id)})
  await redirectAfterChange(ctx, '/sign-on/proof')
}

/**
 * Creates the error handler for a signed-in user's attempt to link an identity. The error page links back to the
 * account instead of offering other ways to sign in.
 */
export const createLinkingErrorHandler = (ctx: Ctx, deps: Deps) => (error: unknown) => {
  const {kind, reason} = toRefusal(ctx, deps, error)
  throw new Refusal(kind, reason, [], {remedy: {label: 'layout.account', href: '/account'}})
}

const linkedMessage = ({name}: IdentityProvider) => ({key: 'signOn.linked', values: {name}})

/**
 * The user-facing message for each provider fault. Users need to know only whether to retry; the exact reason appears
 * in the log and in the administrator's connection test.
 */
const faultMessageKeys: Partial<Record<IdentityProviderError['why'], string>> = {
  down: 'down',
  denied: 'denied',
  code: 'stale',
  clock: 'clock',
}

/**
 * Converts a provider fault to a `Refusal` and logs it. A `Refusal` is returned unchanged.
 * @throws any other error
 */
function toRefusal(ctx: Ctx, deps: Deps, error: unknown): Refusal {
  if (error instanceof Refusal) return error
  if (!(error instanceof IdentityProviderError)) throw error
  deps.log.warn({id: ctx.state.requestId}, error.message)
  const {name} = requireProvider(deps)
  return new Refusal('conflict', {key: `signOn.fault.${faultMessageKeys[error.why] ?? 'untrusted'}`, values: {name}})
}

/** Runs `act`, and on failure shows what happened and the other ways to sign in. */
async function withFaultPage(ctx: Ctx, deps: Deps, to: string, act: () => Promise<void>): Promise<void> {
  const {name} = requireProvider(deps)
  try {
    await act()
  } catch (error) {
    const refusal = toRefusal(ctx, deps, error)
    const t = translatorFor(ctx)
    const page = {
      title: t('signOn.fault.title'),
      crumbs: [],
      refused: buildRefusalNotice({refused: refusal.reason}, t),
      name,
      again: signOnPath(to),
      password: `/sign-in?to=${encodeURIComponent(to)}`,
      only: await isPasswordSignInDisabled(deps.db, deps.clock.today()),
    }
    show(ctx, deps, 'sign-on/fault', page, refusalHttpStatus[refusal.kind])
  }
}

export async function showSignOnPasswordForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const provider = getActiveIdentityProvider(deps.config)
  if (!provider || !(await readSignOnAttempt(ctx, deps))?.match) {
    if (!provider || formState.values === null) return ctx.redirect('/sign-in')
    return withFaultPage(ctx, deps, '/', () => Promise.reject(staleSignOnRefusal()))
  }
  const t = translatorFor(ctx)
  const typed = {accountName: formState.values?.accountName ?? ''}
  const page = {
    title: t('signOn.proof.title'),
    crumbs: [],
    name: provider.name,
    form: formModel({fields: signInWidgets(t), submission: null}, typed, formState.problems, t),
    refused: buildRefusalNotice(formState, t),
  }
  show(ctx, deps, 'sign-on/proof', page, formState.status)
}

export async function submitSignOnPassword(ctx: Ctx, deps: Deps): Promise<FormResult> {
  const provider = requireProvider(deps)
  const {match, to} = (await readSignOnAttempt(ctx, deps)) ?? {}
  if (!match || !to) throw staleSignOnRefusal()
  const typed = parseFields(signInFields, ctx.state.body)
  const signed = await withRetryAfter(ctx, () =>
    linkIdentityWithPassword(deps, ctx.state.caller, provider, match, typed, readBrowserInfo(ctx)),
  )
  setSignOnCookie(ctx, deps, null)
  setSignInCookies(ctx, signed)
  return {location: to, flash: linkedMessage(provider)}
}
