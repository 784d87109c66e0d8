// The pages for verifying a second factor, adding an authenticator app and adding a passkey. They are used both during
// sign-in and afterwards.
import encodeQR from 'qr'
import {type Deps, type Tx, transact} from '#core'
import {conflict, newId} from '#lib'
import {
  type Ctx,
  type FieldDefinition,
  type FormResult,
  type FormState,
  field,
  formModel,
  parseFields,
  show,
  translatorFor,
} from '#web'
import {requiredText} from '#web/fields'
import {buildRefusalNotice, readSubmittedText} from '../form-page.ts'
import {describeDevice} from '../session/device.ts'
import {setSessionCookie} from '../session/session-cookie.ts'
import {withRetryAfter} from '../sign-in/sign-in.routes.ts'
import {signInFields, signInWidgets} from '../sign-in/sign-in.ts'
import {buildTotpUrl, deriveTotpKey, formatInGroupsOfFour, normaliseFactorCode} from './codes.ts'
import {type AddFactorResult, addAuthenticatorApp, addPasskey} from './mfa.actions.ts'
import {isSecondFactorRequired} from './mfa.store.ts'
import {appendReturnPath, mfaPaths} from './mfa.ts'
import {
  loadMfaContext,
  type MfaContext,
  reauthenticationPath,
  requireRecentAuthentication,
  showRecoveryCodes,
} from './mfa-context.ts'
import {buildPasskeyRegistrationOptions, buildPasskeySignInOptions} from './passkey.ts'
import {
  authenticateWithCode,
  authenticateWithPasskey,
  completeSignInWithoutFactor,
  reauthenticateWithPassword,
  type SessionVerification,
} from './proof.actions.ts'
import {buildFactorResetNotices} from './reset.page.ts'

const codeFields = {code: field.custom({kind: 'text'}, requiredText(60).transform(normaliseFactorCode))}
const code = {name: 'code', autocomplete: 'one-time-code', max: 60} as const

/** The view model shared by all steps. A typed code is never echoed back. */
function stepPage(
  ctx: Ctx,
  visit: MfaContext,
  step: keyof typeof mfaStepHandlers,
  fields: FieldDefinition[],
  formState: FormState,
) {
  const t = translatorFor(ctx)
  const {atGate, to} = visit
  const submission = step === 'proof' ? null : newId()
  return {
    title: t(`factor.${step}.title`),
    crumbs: [],
    atGate,
    to,
    action: appendReturnPath(mfaPaths[step], to),
    back: atGate ? reauthenticationPath(visit) : mfaPaths.own,
    form: formModel({fields, submission}, {name: readSubmittedText(ctx, 'name')}, formState.problems, t),
    refused: buildRefusalNotice(formState, t),
  }
}

async function showProof(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const visit = await loadMfaContext(ctx, deps)
  const {atGate, owner, factors, asking, to} = visit
  if (!atGate && visit.isFresh && formState.status === 200) return ctx.redirect(to)
  const t = translatorFor(ctx)
  const notices = atGate ? await buildFactorResetNotices(deps, owner.id, t, t('factor.reset.advice')) : []
  if (atGate && factors.length === 0) {
    const demanded = await isSecondFactorRequired(deps.db, owner.id, deps.clock.today())
    const links = {app: appendReturnPath(mfaPaths.app, to), passkey: asking && appendReturnPath(mfaPaths.passkey, to)}
    const page = {
      ...stepPage(ctx, visit, 'proof', [], formState),
      title: t('factor.first.title'),
      notices,
      demanded,
      ways: links,
    }
    return show(ctx, deps, 'mfa/first', page, formState.status)
  }
  const has = (kind: string) => factors.some((each) => each.kind === kind)
  const method = has('app') ? 'code' : 'recovery'
  const fields: FieldDefinition[] =
    factors.length > 0
      ? [{...code, kind: 'text', label: `factor.proof.${method}`, help: `factor.proof.${method}Help`}]
      : owner.hasPassword
        ? signInWidgets(t).filter(({kind}) => kind === 'password')
        : []
  const page = {
    ...stepPage(ctx, visit, 'proof', fields, formState),
    lead: t(`factor.proof.${atGate ? 'lead' : fields.length > 0 ? 'again' : 'signInAgain'}`, {name: owner.name}),
    notices,
    typed: fields.length > 0,
    passkey: asking && has('passkey') ? JSON.stringify(await buildPasskeySignInOptions(asking, factors)) : null,
  }
  show(ctx, deps, 'mfa/proof', page, formState.status)
}

