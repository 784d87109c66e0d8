import type {Caller, Parts} from '#core'
import type {Of, Outgoing} from './dispatch.ts'

/** What the record's own slice says of it. */
export const dispatchingOf = ({slices}: Pick<Parts, 'slices'>, subject: string) =>
  slices
    .flatMap(({dispatches = {}}) => Object.entries(dispatches))
    .find(([name]) => name === subject)?.[1]()

/** The papers of a record that this caller sends. */
export const outgoingOf = async (parts: Parts, caller: Caller, {subject, id}: Of): Promise<Outgoing[]> =>
  (await dispatchingOf(parts, subject))?.papers(parts, caller, id) ?? []
