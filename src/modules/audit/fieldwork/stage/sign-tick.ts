import type {Tx} from '#core'
import {forbidden} from '#lib'
import {field} from '#web'

/** Signs what a form saves, so that the signature needs no form of its own. */
export const signTick = (what: 'programme' | 'paper') =>
  field.checkbox({label: `stage.sign.${what}`, help: `stage.sign.${what}Help`})

/** Tokens may send these forms, but only people sign. @throws Refusal forbidden */
export function requirePerson({actor}: Tx): void {
  if (actor.token) throw forbidden()
}
