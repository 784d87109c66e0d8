// Helpers shared by the account forms.

import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type Crumb, type Ctx, type FormState, type FormViewContext, pageHead} from '#web'
import {validateNewPassword} from './password/new-password.ts'

/** Adds the page's language to a path, because a signed-out visitor has no account to take it from. */
export const addLanguageToPath = (ctx: Ctx, path: string): string =>
  ctx.state.lang === 'en' ? `${path}?lang=en` : path

/** Returns the text submitted in a form field, or an empty string. */
export const readSubmittedText = (ctx: Ctx, name: string): string => {
  const value = ctx.state.body[name]
  return typeof value === 'string' ? value : ''
}

/**
 * Validates the new password and its repetition. It reads the raw request body, so that a mismatch is reported even if
 * one of the two is too short.
 */
export const validateSubmittedPassword = (ctx: Ctx, accountName: string): Problem[] =>
  validateNewPassword(
    {password: readSubmittedText(ctx, 'password'), passwordAgain: readSubmittedText(ctx, 'passwordAgain')},
    accountName,
  )

/**
 * Builds the notice above a form that explains why its submission was rejected. Returns null if it was not rejected.
 */
export const buildRefusalNotice = (
  {refused}: Pick<FormState, 'refused'>,
  t: Translate,
  more: {text: string; href: null}[] = [],
) => (refused ? {tone: 'attention', title: null, text: t(refused.key, refused.values), items: more} : null)

/** Builds the view model that all account forms share: page heading, form and rejection notice. */
export const buildAccountFormView = (title: string, above: Crumb[], {form, state}: FormViewContext, t: Translate) => ({
  ...pageHead(title, ...above),
  form,
  refused: buildRefusalNotice(state, t),
})

/** Builds a form's view model for a signed-out visitor, without breadcrumbs or a submission id. */
export function buildPublicFormView(title: string, shown: FormViewContext, t: Translate) {
  const view = buildAccountFormView(title, [], shown, t)
  return {...view, crumbs: [], form: {...view.form, submission: null}}
}
