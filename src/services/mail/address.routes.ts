import {z} from 'zod'
import {type Deps, type Tx, transact} from '#core'
import {isMailAddress, longestAddress, notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  confirmButton,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  fresh,
  queryOf,
  type Routes,
  show,
  translatorFor,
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
export function ownId(ctx: Ctx, deps: Deps): string {
  if (!hasMail(deps) || !ctx.state.account) throw notFound()
  return ctx.state.account.id
}

export function addressRoutes(router: Routes, deps: Deps): void {
  const changing = (flashKey: string, act: (tx: Tx, ctx: Ctx) => Promise<void>) => async (ctx: Ctx) => {
    ownId(ctx, deps)
    const location = await transact(deps, callerOf(ctx), (tx) => act(tx, ctx).then(() => path))
    return {location, flash: {key: `mail.said.${flashKey}`}}
  }
  formRoute(router, {
    path,
    show: (ctx, formState) => showAddress(ctx, deps, formState),
    submit: changing('asked', (tx, ctx) => askForAddress(tx, deps, readForm(addressInput, ctx.state.body).email)),
  })
  // opening the link changes nothing: mail scanners open links too
  router.get(confirmationPath, (ctx) => showConfirmation(ctx as Ctx, deps))
  const confirm = changing('confirmed', (tx, ctx) => confirmAddress(tx, deps, String(ctx.state.body.token)))
  actionRoute(router, confirmationPath, confirm)
  actionRoute(
    router,
    `${path}/removal`,
    changing('removed', (tx) => removeAddress(tx, deps)),
  )
}

async function showAddress(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const t = translatorFor(ctx)
  const card = await addressCard(deps, ownId(ctx, deps), ctx.state.lang)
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
    ...(email === card.offered && !formState.values && {help: 'mail.own.fromFile'}),
  }
  const remove = {action: `${path}/removal`, label: t('mail.own.remove'), what: t('mail.own.removeWhat')}
  const removal = card.address ? confirmButton(remove, t) : null
  show(
    ctx,
    deps,
    'mail/address',
    {...formPage(place, [field], formState, t, {email}), ...card, removal},
    formState.status,
  )
}

async function showConfirmation(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const {token = ''} = queryOf(ctx)
  const {address} = await wishOfToken(deps.db, ownId(ctx, deps), deps.clock.now(), token)
  const place = {
    title: t('mail.link.title'),
    above: [{label: t('layout.account'), href: '/account'}],
    lead: t('mail.link.lead', {address}),
    verb: t('mail.link.title'),
    action: confirmationPath,
    back: path,
    hidden: [{name: 'token', value: token}],
  }
  show(ctx, deps, 'form', formPage(place, [], fresh, t))
}
