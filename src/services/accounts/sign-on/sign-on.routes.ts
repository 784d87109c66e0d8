// The handlers of single sign-on: the redirect to the provider, its callback, and the one-time password check that some
// accounts require.

import {type Deps, type Provider, signOnProvider, transact} from '#core'
import {conflict, forbidden, orNotFound, Refusal, statusOf} from '#lib'
import {type Ctx, type Done, done, type FormState, formModel, parseFields, show, translatorFor, wantsJson} from '#web'
import {refusedNotice} from '../form-page.ts'
import {browserOf, giveSession} from '../session-cookie.ts'
import {withRetryAfter} from '../sign-in.routes.ts'
import {localPath, signInFields, signInWidgets} from '../sign-in.ts'
import {passwordsAreOff, signOnPath} from './offer.ts'
import {ProviderFault, whoCame} from './provider.ts'
import {admitNewcomer, enter, matchOf, ownMatch, prove} from './sign-on.actions.ts'
import {endTrial} from './trial.routes.ts'
import {beginVisit, cameAt, setVisitCookie, type Visit, visitOf} from './visit.ts'

function providerOf({config}: Deps): Provider {
  return orNotFound(signOnProvider(config))
}

const stale = () => conflict('signOn.fault.stale')

export async function leave(ctx: Ctx, deps: Deps): Promise<void> {
  const provider = signOnProvider(deps.config)
  const to = localPath(ctx.query.to)
  if (!provider || ctx.state.account) return ctx.redirect(ctx.state.account ? to : '/sign-in')
  await explaining(ctx, deps, to, () => beginVisit(ctx, deps, provider, {to}))
}

export async function comeBack(ctx: Ctx, deps: Deps): Promise<void> {
  const stored = visitOf(ctx, deps)
  // A callback with another `state` must not clear the sign-on that this browser has in progress.
  const visit = stored && !stored.match && stored.state === ctx.query.state ? stored : null
  if (visit) setVisitCookie(ctx, deps, null)
  if (visit?.trialOf) return endTrial(ctx, deps, visit)
  if (visit?.linkTo) return endLinking(ctx, deps, visit).catch(refuseLinking(ctx, deps))
  if (!signOnProvider(deps.config) || (!visit && ctx.state.account))
    return ctx.redirect(ctx.state.account ? '/' : '/sign-in')
  await explaining(ctx, deps, stored?.to ?? '/', async () => {
    if (!visit) throw stale()
    await letIn(ctx, deps, visit)
  })
}

async function letIn(ctx: Ctx, deps: Deps, visit: Visit): Promise<void> {
  const provider = providerOf(deps)
  const {caller} = ctx.state
  const person = await whoCame(provider, cameAt(ctx, deps), visit)
  // The attempt's id is used as a submission id, so that the callback succeeds only once even if the provider accepts a
  // code twice.
  await transact(deps, {...caller, submission: visit.id}, async () => {}).catch((error) => {
    throw error instanceof Refusal && error.kind === 'conflict' ? stale() : error
  })
  const match = (await matchOf(deps, provider, person)) ?? (await admitNewcomer(deps, caller, provider, person))
  if (!match) throw forbidden('signOn.fault.unknown', {name: provider.name})
  if (match.next === 'prove') {
    setVisitCookie(ctx, deps, {...visit, match})
    return done(ctx, '/sign-on/proof')
  }
  giveSession(ctx, deps.config, await enter(deps, caller, provider, match, browserOf(ctx)))
  await done(ctx, visit.to, match.next === 'link' ? linked(provider) : undefined)
}

async function endLinking(ctx: Ctx, deps: Deps, visit: Visit): Promise<void> {
  const provider = providerOf(deps)
  const {account} = ctx.state
  if (!account || account.id !== visit.linkTo) throw stale()
  const person = await whoCame(provider, cameAt(ctx, deps), visit)
  setVisitCookie(ctx, deps, {...visit, match: await ownMatch(deps, provider, person, account.id)})
  await done(ctx, '/sign-on/proof')
}

/**
 * Creates the error handler for a signed-in user's attempt to link an identity. The error page links back to the
 * account instead of offering other ways to sign in.
 */
export const refuseLinking = (ctx: Ctx, deps: Deps) => (error: unknown) => {
  const {kind, reason} = refusalOf(ctx, deps, error)
  throw new Refusal(kind, reason, [], {remedy: {label: 'layout.account', href: '/account'}})
}

const linked = ({name}: Provider) => ({key: 'signOn.linked', values: {name}})

/**
 * The user-facing message for each provider fault. Users need to know only whether to retry; the exact reason appears
 * in the log and in the administrator's connection test.
 */
const sentences: Partial<Record<ProviderFault['why'], string>> = {
  down: 'down',
  denied: 'denied',
  code: 'stale',
  clock: 'clock',
}

/**
 * Converts a provider fault to a `Refusal` and logs it. A `Refusal` is returned unchanged.
 * @throws any other error
 */
function refusalOf(ctx: Ctx, deps: Deps, error: unknown): Refusal {
  if (error instanceof Refusal) return error
  if (!(error instanceof ProviderFault)) throw error
  deps.log.warn({id: ctx.state.requestId}, error.message)
  const {name} = providerOf(deps)
  return new Refusal('conflict', {key: `signOn.fault.${sentences[error.why] ?? 'untrusted'}`, values: {name}})
}

/** Runs `act`, and on failure shows what happened and the other ways to sign in. */
async function explaining(ctx: Ctx, deps: Deps, to: string, act: () => Promise<void>): Promise<void> {
  const {name} = providerOf(deps)
  try {
    await act()
  } catch (error) {
    const refusal = refusalOf(ctx, deps, error)
    if (wantsJson(ctx)) throw refusal
    const t = translatorFor(ctx)
    const page = {
      title: t('signOn.fault.title'),
      crumbs: [],
      refused: refusedNotice({refused: refusal.reason}, t),
      name,
      again: signOnPath(to),
      password: `/sign-in?to=${encodeURIComponent(to)}`,
      only: await passwordsAreOff(deps.db, deps.clock.today()),
    }
    show(ctx, deps, 'sign-on/fault', page, statusOf[refusal.kind])
  }
}

export async function showProof(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const provider = signOnProvider(deps.config)
  if (!provider || !visitOf(ctx, deps)?.match) {
    if (!provider || formState.values === null) return ctx.redirect('/sign-in')
    return explaining(ctx, deps, '/', () => Promise.reject(stale()))
  }
  const t = translatorFor(ctx)
  const typed = {accountName: formState.values?.accountName ?? ''}
  const page = {
    title: t('signOn.proof.title'),
    crumbs: [],
    name: provider.name,
    form: formModel({fields: signInWidgets(t), submission: null}, typed, formState.problems, t),
    refused: refusedNotice(formState, t),
  }
  show(ctx, deps, 'sign-on/proof', page, formState.status)
}

export async function submitProof(ctx: Ctx, deps: Deps): Promise<Done> {
  const provider = providerOf(deps)
  const {match, to} = visitOf(ctx, deps) ?? {}
  if (!match || !to) throw stale()
  const typed = parseFields(signInFields, ctx.state.body)
  const signed = await withRetryAfter(ctx, () => prove(deps, ctx.state.caller, provider, match, typed, browserOf(ctx)))
  setVisitCookie(ctx, deps, null)
  giveSession(ctx, deps.config, signed)
  return {location: to, flash: linked(provider)}
}
