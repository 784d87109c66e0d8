import type {Tx} from '#core'
import {forbidden} from '#lib'
import {field} from '#web'

/** Builds the checkbox that signs what the form saves, so that signing needs no separate form. */
export const buildSignOnSaveCheckbox = (what: 'programme' | 'paper') =>
  field.checkbox({label: `stage.sign.${what}`, help: `stage.sign.${what}Help`})

/**
 * Rejects requests made with an API token. Tokens may submit these forms, but only people may sign.
 * @throws Refusal forbidden
 */
export function assertNotApiToken({actor}: Tx): void {
  if (actor.token) throw forbidden()
}
