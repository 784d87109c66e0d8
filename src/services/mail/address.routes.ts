import {z} from 'zod'
import type {Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, confirmButton, field, formGroup, queryOf, type Routes, translatorFor} from '#web'
import {askForAddress, confirmAddress, confirmationPath, removeAddress, wishOfToken} from './address.actions.ts'
import {addressField} from './address.fields.ts'
import {addressCard} from './address.page.ts'
import {hasMail} from './mail.ts'

const path = '/account/mail'

/**
 * Returns the signed-in account's id for the email pages.
 * @throws Refusal not-found if email is not configured or no one is signed in
 */
export function ownId(ctx: Ctx, deps: Deps): string {
  if (!hasMail(deps) || !ctx.state.account) throw notFound()
  return ctx.state.account.id
}

export function addressRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'mail',
    keyOf: (name) => `mail.${name}`,
    load: (ctx) => ({id: ownId(ctx, deps)}),
    above: (_, t) => [{label: t('layout.account'), href: '/account'}],
    back: () => path,
  })
  form('own', {
    path,
    async load(ctx) {
      const id = ownId(ctx, deps)
      const card = await addressCard(deps, id, ctx.state.lang)
      return {id, card, email: card.wanted ?? card.offered ?? ''}
    },
    fields: {email: addressField},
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
    run: (tx, _, {email}) => askForAddress(tx, deps, email),
    flash: 'mail.said.asked',
  })
  // Opening the link only shows a confirmation form, because email scanners open links too.
  form('link', {
    path: confirmationPath,
    fields: {token: field.hidden(z.coerce.string())},
    values: (_, ctx) => queryOf(ctx),
    async lead({id}, _, ctx) {
      const {address} = await wishOfToken(deps.db, id, deps.clock.now(), queryOf(ctx).token ?? '')
      return {address}
    },
    page: (_, t) => ({verb: t('mail.link.title')}),
    run: (tx, _, {token}) => confirmAddress(tx, deps, token),
    flash: 'mail.said.confirmed',
  })
  form('remove', {postTo: `${path}/removal`, run: (tx) => removeAddress(tx, deps), flash: 'mail.said.removed'})
}
