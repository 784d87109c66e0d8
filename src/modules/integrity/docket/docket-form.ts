// Options shared by the forms on a docket.
import type {Deps, Tx} from '#core'
import {formGroup, type Routes} from '#web'
import {findReadableDocket} from './access.store.ts'
import {docketCrumbs} from './docket.page.ts'
import {docketPath} from './docket.ts'
import {type AuthorisedDossier, requireDocket} from './lock.ts'

/** Creates a form group for forms on a docket. Each form's message keys start with `<messages>.<name>`. */
export const docketForms = (router: Routes, deps: Deps, messages: string) =>
  formGroup<AuthorisedDossier>(router, deps, {
    messages,
    keyOf: (name) => `${messages}.${name}`,
    load: (ctx) => requireDocket(ctx, deps),
    above: ({docket}, t) => docketCrumbs(docket, t),
    back: ({docket}) => docketPath(docket.id),
  })

/** Whether the user can still read the docket. A form whose change may bar its own user returns this from `run`. */
export const canStillReadDocket = async (tx: Tx, id: string): Promise<boolean> =>
  Boolean(await findReadableDocket(tx.db, tx.ability, id))

/** Form options that redirect to the docket, or to the home page if the change has removed the user's access. */
export const redirectByDocketAccess = <R extends AuthorisedDossier>(flashOf: (opened: R) => string) => ({
  redirect: (isOpen: unknown, {docket}: R) => (isOpen ? docketPath(docket.id) : '/'),
  flash: (isOpen: unknown, opened: R) => (isOpen ? flashOf(opened) : 'docket.said.shutOut'),
})
