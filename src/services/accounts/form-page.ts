// Helpers shared by the account forms.

import type {Translate} from '#core'
import type {Ctx, FieldDefinition, FormState} from '#web'

/** Adds the page's language to a path, because a signed-out visitor has no account to take it from. */
export const inLanguage = (ctx: Ctx, path: string): string => (ctx.state.lang === 'en' ? `${path}?lang=en` : path)

const newPassword = {kind: 'password', autocomplete: 'new-password'} as const

/** The two fields that set a password: the first one of an account, or another. */
export const passwordFields = (which: 'first' | 'another'): FieldDefinition[] => [
  {
    name: 'password',
    label: which === 'first' ? 'identity.password.one' : 'identity.password.new',
    help: 'identity.password.help',
    ...newPassword,
  },
  {
    name: 'passwordAgain',
    label: which === 'first' ? 'identity.password.oneAgain' : 'identity.password.again',
    ...newPassword,
  },
]

/** The text sent in a field. */
export const sent = (ctx: Ctx, name: string): string => {
  const value = ctx.state.body[name]
  return typeof value === 'string' ? value : ''
}

/** Why the form was refused, as a notice above it. */
export const refusedNotice = (
  {refused}: Pick<FormState, 'refused'>,
  t: Translate,
  more: {text: string; href: null}[] = [],
) => (refused ? {tone: 'attention', title: null, text: t(refused.key, refused.values), items: more} : null)
