// The administrator's page about the identity provider, and a connection test that runs the whole sign-on flow without
// signing anyone in.
import {canSome, type Deps, type Provider, type Translate} from '#core'
import {notFound} from '#lib'
import {maskNationalId} from '#thai'
import {type Ctx, done, fact, pageHead, type Routes, show, translatorFor} from '#web'
import {passwordsAreOff} from './offer.ts'
import {type Person, ProviderFault, type Step, steps, type Watch, whoCame} from './provider.ts'
import {matchOf, newcomerOf} from './sign-on.actions.ts'
import {countLinked, issuerHashOf, openAccount} from './sign-on.store.ts'
import {beginVisit, cameAt, returnPath, type Visit} from './visit.ts'

export const variables = {
  issuer: 'OIDC_ISSUER',
  client: 'OIDC_CLIENT_ID',
  secret: 'OIDC_CLIENT_SECRET',
  scopes: 'OIDC_SCOPES',
}

const path = '/sign-on/provider'

/** Requires the permission to change settings. @returns the caller's account id */
function administrator(ctx: Ctx): string {
  if (!ctx.state.account || !canSome(ctx.state.caller.ability, 'change', 'Setting')) throw notFound()
  return ctx.state.account.id
}

export function trialRoutes(router: Routes, deps: Deps): void {
  router.get(path, async (ctx) => {
    administrator(ctx)
    await showProvider(ctx, deps, [])
  })
  router.get('/sign-on/trial', (ctx) => beginTrial(ctx, deps))
}

async function beginTrial(ctx: Ctx, deps: Deps): Promise<void> {
  const trialOf = administrator(ctx)
  const {provider} = deps.config
  if (!provider) return done(ctx, path)
  try {
    await beginVisit(ctx, deps, provider, {to: path, trialOf})
  } catch (error) {
    await showProvider(ctx, deps, untilFault(error, new Map(), translatorFor(ctx)))
  }
}

export async function endTrial(ctx: Ctx, deps: Deps, visit: Visit): Promise<void> {
  const {provider} = deps.config
  if (administrator(ctx) !== visit.trialOf || !provider) throw notFound()
  const t = translatorFor(ctx)
  const seen: Seen = new Map()
  const rows = await whoCame(provider, cameAt(ctx, deps), visit, (step, values) => seen.set(step, values)).then(
    async (person) => [...steps.map((step) => passed(step, seen, t)), await matchRow(deps, provider, person, t)],
    (error) => untilFault(error, seen, t),
  )
  await showProvider(ctx, deps, rows)
}

type Seen = Map<Step, Parameters<Watch>[1]>
type TrialRow = ReturnType<typeof rowOf>

const tones = {passed: 'good', failed: 'attention', skipped: 'neutral'}

const rowOf = (step: Step | 'account', state: keyof typeof tones, messages: string[], t: Translate) => ({
  step,
  label: t(`signOn.step.${step}`),
  state: {label: t(`signOn.state.${state}`), tone: tones[state]},
  said: messages,
})

const passed = (step: Step, seen: Seen, t: Translate) =>
  rowOf(step, 'passed', [t(`signOn.passed.${step}`, seen.get(step))], t)

function untilFault(fault: unknown, seen: Seen, t: Translate): TrialRow[] {
  if (!(fault instanceof ProviderFault)) throw fault
  const {step, why, detail} = fault
  const at = steps.indexOf(step)
  return [
    ...steps.slice(0, at).map((each) => passed(each, seen, t)),
    rowOf(
      step,
      'failed',
      [t(`signOn.why.${why}`, variables), ...(detail ? [t('signOn.trial.detail', {detail})] : [])],
      t,
    ),
    ...[...steps.slice(at + 1), 'account' as const].map((each) => rowOf(each, 'skipped', [], t)),
  ]
}

async function matchRow(deps: Deps, provider: Provider, person: Person, t: Translate): Promise<TrialRow> {
  const {nationalId, email} = person
  const claim = provider.nationalIdClaim
  const match = await matchOf(deps, provider, person)
  const account = match && (await openAccount(deps.db, match.accountId))
  const isNewcomer = !match && (await newcomerOf(deps, person)) !== undefined
  const unmatched = t(isNewcomer ? 'signOn.found.newcomer' : 'signOn.found.nobody')
  const messages = [
    nationalId ? t('signOn.found.id', {id: maskNationalId(nationalId)}) : t('signOn.found.noId'),
    ...(claim && !nationalId ? [t('signOn.found.notGranted', {claim})] : []),
    // Some providers build the email address from the national id.
    email ? t('signOn.found.email', {email: email.replace(/\d{7,}/g, '…')}) : t('signOn.found.noEmail'),
    match && account ? t(`signOn.found.${match.next}`, {account: account.accountName}) : unmatched,
  ]
  return rowOf('account', match || isNewcomer ? 'passed' : 'failed', messages, t)
}

async function showProvider(ctx: Ctx, deps: Deps, rows: TrialRow[]): Promise<void> {
  const t = translatorFor(ctx)
  const {provider} = deps.config
  const isOff = await passwordsAreOff(deps.db, deps.clock.today())
  const facts = provider && [
    fact(t('signOn.fact.name'), provider.name),
    fact(t('signOn.fact.issuer'), provider.issuer),
    fact(t('signOn.fact.clientId'), provider.clientId),
    fact(t('signOn.fact.scopes'), provider.scopes),
    fact(t('signOn.fact.claim'), provider.nationalIdClaim),
    fact(
      t('signOn.fact.linked'),
      t('signOn.fact.count', await countLinked(deps.db, issuerHashOf(deps.keys, provider))),
    ),
    fact(t('signOn.fact.passwords'), t(`setting.switch.${isOff ? 'off' : 'on'}`), {href: '/settings/signOn.passwords'}),
  ]
  show(ctx, deps, 'sign-on/provider', {
    ...pageHead(t('signOn.title')),
    lead: t(`signOn.trial.${provider ? (provider.trialOnly ? 'only' : 'lead') : 'none'}`, variables),
    can: {try: provider !== null},
    facts: [...(facts ?? []), fact(t('signOn.fact.back'), returnPath(ctx, deps))],
    steps: rows,
  })
}
