// The administrator's page about the identity provider, and a connection test that runs the whole sign-on flow without
// signing anyone in.
import {canSome, type Deps, type IdentityProvider, type Translate} from '#core'
import {notFound} from '#lib'
import {maskNationalId} from '#thai'
import {type Ctx, fact, pageHead, type Routes, redirectAfterChange, show, translatorFor} from '#web'
import {readCallbackUrl, redirectToProvider, type SignOnAttempt, signOnRedirectUri} from './attempt.ts'
import {isPasswordSignInDisabled} from './offer.ts'
import {
  IdentityProviderError,
  type ProviderIdentity,
  type SignOnStep,
  type SignOnStepListener,
  signOnSteps,
  verifyProviderCallback,
} from './provider.ts'
import {findOfficialToProvision, matchIdentityToAccount} from './sign-on.actions.ts'
import {countLinkedAccounts, findOpenAccount, hashProviderIssuer} from './sign-on.store.ts'

export const oidcEnvVariables = {
  issuer: 'OIDC_ISSUER',
  client: 'OIDC_CLIENT_ID',
  secret: 'OIDC_CLIENT_SECRET',
  scopes: 'OIDC_SCOPES',
}

const path = '/sign-on/provider'

/** Requires the permission to change settings. @returns the caller's account id */
function requireAdministrator(ctx: Ctx): string {
  if (!ctx.state.account || !canSome(ctx.state.caller.ability, 'change', 'Setting')) throw notFound()
  return ctx.state.account.id
}

export function signOnConnectionTestRoutes(router: Routes, deps: Deps): void {
  router.get(path, async (ctx) => {
    requireAdministrator(ctx)
    await showProvider(ctx, deps, [])
  })
  router.get('/sign-on/trial', (ctx) => beginTrial(ctx, deps))
}

async function beginTrial(ctx: Ctx, deps: Deps): Promise<void> {
  const trialOf = requireAdministrator(ctx)
  const {provider} = deps.config
  if (!provider) return redirectAfterChange(ctx, path)
  try {
    await redirectToProvider(ctx, deps, provider, {to: path, trialOf})
  } catch (error) {
    await showProvider(ctx, deps, buildFailedTrialRows(error, new Map(), translatorFor(ctx)))
  }
}

export async function finishSignOnConnectionTest(ctx: Ctx, deps: Deps, visit: SignOnAttempt): Promise<void> {
  const {provider} = deps.config
  if (requireAdministrator(ctx) !== visit.trialOf || !provider) throw notFound()
  const t = translatorFor(ctx)
  const seen: StepResults = new Map()
  const rows = await verifyProviderCallback(provider, readCallbackUrl(ctx, deps), visit, (step, values) =>
    seen.set(step, values),
  ).then(
    async (person) => [
      ...signOnSteps.map((step) => buildPassedRow(step, seen, t)),
      await matchRow(deps, provider, person, t),
    ],
    (error) => buildFailedTrialRows(error, seen, t),
  )
  await showProvider(ctx, deps, rows)
}

type StepResults = Map<SignOnStep, Parameters<SignOnStepListener>[1]>
type TrialRow = ReturnType<typeof buildTrialRow>

const tones = {passed: 'good', failed: 'attention', skipped: 'neutral'}

const buildTrialRow = (step: SignOnStep | 'account', state: keyof typeof tones, messages: string[], t: Translate) => ({
  step,
  label: t(`signOn.step.${step}`),
  state: {label: t(`signOn.state.${state}`), tone: tones[state]},
  said: messages,
})

const buildPassedRow = (step: SignOnStep, seen: StepResults, t: Translate) =>
  buildTrialRow(step, 'passed', [t(`signOn.passed.${step}`, seen.get(step))], t)

function buildFailedTrialRows(fault: unknown, seen: StepResults, t: Translate): TrialRow[] {
  if (!(fault instanceof IdentityProviderError)) throw fault
  const {step, why, detail} = fault
  const at = signOnSteps.indexOf(step)
  return [
    ...signOnSteps.slice(0, at).map((each) => buildPassedRow(each, seen, t)),
    buildTrialRow(
      step,
      'failed',
      [t(`signOn.why.${why}`, oidcEnvVariables), ...(detail ? [t('signOn.trial.detail', {detail})] : [])],
      t,
    ),
    ...[...signOnSteps.slice(at + 1), 'account' as const].map((each) => buildTrialRow(each, 'skipped', [], t)),
  ]
}

async function matchRow(
  deps: Deps,
  provider: IdentityProvider,
  person: ProviderIdentity,
  t: Translate,
): Promise<TrialRow> {
  const {nationalId, email} = person
  const claim = provider.nationalIdClaim
  const match = await matchIdentityToAccount(deps, provider, person)
  const account = match && (await findOpenAccount(deps.db, match.accountId))
  const isNewcomer = !match && (await findOfficialToProvision(deps, person)) !== undefined
  const unmatched = t(isNewcomer ? 'signOn.found.newcomer' : 'signOn.found.nobody')
  const messages = [
    nationalId ? t('signOn.found.id', {id: maskNationalId(nationalId)}) : t('signOn.found.noId'),
    ...(claim && !nationalId ? [t('signOn.found.notGranted', {claim})] : []),
    // Mask long numbers in the email address, because some providers build the address from the national ID.
    email ? t('signOn.found.email', {email: email.replace(/\d{7,}/g, '…')}) : t('signOn.found.noEmail'),
    match && account ? t(`signOn.found.${match.next}`, {account: account.accountName}) : unmatched,
  ]
  return buildTrialRow('account', match || isNewcomer ? 'passed' : 'failed', messages, t)
}

async function showProvider(ctx: Ctx, deps: Deps, rows: TrialRow[]): Promise<void> {
  const t = translatorFor(ctx)
  const {provider} = deps.config
  const isOff = await isPasswordSignInDisabled(deps.db, deps.clock.today())
  const facts = provider && [
    fact(t('signOn.fact.name'), provider.name),
    fact(t('signOn.fact.issuer'), provider.issuer),
    fact(t('signOn.fact.clientId'), provider.clientId),
    fact(t('signOn.fact.scopes'), provider.scopes),
    fact(t('signOn.fact.claim'), provider.nationalIdClaim),
    fact(
      t('signOn.fact.linked'),
      t('signOn.fact.count', await countLinkedAccounts(deps.db, hashProviderIssuer(deps.keys, provider))),
    ),
    fact(t('signOn.fact.passwords'), t(`setting.switch.${isOff ? 'off' : 'on'}`), {href: '/settings/signOn.passwords'}),
  ]
  show(ctx, deps, 'sign-on/provider', {
    ...pageHead(t('signOn.title')),
    lead: t(`signOn.trial.${provider ? (provider.trialOnly ? 'only' : 'lead') : 'none'}`, oidcEnvVariables),
    can: {try: provider !== null},
    facts: [...(facts ?? []), fact(t('signOn.fact.back'), signOnRedirectUri(ctx, deps))],
    steps: rows,
  })
}
