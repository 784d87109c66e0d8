// The administrator asks for a reset; a second person decides.
import {z} from 'zod'
import {can, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, invalidField, notFound} from '#lib'
import {
  type Ctx,
  callerOf,
  type Done,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choice, optionalText, readForm, requiredText} from '#web/fields'
import {accountsCrumb} from '../account.page.ts'
import {accountNames, visibleAccount} from '../account.store.ts'
import {linkState} from '../account-link.ts'
import {nameOf} from '../role-grant.page.ts'
import {resetPath} from './mfa.ts'
import {confirmReset, refuseReset, resetFactor} from './reset.actions.ts'
import {visibleReset} from './reset.store.ts'

const confirmations = '/accounts/confirmations'
const answers = ['confirmed', 'refused'] as const
const reason: FieldDefinition = {name: 'reason', kind: 'textarea', label: 'identity.reason', max: 2000, rows: 3}

export function resetRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: resetPath(':id'),
    show: (ctx, formState) => showDecision(ctx, deps, formState),
    submit: (ctx) => decide(ctx, deps),
  })
  formRoute(router, {
    path: '/accounts/:id/factor-reset',
    show: (ctx, formState) => showAsking(ctx, deps, formState),
    submit: (ctx) => ask(ctx, deps),
  })
}

function idOf({params: {id = ''}}: Ctx): string {
  if (!idPattern.test(id)) throw notFound()
  return id
}

async function showAsking(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const account = await visibleAccount(deps.db, ability, idOf(ctx))
  if (!account) throw notFound()
  if (!can(ability, 'link', 'Account', account)) throw forbidden()
  const back = `/accounts/${account.id}`
  const place = {
    title: t('factor.reset.title'),
    above: [accountsCrumb(t), {label: account.name, href: back}],
    lead: t('factor.reset.lead', {name: account.name}),
    verb: t('factor.reset.title'),
    action: `${back}/factor-reset`,
    back,
    grave: true as const,
  }
  show(
    ctx,
    deps,
    'form',
    formPage(place, [{...reason, help: 'factor.reset.reasonHelp'}], formState, t),
    formState.status,
  )
}

async function ask(ctx: Ctx, deps: Deps): Promise<Done> {
  const id = idOf(ctx)
  const input = readForm(z.object({reason: requiredText(2000)}), ctx.state.body)
  let flashKey = 'factor.said.reset'
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    if ((await resetFactor(deps, tx, id, input.reason)).waits) flashKey = 'factor.said.resetWaits'
    return `/accounts/${id}`
  })
  return {location, flash: {key: flashKey}}
}

async function showDecision(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const reset = await visibleReset(deps.db, ability, idOf(ctx))
  if (!reset) throw notFound()
  if (linkState(reset, deps.clock.now()) !== 'waiting') throw conflict('factor.problem.notWaiting')
  if (!can(ability, 'confirm', 'AccountLink', reset)) throw forbidden()
  const names = await accountNames(deps.db, [reset.accountId, reset.createdBy])
  const place = {
    title: t('factor.reset.sentence', {name: nameOf(names, reset.accountId, t)}),
    above: [{label: t('identity.confirmation.many'), href: confirmations}],
    lead: t('factor.reset.asked', {name: nameOf(names, reset.createdBy, t), at: reset.createdAt, reason: reset.reason}),
    verb: t('factor.reset.decide'),
    action: resetPath(reset.id),
    back: confirmations,
  }
  const options = answers.map((value) => ({value, label: t(`factor.reset.answer.${value}`)}))
  const fields: FieldDefinition[] = [
    {name: 'answer', kind: 'radios', label: 'identity.confirmation.decide', help: 'identity.confirmation.ask', options},
    {...reason, label: 'factor.reset.whyNot', optional: true},
  ]
  show(ctx, deps, 'form', formPage(place, fields, formState, t), formState.status)
}

async function decide(ctx: Ctx, deps: Deps): Promise<Done> {
  const id = idOf(ctx)
  const input = readForm(z.object({answer: choice(answers), reason: optionalText(2000)}), ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    if (input.answer === 'confirmed') await confirmReset(deps, tx, id)
    else if (input.reason) await refuseReset(tx, id, input.reason)
    else throw invalidField('reason', 'form.required')
    return confirmations
  })
  return {location, flash: {key: input.answer === 'confirmed' ? 'factor.said.reset' : 'factor.said.resetRefused'}}
}
