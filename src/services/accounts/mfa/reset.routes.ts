// The administrator asks for a reset; a second person decides.
import {can, type Deps} from '#core'
import {conflict, forbidden, invalidField, orNotFound} from '#lib'
import {field, formGroup, type Routes} from '#web'
import {reasonField} from '../account.fields.ts'
import {accountCrumbs} from '../account.page.ts'
import {accountOf, idOf} from '../account.routes.ts'
import {accountNames} from '../account.store.ts'
import {linkState} from '../account-link.ts'
import {nameOf} from '../role-grant.page.ts'
import {resetPath} from './mfa.ts'
import {confirmReset, refuseReset, resetFactor} from './reset.actions.ts'
import {visibleReset} from './reset.store.ts'

const confirmations = '/accounts/confirmations'

// Permissions are checked in `page` rather than in `load`, because the actions refuse a POST with a better reason.
export function resetRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'factor.reset',
    above: (_, t) => [{label: t('identity.confirmation.many'), href: confirmations}],
  })('decide', {
    path: resetPath(':id'),
    async load(ctx) {
      return orNotFound(await visibleReset(deps.db, ctx.state.caller.ability, idOf(ctx)))
    },
    fields: {
      answer: field.radios(['confirmed', 'refused'], 'factor.reset.answer', {
        label: 'identity.confirmation.decide',
        help: 'identity.confirmation.ask',
      }),
      reason: field.textarea(2000, {label: 'factor.reset.whyNot', rows: 3, optional: true}),
    },
    async page(reset, t, ctx) {
      if (linkState(reset, deps.clock.now()) !== 'waiting') throw conflict('factor.problem.notWaiting')
      if (!can(ctx.state.caller.ability, 'confirm', 'AccountLink', reset)) throw forbidden()
      const {accountId, createdBy, createdAt: at, reason} = reset
      const names = await accountNames(deps.db, [accountId, createdBy])
      return {
        title: t('factor.reset.sentence', {name: nameOf(names, accountId, t)}),
        lead: t('factor.reset.asked', {name: nameOf(names, createdBy, t), at, reason}),
        verb: t('factor.reset.decide'),
      }
    },
    async run(tx, {id}, {answer, reason}) {
      if (answer === 'confirmed') await confirmReset(deps, tx, id)
      else if (reason) await refuseReset(tx, id, reason)
      else throw invalidField('reason', 'form.required')
      return answer
    },
    flash: (answer) => (answer === 'confirmed' ? 'factor.said.reset' : 'factor.said.resetRefused'),
  })
  formGroup(router, deps, {messages: 'factor.reset', keyOf: () => 'factor.reset', above: accountCrumbs})('ask', {
    path: '/accounts/:id/factor-reset',
    load: (ctx) => accountOf(ctx, deps),
    fields: {reason: reasonField},
    widgets: () => ({reason: {help: 'factor.reset.reasonHelp'}}),
    lead: ({name}) => ({name}),
    page(account, t, ctx) {
      if (!can(ctx.state.caller.ability, 'link', 'Account', account)) throw forbidden()
      return {verb: t('factor.reset.title'), grave: true}
    },
    run: (tx, {id}, {reason}) => resetFactor(deps, tx, id, reason),
    flash: ({waits}) => (waits ? 'factor.said.resetWaits' : 'factor.said.reset'),
  })
}
