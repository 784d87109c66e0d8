// Routes for managing the user's own second factors, which requires recent authentication, and for resetting another
// account's factors.
import {can, type Deps, type Translate, transact} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {type Ctx, confirmButton, field, formGroup, idParam, pageHead, type Routes, show, translatorFor} from '#web'
import {reasonField} from '../account/account.fields.ts'
import {accountCrumbs} from '../account/account.page.ts'
import {loadRequestedAccount} from '../account/account.routes.ts'
import {accountNames} from '../account/account.store.ts'
import {passwordLinkState} from '../link/account-link.ts'
import {formatActorName} from '../role-grant/role-grant.page.ts'
import {removeFactor, renewRecoveryCodes} from './mfa.actions.ts'
import {isSecondFactorRequired} from './mfa.store.ts'
import {excludeRecoveryCodes, factorResetPath, maxPasskeys, mfaPaths} from './mfa.ts'
import {loadMfaContext, reauthenticationPath, requireRecentAuthentication, showRecoveryCodes} from './mfa-context.ts'
import {confirmFactorReset, rejectFactorReset, resetSecondFactors} from './reset.actions.ts'
import {buildFactorResetNotices} from './reset.page.ts'
import {loadFactorReset} from './reset.store.ts'

const {own} = mfaPaths

export function mfaRoutes(router: Routes, deps: Deps): void {
  router.get(own, (ctx) => showOwnFactors(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'factor',
    load: (ctx) => requireRecentAuthentication(ctx, deps),
    back: () => own,
  })
  form('codes', {
    postTo: `${own}/codes`,
    async handle({caller, session}) {
      let codes: string[] = []
      await transact(deps, caller, async (tx) => {
        codes = await renewRecoveryCodes(tx, session)
        return own
      })
      return codes
    },
    respond(codes, visit, ctx) {
      showRecoveryCodes(ctx, deps, visit, codes)
    },
  })
  form('remove', {
    postTo: `${own}/:id/removal`,
    handle: ({caller, session}, _, {param}) =>
      transact(deps, caller, (tx) => removeFactor(tx, session, param('id')).then(() => own)),
    flash: 'factor.said.removed',
  })
  resetRoutes(router, deps)
}

async function showOwnFactors(ctx: Ctx, deps: Deps): Promise<void> {
  const visit = await loadMfaContext(ctx, deps)
  if (!visit.isFresh) return ctx.redirect(reauthenticationPath(visit))
  const t = translatorFor(ctx)
  const {owner, factors, asking} = visit
  const devices = excludeRecoveryCodes(factors)
  const passkeys = devices.filter(({kind}) => kind === 'passkey').length
  const demanded = await isSecondFactorRequired(deps.db, owner.id, deps.clock.today())
  const isLast = devices.length === 1
  const renewal = {action: `${own}/codes`, label: t('factor.codes.renew'), what: t('factor.codes.renewWhat')}
  show(ctx, deps, 'mfa/own', {
    ...pageHead(t('factor.one'), {label: t('layout.account'), href: '/account'}),
    demanded,
    notices: await buildFactorResetNotices(deps, owner.id, t, t('factor.reset.advice')),
    items: devices.map(({id, kind, name, createdAt, usedAt}) => {
      const label = [t(`factor.kind.${kind}`), ...(name ? [name] : [])].join(' · ')
      return {
        id,
        kind,
        label,
        createdAt,
        usedAt,
        removal: isLast && demanded ? null : buildRemovalButton(id, label, isLast, t),
      }
    }),
    app: {href: mfaPaths.app, label: t(devices.length > passkeys ? 'factor.app.replace' : 'factor.app.title')},
    passkey: asking && passkeys < maxPasskeys ? mfaPaths.passkey : null,
    codes: devices.length > 0 ? {left: factors.length - devices.length, renewal: confirmButton(renewal, t)} : null,
  })
}

const buildRemovalButton = (id: string, name: string, isLast: boolean, t: Translate) =>
  confirmButton(
    {
      action: `${own}/${id}/removal`,
      label: t('factor.own.remove'),
      what: t('factor.own.removeWhat', {name}),
      follows: [t('factor.own.othersEnd'), ...(isLast ? [t('factor.own.lastFollows')] : [])],
      danger: true,
    },
    t,
  )

const confirmationsPath = '/accounts/confirmations'

/**
 * Registers the forms with which an administrator requests a second-factor reset and a second person decides it.
 * Permissions are checked in `page` rather than in `load`, because the actions reject a POST with a more specific
 * reason.
 */
function resetRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'factor.reset',
    above: (_, t) => [{label: t('identity.confirmation.many'), href: confirmationsPath}],
  })('decide', {
    path: factorResetPath(':id'),
    async load(ctx) {
      return loadFactorReset(deps.db, ctx.state.caller.ability, idParam(ctx), deps.clock.today())
    },
    fields: {
      answer: field.radios(['confirmed', 'refused'], 'factor.reset.answer', {
        label: 'identity.confirmation.decide',
        help: 'identity.confirmation.ask',
      }),
      reason: field.textarea(2000, {label: 'factor.reset.whyNot', rows: 3, optional: true}),
    },
    async page(reset, t, ctx) {
      if (passwordLinkState(reset, deps.clock.now()) !== 'waiting') throw conflict('factor.problem.notWaiting')
      if (!can(ctx.state.caller.ability, 'confirm', 'AccountLink', reset)) throw forbidden()
      const {accountId, createdBy, createdAt: at, reason} = reset
      const names = await accountNames(deps.db, [accountId, createdBy])
      return {
        title: t('factor.reset.sentence', {name: formatActorName(names, accountId, t)}),
        lead: t('factor.reset.asked', {name: formatActorName(names, createdBy, t), at, reason}),
        verb: t('factor.reset.decide'),
      }
    },
    async run(tx, {id}, {answer, reason}) {
      if (answer === 'confirmed') await confirmFactorReset(deps, tx, id)
      else if (reason) await rejectFactorReset(tx, id, reason)
      else throw invalidField('reason', 'form.required')
      return answer
    },
    flash: (answer) => (answer === 'confirmed' ? 'factor.said.reset' : 'factor.said.resetRefused'),
  })
  formGroup(router, deps, {messages: 'factor.reset', keyOf: () => 'factor.reset', above: accountCrumbs})('ask', {
    path: '/accounts/:id/factor-reset',
    load: (ctx) => loadRequestedAccount(ctx, deps),
    fields: {reason: reasonField},
    widgets: () => ({reason: {help: 'factor.reset.reasonHelp'}}),
    lead: ({name}) => ({name}),
    page(account, t, ctx) {
      if (!can(ctx.state.caller.ability, 'link', 'Account', account)) throw forbidden()
      return {verb: t('factor.reset.title'), grave: true}
    },
    run: (tx, {id}, {reason}) => resetSecondFactors(deps, tx, id, reason),
    flash: ({waits}) => (waits ? 'factor.said.resetWaits' : 'factor.said.reset'),
  })
}