function authenticateFromForm(
  ctx: Ctx,
  deps: Deps,
  {session, factors, asking, atGate, caller: by}: MfaContext,
): Promise<SessionVerification> {
  const {body} = ctx.state
  const caller = {...by, submission: null}
  if (readSubmittedText(ctx, 'answer'))
    return transact(deps, caller, (tx) =>
      authenticateWithPasskey(tx, session, readSubmittedText(ctx, 'answer'), asking),
    )
  if (factors.length > 0) return authenticateWithCode(deps, caller, session, parseFields(codeFields, body).code)
  if (atGate) return transact(deps, caller, (tx) => completeSignInWithoutFactor(tx, session))
  return reauthenticateWithPassword(
    deps,
    caller,
    session,
    parseFields({password: signInFields.password}, body).password,
  )
}

async function submitProof(ctx: Ctx, deps: Deps): Promise<FormResult> {
  const visit = await loadMfaContext(ctx, deps)
  // The session has already been verified in another browser tab.
  if (!visit.atGate && visit.isFresh) return {location: visit.to}
  const {token, flash} = await withRetryAfter(ctx, () => authenticateFromForm(ctx, deps, visit))
  if (token) setSessionCookie(ctx, token)
  return {location: visit.to, ...(flash && {flash})}
}

async function showApp(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const visit = await loadMfaContext(ctx, deps)
  if (!visit.isFresh) return ctx.redirect(reauthenticationPath(visit))
  const key = deriveTotpKey(deps.keys, visit.session)
  const path = buildTotpUrl(key, visit.owner.accountName)
  const page = {
    ...stepPage(ctx, visit, 'app', [{...code, kind: 'number', label: 'factor.app.code'}], formState),
    key: formatInGroupsOfFour(key, ' '),
    address: path,
    qr: `data:image/gif;base64,${Buffer.from(encodeQR(path, 'gif', {border: 4, scale: 4})).toString('base64')}`,
    replaces: visit.factors.some(({kind}) => kind === 'app'),
  }
  show(ctx, deps, 'mfa/app', page, formState.status)
}

async function submitApp(ctx: Ctx, deps: Deps): Promise<FormResult | null> {
  const visit = await requireRecentAuthentication(ctx, deps)
  const input = parseFields(codeFields, ctx.state.body)
  return addFactorAndRespond(ctx, deps, visit, (tx) => addAuthenticatorApp(tx, deps.keys, visit.session, input.code))
}

async function showPasskey(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const visit = await loadMfaContext(ctx, deps)
  const {asking, owner, factors} = visit
  if (!visit.isFresh) return ctx.redirect(reauthenticationPath(visit))
  if (!asking) throw conflict('factor.problem.noPasskeys')
  const name = {name: 'name', kind: 'text', label: 'factor.passkey.name', help: 'factor.passkey.nameHelp'} as const
  const page = {
    ...stepPage(ctx, visit, 'passkey', [{...name, optional: true, max: 60}], formState),
    passkey: JSON.stringify(await buildPasskeyRegistrationOptions(asking, owner, factors)),
  }
  show(ctx, deps, 'mfa/passkey', page, formState.status)
}

async function submitPasskey(ctx: Ctx, deps: Deps): Promise<FormResult | null> {
  const visit = await requireRecentAuthentication(ctx, deps)
  const {asking, session} = visit
  if (!asking) throw conflict('factor.problem.noPasskeys')
  const {key, values} = describeDevice(ctx.get('User-Agent'))
  const name =
    parseFields({name: field.text(60, {optional: true})}, ctx.state.body).name ?? translatorFor(ctx)(key, values)
  return addFactorAndRespond(ctx, deps, visit, (tx) =>
    addPasskey(tx, session, {answer: readSubmittedText(ctx, 'answer'), name}, asking),
  )
}

/**
 * Adds a second factor and shows any recovery codes created with it. A repeated submission redirects to the user's list
 * of factors.
 */
async function addFactorAndRespond(
  ctx: Ctx,
  deps: Deps,
  visit: MfaContext,
  act: (tx: Tx) => Promise<AddFactorResult>,
): Promise<FormResult | null> {
  const added: AddFactorResult = {token: null, codes: null}
  const location = await transact(deps, visit.caller, async (tx) => {
    Object.assign(added, await act(tx))
    return mfaPaths.own
  })
  if (added.token) setSessionCookie(ctx, added.token)
  return added.codes ? showRecoveryCodes(ctx, deps, visit, added.codes) : {location, flash: {key: 'factor.said.added'}}
}

export const mfaStepHandlers = {
  proof: {show: showProof, submit: submitProof},
  app: {show: showApp, submit: submitApp},
  passkey: {show: showPasskey, submit: submitPasskey},
}
