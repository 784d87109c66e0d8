// What the forms below the page of a docket share.
import type {Deps, Tx} from '#core'
import {formGroup, type Routes} from '#web'
import {knownDocket} from './access.store.ts'
import {docketCrumbs} from './docket.page.ts'
import {docketPath} from './docket.ts'
import {type Opened, openDocket} from './lock.ts'

/** The words of a form are `<messages>.<name>`. */
export const docketForms = (router: Routes, deps: Deps, messages: string) =>
  formGroup<Opened>(router, deps, {
    messages,
    keyOf: (name) => `${messages}.${name}`,
    load: (ctx) => openDocket(ctx, deps),
    above: ({docket}, t) => docketCrumbs(docket, t),
    back: ({docket}) => docketPath(docket.id),
  })

/** What the `run` of a change that may shut out its own maker returns. */
export const staysOpen = async (tx: Tx, id: string): Promise<boolean> =>
  Boolean(await knownDocket(tx.db, tx.ability, id))

/** Whom the change shuts out is led to his first page. */
export const unlessShutOut = <R extends Opened>(flashOf: (opened: R) => string) => ({
  redirect: (isOpen: unknown, {docket}: R) => (isOpen ? docketPath(docket.id) : '/'),
  flash: (isOpen: unknown, opened: R) => (isOpen ? flashOf(opened) : 'docket.said.shutOut'),
})
