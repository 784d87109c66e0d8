import type {Caller, Deps} from '#core'
import type {Of, Outgoing} from './dispatch.ts'

/** What the record's own module says of it. */
export const dispatchingOf = ({modules}: Pick<Deps, 'modules'>, subject: string) =>
  modules
    .flatMap(({dispatches = {}}) => Object.entries(dispatches))
    .find(([name]) => name === subject)?.[1]()

/** The papers of a record that this caller sends. */
export const outgoingOf = async (deps: Deps, caller: Caller, {subject, id}: Of): Promise<Outgoing[]> =>
  (await dispatchingOf(deps, subject))?.papers(deps, caller, id) ?? []
