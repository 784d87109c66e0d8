// The pages for verifying a second factor, adding an authenticator app and adding a passkey. They are used both during
// sign-in and afterwards.
import encodeQR from 'qr'
import {type Deps, type Tx, transact} from '#core'
import {conflict, newId} from '#lib'
import {
  type Ctx,
  type Done,
  type FieldDefinition,
  type FormState,
  field,
  formModel,
  parseFields,
  show,
  translatorFor,
} from '#web'
import {requiredText} from '#web/fields'
import {deviceOf} from '../device.ts'
import {refusedNotice, sent} from '../form-page.ts'
import {giveToken} from '../session-cookie.ts'
import {withRetryAfter} from '../sign-in.routes.ts'
import {signInFields, signInWidgets} from '../sign-in.ts'
import {appUrl, inFours, offeredKey, plainCode} from './codes.ts'
import {type Added, addApp, addPasskey} from './mfa.actions.ts'
import {isDemanded} from './mfa.store.ts'
import {leadingTo, paths} from './mfa.ts'
import {optionsToAdd, optionsToProve} from './passkey.ts'
import {goOnWithout, type Proven, proveByCode, proveByPasskey, proveByPassword} from './proof.actions.ts'
import {resetNotices} from './reset.page.ts'
import {proofFor, requireRecentProof, showCodes, type Visit, visitOf} from './visit.ts'

const codeFields = {code: field.custom({kind: 'text'}, requiredText(60).transform(plainCode))}
const code = {name: 'code', autocomplete: 'one-time-code', max: 60} as const

/** The view model shared by all steps. A typed code is never echoed back. */
function stepPage(ctx: Ctx, visit: Visit, step: keyof typeof steps, fields: FieldDefinition[], formState: FormState) {
  const t = translatorFor(ctx)
  const {atGate, to} = visit
  const submission = step === 'proof' ? null : newId()
  return {
    title: t(`factor.${step}.title`),
    crumbs: [],
    atGate,
    to,
    action: leadingTo(paths[step], to),
    back: atGate ? proofFor(visit) : paths.own,
    form: formModel({fields, submission}, {name: sent(ctx, 'name')}, formState.problems, t),
    refused: refusedNotice(formState, t),
  }
}

async function showProof(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const visit = await visitOf(ctx, deps)
  const {atGate, owner, factors, asking, to} = visit
  if (!atGate && visit.isFresh && formState.status === 200) return ctx.redirect(to)
  const t = translatorFor(ctx)
  const notices = atGate ? await resetNotices(deps, owner.id, t, t('factor.reset.advice')) : []
  if (atGate && factors.length === 0) {
    const demanded = await isDemanded(deps.db, owner.id, deps.clock.today())
    const links = {app: leadingTo(paths.app, to), passkey: asking && leadingTo(paths.passkey, to)}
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
    passkey: asking && has('passkey') ? JSON.stringify(await optionsToProve(asking, factors)) : null,
  }
  show(ctx, deps, 'mfa/proof', page, formState.status)
}

function prove(ctx: Ctx, deps: Deps, {session, factors, asking, atGate, caller: by}: Visit): Promise<Proven> {
  const {body} = ctx.state
  const caller = {...by, submission: null}
  if (sent(ctx, 'answer'))
    return transact(deps, caller, (tx) => proveByPasskey(tx, session, sent(ctx, 'answer'), asking))
  if (factors.length > 0) return proveByCode(deps, caller, session, parseFields(codeFields, body).code)
  if (atGate) return transact(deps, caller, (tx) => goOnWithout(tx, session))
  return proveByPassword(deps, caller, session, parseFields({password: signInFields.password}, body).password)
}

async function submitProof(ctx: Ctx, deps: Deps): Promise<Done> {
  const visit = await visitOf(ctx, deps)
  // The session has already been verified in another browser tab.
  if (!visit.atGate && visit.isFresh) return {location: visit.to}
  const {token, flash} = await withRetryAfter(ctx, () => prove(ctx, deps, visit))
  if (token) giveToken(ctx, deps.config, token)
  return {location: visit.to, ...(flash && {flash})}
}

async function showApp(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const visit = await visitOf(ctx, deps)
  if (!visit.isFresh) return ctx.redirect(proofFor(visit))
  const key = offeredKey(deps.keys, visit.session)
  const path = appUrl(key, visit.owner.accountName)
  const page = {
    ...stepPage(ctx, visit, 'app', [{...code, kind: 'number', label: 'factor.app.code'}], formState),
    key: inFours(key, ' '),
    address: path,
    qr: `data:image/gif;base64,${Buffer.from(encodeQR(path, 'gif', {border: 4, scale: 4})).toString('base64')}`,
    replaces: visit.factors.some(({kind}) => kind === 'app'),
  }
  show(ctx, deps, 'mfa/app', page, formState.status)
}

async function submitApp(ctx: Ctx, deps: Deps): Promise<Done | null> {
  const visit = await requireRecentProof(ctx, deps)
  const input = parseFields(codeFields, ctx.state.body)
  return add(ctx, deps, visit, (tx) => addApp(tx, deps.keys, visit.session, input.code))
}

async function showPasskey(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const visit = await visitOf(ctx, deps)
  const {asking, owner, factors} = visit
  if (!visit.isFresh) return ctx.redirect(proofFor(visit))
  if (!asking) throw conflict('factor.problem.noPasskeys')
  const name = {name: 'name', kind: 'text', label: 'factor.passkey.name', help: 'factor.passkey.nameHelp'} as const
  const page = {
    ...stepPage(ctx, visit, 'passkey', [{...name, optional: true, max: 60}], formState),
    passkey: JSON.stringify(await optionsToAdd(asking, owner, factors)),
  }
  show(ctx, deps, 'mfa/passkey', page, formState.status)
}

async function submitPasskey(ctx: Ctx, deps: Deps): Promise<Done | null> {
  const visit = await requireRecentProof(ctx, deps)
  const {asking, session} = visit
  if (!asking) throw conflict('factor.problem.noPasskeys')
  const {key, values} = deviceOf(ctx.get('User-Agent'))
  const name =
    parseFields({name: field.text(60, {optional: true})}, ctx.state.body).name ?? translatorFor(ctx)(key, values)
  return add(ctx, deps, visit, (tx) => addPasskey(tx, session, {answer: sent(ctx, 'answer'), name}, asking))
}

/**
 * Adds a second factor and shows any recovery codes created with it. A repeated submission redirects to the user's list
 * of factors.
 */
async function add(ctx: Ctx, deps: Deps, visit: Visit, act: (tx: Tx) => Promise<Added>): Promise<Done | null> {
  const added: Added = {token: null, codes: null}
  const location = await transact(deps, visit.caller, async (tx) => {
    Object.assign(added, await act(tx))
    return paths.own
  })
  if (added.token) giveToken(ctx, deps.config, added.token)
  return added.codes ? showCodes(ctx, deps, visit, added.codes) : {location, flash: {key: 'factor.said.added'}}
}

export const steps = {
  proof: {show: showProof, submit: submitProof},
  app: {show: showApp, submit: submitApp},
  passkey: {show: showPasskey, submit: submitPasskey},
}
