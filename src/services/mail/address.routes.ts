import {z} from 'zod'
import {inWork, type Parts, type Work} from '#core'
import {isMailAddress, longestAddress, notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  confirmButton,
  type FieldDefinition,
  formPage,
  formRoute,
  fresh,
  type Given,
  queryOf,
  type Routes,
  show,
  wordsFor,
} from '#web'
import {readForm, requiredText} from '#web/fields'
import {askForAddress, confirmAddress, confirmationPath, removeAddress, wishOfToken} from './address.actions.ts'
import {addressCard} from './address.page.ts'
import {hasMail} from './mail.ts'

const path = '/account/mail'

export const addressInput = z.object({
  email: requiredText(longestAddress).pipe(z.string().refine(isMailAddress, 'mail.problem.address').toLowerCase()),
})

export const addressField = {name: 'email', kind: 'email', label: 'mail.address', max: longestAddress} as const

/** @throws Refusal not-found where the office has no mail */
export function ownId(ctx: Ctx, parts: Parts): string {
  if (!hasMail(parts) || !ctx.state.account) throw notFound()
  return ctx.state.account.id
}

export function addressRoutes(router: Routes, parts: Parts): void {
  const changing = (said: string, act: (work: Work, ctx: Ctx) => Promise<void>) => async (ctx: Ctx) => {
    ownId(ctx, parts)
    const location = await inWork(parts, callerOf(ctx), (work) => act(work, ctx).then(() => path))
    return {location, said: {key: `mail.said.${said}`}}
  }
  formRoute(router, {
    path,
    show: (ctx, given) => showAddress(ctx, parts, given),
    submit: changing('asked', (work, ctx) => askForAddress(work, parts, readForm(addressInput, ctx.state.body).email)),
  })
  // opening the link changes nothing: mail scanners open links too
  router.get(confirmationPath, (ctx) => showConfirmation(ctx as Ctx, parts))
  const confirm = changing('confirmed', (work, ctx) => confirmAddress(work, parts, String(ctx.state.body.token)))
  actionRoute(router, confirmationPath, confirm)
  actionRoute(
    router,
    `${path}/removal`,
    changing('removed', (work) => removeAddress(work, parts)),
  )
}

async function showAddress(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const t = wordsFor(ctx)
  const card = await addressCard(parts, ownId(ctx, parts), ctx.state.lang)
  const above = [{label: t('layout.account'), href: '/account'}]
  const place = {
    title: t('mail.own.title'),
    above,
    lead: t('mail.own.lead'),
    verb: t('mail.own.ask'),
    action: path,
    back: '/account',
  }
  const email = card.wanted ?? card.offered ?? ''
  const field: FieldDefinition = {
    ...addressField,
    autocomplete: 'email',
    ...(card.address && {label: 'mail.own.another'}),
    ...(email === card.offered && !given.values && {help: 'mail.own.fromFile'}),
  }
  const remove = {action: `${path}/removal`, label: t('mail.own.remove'), what: t('mail.own.removeWhat')}
  const removal = card.address ? confirmButton(remove, t) : null
  show(ctx, parts, 'mail/address', {...formPage(place, [field], given, t, {email}), ...card, removal}, given.status)
}

async function showConfirmation(ctx: Ctx, parts: Parts): Promise<void> {
  const t = wordsFor(ctx)
  const {token = ''} = queryOf(ctx)
  const {address} = await wishOfToken(parts.db, ownId(ctx, parts), parts.clock.now(), token)
  const place = {
    title: t('mail.link.title'),
    above: [{label: t('layout.account'), href: '/account'}],
    lead: t('mail.link.lead', {address}),
    verb: t('mail.link.title'),
    action: confirmationPath,
    back: path,
    hidden: [{name: 'token', value: token}],
  }
  show(ctx, parts, 'form', formPage(place, [], fresh, t))
}
