// The fields that the forms of accounts, roles and passwords share.
import {langs, type Role} from '#core'
import {type FormState, field} from '#web'
import {optionalChoice, optionalText, requiredText} from '#web/fields'
import {newPasswordSchema, rawPasswordSchema} from '../password/new-password.ts'
import {rolesRequiringOrderToRemove} from '../role-grant/role-grant.ts'
import {accountNamePattern, normaliseUsername} from './account.ts'

export const accountNameField = (extras: {autocomplete: string; width?: 'medium'}) =>
  field.withSchema(
    field.text(40, {label: 'identity.account.accountName', help: 'identity.account.accountNameHelp', ...extras}),
    requiredText(40)
      .transform(normaliseUsername)
      .refine((name) => accountNamePattern.test(name), 'identity.account.nameForm'),
  )

export const optionalAccountNameField = (extras: {help: true}) =>
  field.withSchema(
    field.text(40, {optional: true, autocomplete: 'off', width: 'medium', ...extras}),
    optionalText(40)
      .transform((name) => (name === null ? null : normaliseUsername(name)))
      .refine((name) => name === null || accountNamePattern.test(name), 'identity.account.nameForm'),
  )

export const accountDisplayNameField = (extras?: {autocomplete: string}) =>
  field.text(255, {label: 'identity.account.name', help: 'identity.account.nameHelp', ...extras})

export const newAccountFields = {
  accountName: accountNameField({autocomplete: 'off', width: 'medium'}),
  name: accountDisplayNameField(),
  lang: field.withSchema(
    field.radios(langs, 'layout.language', {label: 'identity.account.lang'}),
    optionalChoice(langs).transform((lang) => lang ?? 'th'),
  ),
  officialId: field.hidden(optionalText(26)),
}

export const reasonField = field.textarea(2000, {label: 'identity.reason', rows: 3})

export const accessRemovalFields = {
  reason: reasonField,
  orderNumber: field.text(200, {label: 'identity.removal.order', help: 'identity.removal.follows', optional: true}),
}

/**
 * Shows the order number field only if a protected role, such as an oversight officer's, is being removed, or if that
 * field has an error.
 */
export function buildRoleRemovalWidgets(roles: readonly Role[], {problems}: FormState) {
  const isNeeded =
    roles.some((role) => rolesRequiringOrderToRemove.includes(role)) ||
    problems.some((it) => it.field === 'orderNumber')
  return {orderNumber: isNeeded ? {optional: false} : null}
}

/** The password field and its confirmation, labelled for either an account's first password or a new one. */
export function passwordFields(which: 'first' | 'another') {
  const widget = {kind: 'password', autocomplete: 'new-password'} as const
  const label = which === 'first' ? 'identity.password.one' : 'identity.password.new'
  const again = which === 'first' ? 'identity.password.oneAgain' : 'identity.password.again'
  return {
    password: field.custom({...widget, label, help: 'identity.password.help'}, newPasswordSchema),
    passwordAgain: field.custom({...widget, label: again}, rawPasswordSchema),
  }
}
