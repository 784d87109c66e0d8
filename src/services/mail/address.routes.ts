import {z} from 'zod'
import type {Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, confirmButton, field, formGroup, parseQueryParams, type Routes, translatorFor} from '#web'
import {
  confirmMailAddress,
  mailConfirmationPath,
  removeMailAddress,
  requestAddressChange,
  requireAddressChangeByToken,
} from './address.actions.ts'
import {mailAddressField} from './address.fields.ts'
import {mailAddressCard} from './address.page.ts'
import {isMailEnabled} from './mail.ts'

const path = '/account/mail'

/**
 * Returns the signed-in account's id for the email pages.
 * @throws Refusal not-found if email is not configured or no one is signed in
 */
export function requireMailAccountId(ctx: Ctx, deps: Deps): string {
  if (!isMailEnabled(deps) || !ctx.state.account) throw notFound()
  return ctx.state.account.id
}

export function mailAddressRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'mail',
    keyOf: (name) => `mail.${name}`,
    load: (ctx) => ({id: requireMailAccountId(ctx, deps)}),
    above: (_, t) => [{label: t('layout.account'), href: '/account'}],
    back: () => path,
  })
  form('own', {
    path,
    async load(ctx) {
      const id = requireMailAccountId(ctx, deps)
      const card = await mailAddressCard(deps, id, ctx.state.lang)
      return {id, card, email: card.wanted ?? card.offered ?? ''}
    },
    fields: {email: mailAddressField},
    widgets: ({card, email}, _, __, {values: typed}) => ({
      email: {
        autocomplete: 'email',
        ...(card.address && {label: 'mail.own.another'}),
        ...(email === card.offered && typed === null && {help: 'mail.own.fromFile'}),
      },
    }),
    values: ({email}) => ({email}),
    page: (_, t) => ({verb: t('mail.own.ask'), back: '/account'}),
    view: 'mail/address',
    async model({card}, shown, ctx) {
      const t = translatorFor(ctx)
      const remove = {action: `${path}/removal`, label: t('mail.own.remove'), what: t('mail.own.removeWhat')}
      return {...(await shown.page()), ...card, removal: card.address ? confirmButton(remove, t) : null}
    },
    run: (tx, _, {email}) => requestAddressChange(tx, deps, email),
    flash: 'mail.said.asked',
  })
  // Opening the link only shows a confirmation form, because email scanners open links too.
  form('link', {
    path: mailConfirmationPath,
    fields: {token: field.hidden(z.coerce.string())},
    values: (_, ctx) => parseQueryParams(ctx),
    async lead({id}, _, ctx) {
      const {address} = await requireAddressChangeByToken(
        deps.db,
        id,
        deps.clock.now(),
        parseQueryParams(ctx).token ?? '',
      )
      return {address}
    },
    page: (_, t) => ({verb: t('mail.link.title')}),
    run: (tx, _, {token}) => confirmMailAddress(tx, deps, token),
    flash: 'mail.said.confirmed',
  })
  form('remove', {postTo: `${path}/removal`, run: (tx) => removeMailAddress(tx, deps), flash: 'mail.said.removed'})
}
