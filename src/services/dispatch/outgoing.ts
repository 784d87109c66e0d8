import type {Caller, Deps} from '#core'
import type {DispatchRecordRef, OutgoingDocument} from './dispatch.ts'

/** Loads the `DispatchSource` that a module declares for this subject. */
export const loadDispatchSource = ({modules}: Pick<Deps, 'modules'>, subject: string) =>
  modules
    .flatMap(({dispatches = {}}) => Object.entries(dispatches))
    .find(([name]) => name === subject)?.[1]()

/** The documents of a record that this caller may send. */
export const listOutgoingDocuments = async (
  deps: Deps,
  caller: Caller,
  {subject, id}: DispatchRecordRef,
): Promise<OutgoingDocument[]> => (await loadDispatchSource(deps, subject))?.papers(deps, caller, id) ?? []
