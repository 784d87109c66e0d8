// Helpers shared by the account forms.

import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type Crumb, type Ctx, type FormState, pageHead, type ShownForm} from '#web'
import {passwordProblems} from './new-password.ts'

/** Adds the page's language to a path, because a signed-out visitor has no account to take it from. */
export const inLanguage = (ctx: Ctx, path: string): string => (ctx.state.lang === 'en' ? `${path}?lang=en` : path)

/** The text sent in a field. */
export const sent = (ctx: Ctx, name: string): string => {
  const value = ctx.state.body[name]
  return typeof value === 'string' ? value : ''
}

/** Compares the passwords as they were sent, so that a difference is reported even if one of them is too short. */
export const newPasswordProblems = (ctx: Ctx, accountName: string): Problem[] =>
  passwordProblems({password: sent(ctx, 'password'), passwordAgain: sent(ctx, 'passwordAgain')}, accountName)

/** Why the form was refused, as a notice above it. */
export const refusedNotice = (
  {refused}: Pick<FormState, 'refused'>,
  t: Translate,
  more: {text: string; href: null}[] = [],
) => (refused ? {tone: 'attention', title: null, text: t(refused.key, refused.values), items: more} : null)

/** What the templates of these forms share. */
export const formView = (title: string, above: Crumb[], {form, state}: ShownForm, t: Translate) => ({
  ...pageHead(title, ...above),
  form,
  refused: refusedNotice(state, t),
})

/** The same for a signed-out visitor, whose form has no submission id. */
export function publicFormView(title: string, shown: ShownForm, t: Translate) {
  const view = formView(title, [], shown, t)
  return {...view, crumbs: [], form: {...view.form, submission: null}}
}
