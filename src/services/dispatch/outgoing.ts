import type {Caller, Deps} from '#core'
import type {Of, Outgoing} from './dispatch.ts'

/** Loads the `DispatchSource` that a module declares for this subject. */
export const dispatchingOf = ({modules}: Pick<Deps, 'modules'>, subject: string) =>
  modules
    .flatMap(({dispatches = {}}) => Object.entries(dispatches))
    .find(([name]) => name === subject)?.[1]()

/** The documents of a record that this caller may send. */
export const outgoingOf = async (deps: Deps, caller: Caller, {subject, id}: Of): Promise<Outgoing[]> =>
  (await dispatchingOf(deps, subject))?.papers(deps, caller, id) ?? []
