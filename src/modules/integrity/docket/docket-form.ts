// Options shared by the forms on a docket.
import type {Deps, Tx} from '#core'
import {formGroup, type Routes} from '#web'
import {findReadableDocket} from './access.store.ts'
import {docketCrumbs} from './docket.page.ts'
import {docketPath} from './docket.ts'
import {type AuthorisedDossier, requireDocket} from './lock.ts'

/** Creates a form group for forms on a docket. Each form's message keys start with `<messages>.<name>`. */
export const createDocketFormGroup = (router: Routes, deps: Deps, messages: string) =>
  formGroup<AuthorisedDossier>(router, deps, {
    messages,
    keyOf: (name) => `${messages}.${name}`,
    load: (ctx) => requireDocket(ctx, deps),
    above: ({docket}, t) => docketCrumbs(docket, t),
    back: ({docket}) => docketPath(docket.id),
  })

/**
 * Whether the user can still read the docket after a change. Some changes, such as a recusal, remove the access of the
 * user who makes them. Their forms return this value from `run` to decide where to redirect.
 */
export const canStillReadDocket = async (tx: Tx, id: string): Promise<boolean> =>
  Boolean(await findReadableDocket(tx.db, tx.ability, id))

/** Form options that redirect to the docket, or to the home page if the change has removed the user's access. */
export const buildDocketRedirectOptions = <R extends AuthorisedDossier>(flashOf: (opened: R) => string) => ({
  redirect: (isOpen: unknown, {docket}: R) => (isOpen ? docketPath(docket.id) : '/'),
  flash: (isOpen: unknown, opened: R) => (isOpen ? flashOf(opened) : 'docket.said.shutOut'),
})
