// One's own factors. The page and its buttons ask for a fresh proof.

import {type Deps, type Translate, transact} from '#core'
import {type Ctx, confirmButton, formGroup, pageHead, type Routes, show, translatorFor} from '#web'
import {removeFactor, renewCodes} from './mfa.actions.ts'
import {isDemanded} from './mfa.store.ts'
import {devicesIn, mostPasskeys, paths} from './mfa.ts'
import {resetNotices} from './reset.page.ts'
import {resetRoutes} from './reset.routes.ts'
import {proofFor, requireRecentProof, showCodes, visitOf} from './visit.ts'

const {own} = paths

export function mfaRoutes(router: Routes, deps: Deps): void {
  router.get(own, (ctx) => showOwn(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'factor',
    load: (ctx) => requireRecentProof(ctx, deps),
    back: () => own,
  })
  form('codes', {
    postTo: `${own}/codes`,
    async handle({caller, session}) {
      let codes: string[] = []
      await transact(deps, caller, async (tx) => {
        codes = await renewCodes(tx, session)
        return own
      })
      return codes
    },
    respond(codes, visit, ctx) {
      showCodes(ctx, deps, visit, codes)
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

async function showOwn(ctx: Ctx, deps: Deps): Promise<void> {
  const visit = await visitOf(ctx, deps)
  if (!visit.isFresh) return ctx.redirect(proofFor(visit))
  const t = translatorFor(ctx)
  const {owner, factors, asking} = visit
  const devices = devicesIn(factors)
  const passkeys = devices.filter(({kind}) => kind === 'passkey').length
  const demanded = await isDemanded(deps.db, owner.id, deps.clock.today())
  const isLast = devices.length === 1
  const renewal = {action: `${own}/codes`, label: t('factor.codes.renew'), what: t('factor.codes.renewWhat')}
  show(ctx, deps, 'mfa/own', {
    ...pageHead(t('factor.one'), {label: t('layout.account'), href: '/account'}),
    demanded,
    notices: await resetNotices(deps, owner.id, t, t('factor.reset.advice')),
    items: devices.map(({id, kind, name, createdAt, usedAt}) => {
      const label = [t(`factor.kind.${kind}`), ...(name ? [name] : [])].join(' · ')
      return {id, kind, label, createdAt, usedAt, removal: isLast && demanded ? null : removal(id, label, isLast, t)}
    }),
    app: {href: paths.app, label: t(devices.length > passkeys ? 'factor.app.replace' : 'factor.app.title')},
    passkey: asking && passkeys < mostPasskeys ? paths.passkey : null,
    codes: devices.length > 0 ? {left: factors.length - devices.length, renewal: confirmButton(renewal, t)} : null,
  })
}

const removal = (id: string, name: string, isLast: boolean, t: Translate) =>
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
